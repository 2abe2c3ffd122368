namespace DynamoKv.Engine.Testing.Hosted;

/// <summary>Leads a run to an order of its named users that no earlier run has had.</summary>
/// <param name="Seed">Ranks the users after the prefix.</param>
/// <param name="Prefix">The users of the first steps.</param>
/// <param name="Finished">The users that sent nothing more after the same steps in an earlier run.</param>
internal sealed record OrderPlan(ulong Seed, ImmutableArray<string> Prefix, ImmutableArray<string> Finished);
