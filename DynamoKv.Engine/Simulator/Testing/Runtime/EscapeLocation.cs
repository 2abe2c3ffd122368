using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace DynamoKv.Engine.Testing.Runtime;

/// <summary>Names the methods that were involved when code escaped the scheduler.</summary>
internal static partial class EscapeLocation
{
    private const int MaxMethods = 3;

    /// <summary>Searches the current stack. Returns null if it has only the runtime's and this library's code.</summary>
    /// <param name="continuation">The state of a posted callback, whose type reveals the awaiting method.</param>
    public static string? Find(object? continuation = null)
    {
        var awaiting = (continuation is Delegate action ? action.Target : continuation)?.GetType().GenericTypeArguments
            .Where(type => type.IsAssignableTo(typeof(IAsyncStateMachine))).Select(type => Describe(type, ""));
        var callers = new StackTrace().GetFrames().Select(frame => frame.GetMethod())
            .Select(method => Describe(method?.DeclaringType, method?.Name));
        var names = (awaiting ?? []).Concat(callers).OfType<string>().Distinct().Take(MaxMethods);
        return string.Join(", ", names) is { Length: > 0 } text ? text : null;
    }

    public static WorldProblem In(this WorldProblem problem, string? location) =>
        location is null ? problem : problem with { Message = $"{problem.Message}\nThe escape was in or near: {location}." };

    // The compiler moves async methods, lambdas and local functions into nested types with names such as <Work>d__1.
    private static string? Describe(Type? type, string? method)
    {
        if (type is null || type.Assembly == typeof(object).Assembly || type.Assembly == typeof(Simulate).Assembly
            || type.Assembly == typeof(Client.DynamoKvClient).Assembly)
        {
            return null;
        }

        var name = GeneratedName().Matches($"{type.Name} {method}").LastOrDefault()?.Groups["name"].Value ?? method;
        while (type.DeclaringType is { } outer)
        {
            type = outer;
        }

        var isInternalOfFramework = !type.IsPublic && type.Namespace?.StartsWith("System.", StringComparison.Ordinal) == true;
        return isInternalOfFramework ? null : $"{type.Name.Split('`')[0]}.{name}";
    }

    [GeneratedRegex(@"<(?<name>\w+)>|g__(?<name>\w+)\|")]
    private static partial Regex GeneratedName();
}
