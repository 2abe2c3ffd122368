// How requests come to a simulated node: those that take it time wait for their turn.

namespace DynamoKv.Engine.Simulation.Runtime;

internal sealed partial class SimulatedNode
{
    private ServiceLine? _service;

    /// <summary>Where requests wait for the node's time.</summary>
    public ServiceLine Service => _service ??= new ServiceLine(world, this);

    /// <summary>Whether one more message or request may wait.</summary>
    public bool HasRoomFor(object? what) => _waiting.Count < world.Options.MaxWaitingInputs && (!Service.Serves(what) || Service.HasRoom);

    /// <summary>Takes an input, at once when nothing else is to be done first.</summary>
    public void Take(NodeInput input, long cause)
    {
        var arrived = new WaitingInput(input, cause);
        if (Service.Serves(input.What))
        {
            Service.Add(arrived);
        }
        else
        {
            Hand(arrived);
        }
    }

    /// <summary>Hands an input to the node, which had time for it.</summary>
    public void Hand(in WaitingInput arrived)
    {
        if (_waiting.Count == 0 && IsFree)
        {
            TakeBatch(arrived);
        }
        else
        {
            _waiting.Enqueue(arrived);
        }

        TakeBatches();
    }
}
