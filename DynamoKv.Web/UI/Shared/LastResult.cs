namespace DynamoKv.Web.UI.Shared;

/// <summary>Remembers the result for the latest inputs, because views render ten times per second.</summary>
internal sealed class LastResult<T>
{
    private (object Inputs, T Result)? _last;

    /// <param name="inputs">Everything that the result depends on, usually as a tuple.</param>
    public T Get(object inputs, Func<T> compute) =>
        (_last = _last?.Inputs.Equals(inputs) == true ? _last : (inputs, compute())).Value.Result;
}
