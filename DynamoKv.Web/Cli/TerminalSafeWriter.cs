using System.Diagnostics.CodeAnalysis;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Cli;

/// <summary>Escapes the characters that could control a terminal, in everything that a command prints as text.</summary>
/// <remarks>The escape sequences are those of JSON, so JSON output keeps its meaning.</remarks>
internal sealed class TerminalSafeWriter(TextWriter inner) : TextWriter(inner.FormatProvider)
{
    public override Encoding Encoding => inner.Encoding;

    [AllowNull]
    public override string NewLine
    {
        get => inner.NewLine;
        set => inner.NewLine = value;
    }

    private TextWriter Inner => inner;

    /// <summary>Returns true if a writer is the process's standard error, and that is a terminal.</summary>
    public static bool IsErrorTerminal(TextWriter writer) =>
        ReferenceEquals(Unwrap(writer), Console.Error) && !Console.IsErrorRedirected;

    /// <summary>Replaces the current line of a terminal, and leaves the cursor at its end.</summary>
    public static void ReplaceLine(TextWriter writer, string text) =>
        Unwrap(writer).Write($"\r{TerminalText.Escape(text)}\e[K");

    /// <summary>Keeps line breaks, tabs, byte order marks, and the joiners that some scripts and emoji need.</summary>
    public static string Escape(string text) => !ShellQuoting.HasInvisible(text) ? text : string.Concat(text.Select(
        (character, index) => character is '\n' or '\t' or '\u200C' or '\u200D' or '\uFEFF'
            || text.AsSpan(index).StartsWith("\r\n")
                ? character.ToString()
                : TerminalText.Escape(character.ToString())));

    public override void Write(char value) => Write(value.ToString());

    public override void Write(char[] buffer, int index, int count) => Write(new string(buffer, index, count));

    public override void Write(string? value) => inner.Write(Escape(value ?? ""));

    public override void WriteLine() => inner.WriteLine();

    public override void WriteLine(string? value) => inner.WriteLine(Escape(value ?? ""));

    public override Task WriteAsync(string? value) => inner.WriteAsync(Escape(value ?? ""));

    public override Task WriteLineAsync() => inner.WriteLineAsync();

    public override Task WriteLineAsync(string? value) => inner.WriteLineAsync(Escape(value ?? ""));

    public override void Flush() => inner.Flush();

    public override Task FlushAsync() => inner.FlushAsync();

    private static TextWriter Unwrap(TextWriter writer) => (writer as TerminalSafeWriter)?.Inner ?? writer;
}
