namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

/// <summary>Counts the rows that repairs and transfers copy.</summary>
internal static class BackgroundRows
{
    /// <summary>Returns the number of rows for which a message's receiver pays the background service time.</summary>
    public static int CountIn(Message message) => message switch
    {
        Message.HintDelivery or Message.ReadRepair => 1,
        Message.SwapVersions swap => swap.Offered.Length,
        Message.VersionsSwapped swapped => swapped.Rows.Length,
        Message.TransferBatch batch => batch.Rows.Length,
        Message.StrayRows stray => stray.Rows.Length,
        _ => 0,
    };
}
