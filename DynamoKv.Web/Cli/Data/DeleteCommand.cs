namespace DynamoKv.Web.Cli.Data;

/// <summary>The 'delete' command, which deletes a key.</summary>
internal sealed class DeleteCommand : DataWriteCommand
{
    public DeleteCommand()
        : base("delete", "Delete a key.") => Add(CreateKeyArgument());

    protected override string UsageNotes => """
        Examples:
          dynamokv delete cart
          dynamokv delete cart -w 3
        """;

    protected override Task<int> ExecuteAsync(DataCommandContext context, CancellationToken cancellationToken) =>
        WriteAsync(context, context.Client.DeleteAsync, cancellationToken);
}
