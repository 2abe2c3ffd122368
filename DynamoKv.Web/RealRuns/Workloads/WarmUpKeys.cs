namespace DynamoKv.Web.RealRuns.Workloads;

/// <summary>The keys of the warm-up before time zero, and of the clients' probes. Results must ignore them.</summary>
internal static class WarmUpKeys
{
    public const string Prefix = "dynamokv-warm-up-";

    public static bool Contains(Key key) => key.Text.StartsWith(Prefix, StringComparison.Ordinal);

    public static Key Create(int number) => Key.Of(string.Create(CultureInfo.InvariantCulture, $"{Prefix}{number}"));
}
