using DynamoKv.Engine.Scenarios.Shapes;

namespace DynamoKv.Engine.Scenarios.Grammar;

/// <summary>Defines the syntax of the "target" section.</summary>
internal static class TargetGrammar
{
    private static readonly MappingFieldFactory<ServiceTarget> Fields = new(ServiceTarget.None);

    public static MappingCodec<ServiceTarget> Target { get; } = new(
        "target", "What reads and writes must each achieve. It changes no run and no exit code.", Fields.Defaults,
        Fields.DefineOptional(
            "success", "Lowest share of requests that must succeed.", ScalarCodecs.Fraction,
            target => target.Success, (target, share) => target with { Success = share }),
        Fields.DefineOptional(
            "p99", "Time that at most 1% of requests may exceed.", ScalarCodecs.Duration,
            target => target.P99, (target, time) => target with { P99 = time }))
    {
        Validator = target => target.Success >= 1
            ? "No number of requests can show that 100% succeed. Use a lower target, such as 99.99%."
            : null,
    };
}
