using System.Runtime.ExceptionServices;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI;

/// <summary>Keeps error boundaries from hiding a component's exception from its test.</summary>
internal static class BoundaryErrorExtensions
{
    public static IServiceCollection FailOnBoundaryErrors(this IServiceCollection services) =>
        services.AddSingleton<IErrorBoundaryLogger>(new RethrowingBoundaryLogger());

    private sealed class RethrowingBoundaryLogger : IErrorBoundaryLogger
    {
        public ValueTask LogErrorAsync(Exception exception)
        {
            ExceptionDispatchInfo.Throw(exception);
            return ValueTask.CompletedTask;
        }
    }
}
