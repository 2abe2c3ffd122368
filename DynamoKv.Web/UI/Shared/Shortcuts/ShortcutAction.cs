namespace DynamoKv.Web.UI.Shared.Shortcuts;

/// <summary>The actions that keyboard shortcuts can trigger on a run page.</summary>
public enum ShortcutAction
{
    PlayPause,

    StepBack,

    StepForward,

    /// <summary>Moves to the previous event of the selected operation.</summary>
    OperationBack,

    /// <summary>Moves to the next event of the selected operation.</summary>
    OperationForward,

    ToStart,

    ToNow,

    Slower,

    Faster,

    NextAnomaly,

    /// <summary>Moves to the next failed assertion.</summary>
    NextVerdict,

    /// <summary>Shows one view and hides the others.</summary>
    ShowView,

    /// <summary>Adds or removes a view without affecting the other views.</summary>
    AddView,

    /// <summary>Toggles between the diagram and the table view.</summary>
    Table,

    /// <summary>Switches between spacing events by simulated time and by causal order.</summary>
    Spacing,

    Fork,

    CopyLink,

    Search,

    /// <summary>Focuses the lesson's prediction question.</summary>
    Bet,

    /// <summary>Focuses the value field.</summary>
    Put,

    /// <summary>Focuses the key field.</summary>
    Get,

    /// <summary>Crashes or restarts the selected node.</summary>
    Crash,

    /// <summary>Pauses or resumes the selected node.</summary>
    PauseNode,

    /// <summary>Focuses the partition tool.</summary>
    Partition,

    /// <summary>Focuses the tool that slows links.</summary>
    Link,

    DropMessage,

    DelayMessage,

    DuplicateMessage,

    Help,

    /// <summary>Closes the shortcut list and clears the selection.</summary>
    Escape,
}
