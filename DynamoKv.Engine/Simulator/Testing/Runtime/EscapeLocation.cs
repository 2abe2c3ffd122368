using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace DynamoKv.Engine.Testing.Runtime;

/// <summary>The methods that were involved when code escaped the scheduler.</summary>
/// <param name="Library">The assembly that caused the escape, or null if it may be the user's own code.</param>
internal sealed partial record EscapeLocation(string Methods, string? Library)
{
    private const int MaxMethods = 3;

    /// <summary>Searches another thread's stack, whose outermost method is the one that escaped.</summary>
    /// <param name="continuation">The state of a posted callback, whose type reveals the awaiting method.</param>
    /// <returns>Null if the stack has only the runtime's and this library's code.</returns>
    public static EscapeLocation? FindOnOtherThread(object? continuation)
    {
        var awaiting = (continuation is Delegate action ? action.Target : continuation)?.GetType().GenericTypeArguments
            .Where(type => type.IsAssignableTo(typeof(IAsyncStateMachine))).Select(type => Describe(type, ""));
        var callers = ListCallers();
        return Create((awaiting ?? []).Concat(callers.Select(caller => caller.Name)), callers.LastOrDefault().Assembly);
    }

    /// <summary>Searches the run's stack, whose innermost method has just started a timer.</summary>
    public static EscapeLocation? FindTimerOwner()
    {
        var callers = ListCallers();
        return Create(callers.Select(caller => caller.Name), callers.FirstOrDefault().Assembly);
    }

    private static EscapeLocation? Create(IEnumerable<string?> names, Assembly? cause) =>
        string.Join(", ", names.OfType<string>().Distinct().Take(MaxMethods)) is { Length: > 0 } methods
            ? new EscapeLocation(methods, cause is not null && IsLibrary(cause) ? cause.GetName().Name : null)
            : null;

    private static List<(string? Name, Assembly? Assembly)> ListCallers() =>
    [
        .. new StackTrace().GetFrames().Select(frame => frame.GetMethod())
            .Select(method => (Name: Describe(method?.DeclaringType, method?.Name), method?.DeclaringType?.Assembly))
            .Where(caller => caller.Name is not null),
    ];

    // A build copies the symbols of the user's projects, but not those of packages or of the framework.
    private static bool IsLibrary(Assembly assembly) =>
        assembly.Location.Length > 0 && !File.Exists(Path.ChangeExtension(assembly.Location, ".pdb"));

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
