using System.Diagnostics;
using DynamoKv.Engine.Checking;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Engine.Simulation.Swarm;

namespace DynamoKv.Benchmarks;

/// <summary>
/// Implements the "swarm" command, which runs randomized simulations for a range of seeds ("--from 1 --count 10000") or
/// one seed ("--seed 123"). Other options print the log ("--log true") and select a <see cref="SwarmKind"/> and a
/// <see cref="SwarmProfile"/>.
/// </summary>
internal sealed class SwarmCommand(SwarmKind kind, SwarmProfile profile, bool shouldPrintLog)
{
    private readonly Lock _lock = new();
    private readonly Coverage _coverage = new();
    private readonly List<Exemption> _exemptions = [];
    private int _failureCount;
    private long _stepCount;
    private long _acknowledgedWriteCount;
    private long _falseSiblingCount;
    private TimeSpan _maxConvergenceTime;

    /// <summary>Returns 0 if every seed passes, 1 if any seed fails, or 2 for invalid arguments.</summary>
    public static int Run(string[] arguments)
    {
        var (first, count, shouldPrintLog, profile) = (1UL, 200, false, SwarmProfile.Mixed);
        var kinds = new List<SwarmKind>();
        foreach (var pair in arguments.Skip(1).Chunk(2))
        {
            switch (pair)
            {
                case ["--seed", var value] when ulong.TryParse(value, CultureInfo.InvariantCulture, out first): count = 1; break;
                case ["--log", var value] when bool.TryParse(value, out shouldPrintLog): break;
                case ["--from", var value] when ulong.TryParse(value, CultureInfo.InvariantCulture, out first): break;
                case ["--count", var value] when int.TryParse(value, CultureInfo.InvariantCulture, out count): break;
                case ["--profile", "mixed"]: profile = SwarmProfile.Mixed; break;
                case ["--profile", "production"]: profile = SwarmProfile.Production; break;
                case ["--profile", "plain"]: profile = SwarmProfile.Plain; break;
                case [var name, var value] when ParseKind(name, value) is { } kind: kinds.Add(kind); break;
                default:
                    return ReportUsageError(
                        "Usage: swarm --from <first seed> --count <n>, or swarm --seed <seed>.\n"
                        + "Optionally add one of: --mode vector_clock (use a different versioning mode), "
                        + "--grows true (add nodes), --loses true (lose nodes permanently), "
                        + "--bulk true (queue requests behind slow disks), --paced true (use small page sizes), "
                        + "--operators true (restore snapshots and start nodes with other founders), "
                        + "--outages true (outlast the hint lifetime and fill the hint stores), "
                        + "--procedures true (remove, replace, rejoin and restore a member, and change N), "
                        + "--presumptions true (presume healthy peers lost during a membership change), "
                        + "--slow true (recover over slow links).\n"
                        + "--profile selects the protocol features: mixed (default), production or plain.");
            }
        }

        SwarmKind[] requestedKinds = [.. kinds.Except([SwarmKind.Default])];
        return count < 1 ? ReportUsageError($"Invalid value '{count}' for --count. Specify at least one seed.")
            : requestedKinds.Length > 1
                ? ReportUsageError(
                    $"{requestedKinds[0].CommandLineOptions} and {requestedKinds[1].CommandLineOptions} cannot be used together. Specify one at a time.")
            : new SwarmCommand(requestedKinds.FirstOrDefault(SwarmKind.Default), profile, shouldPrintLog)
                .Run(first, count);
    }

    private static SwarmKind? ParseKind(string name, string value) => name switch
    {
        "--mode" when Enum.TryParse(value.Replace("_", "", StringComparison.Ordinal), ignoreCase: true, out VersionMode mode) => mode switch
        {
            VersionMode.Dotted => SwarmKind.Default,
            VersionMode.VectorClock => SwarmKind.VectorClocks,
            VersionMode.LastWriteWins => SwarmKind.LastWriteWins,
            _ => null,
        },
        "--grows" => SelectKindIfEnabled(value, SwarmKind.Growth),
        "--loses" => SelectKindIfEnabled(value, SwarmKind.NodeLoss),
        "--bulk" => SelectKindIfEnabled(value, SwarmKind.BulkWrites),
        "--operators" => SelectKindIfEnabled(value, SwarmKind.Operators),
        "--outages" => SelectKindIfEnabled(value, SwarmKind.Outages),
        "--procedures" => SelectKindIfEnabled(value, SwarmKind.Procedures),
        "--presumptions" => SelectKindIfEnabled(value, SwarmKind.Presumptions),
        "--slow" => SelectKindIfEnabled(value, SwarmKind.SlowLinks),
        "--paced" => SelectKindIfEnabled(value, SwarmKind.PacedScans),
        _ => null,
    };

    private static SwarmKind? SelectKindIfEnabled(string value, SwarmKind kind) => !bool.TryParse(value, out var isEnabled) ? null : isEnabled ? kind : SwarmKind.Default;

    private static int ReportUsageError(string message)
    {
        Console.Error.WriteLine(message);
        return 2;
    }

    private int Run(ulong first, int count)
    {
        var watch = Stopwatch.StartNew();
        Parallel.For(0, count, index => CheckSeed(first + (ulong)index));
        Console.Write(_coverage.ToTable());
        Console.WriteLine("Runs that needed an exception of docs/reference/guarantees.md:");
        foreach (var exemption in Exemption.All)
        {
            var runs = _exemptions.Count(exemption.Equals);
            Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{runs,10:N0}  {exemption.Title}"));
        }

        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"{count} seeds, {_failureCount} failed; {_stepCount:N0} events, {_acknowledgedWriteCount:N0} acknowledged writes, {_falseSiblingCount:N0} false siblings; "
            + $"longest time to converge: {_maxConvergenceTime.TotalSeconds:0.0} s; {count / watch.Elapsed.TotalSeconds:0.0} seeds per second."));
        return _failureCount == 0 ? 0 : 1;
    }

    private void CheckSeed(ulong seed)
    {
        // Real nodes must also survive long outages and what operators do.
        var seedKind = kind == SwarmKind.Default && profile == SwarmProfile.Production
            ? SwarmKind.ForProductionSeed(seed)
            : kind;
        try
        {
            RecordOutcome(seedKind.RunSeed(seed, profile));
        }
        catch (Exception exception) when (exception is InvalidOperationException or ArgumentException or KeyNotFoundException or NullReferenceException or IndexOutOfRangeException)
        {
            lock (_lock)
            {
                _failureCount++;
                Console.WriteLine(
                    $"Seed {seed} failed: {exception}\nTo reproduce: {seedKind.FormatReproCommand(seed, profile)}");
            }
        }
    }

    private void RecordOutcome(SwarmOutcome outcome)
    {
        lock (_lock)
        {
            foreach (var entry in shouldPrintLog ? outcome.Log : [])
            {
                Console.WriteLine(LogLine.Format(entry));
            }

            _coverage.Add(outcome.Coverage);
            _exemptions.AddRange(outcome.Verdict.Exemptions);
            _stepCount += outcome.Steps;
            _acknowledgedWriteCount += outcome.Verdict.AcknowledgedWrites;
            _falseSiblingCount += outcome.Verdict.FalseSiblings;
            _maxConvergenceTime = outcome.ConvergenceTime > _maxConvergenceTime ? outcome.ConvergenceTime : _maxConvergenceTime;
            if (outcome.FailureReport is { } report)
            {
                _failureCount++;
                Console.WriteLine(report);
            }
        }
    }
}
