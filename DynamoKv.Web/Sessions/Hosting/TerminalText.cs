namespace DynamoKv.Web.Sessions.Hosting;

/// <summary>Escapes text so that it cannot control a terminal or split a line.</summary>
public static class TerminalText
{
    /// <summary>Replaces control characters and other invisible characters with JSON escape sequences.</summary>
    public static string Escape(string text) => !ShellQuoting.HasInvisible(text)
        ? text
        : string.Concat(text.Select(character => character switch
        {
            '\n' => @"\n",
            '\r' => @"\r",
            '\t' => @"\t",
            _ when ShellQuoting.IsInvisible(character) => $@"\u{(int)character:x4}",
            _ => character.ToString(),
        }));
}
