using System.Collections.Concurrent;
using ArchUnitNET.Domain;

namespace DynamoKv.Tests.Architecture;

/// <summary>
/// Defines the allowed dependencies between folders and checks compiled assemblies against them. ARCHITECTURE.md
/// and docs/contributing/pages.md describe the same rules.
/// </summary>
internal static class LayeringRules
{
    private const string PageGroup = "DynamoKv.Web/UI";

    /// <summary>The Razor compiler puts the code that renders a generic component under this prefix.</summary>
    private const string RazorHelperPrefix = "__Blazor.";

    private static readonly string[] EngineGroups =
    [
        "DynamoKv.Engine/Core", "DynamoKv.Engine/Analysis", "DynamoKv.Engine/Simulator", "DynamoKv.Engine/Teaching",
        "DynamoKv.Engine/Server",
    ];

    public static IReadOnlyList<LayerGroup> Groups { get; } =
    [
        new("DynamoKv.Engine/Core")
        {
            Layers =
            [
                ["Engine.Primitives", "Engine.Texts"], ["Engine.Quorums"], ["Engine.Ring", "Engine.Versioning"], ["Engine.AntiEntropy", "Engine.Membership"],
                ["Engine.Protocol", "Engine.Storage"], ["Engine.Node"], ["Engine.DataApi"], ["Engine.Listings"],
            ],
        },
        new("DynamoKv.Engine/Analysis", "DynamoKv.Engine/Core")
        {
            Layers =
            [
                ["Engine.Experiments.Statistics", "Engine.Tables"], ["Engine.Checking.Histories"], ["Engine.Checking"],
                ["Engine.Experiments.Timelines"], ["Engine.Projections"],
            ],
            ExcludedFolders = ["Engine.Node"], // Log analysis must not inspect node internals.
        },
        new("DynamoKv.Engine/Simulator", "DynamoKv.Engine/Core", "DynamoKv.Engine/Analysis")
        {
            Layers =
            [
                ["Engine.Simulation"], ["Engine.Scenarios.Text", "Engine.Experiments"], ["Engine.Scenarios"], ["Engine.Scenarios.Running"], ["Engine.Scenarios.Reports"],
                ["Engine.Experiments.Impact"], ["Engine.Experiments.Plans"], ["Engine.Experiments.Conclusions"],
                ["Engine.Experiments.Sweeps"], ["Engine.RunRecords"], ["Engine.Hunting"],
                ["Engine.Experiments.Published", "Engine.Testing"],
            ],
        },
        new("DynamoKv.Engine/Teaching", "DynamoKv.Engine/Core", "DynamoKv.Engine/Analysis", "DynamoKv.Engine/Simulator")
        {
            Layers =
            [
                ["Engine.Lessons"], ["Engine.Challenges", "Engine.Practice"], ["Engine.Assignments"],
                ["Engine.Grading"],
            ],
        },
        new("DynamoKv.Engine/Server", "DynamoKv.Engine/Core")
        {
            Layers = [["Engine.Storage.Files", "Engine.Storage.Backup"], ["Engine.Storage.Sqlite", "Engine.Networking"], ["Engine.Hosting"]],
        },
        new("DynamoKv.Engine/Server", "DynamoKv.Engine/Core", "DynamoKv.Engine/Analysis", "DynamoKv.Engine/Simulator", "DynamoKv.Engine/Server")
        {
            Layers = [["Engine.Archive"]], // The archive stores simulated runs, so it may use the simulator.
        },
        new("DynamoKv.Web/Sessions", EngineGroups)
        {
            Layers = [["Web.Sessions"]],
            ExcludedFolders = ["Engine.Hosting"], // Sessions also run in the browser.
        },
        new("DynamoKv.Web/Manual", "DynamoKv.Web/Sessions")
        {
            Layers = [["Web.Manual"]], // The pages must not use it, or the static site would download it.
        },
        new(PageGroup, [.. EngineGroups, "DynamoKv.Web/Sessions"])
        {
            Layers =
            [
                ["Web.UI.Shared.Interop", "Web.UI.Shared.Texts"], ["Web.UI.Shared.Board"], ["Web.UI.Shared"],
                ["Web.UI.Views.Labels"], ["Web.UI.Views.Tracing"], ["Web.UI.Views"],
                ["Web.UI.Views.Log", "Web.UI.Views.Responses"], ["Web.UI.Views.Nodes"],
                ["Web.UI.Views.Flow", "Web.UI.Views.Plots", "Web.UI.Views.State", "Web.UI.Views.Topology", "Web.UI.Views.Versions"],
                ["Web.UI.Views.Ring"], ["Web.UI.Views.Gossip", "Web.UI.Views.Merkle"], ["Web.UI.Views.Catalog"],
                ["Web.UI.Player.Runs", "Web.UI.Player.Health", "Web.UI.Player.Demos"],
                ["Web.UI.Player.Captions", "Web.UI.Player.Faults", "Web.UI.Player.Requests"],
                ["Web.UI.Player.Commands", "Web.UI.Player.Playback"], ["Web.UI.Player.Workspace"],
                ["Web.UI.Player.Membership", "Web.UI.Player.Navigation"],
            ],
            ExcludedFolders = ["Engine.Hosting"], // Pages must not depend on whether the cluster is real or simulated.
        },
        new(PageGroup, [.. EngineGroups, "DynamoKv.Web/Sessions"])
        {
            Layers = [["Web.UI.Classrooms.Model"]], // A class outlives its pages, so its state uses no component.
            ExcludedFolders = ["Engine.Hosting"],
        },
        new(PageGroup, [.. EngineGroups, "DynamoKv.Web/Sessions", PageGroup])
        {
            // Keep the subfolders of a feature in adjacent layers. Otherwise, two features could use each other.
            Layers =
            [
                ["Web.UI.Classrooms", "Web.UI.Cluster", "Web.UI.Home", "Web.UI.Settings"], ["Web.UI.Help"],
                ["Web.UI.Experiments", "Web.UI.Experiments.Editing"], ["Web.UI.Experiments.Hunting"],
                ["Web.UI.Experiments.Page"], ["Web.UI.Experiments.Runs"],
                ["Web.UI.Experiments.Gallery", "Web.UI.Experiments.Scenarios"],
                ["Web.UI.Course.Links", "Web.UI.Course.Practice"], ["Web.UI.Course.Lessons"],
                ["Web.UI.Course.Challenges", "Web.UI.Course.Lectures"],
                ["Web.UI.Course.Classes", "Web.UI.Course.Homework"], ["Web.UI.Course.Devices", "Web.UI.Course.Teach"],
                ["Web.UI.Lab"],
                ["Web.UI.Layout"],
            ],
            ExcludedFolders = ["Engine.Hosting"],
        },
        new("DynamoKv.Web", [.. EngineGroups, "DynamoKv.Web/Sessions"])
        {
            Layers = [["Web.Live"], ["Web.Api"]],
        },
        new(
            "DynamoKv.Web",
            [.. EngineGroups, "DynamoKv.Web/Sessions", "DynamoKv.Web/Manual", PageGroup, "DynamoKv.Web"])
        {
            Layers = [["Web.Hosting"], ["Web.RealRuns"]],
        },
        new("DynamoKv.Web", [.. EngineGroups, "DynamoKv.Web/Sessions", PageGroup, "DynamoKv.Web"])
        {
            Layers = [["Web.Cli"]], // CLI commands start the server, which reads its settings from the command line.
        },
    ];

