// A batch whose client does not read.
using DynamoKv.Tests.Hosting.Watching;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Api;

namespace DynamoKv.Tests.Api;

public sealed class UnreadAnswersTests
{
    [Fact]
    public async Task The_log_hears_once_of_answers_that_wait_for_ten_seconds()
    {
        using var log = new RecordedLog();
        var time = new ManualTime();
        var unread = new UnreadAnswers(time, log.CreateLogger("batch"));

        foreach (var (seconds, lines) in new[] { (9, 0), (9, 0), (10, 1), (60, 1) })
        {
            var read = new TaskCompletionSource();
            var leaving = unread.WatchAsync(new ValueTask(read.Task));
            time.Advance(TimeSpan.FromSeconds(seconds));
            read.SetResult();
            await leaving;
            Assert.Equal(lines, log.Lines.Count);
        }

        Assert.Contains("it has to read while it sends", log.Texts[0], StringComparison.Ordinal);
    }
}
