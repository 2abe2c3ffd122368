using DynamoKv.Web.UI.Shared.Preferences;
using Microsoft.JSInterop;

namespace DynamoKv.Tests.UI.Course.Homework;

/// <summary>One browser's local storage, which outlives the pages and services that use it.</summary>
internal sealed class FakeBrowserStorage : IJSRuntime, IJSObjectReference
{
    public Dictionary<string, string> Entries { get; } = [];

    public bool IsFull { get; set; }

    public BrowserStorage Connect() => new(this);

    public ValueTask<TValue> InvokeAsync<TValue>(string identifier, object?[]? args)
    {
        if (identifier == "keepAs" && !IsFull)
        {
            Entries[(string)args![0]!] = (string)args[1]!;
        }

        object? result = identifier switch
        {
            "import" => this,
            "readKept" => Entries.GetValueOrDefault((string)args![0]!),
            _ => !IsFull,
        };
        return new(result is TValue value ? value : default!);
    }

    public ValueTask<TValue> InvokeAsync<TValue>(
        string identifier, CancellationToken cancellationToken, object?[]? args) =>
        InvokeAsync<TValue>(identifier, args);

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
