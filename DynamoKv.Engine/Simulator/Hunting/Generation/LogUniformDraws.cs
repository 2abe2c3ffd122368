using System.Numerics;
using DynamoKv.Engine.Simulation.Swarm;

namespace DynamoKv.Engine.Hunting.Generation;

/// <summary>Draws numbers so that each order of magnitude is equally likely.</summary>
internal static class LogUniformDraws
{
    /// <summary>Returns a number from min to max, inclusive. If max is less than min, returns min.</summary>
    /// <param name="min">A positive number.</param>
    /// <remarks>Uses only integers, because Math.Exp can round differently on different platforms.</remarks>
    public static int NextLogUniform(this SwarmRandom random, int min, int max)
    {
        max = Math.Max(min, max);
        var low = 1 << random.NextInRange(BitOperations.Log2((uint)min), BitOperations.Log2((uint)max));
        return random.NextInRange(Math.Max(min, low), Math.Min(max, low + (low - 1)));
    }
}
