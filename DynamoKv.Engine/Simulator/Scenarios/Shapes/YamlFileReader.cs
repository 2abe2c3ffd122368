using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Scenarios.Shapes;

/// <summary>Parses YAML or JSON, and passes either the syntax tree or the syntax error to the caller.</summary>
internal static class YamlFileReader
{
    public static T Read<T>(string text, Func<TextNode, T> read, Func<ScenarioProblem, T> fail)
    {
        try
        {
            return read(YamlText.Parse(text));
        }
        catch (TextException exception)
        {
            return fail(new ScenarioProblem(exception.At, "", exception.Message));
        }
    }

    /// <summary>Decodes the file first. An unsupported encoding is reported like a syntax error.</summary>
    public static T Read<T>(ReadOnlySpan<byte> bytes, Func<TextNode, T> read, Func<ScenarioProblem, T> fail)
    {
        try
        {
            return Read(TextDecoding.Decode(bytes), read, fail);
        }
        catch (TextEncodingException exception)
        {
            return fail(ScenarioProblem.Of(exception));
        }
    }
}
