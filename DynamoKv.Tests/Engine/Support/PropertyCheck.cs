using System.Security.Cryptography;
using CsCheck;

namespace DynamoKv.Tests;

/// <summary>
/// Checks a property on generated inputs, which are the same in every run and on every machine. CsCheck's own loop
/// fixes only its first input, so each input gets its own seed here, and CsCheck shrinks the first one that fails.
/// </summary>
internal static class PropertyCheck
{
    /// <summary>Selects new inputs for every run. Its value multiplies the number of iterations.</summary>
    public const string FreshSeedsVariable = "DYNAMOKV_FRESH_SEEDS";

    private const int DefaultIterations = 100;

    private static readonly int? FreshMultiplier =
        ParseMultiplier(Environment.GetEnvironmentVariable(FreshSeedsVariable));

    /// <param name="iter">The number of inputs.</param>
    /// <param name="seed">The printed seed of an earlier failure, whose input is checked first.</param>
    /// <exception cref="CsCheckException">The assertion failed. The message has the input and its seed.</exception>
    public static void ForAll<T>(this Gen<T> inputs, Action<T> assert, int iter = DefaultIterations, string? seed = null) =>
        Run(inputs, assert, [.. DrawSeeds(iter)], seed);

    public static void ForAll<T>(this Gen<T> inputs, Func<T, bool> holds, int iter = DefaultIterations) =>
        inputs.ForAll(input => Assert.True(holds(input), "The property does not hold."), iter);

    public static void ForAll<T1, T2>(
        this Gen<(T1, T2)> inputs, Action<T1, T2> assert, int iter = DefaultIterations, string? seed = null) =>
        inputs.ForAll(input => assert(input.Item1, input.Item2), iter, seed);

    public static void ForAll<T1, T2>(this Gen<(T1, T2)> inputs, Func<T1, T2, bool> holds, int iter = DefaultIterations) =>
        inputs.ForAll(input => holds(input.Item1, input.Item2), iter);

    public static void ForAll<T1, T2, T3>(
        this Gen<(T1, T2, T3)> inputs, Action<T1, T2, T3> assert, int iter = DefaultIterations) =>
        inputs.ForAll(input => assert(input.Item1, input.Item2, input.Item3), iter);

    public static void ForAll<T1, T2, T3>(
        this Gen<(T1, T2, T3)> inputs, Func<T1, T2, T3, bool> holds, int iter = DefaultIterations) =>
        inputs.ForAll(input => holds(input.Item1, input.Item2, input.Item3), iter);

    public static void ForAll<T1, T2, T3, T4>(
        this Gen<(T1, T2, T3, T4)> inputs, Action<T1, T2, T3, T4> assert, int iter = DefaultIterations) =>
        inputs.ForAll(input => assert(input.Item1, input.Item2, input.Item3, input.Item4), iter);

    public static void ForAll<T1, T2, T3, T4>(
        this Gen<(T1, T2, T3, T4)> inputs, Func<T1, T2, T3, T4, bool> holds, int iter = DefaultIterations) =>
        inputs.ForAll(input => holds(input.Item1, input.Item2, input.Item3, input.Item4), iter);

    public static void ForAll<T1, T2, T3, T4, T5>(
        this Gen<(T1, T2, T3, T4, T5)> inputs, Action<T1, T2, T3, T4, T5> assert, int iter = DefaultIterations) =>
        inputs.ForAll(input => assert(input.Item1, input.Item2, input.Item3, input.Item4, input.Item5), iter);

    // Without this overload, a predicate that is a method call would bind as an assertion that cannot fail.
    public static void ForAll<T1, T2, T3, T4, T5>(
        this Gen<(T1, T2, T3, T4, T5)> inputs, Func<T1, T2, T3, T4, T5, bool> holds, int iter = DefaultIterations) =>
        inputs.ForAll(input => holds(input.Item1, input.Item2, input.Item3, input.Item4, input.Item5), iter);

    /// <summary>Returns the seeds for a test that builds its own inputs. They depend only on the test's name.</summary>
    public static IEnumerable<ulong> DrawSeeds(int count) => DrawSeeds(count, FreshMultiplier);

    internal static void Run<T>(Gen<T> inputs, Action<T> assert, ulong[] seeds, string? firstSeed = null)
    {
        // Check.Seed is the CsCheck_Seed variable, with which a developer repeats a failure.
        string?[] repeated = [Check.Seed, firstSeed];
        foreach (var seed in repeated.OfType<string>().Concat(seeds.Select(number => new PCG(1, number).ToString())))
        {
            try
            {
                inputs.Sample(assert, seed: seed, iter: 1, threads: 1);
            }
            catch (CsCheckException)
            {
                // This throws for the smallest failing input that it finds, unless the failure does not repeat.
                inputs.Sample(assert, seed: seed, iter: seeds.Length + 1, threads: 1);
                throw;
            }
        }
    }

    internal static IEnumerable<ulong> DrawSeeds(int count, int? freshMultiplier)
    {
        var origin = freshMultiplier is null ? 1 : BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong)));
        var random = new DeterministicRandom(origin).Stream(TestContext.Current.TestMethod?.MethodName ?? "");
        return Enumerable.Range(0, checked(count * (freshMultiplier ?? 1))).Select(_ => random.NextUInt64());
    }

    internal static int? ParseMultiplier(string? text) => string.IsNullOrEmpty(text) ? null
        : int.TryParse(text, CultureInfo.InvariantCulture, out var multiplier) && multiplier > 0 ? multiplier
        : throw new FormatException(
            $"{FreshSeedsVariable} is '{text}'. Set it to a positive integer that multiplies the iterations.");
}
