using System.Security.Cryptography;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Tests.Storage.Released;
using DynamoKv.Web.Sessions.Recordings;

namespace DynamoKv.Tests.Released;

/// <summary>Opens the recordings of real runs that released versions wrote.</summary>
public sealed class ReleasedRecordingTests
{
    public static TheoryData<string> Recordings => ReleasedFiles.GetCommitsWithFile("recording.jsonl");

    [Theory]
    [MemberData(nameof(Recordings))]
    public async Task Reads_every_event_operation_and_verdict(string commit)
    {
        await using var file = ReleasedFiles.OpenPacked(commit, "recording.jsonl");

        var recording = await RunRecording.ReadAsync(
            file, RecordingLimits.Default, TestContext.Current.CancellationToken);

        var log = Encoding.UTF8.GetBytes(string.Concat(recording.Log.Select(entry => LogLine.Format(entry) + "\n")));
        Assert.Equal(recording.Record.Hash, Convert.ToHexStringLower(SHA256.HashData(log)));
        Assert.False(recording.IsTruncated);
        Assert.True(Assert.Single(recording.Outcome.Verdicts).IsAsExpected);
        var fault = Assert.Single(recording.Log.Select(entry => entry.What).OfType<WorldEvent.FaultInjected>());
        Assert.Equal(new NodeEffect.ClockSkew(new NodeId("B"), TimeSpan.FromMilliseconds(-250), 0), fault.Effect);
    }
}
