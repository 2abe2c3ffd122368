namespace DynamoKv.Web.Cli.Data;

/// <summary>The 'delete' command, which deletes a key.</summary>
internal sealed class DeleteCommand : DataWriteCommand
{
    public DeleteCommand()
        : base("delete", "Delete a key.", "read the key first, and delete the versions that are found") =>
        Add(CreateKeyArgument());

    protected override string UsageNotes => """
        Without --context, the key is read first, so the delete needs a read quorum. If the read finds nothing,
        nothing is written, and a value that is stored only on unreachable replicas remains.

        Examples:
          dynamokv delete cart
          dynamokv delete cart -w 3
        """;

    protected override Task<int> ExecuteAsync(DataCommandContext context, CancellationToken cancellationToken) =>
        WriteAsync(context, context.Client.DeleteAsync, cancellationToken);
}
