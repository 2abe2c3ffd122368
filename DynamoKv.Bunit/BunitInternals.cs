using System.Reflection;
using Bunit.Rendering;
using Microsoft.AspNetCore.Components;

namespace DynamoKv.Bunit;

/// <summary>The only code that uses private members of bUnit.</summary>
/// <remarks>bUnit's renderer is sealed and creates its own dispatcher, so the public API cannot replace it.</remarks>
internal sealed class BunitInternals
{
    private readonly FieldInfo _dispatcher;
    private readonly FieldInfo _disposalTasks;

    /// <exception cref="NotSupportedException">The renderer lacks a field.</exception>
    public BunitInternals(Type renderer)
    {
        _dispatcher = GetField("<Dispatcher>k__BackingField", typeof(Dispatcher));
        _disposalTasks = GetField("disposalTasks", typeof(List<Task>));

        FieldInfo GetField(string name, Type type) =>
            renderer.GetField(name, BindingFlags.Instance | BindingFlags.NonPublic) is { } field && field.FieldType == type
                ? field
                : throw new NotSupportedException(
                    $"DynamoKv.Bunit cannot run bUnit {renderer.Assembly.GetName().Version?.ToString(3)} in the "
                    + $"simulator, because its renderer has no field '{name}' of the expected type. Use bUnit 2.15, or "
                    + "a newer DynamoKv.Bunit.");
    }

    public static BunitInternals Current => field ??= new(typeof(BunitRenderer));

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
