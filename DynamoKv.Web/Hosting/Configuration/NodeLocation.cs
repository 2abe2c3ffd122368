using DynamoKv.Engine.Hosting;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>A node's name and addresses, and the addresses at which it looks for its cluster.</summary>
internal sealed record NodeLocation(
    NodeId Id, string Address, ImmutableArray<string> ListenAddresses, ImmutableArray<Founder> Founders,
    ImmutableArray<string> Seeds)
{
    /// <summary>Whether the operator has confirmed that the member now runs at this address.</summary>
    public bool IsMoved { get; init; }

    /// <summary>The addresses at which clients reach this node.</summary>
    public IEnumerable<string> OwnAddresses => ListenAddresses.Append(Address);

    /// <summary>Returns an address of this node or a contact that is not on loopback, or null.</summary>
    public string? FindRemoteAddress() => OwnAddresses.Concat(Seeds).Concat(Founders.Select(founder => founder.Address))
        .FirstOrDefault(address => !NodeSecurityValidator.IsLoopback(address));
}
