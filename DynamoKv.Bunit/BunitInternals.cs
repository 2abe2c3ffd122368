using System.Reflection;
using Bunit.Rendering;
using Microsoft.AspNetCore.Components;

namespace DynamoKv.Bunit;

/// <summary>Gives access to the private members of bUnit.</summary>
/// <remarks>bUnit's renderer is sealed and creates its own dispatcher, so the public API cannot replace it.</remarks>
internal sealed class BunitInternals
{
    private readonly FieldInfo _dispatcher;
    private readonly FieldInfo _disposalTasks;
    private readonly FieldInfo _isDisposed;

    /// <exception cref="NotSupportedException">The renderer lacks a field.</exception>
    public BunitInternals(Type renderer)
    {
        _dispatcher = GetField(renderer, "<Dispatcher>k__BackingField", typeof(Dispatcher));
        _disposalTasks = GetField(renderer, "disposalTasks", typeof(List<Task>));
        _isDisposed = GetField(renderer, "disposed", typeof(bool));
    }

    public static BunitInternals Current => field ??= new(typeof(BunitRenderer));

    public JavaScriptTimers JavaScriptTimers { get; } = new();

    /// <exception cref="NotSupportedException">The type lacks the field.</exception>
    public static FieldInfo GetField(Type owner, string name, Type type) =>
        owner.GetField(name, BindingFlags.Instance | BindingFlags.NonPublic) is { } field
        && field.FieldType.IsAssignableTo(type)
            ? field
            : throw new NotSupportedException(
                $"DynamoKv.Bunit cannot run bUnit {owner.Assembly.GetName().Version?.ToString(3)} in the simulator, "
                + $"because {owner.Name} has no field '{name}' of the expected type. Use bUnit 2.16, or a newer "
                + "DynamoKv.Bunit.");

    /// <summary>Sets the flag that makes the renderer ignore the exceptions of its components.</summary>
    public void SetDisposed(BunitRenderer renderer, bool isDisposed) => _isDisposed.SetValue(renderer, isDisposed);

    public void SetDispatcher(BunitRenderer renderer, Dispatcher dispatcher) => _dispatcher.SetValue(renderer, dispatcher);

    /// <summary>
    /// Removes and returns the tasks with which the renderer tracks asynchronous disposals. Each runs on the thread
    /// pool when a disposal ends, and only removes itself from the list.
    /// </summary>
    public Task[] TakeDisposalTasks(BunitRenderer renderer)
    {
        var tasks = (List<Task>)_disposalTasks.GetValue(renderer)!;
        Task[] taken = [.. tasks];
        tasks.Clear();
        return taken;
    }
}
