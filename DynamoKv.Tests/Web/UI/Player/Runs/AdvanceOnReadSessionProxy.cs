using System.Diagnostics.CodeAnalysis;
using System.Reflection;

namespace DynamoKv.Tests.UI.Player.Runs;

/// <summary>A session proxy that advances the run on every log read, to simulate concurrent playback.</summary>
[SuppressMessage("Performance", "CA1852:Seal internal types", Justification = "The proxy that is made derives from it.")]
internal class AdvanceOnReadSessionProxy : DispatchProxy
{
    private IClusterSession? _inner;

    /// <summary>Wraps a paused session in the proxy.</summary>
    public static IClusterSession Wrap(IClusterSession inner)
    {
        var moving = Create<IClusterSession, AdvanceOnReadSessionProxy>();
        ((AdvanceOnReadSessionProxy)(object)moving)._inner = inner;
        return moving;
    }

    protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
    {
        var result = targetMethod!.Invoke(_inner, args);
        if (targetMethod.Name == nameof(IClusterSession.ReadLog))
        {
            _inner!.Controls!.StepForward();
        }

        return result;
    }
}
