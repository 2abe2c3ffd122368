using System.Collections;
using System.Reflection;
using Bunit;

namespace DynamoKv.Bunit;

/// <summary>Stops the real timers with which bUnit fails a JavaScript call that the test has not answered yet.</summary>
/// <remarks>The only public setting for these timers is static, so it would affect every other test.</remarks>
internal sealed class JavaScriptTimers
{
    private const string PendingField = "pendingInvocations";

    private readonly FieldInfo _handlers =
        BunitInternals.GetField(typeof(BunitJSInterop), "handlers", typeof(Dictionary<Type, List<object>>));

    /// <exception cref="NotSupportedException">bUnit lacks a field.</exception>
    public JavaScriptTimers() =>
        BunitInternals.GetField(typeof(JSRuntimeInvocationHandlerBase<object>), PendingField, typeof(IDictionary));

    /// <summary>Stops the timers of an interop's handlers, and of the modules that they return.</summary>
    public void Stop(BunitJSInterop interop)
    {
        var handlers = (Dictionary<Type, List<object>>)_handlers.GetValue(interop)!;
        foreach (var (result, ofResult) in handlers)
        {
            var type = typeof(JSRuntimeInvocationHandlerBase<>).MakeGenericType(result);
            var pending = BunitInternals.GetField(type, PendingField, typeof(IDictionary));
            foreach (var handler in ofResult)
            {
                // Disposing of a pending call stops its timer, and leaves the call waiting for its result.
                foreach (IDisposable call in ((IDictionary)pending.GetValue(handler)!).Values)
                {
                    call.Dispose();
                }

                if (handler.GetType().GetProperty(nameof(BunitContext.JSInterop))?.GetValue(handler) is BunitJSInterop module)
                {
                    Stop(module);
                }
            }
        }
    }
}