    /// <summary>The top-level folders of the pages. A folder may use only the folders before it.</summary>
    public static IReadOnlyList<string> PageFolders { get; } =
    [
        .. Groups.Where(layerGroup => layerGroup.Name == PageGroup)
            .SelectMany(layerGroup => layerGroup.Layers).SelectMany(layer => layer)
            .Select(folder => folder.Split('.')[2]).Distinct(),
    ];

    /// <summary>The external libraries that only the listed folders may use.</summary>
    public static IReadOnlyList<(string Library, string[] Folders)> RestrictedLibraries { get; } =
    [
        ("Microsoft.AspNetCore", ["Web"]),
        ("Microsoft.Extensions", ["Web"]),
        ("MudBlazor", ["Web"]),
        ("Markdig", ["Web.Manual"]),
        ("Blazor.Diagrams", ["Web.UI.Shared.Board"]),
        ("SvgPathProperties", ["Web.UI.Shared.Board"]),
        ("Microsoft.Data.Sqlite", ["Engine.Storage.Sqlite", "Engine.Archive"]),
        ("Dapper", ["Engine.Storage.Sqlite", "Engine.Archive"]),
        ("System.IO.Pipelines", ["Web", "Engine.Networking"]),
        ("System.Net", ["Web", "Engine.Networking"]),
        ("Grpc", ["Web", "Engine.Networking"]),
        ("Google.Protobuf", ["Engine.Networking"]),
        ("CsvHelper", ["Engine.Tables"]),
        ("YamlDotNet", ["Engine.Scenarios.Text"]),
    ];

