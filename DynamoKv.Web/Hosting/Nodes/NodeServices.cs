using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Hosting.Members;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Storage.Files;
using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Engine.Storage.Sqlite.Reserve;
using DynamoKv.Web.Hosting.Chaos;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Hosting.Security;
using DynamoKv.Web.Hosting.Telemetry;
using DynamoKv.Web.Live;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Hosting.Nodes;

/// <summary>Registers the services for node mode: storage, host, transport, joining and monitoring.</summary>
internal static partial class NodeServices
{
    /// <summary>The time allowed for server shutdown, including the time that the node takes to stop.</summary>
    private static readonly TimeSpan ShutdownTimeout = TimeSpan.FromSeconds(8);

    public static void AddNode(this IServiceCollection services, NodeSettings settings)
    {
        services.AddSingleton(settings);
        services.AddSingleton(provider => CreateStoreFactory(settings, provider));
        services.AddSingleton<KnownMembers>();
        services.AddSingleton<JoinDecision>();
        services.AddSingleton(new NodeStartup(settings.Id));
        services.AddSingleton(CreateHost);
        services.AddSingleton<INodeHost>(provider => provider.GetRequiredService<NodeHost>());
        services.AddSingleton<IMessageReceiver>(provider => provider.GetRequiredService<NodeHost>());
        services.AddSingleton(provider => new JoinHandler(provider.GetRequiredService<INodeHost>())
        {
            // The transport is resolved lazily to break a circular dependency with JoinDesk.
            CallBack = (node, address, cancellation) => provider.GetRequiredService<PeerTransport>().CallBackAsync(node, address, cancellation),
        });
        services.AddSingleton(CreateJoiner);
        services.AddSingleton<IReadinessCheck, NodeReadiness>();
        TransportMembershipUpdater.RegisterServices(services, settings);
        // The transport is resolved lazily, because its RPC handlers depend on the health and the fault registry.
        services.AddSingleton(provider => new Lazy<PeerTransport>(provider.GetRequiredService<PeerTransport>));
        services.AddSingleton<PeerHealth>();
        services.AddSingleton<IPeerHealth>(provider => provider.GetRequiredService<PeerHealth>());
        services.AddSingleton<PeerFinder>();
        if (settings.IsChaosEnabled)
        {
            services.AddSingleton<ChaosDisk>();
            services.AddSingleton(provider => new ChaosTimeProvider(provider.GetRequiredService<TimeProvider>()));
            services.AddSingleton<NodeFaultRegistry>();
            services.AddSingleton<IFaultRegistry>(provider => provider.GetRequiredService<NodeFaultRegistry>());
            services.AddSingleton<INodeFaultInjector>(provider => provider.GetRequiredService<NodeFaultRegistry>());
        }

        services.AddLiveSession(new LiveOptions
        {
            ClusterName = settings.ClusterName,
            Address = settings.Address,
            DataPath = settings.NodeFolder,
            Tokens = settings.DeclaredTokens,
            Rack = settings.DeclaredRack,
            WorkBounds = settings.WorkBounds,
        });
        AddDiskReserve(services, settings);
        services.AddSingleton<TokenUseMarker>();
        services.AddHostedService<NodeRunner>();
        services.AddHostedService<IdleMemoryTrimmer>();
        services.Configure<HostOptions>(options => options.ShutdownTimeout = ShutdownTimeout);
    }

    private static void AddDiskReserve(IServiceCollection services, NodeSettings settings)
    {
        if (settings.DataFolder is not { } folder)
        {
            return;
        }

        services.AddSingleton(provider => new DiskReserve(
            new StoreFiles(folder, settings.Id), provider.GetRequiredService<TimeProvider>(), DiskSpace.Measure)
        {
            IsEnabled = settings.ReservesSpace,
        });
        services.AddSingleton(provider => ActivatorUtilities.CreateInstance<DiskSpaceMonitor>(provider, settings.Id));
        services.AddSingleton<IResourceMonitor>(provider => provider.GetRequiredService<DiskSpaceMonitor>());
        services.AddSingleton<IDiskMeter>(provider => provider.GetRequiredService<DiskSpaceMonitor>());
        services.AddHostedService(provider => provider.GetRequiredService<DiskSpaceMonitor>());
    }

