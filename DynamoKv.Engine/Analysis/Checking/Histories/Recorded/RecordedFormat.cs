namespace DynamoKv.Engine.Checking.Histories.Recorded;

/// <summary>The file format of a recorded history.</summary>
public enum RecordedFormat
{
    /// <summary>The history.csv file that a DynamoKv run writes.</summary>
    Run,

    /// <summary>A CSV file with named columns and one operation per row.</summary>
    Csv,

    /// <summary>A Jepsen or Maelstrom history in EDN, in JSON or as a text log.</summary>
    Jepsen,
}
