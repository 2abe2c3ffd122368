using DynamoKv.Engine.Hosting;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>A node's name and addresses, and the addresses at which it looks for its cluster.</summary>
internal sealed record NodeLocation(
    NodeId Id, string Address, ImmutableArray<string> ListenAddresses, ImmutableArray<Founder> Founders,
    ImmutableArray<string> Seeds);
