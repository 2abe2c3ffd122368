using DynamoKv.Web.Hosting.Security;
using DynamoKv.Web.Hosting.Telemetry;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Classrooms.Model;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>The validated options from the "DynamoKv" configuration section.</summary>
/// <param name="Quorum">N, R and W for simulated clusters, or for the real node's cluster.</param>
internal sealed record ServerOptions(Quorum Quorum, SimulationOptions Simulation, ServerLimits Limits)
{
    public const string SectionName = "DynamoKv";

    private static readonly string[] SubsectionNames =
        ["Node", "Cluster", "Quorum", "Replication", "Storage", "Limits", "Security", "Watching", "Simulation", "Proxy"];

    /// <summary>
    /// Returns the intended setting for a name whose "DynamoKv" prefix is missing or misspelled by one letter. Returns
    /// null for any other name.
    /// </summary>
    internal static string? SuggestSettingName(string name)
    {
        var first = name.Split(':')[0];
        return !name.Contains(':', StringComparison.Ordinal) || first.Equals(SectionName, StringComparison.OrdinalIgnoreCase) ? null
            : SubsectionNames.Contains(first, StringComparer.OrdinalIgnoreCase) ? $"{SectionName}:{name}"
            : IsMisspelledSection(first) ? $"{SectionName}{name[first.Length..]}"
            : null;
    }

    /// <summary>Returns true if a section name differs from "DynamoKv" by one letter.</summary>
    internal static bool IsMisspelledSection(string section) => NearestWord.IsOneLetterOff(section, SectionName);

    /// <summary>The limits for classroom sessions.</summary>
    public ClassLimits Classes { get; init; } = new();

    public TeacherPassword TeacherPassword { get; init; } = TeacherPassword.None;

    /// <summary>The host names that the server accepts in addition to localhost.</summary>
    public IReadOnlyList<string> AllowedHosts { get; init; } = [];

    /// <summary>The origins that may show the pages in a frame. If there are none, framing is forbidden.</summary>
    public IReadOnlyList<string> FrameAncestors { get; init; } = [];

    /// <summary>The origins whose pages may call the data API from a browser.</summary>
    public IReadOnlyList<string> AllowedOrigins { get; init; } = [];

    public ProxyOptions Proxy { get; init; } = new(PathString.Empty, [], UsesFrameworkSwitch: false);

    /// <summary>The real node's settings, or null in simulation mode.</summary>
    public NodeSettings? Node { get; init; }

    /// <summary>The settings from --class, or null without that option.</summary>
    internal ClassMode? Class { get; init; }

    /// <summary>The folder that this server writes to, or null if all data is stored in memory.</summary>
    internal string? DataFolder => Node is { } node ? node.NodeFolder
        : Simulation.StoresInMemory ? null
        : Simulation.DataFolder ?? ServerFolder.GetDefaultRoot();

    public TelemetryOptions Telemetry { get; init; } = new(Endpoint: null);

    /// <summary>The access tokens. If there are none, authentication is disabled.</summary>
    public AccessTokens Tokens { get; init; } = new([]);

    /// <summary>Whether this is a real node that has neither access tokens nor --insecure.</summary>
    internal bool IsLocalOnlyNode => Node is { Security.IsInsecure: false } && Tokens.IsAuthenticationDisabled;
}
