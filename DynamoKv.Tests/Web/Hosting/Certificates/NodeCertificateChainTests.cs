using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using DynamoKv.Engine.Networking;
using DynamoKv.Tests.Hosting.Networking;

namespace DynamoKv.Tests.Hosting.Certificates;

/// <summary>Tests which chains a node accepts from its peers, as a TLS server and as a TLS client.</summary>
public sealed class NodeCertificateChainTests
{
    private readonly IssuedCertificate _root = IssuedCertificate.CreateAuthority("root");
    private readonly IssuedCertificate _intermediate;
    private readonly IssuedCertificate _sibling;

    public NodeCertificateChainTests() =>
        (_intermediate, _sibling) = (_root.IssueAuthority("intermediate"), _root.IssueAuthority("sibling"));

    [Theory]
    [InlineData("intermediate", true, true)]
    [InlineData("root", true, true)]
    [InlineData("below the intermediate", true, true)]
    [InlineData("reissued intermediate", true, true)]
    [InlineData("omitted intermediate", false, true)]
    [InlineData("sibling", true, false)]
    [InlineData("sibling, with the intermediate appended", true, false)]
    [InlineData("sibling with the intermediate's name", true, false)]
    [InlineData("expired intermediate", false, false)]
    [InlineData("another node", false, false)]
    [InlineData("foreign root", false, false)]
    [InlineData("foreign root with the root's name", false, false)]
    [InlineData("itself", false, false)]
    public void Trust_in_an_issuer_depends_on_whether_the_intermediate_is_listed(
        string issuer, bool withRootAlone, bool withIntermediateListed)
    {
        var chain = CreateChain(issuer);
        X509Certificate2Collection sent = [.. chain.Select(one => X509Certificate2.CreateFromPem(one.Pem))];
        using var rootAlone = Load(CreateChain("intermediate"), _root);
        using var listed = Load(CreateChain("intermediate"), _root, _intermediate);

        Assert.Equal(
            (withRootAlone, withIntermediateListed),
            (rootAlone.IsOfCluster(sent[0], sent), listed.IsOfCluster(sent[0], sent)));
    }

    [Fact]
    public void A_node_refuses_its_own_chain_if_another_intermediate_is_listed() =>
        Assert.Throws<CryptographicException>(() => Load(CreateChain("sibling"), _root, _intermediate));

    [Fact]
    public void A_root_in_the_certificate_file_is_not_trusted() =>
        Assert.Throws<CryptographicException>(() => Load(CreateChain("foreign root"), _root));

    [Fact]
    public void An_expired_listed_intermediate_still_excludes_its_siblings() => Assert.Throws<CryptographicException>(
        () => Load(CreateChain("sibling"), _root, _root.IssueAuthority("expired", days: -1)));

    [Slow]
    [Fact]
    public async Task Nodes_that_list_only_the_root_connect_repeatedly_in_both_directions()
    {
        await using var one = await StartAsync("node-1", Load(CreateChain("intermediate"), _root));
        await using var other = await StartAsync("node-2", Load(CreateChain("sibling"), _root));

        for (var connection = 0; connection < 3; connection++)
        {
            Assert.Equal((true, true), (await ConnectsAsync(one, other), await ConnectsAsync(other, one)));
        }
    }

    [Slow]
    [Fact]
    public async Task A_node_sends_an_intermediate_that_only_its_authority_file_contains()
    {
        await using var one = await StartAsync("node-1", Load([_intermediate.Issue("leaf")], _root, _intermediate));
        await using var other = await StartAsync("node-2", Load(CreateChain("intermediate"), _root));

        Assert.Equal((true, true), (await ConnectsAsync(one, other), await ConnectsAsync(other, one)));
    }

    [Theory]
    [InlineData("sibling")]
    [SlowData("foreign root")]
    public async Task A_peer_with_an_untrusted_chain_is_refused_in_both_directions(string issuer)
    {
        var chain = CreateChain(issuer);
        await using var member = await StartAsync("node-1", Load(CreateChain("intermediate"), _root, _intermediate));
        await using var outsider = await StartAsync("node-2", Load(chain, [_root, _intermediate, .. chain]));

        Assert.Equal((false, false), (await ConnectsAsync(member, outsider), await ConnectsAsync(outsider, member)));
    }

    [Slow]
    [Fact]
    public async Task No_node_downloads_an_issuer_or_a_revocation_status()
    {
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        var url = $"http://{server.LocalEndpoint}/";
        var foreign = IssuedCertificate.CreateAuthority("foreign");
        var leaf = foreign.Issue("leaf", extension: new X509AuthorityInformationAccessExtension([url], [url]));
        await using var member = await StartAsync("node-1", Load(CreateChain("intermediate"), _root));
        await using var outsider = await StartAsync("node-2", Load([leaf], _root, foreign));

        Assert.Equal((false, false), (await ConnectsAsync(member, outsider), await ConnectsAsync(outsider, member)));
        Assert.False(server.Pending());
    }

    private static NodeCertificates Load(IssuedCertificate[] file, params IssuedCertificate[] listed) =>
        NodeCertificates.Read(
            string.Concat(file.Select(one => one.Pem)), file[0].KeyPem, string.Concat(listed.Select(one => one.Pem)));

    private static Task<TransportTestNode> StartAsync(string id, NodeCertificates certificates) =>
        TransportTestNode.StartAsync(TransportTestNode.CreateOptions(id) with { Certificates = certificates });

    // Each call opens a new connection.
    private static async Task<bool> ConnectsAsync(TransportTestNode caller, TransportTestNode callee)
    {
        try
        {
            await caller.Transport.AskAsync(callee.Address, "echo", default, TestContext.Current.CancellationToken);
            return true;
        }
        catch (SeedSilentException)
        {
            return false;
        }
    }

    private IssuedCertificate[] CreateChain(string issuer) => issuer switch
    {
        "intermediate" => IssueLeaf(_intermediate),
        "root" => [_root.Issue("leaf")],
        "below the intermediate" => IssueLeaf(_intermediate.IssueAuthority("below"), _intermediate),
        "reissued intermediate" => IssueLeaf(_root.Reissue(_intermediate, days: 500)),
        "omitted intermediate" => [_intermediate.Issue("leaf")],
        "sibling" => IssueLeaf(_sibling),
        "sibling, with the intermediate appended" => IssueLeaf(_sibling, _intermediate),
        "sibling with the intermediate's name" => IssueLeaf(_root.IssueAuthority("intermediate")),
        "expired intermediate" => IssueLeaf(_root.IssueAuthority("expired", days: -1)),
        "another node" => IssueLeaf(_intermediate.Issue("node"), _intermediate),
        "foreign root" => IssueLeaf(IssuedCertificate.CreateAuthority("foreign")),
        "foreign root with the root's name" => IssueLeaf(IssuedCertificate.CreateAuthority("root")),
        "itself" => [IssuedCertificate.CreateAuthority("leaf")],
        _ => throw new ArgumentOutOfRangeException(nameof(issuer)),
    };

    private static IssuedCertificate[] IssueLeaf(params IssuedCertificate[] issuers) =>
        [issuers[0].Issue("leaf"), .. issuers];
}
