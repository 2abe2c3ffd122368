namespace DynamoKv.Web.Hosting.Watching;

/// <summary>Tells the end of a load by how much is allocated and heard between two looks. One owner.</summary>
/// <param name="busy">So many bytes between two looks are a load.</param>
/// <param name="quiet">With fewer than these it is over.</param>
/// <param name="fewInputs">But only if the node has had fewer inputs than these, too.</param>
internal sealed class LoadEnd(long busy, long quiet, long fewInputs)
{
    private (long Allocated, long Inputs) _before;
    private bool _wasBusy;

    /// <summary>Whether a load has ended since the last look: once for each load.</summary>
    /// <param name="allocated">All bytes that were ever allocated.</param>
    /// <param name="inputs">All inputs that the node ever had.</param>
    public bool HasCome(long allocated, long inputs)
    {
        var (since, heard) = (allocated - _before.Allocated, inputs - _before.Inputs);
        _before = (allocated, inputs);
        _wasBusy |= since >= busy;
        if (!_wasBusy || since >= quiet || heard >= fewInputs)
        {
            return false;
        }

        _wasBusy = false;
        return true;
    }
}
