// Parses deploy/Dockerfile for the deployment tests.
using System.Text.RegularExpressions;

namespace DynamoKv.Tests.Deployment;

/// <summary>A Dockerfile instruction: a keyword such as COPY, and its arguments.</summary>
internal sealed record DockerInstruction(string Keyword, string Arguments);

/// <summary>The parsed instructions of deploy/Dockerfile, with continuation lines joined.</summary>
internal static class DockerFile
{
    public static IReadOnlyList<DockerInstruction> Instructions { get; } =
    [
        .. File.ReadAllText(Repository.GetPath("deploy/Dockerfile")).Replace("\\\n", " ", StringComparison.Ordinal).Split('\n')
            .Where(line => line.Length > 0 && !line.StartsWith('#')).Select(line => line.Split(' ', 2)).Select(parts => new DockerInstruction(parts[0], parts[1].Trim())),
    ];

    /// <summary>The environment variables that the image sets.</summary>
    public static IReadOnlyDictionary<string, string> Environment { get; } = Instructions.Where(one => one.Keyword == "ENV")
        .SelectMany(one => Regex.Split(one.Arguments, @"\s+")).Select(pair => pair.Split('=', 2)).ToDictionary(pair => pair[0], pair => pair[1]);
}