    private static readonly Dictionary<string, (LayerGroup Room, int Layer)> Folders = Groups
        .SelectMany(layerGroup => layerGroup.Layers.Index().SelectMany(layer => layer.Item.Select(folder => (folder, place: (layerGroup, layer.Index)))))
        .ToDictionary(one => one.folder, one => one.place);

    /// <summary>Caches folder lookups, because some 10,000 dependencies share a few hundred namespaces.</summary>
    private static readonly ConcurrentDictionary<(string Name, string Root), string?> FolderCache = new();

    /// <summary>Returns a sorted list with one message per forbidden dependency.</summary>
    /// <param name="architecture">The loaded assemblies.</param>
    /// <param name="root">The root namespace of all folders, such as "DynamoKv".</param>
    public static IReadOnlyList<string> FindViolations(ArchUnitNET.Domain.Architecture architecture, string root) =>
        [.. architecture.Types
            .SelectMany(
                type =>
                    FindFolder(type, root) is { } folder
                        ? type.Dependencies.Where(dependency => !IsMethodTypeParameter(dependency.Target))
                            .Select(dependency => CheckDependency(type, folder, dependency.Target, root))
                        : [])
            .OfType<string>()
            .Distinct()
            .Order(StringComparer.Ordinal)];

    /// <summary>Returns the engine and web namespaces that belong to no layer group.</summary>
    public static IReadOnlyList<string> FindUnassignedNamespaces(ArchUnitNET.Domain.Architecture architecture, string root) =>
        [.. architecture.Types
            .Where(type => type.Name != "_Imports") // The Razor compiler makes an empty class of each _Imports.razor.
            .Where(type => FindFolder(type, root) is null)
            .Select(GetNamespace)
            .Where(name => ContainsNamespace(root + ".Engine", name) || ContainsNamespace(root + ".Web", name))
            .Distinct()
            .Order(StringComparer.Ordinal)];

    private static string? CheckDependency(IType source, string from, IType target, string root)
    {
        if (FindFolder(target, root) is { } to)
        {
            return from == to || IsDependencyAllowed(Folders[from], to) ? null : $"{source.FullName} uses {target.FullName}: {from} may not use {to}";
        }

        var library =
            RestrictedLibraries.FirstOrDefault(
                one =>
                    ContainsNamespace(one.Library, GetNamespace(target))
                        && !one.Folders.Any(folder => ContainsNamespace(folder, from)));
        return library.Library is null ? null : $"{source.FullName} uses {target.FullName}, which belongs to {string.Join(" and ", library.Folders)}";
    }

    private static bool IsDependencyAllowed((LayerGroup Room, int Layer) from, string folder)
    {
        var (layerGroup, layer) = Folders[folder];
        return layerGroup == from.Room ? layer < from.Layer : from.Room.AllowedGroups.Contains(layerGroup.Name) && !from.Room.ExcludedFolders.Contains(folder);
    }

    // ArchUnitNET attributes a method's type parameter to the first method with that name, even in another type.
    private static bool IsMethodTypeParameter(IType type) => type.FullName.Contains("::", StringComparison.Ordinal);

    // Type parameters have no namespace.
    private static string GetNamespace(IType type) =>
        (type.Namespace?.FullName ?? "").Replace(RazorHelperPrefix, "", StringComparison.Ordinal);

    private static string? FindFolder(IType type, string root) => FolderCache.GetOrAdd((GetNamespace(type), root), FindFolder);

    private static string? FindFolder((string Name, string Root) key) =>
        ContainsNamespace(key.Root, key.Name) ? Folders.Keys.Where(folder => ContainsNamespace($"{key.Root}.{folder}", key.Name)).MaxBy(folder => folder.Length) : null;

    private static bool ContainsNamespace(string outer, string name) => name == outer || name.StartsWith(outer + ".", StringComparison.Ordinal);
}
