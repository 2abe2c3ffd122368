namespace DynamoKv.Benchmarks.Classrooms.Hall;

/// <summary>Implements "classroom --students 300", which measures a whole lecture on a server process.</summary>
public static class HallCommand
{
    /// <summary>Returns 1 if a student is turned away or a vote is lost, 2 for invalid arguments, or else 0.</summary>
    public static async Task<int> RunAsync(string[] arguments, TextWriter output, TextWriter errors)
    {
        HallOptions options;
        try
        {
            options = HallOptions.Parse(arguments);
        }
        catch (FormatException error)
        {
            await errors.WriteLineAsync($"{error.Message}\n{HallOptions.Usage}");
            return 2;
        }

        using var server = new HallServer(options);
        try
        {
            await server.StartAsync();
            await using var lecture = new HallLecture(server, options);
            var isComplete = true;
            await output.WriteLineAsync(PhaseResult.Header);
            await foreach (var result in lecture.RunAsync())
            {
                await output.WriteLineAsync(result.Format());
                isComplete &= result is { TurnedAway.Count: 0, LostVotes: 0 };
                foreach (var (reason, count) in result.TurnedAway.CountBy(reason => reason))
                {
                    await errors.WriteLineAsync($"{result.Phase}: {count} turned away: {reason}");
                }
            }

            await errors.WriteAsync(isComplete ? null : $"The server's last output:\n{server.RecentOutput}\n");
            return isComplete ? 0 : 1;
        }
        catch (Exception error) when (HallStudent.IsPageFailure(error))
        {
            await errors.WriteLineAsync($"The lecture stopped: {error.Message}\n{server.RecentOutput}");
            return 1;
        }
    }
}
