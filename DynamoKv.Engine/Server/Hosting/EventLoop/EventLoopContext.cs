using DynamoKv.Engine.Hosting.Clocks;
using DynamoKv.Engine.Hosting.Requests;
using DynamoKv.Engine.Networking;

namespace DynamoKv.Engine.Hosting.EventLoop;

/// <summary>The settings and services shared by the components of a running <see cref="NodeHost"/>.</summary>
internal sealed record EventLoopContext(
    NodeId Id, NodeHostOptions Options, TimeProvider Time, HostClock Clock, NodeInbox Inbox, ITransport Transport,
    IHostObserver? Observer);
