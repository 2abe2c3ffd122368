using System.CommandLine;
using System.Text.Unicode;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Data;

/// <summary>The 'put' command, which writes an argument or standard input to a key.</summary>
internal sealed class PutCommand : DataWriteCommand
{
    public PutCommand()
        : base("put", "Write a value to a key.", "supersede every version that the coordinator has",
            TimeToLiveOption.Create())
    {
        Add(CreateKeyArgument());
        Add(new Argument<string>("value") { Description = "The value, or '-' to read it from standard input." });
    }

    protected override string UsageNotes => """
        Examples:
          dynamokv put cart milk
          dynamokv put session ann --ttl 15m
          dynamokv put photo - < photo.png
          dynamokv put -- temperature -5
        """;

    protected override async Task<int> ExecuteAsync(DataCommandContext context, CancellationToken cancellationToken)
    {
        var bytes = await ReadValueAsync(context, cancellationToken);
        if (bytes.Length > RequestBody.MaxValueBytes)
        {
            throw new SettingException(
                $"The value is larger than the limit of {RequestBody.MaxValueBytes} bytes. Nothing was written.");
        }

        var value = BinaryData.FromBytes(
            bytes, Utf8.IsValid(bytes.Span) ? "text/plain; charset=utf-8" : "application/octet-stream");
        var timeToLive = context.Arguments.GetValue<TimeSpan?>(TimeToLiveOption.Name);
        return await WriteAsync(
            context,
            (key, options, stop) => context.Client.PutAsync(key, value, options with { TimeToLive = timeToLive }, stop),
            cancellationToken);
    }

    private static async Task<ReadOnlyMemory<byte>> ReadValueAsync(
        DataCommandContext context, CancellationToken cancellationToken)
    {
        var argument = context.Arguments.GetRequiredValue<string>("value");
        if (argument != "-")
        {
            // The runtime replaces invalid bytes in arguments, so the original value is already lost.
            return argument.EnumerateRunes().Contains(Rune.ReplacementChar)
                ? throw new SettingException(
                    "The value contains invalid UTF-8 or U+FFFD. Pass '-' and send the value to standard input.")
                : Encoding.UTF8.GetBytes(argument);
        }

        // One byte beyond the limit is enough to reject the value, even if the input never ends.
        var buffer = new byte[RequestBody.MaxValueBytes + 1];
        await using var input = context.Streams.OpenInput();
        var length = await input.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, cancellationToken);
        return buffer.AsMemory(0, length);
    }
}
