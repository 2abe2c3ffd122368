// Defines the rules that network faults apply to each message.
namespace DynamoKv.Engine.Simulation.Runtime.Network;

/// <summary>The network effect of an active fault. The first rule that returns anything but Pass wins.</summary>
internal interface INetworkRule
{
    /// <summary>Returns true if the link is blocked. Checked both when a message is sent and when it arrives.</summary>
    bool IsCut(int sender, int receiver);

    DeliveryDecision Evaluate(int sender, int receiver, DeterministicRandom random);
}

internal enum DeliveryAction
{
    /// <summary>The rule does not apply to the message.</summary>
    Pass,

    Delay,

    Drop,

    Duplicate,
}

/// <summary>A network rule's decision for a message, with the extra delay to apply.</summary>
internal readonly record struct DeliveryDecision(DeliveryAction Action, TimeSpan Delay = default);
