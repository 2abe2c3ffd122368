using DynamoKv.Web.UI.Shared.Preferences;

namespace DynamoKv.Web.UI.Layout;

/// <summary>Names what the user loses when a script fails.</summary>
internal static class ScriptFeatures
{
    // A server adds a fingerprint to some names, as in "paste.1a2b3c.js".
    public static string Describe(string path) => path.Split('/')[^1].Split('.')[0] switch
    {
        "motion" => ScriptText.Animation,
        "export" => ScriptText.Export,
        "page" or "lecture" or "menus" => ScriptText.Keyboard,
        "size" or "wall" => ScriptText.Sizing,
        "bands" or "board" or "brush" or "charts" or "faults" or "flow" or "nodes" => ScriptText.Gestures,
        "editor" => ScriptText.Editor,
        "drafts" or "sign-out" => ScriptText.Drafts,
        "settings" => ScriptText.Settings,
        BrowserStorage.RefusedWrite => ScriptText.Saving,
        "class" => ScriptText.Classes,
        "search-box" => ScriptText.Search,
        "clicks" or "paste" => ScriptText.InputChecks,
        "reconnect" => ScriptText.Reconnecting,
        "translation" => ScriptText.Translation,
        "keeper" => ScriptText.Keeping,
        "experiments" => ScriptText.Workers,
        "ready" => ScriptText.Automation,
        _ => path,
    };
}
