using DynamoKv.Client;
using DynamoKv.Exercises.Checks;

namespace DynamoKv.Benchmarks.Exercises.Mistakes;

/// <summary>Wrong solutions to exercise 5.</summary>
internal static class UploaderMistakes
{
    /// <summary>A retry loop with a working backoff policy. Each mistake replaces a part of the policy.</summary>
    internal abstract class RetryLoop(Device device) : IUploader
    {
        protected virtual int MaxAttempts => int.MaxValue;

        public async Task UploadAsync(string key, string text)
        {
            for (var failures = 0; !await TryPutAsync(key, text) && failures + 1 < MaxAttempts; failures++)
            {
                await device.DelayAsync(TimeSpan.FromSeconds(AddJitter(GetBackoffSeconds(failures))));
            }
        }

        protected virtual double GetBackoffSeconds(int failures) => Math.Min(Math.ScaleB(0.1, failures), 8);

        protected virtual double AddJitter(double seconds) => seconds * (1 + device.Random.NextDouble()) / 2;

        private async Task<bool> TryPutAsync(string key, string text)
        {
            try
            {
                return (await device.Client.PutAsync(KeyContext.Blind(key), text)).Outcome == WriteOutcome.Applied;
            }
            catch (DynamoKvException)
            {
                return false;
            }
        }
    }

    internal sealed class RetriesAtOnce(Device device) : RetryLoop(device)
    {
        protected override double GetBackoffSeconds(int failures) => 0;
    }

    internal sealed class HasNoJitter(Device device) : RetryLoop(device)
    {
        protected override double AddJitter(double seconds) => seconds;
    }

    internal sealed class HasNoCap(Device device) : RetryLoop(device)
    {
        protected override double GetBackoffSeconds(int failures) => Math.ScaleB(0.1, failures);
    }

    internal sealed class NeverResetsItsBackoff(Device device) : RetryLoop(device)
    {
        private int _failures;

        protected override double GetBackoffSeconds(int failures) => base.GetBackoffSeconds(_failures++);
    }

    internal sealed class GivesUp(Device device) : RetryLoop(device)
    {
        protected override int MaxAttempts => 5;
    }
}
