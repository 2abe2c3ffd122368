using System.Text.Json;

namespace DynamoKv.Web.Cli.Admin;

/// <summary>The result of one poll by 'admin wait'.</summary>
/// <param name="Message">The reasons to wait, or the confirmation that there are none.</param>
internal sealed record WaitOutcome(int ExitCode, string Message, JsonElement Status = default)
{
    /// <summary>The findings that 'admin status' prints after its summary, unless the message has them.</summary>
    public ImmutableArray<string> Advice { get; private init; } = [];

    /// <summary>True if waiting cannot change the outcome.</summary>
    public bool IsFinal { get; private init; }

    /// <summary>The message without the delays of slow links, which change at every poll.</summary>
    public string Cause { get; private init; } = Message;

    public static WaitOutcome FromStatus(JsonElement status)
    {
        var reasons = status.GetProperty("stop_blockers").EnumerateArray()
            .Select(blocker => blocker.GetProperty("message").GetString()).ToList();
        var (exitCode, message) = reasons.Count == 0
            ? (ExitCodes.Success, "Every member is up, and none is recovering or transferring data.")
            : (ExitCodes.Failure, string.Join(' ', reasons));
        var hasCheck = status.TryGetProperty("stop_check", out var check);
        var verdict = hasCheck ? check.GetProperty("verdict").GetString() : null;
        if (hasCheck)
        {
            exitCode = verdict == "safe" ? ExitCodes.Success : ExitCodes.Failure;
            message = check.GetProperty("message").GetString() ?? "";
        }
        else if (DescribeUnwritableMembers(status) is { } unwritable)
        {
            (exitCode, message) = (ExitCodes.MemberUnwritable, string.Join(' ', reasons.Append(unwritable)));
        }

        var findings = status.GetProperty("message").GetString()?.Split('\n').Skip(1) ?? [];
        return new(exitCode, message, status)
        {
            Advice = [.. findings.Except(reasons).OfType<string>()],
            Cause = status.GetProperty("stop_blockers").EnumerateArray()
                .Where(blocker => blocker.TryGetProperty("reason", out var reason) && reason.ValueEquals("slow_link"))
                .Aggregate(message, (text, blocker) => text.Replace(
                    $"{blocker.GetProperty("message")}", $"{blocker.GetProperty("node")}", StringComparison.Ordinal)),
            IsFinal = verdict == "never",
        };
    }

    /// <summary>Returns the message, followed by one line per piece of advice.</summary>
    public string Describe() => string.Join(Environment.NewLine, Advice.Prepend(Message));

    // Such a member cannot catch up either, so only the blockers of the other members are worth waiting for.
    private static string? DescribeUnwritableMembers(JsonElement status)
    {
        if (!status.TryGetProperty("unwritable_members", out var field))
        {
            return null;
        }

        var members = field.EnumerateArray().Select(member => member.GetString()).ToList();
        var blockers = status.GetProperty("stop_blockers").EnumerateArray();
        return blockers.All(blocker => members.Contains(blocker.GetProperty("node").GetString()))
            ? $"{string.Join(", ", members)} cannot store writes. Free disk space there before you stop another member."
            : null;
    }
}
