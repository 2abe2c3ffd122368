using DynamoKv.Web.UI.Shared.Interop;
using MudBlazor;

namespace DynamoKv.Web.UI.Player.Runs;

/// <summary>Runs a page's operations, shows their outcomes, and cancels them when the page closes.</summary>
internal sealed class PageTaskRunner(ISnackbar snackbar, Func<Exception, Task> dispatchException) : IDisposable
{
    private readonly ComponentLifetime _lifetime = new();

    public CancellationToken PageClosedToken => _lifetime.Token;

    /// <summary>Completes when all operations passed to <see cref="Start"/> have finished.</summary>
    public Task PendingOperations { get; private set; } = Task.CompletedTask;

    public void ShowInfo(string message) => snackbar.Add(message, Severity.Info);

    public void ShowWarning(string message) => snackbar.Add(message, Severity.Warning);

    public void ReportFailure(Exception error) =>
        ShowWarning(TextTemplate.Format(RunPageText.RunFailed, error.Message));

    /// <summary>Runs an operation and shows a warning if it is rejected.</summary>
    public void Try(Action operation)
    {
        try
        {
            operation();
        }
        catch (Exception error) when (UserFacingErrors.IsExpected(error))
        {
            ReportFailure(error);
        }
    }

    /// <summary>Runs an operation. If it is rejected or canceled, notifies the user and returns null.</summary>
    public async Task<T?> TryAsync<T>(Func<Task<T?>> operation)
        where T : class
    {
        T? result = null;
        await TryRunAsync(async () => result = await operation());
        return result;
    }

    /// <summary>Runs an operation and notifies the user if it is rejected or canceled.</summary>
    public async Task TryRunAsync(Func<Task> operation)
    {
        try
        {
            await operation();
        }
        catch (OperationCanceledException)
        {
            if (!_lifetime.IsCanceled)
            {
                ShowInfo(RunPageText.ForkCanceled);
            }
        }
        catch (Exception error) when (UserFacingErrors.IsExpected(error))
        {
            ReportFailure(error);
        }
    }

    /// <summary>Starts an operation without waiting. Unexpected exceptions are passed to the page.</summary>
    public void Start(Func<Task> operation) => PendingOperations = Task.WhenAll(PendingOperations, ObserveAsync(operation));

    public Task CancelAsync() => _lifetime.CancelAsync();

    public void Dispose() => _lifetime.Dispose();

    private async Task ObserveAsync(Func<Task> operation)
    {
        try
        {
            await TryRunAsync(operation);
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            await dispatchException(error);
        }
    }
}
