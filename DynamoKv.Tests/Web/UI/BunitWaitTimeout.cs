// Sets the default timeout for waits in component tests.
using System.Runtime.CompilerServices;
using Bunit;

namespace DynamoKv.Tests.UI;

internal static class BunitWaitTimeout
{
    /// <summary>
    /// Raises bUnit's default timeout of one second, which is too short on a busy machine. Successful waits still
    /// return immediately.
    /// </summary>
    [ModuleInitializer]
    internal static void Configure() => BunitContext.DefaultWaitTimeout = Eventually.Timeout;
}