    private static IStoreFactory CreateStoreFactory(NodeSettings settings, IServiceProvider provider)
    {
        var stores = CreateStoreFactory(settings, provider.GetService<DiskReserve>(), new StorageRecoveryLogger(
            provider.GetRequiredService<ILogger<StorageRecoveryLogger>>(),
            provider.GetRequiredService<NodeStartup>().OnRecoveryStarted));
        return provider.GetService<ChaosDisk>() is { } disk ? new ChaosStoreFactory(stores, disk) : stores;
    }

    private static IStoreFactory CreateStoreFactory(
        NodeSettings settings, DiskReserve? reserve, StorageRecoveryLogger recovery) =>
        settings.DataFolder is { } folder
        ? new SqliteStoreFactory(folder, settings.SqliteOptions with { Reserve = reserve })
        {
            RecoveryObserver = recovery,
        }
        : new MemoryStoreFactory { KeepsBytes = ProtocolProfile.Production.Has(ProtocolFeatures.EncodedRows) };

    private static NodeHost CreateHost(IServiceProvider provider)
    {
        var settings = provider.GetRequiredService<NodeSettings>();
        var log = provider.GetRequiredService<ILogger<NodeHost>>();
        var time = provider.GetService<ChaosTimeProvider>() ?? provider.GetRequiredService<TimeProvider>();
        var members = provider.GetRequiredService<KnownMembers>();
        var decision = provider.GetRequiredService<JoinDecision>();
        var (copies, former) = (new ReplicationFactorLogger(log, settings.Id, settings.NodeOptions.Quorum), new FormerMemberLogger(log, settings.Id));
        var membership = new MembershipLogger(provider.GetRequiredService<ILogger<MembershipLogger>>());
        var layout = new RingLayoutLogger(log, settings);
        var recovery = new ReplicaRecoveryLogger(provider.GetRequiredService<ILogger<ClusterHealthLogger>>(), settings);
        var options = settings.HostOptions with
        {
            SetAsideFolder = settings.NodeFolder,
            Recovery = recovery,
            ClaimFence = new MemberClaimFence(provider.GetRequiredService<ClusterGuard>(), settings.NodeFolder),
            MoveFence = settings.HostOptions.MoveGuard is { } start
                ? new MoveFence(provider.GetRequiredService<ClusterGuard>().Moves, start)
                : null,
        };
        NodeHost host = null!;
        return host = new NodeHost(settings.Id, settings.NodeOptions, options, provider.GetRequiredService<IStoreFactory>(), time)
        {
            MembersChanged = known =>
            {
                members.Update(known);
                decision.Update(known);
                membership.Update(known);
                layout.Update(known);
                copies.Update(host.Options.Quorum, known);
                if (!decision.IsJoinPending)
                {
                    former.Update(known);
                }
            },
            EventTime = time is ChaosTimeProvider ? provider.GetRequiredService<TimeProvider>() : null,
            Guard = provider.GetRequiredService<ClusterGuard>(),
            Watch = provider.GetService<IHostObserver>(),
            CommandCompleted = membership.OnCommandCompleted,
            Failed = failure => LifeEnded(log, settings.Id.Value, failure.Message,
                failure is StoreFullException or StoreRefusedException or SettingException ? null : failure),
            Recovered = () => Recovered(log, settings.Id.Value),
        };
    }

    private static Joiner CreateJoiner(IServiceProvider provider)
    {
        var settings = provider.GetRequiredService<NodeSettings>();
        return new Joiner(
            provider.GetRequiredService<INodeHost>(), provider.GetRequiredService<ISeedRequestSender>(),
            [.. settings.ContactAddresses], settings.JoinRequest, provider.GetRequiredService<TimeProvider>());
    }

    [LoggerMessage(Level = LogLevel.Error, Message =
        "Node {Node} failed and cannot serve requests. Unless the error "
        + "prevents startup, the node will retry automatically. Cause: {Reason}")]
    private static partial void LifeEnded(ILogger log, string node, string reason, Exception? failure);

    [LoggerMessage(Level = LogLevel.Information, Message = "Node {Node} has recovered and is serving requests again")]
    private static partial void Recovered(ILogger log, string node);
}
