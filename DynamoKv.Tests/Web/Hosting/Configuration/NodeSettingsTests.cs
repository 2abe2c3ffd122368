// Tests the parsing and validation of node settings, including the security requirements.
using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Tests.Networking;
using DynamoKv.Web.Hosting.Configuration;
using Microsoft.Extensions.Configuration;

namespace DynamoKv.Tests.Hosting.Configuration;

public sealed class NodeSettingsTests
{
    private const string Secret = "a secret of some length";

    private static readonly (string Name, string? Value)[] TokenSettings =
        [("DynamoKv:Security:Tokens:0:Sha256", new string('a', 64)), ("DynamoKv:Security:Tokens:0:Scopes", "read")];

    private static readonly (string Name, string? Value)[] Credentials = [("DynamoKv:Security:ClusterSecret", Secret), .. TokenSettings];
    private static readonly (string Name, string? Value) Plaintext = ("DynamoKv:Security:AllowPlaintext", "true");

    [Fact]
    public void Node_without_seeds_creates_a_single_node_cluster()
    {
        var node = ReadSettings(("port", "8081"));

        Assert.Equal(("node-1", "http://127.0.0.1:8081"), (node.Id.Value, node.Address));
        Assert.Equal("node-1 http://127.0.0.1:8081", string.Join(",", node.HostOptions.Founders.Select(one => $"{one.Member.Id} {one.Address}")));
        Assert.True(node.SyncsEveryCommit && node.DataFolder!.EndsWith("nodes", StringComparison.Ordinal));
    }

    [Fact]
    public void Node_with_seeds_joins_instead_of_creating_a_cluster()
    {
        var node = ReadSettings(("port", "8082"), ("DynamoKv:Cluster:Seeds", "http://127.0.0.1:8081, http://localhost:8083/"));

        Assert.Equal(["http://127.0.0.1:8081", "http://localhost:8083"], node.Seeds);
        Assert.True(node.HostOptions.Founders.IsEmpty && node.CanJoin);
        Assert.Equal(("node-1", "http://127.0.0.1:8082", 150), (node.JoinRequest.Node, node.JoinRequest.Address, node.JoinRequest.Tokens));
    }

    [Fact]
    public void Node_that_is_its_own_only_seed_creates_a_cluster() =>
        Assert.Single(ReadSettings(("port", "8081"), ("DynamoKv:Cluster:Seeds", "http://127.0.0.1:8081")).HostOptions.Founders);

    [Fact]
    public void Rejects_using_the_same_port_for_clients_and_peers() => Assert.Matches(
        "8081 .*both.*--port.*--node-port",
        Assert.Throws<SettingException>(() => ReadSettings(("port", "8081"), ("DynamoKv:Node:NodePort", "8081"))).Message);

    [Fact]
    public void Initial_members_are_used_as_gossip_seeds()
    {
        var node = ReadSettings(("DynamoKv:Cluster:Founders", "node-1=http://127.0.0.1:8081,node-2=http://127.0.0.1:8082"), ("urls", "http://127.0.0.1:8081"));

        Assert.Equal("http://127.0.0.1:8081", node.Address);
        Assert.Equal(["node-1", "node-2"], node.HostOptions.Founders.Select(one => one.Member.Id.Value));
        Assert.Equal(["node-1", "node-2"], node.NodeOptions.Gossip!.Seeds.Select(id => id.Value));
    }

    [Fact]
    public void Reads_the_node_ID_and_port_from_environment_variables()
    {
        var node = ReadSettings(("DynamoKv:Node:Id", null), ("NODE_ID", "node-7"), ("PORT", "8087"));
        Assert.Equal(("node-7", "http://127.0.0.1:8087"), (node.Id.Value, node.Address));
    }

    [Theory]
    [InlineData(-0.5, false, "from [-0-9 :]{19}Z to [-0-9 :]{19}Z.*Renew.*clock")]
    [InlineData(30, true, "not signed by.*NodeAuthority")]
    public void Rejects_an_expired_or_untrusted_node_certificate_at_startup(double days, bool isUntrusted, string reason)
    {
        using var files = new TestCertificateAuthority();
        using var others = new TestCertificateAuthority();
        var (certificate, key) = files.IssueCertificate("node-1", days);

        var error = Assert.Throws<SettingException>(() => ReadSettings(
            ("DynamoKv:Security:NodeCertificate", certificate), ("DynamoKv:Security:NodeKey", File.ReadAllText(key)),
            ("DynamoKv:Security:NodeAuthority", (isUntrusted ? others : files).AuthorityPath)));

        Assert.Matches($"DynamoKv:Security:NodeCertificate .*{reason}[.]$", error.Message);
    }

    [Fact]
    public void Reports_a_missing_certificate_key_or_file()
    {
        using var files = new TestCertificateAuthority();
        var (certificate, _) = files.IssueCertificate("node-1");

        Assert.Contains(
            "DynamoKv:Security:NodeKey is not set",
            Assert.Throws<SettingException>(
                () => ReadSettings(("DynamoKv:Security:NodeCertificate", certificate))).Message,
            StringComparison.Ordinal);
        Assert.Contains(
            "Cannot read the file '/nowhere.pem'",
            Assert.Throws<SettingException>(
                () => ReadSettings(("DynamoKv:Security:NodeCertificate", "/nowhere.pem"))).Message,
            StringComparison.Ordinal);
    }

    [Fact]
    public void Error_for_an_invalid_PEM_key_does_not_include_the_key()
    {
        var text = Convert.ToBase64String(new byte[300]);

        var error = Assert.Throws<SettingException>(() => ReadSettings(("DynamoKv:Security:NodeKey", text)));

        Assert.Contains("NodeKey must be a PEM", error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain(text[..20], error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Applies_the_storage_kind_folder_and_durability_settings()
    {
        Assert.Null(ReadSettings(("DynamoKv:Storage:Kind", "memory")).DataFolder);
        var node = ReadSettings(
            ("DynamoKv:Storage:Folder", "/here"), ("DynamoKv:Storage:Durability", "normal"), ("DynamoKv:Storage:Memory", "384MiB"));
        Assert.Equal(("/here", false), (node.DataFolder, node.SyncsEveryCommit));
        Assert.Equal(SqliteStoreOptions.Default with { Durability = SqliteDurability.Normal }, node.SqliteOptions);
    }

    [Theory]
    [InlineData(1_000, 32 << 20)]
    [InlineData(500_000, 256_000_000)]
    [Limit("Memtable (two per database)")]
    public void Memtable_size_limit_scales_with_the_row_limit(int rows, long bytes)
    {
        var database = ReadSettings(("DynamoKv:Storage:MemtableRows", $"{rows}")).SqliteOptions;

        Assert.Equal((rows, bytes), (database.FoldAfterRows, database.FoldAfterBytes));
    }

    [Theory]
    [InlineData("DynamoKv:Node:Id", "Node-1", "'Node-1'. A node ID must")]
    [InlineData("DynamoKv:Node:Id", "-1", "'-1'. A node ID must")]
    [InlineData("DynamoKv:Node:Id", "a/b", "'a/b'. A node ID must")]
    [InlineData("DynamoKv:Node:Id", null, "Use --id")]
    [InlineData("DynamoKv:Node:Tokens", "0", "from 1 to 65536")]
    [InlineData("DynamoKv:Node:Address", "here", "a URL such as")]
    [InlineData("DynamoKv:Cluster:Seeds", "127.0.0.1:8081", "a list such as http://127.0.0.1:8081")]
    [InlineData("DynamoKv:Cluster:Seeds", "http://127.0.0.1:8081/path", "a list such as http://127.0.0.1:8081")]
    [InlineData("DynamoKv:Cluster:Founders", "http://127.0.0.1:8081", "a list such as node-1=")]
    [InlineData("DynamoKv:Cluster:Founders", "node-2=http://127.0.0.1:8082", "node-1 is not one of the founders")]
    [InlineData("DynamoKv:Cluster:Founders", "node-1=http://127.0.0.1:1,node-1=http://127.0.0.1:2", "only once")]
    [InlineData("DynamoKv:Cluster:Join", "maybe", "one of: true, false")]
    [InlineData("DynamoKv:Storage:Durability", "some", "one of: full, normal")]
    [InlineData("DynamoKv:Storage:MemtableRows", "999", "from 1000 to 1000000")]
    [InlineData("DynamoKv:Limits:MaxOpenRequests", "0", "from 1 to")]
    [InlineData("DynamoKv:Quorum:N", "17", "from 1 to 16")]
    public void Invalid_node_setting_produces_an_explanatory_error(string name, string? value, string expected) =>
        Assert.Contains(expected, Assert.Throws<SettingException>(() => ReadSettings((name, value))).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("urls", "http://0.0.0.0:8081")]
    [InlineData("urls", "http://*:8081")]
    [InlineData("urls", "http://127.0.0.1:8081;http://10.0.0.5:8081")]
    [InlineData("http_ports", "8081")]
    [InlineData("Kestrel:Endpoints:Http:Url", "http://[::]:8081")]
    [InlineData("DynamoKv:Cluster:Seeds", "http://10.0.0.5:8081")]
    [InlineData("DynamoKv:Cluster:Founders", "node-1=http://127.0.0.1:8081,node-2=http://node-2.example:8082")]
    [InlineData("DynamoKv:Node:Address", "http://10.0.0.5:8081")]
    public void Non_loopback_address_requires_a_secret_and_tokens_by_default(string name, string value)
    {
        var error = Assert.Throws<SettingException>(() => ReadSettings((name, value)));
        Assert.Matches("not a loopback address.*DynamoKv:Security:ClusterSecret.*DynamoKv:Security:Tokens.*--insecure", error.Message);
        Assert.Throws<SettingException>(() => ReadSettings((name, value), ("DynamoKv:Security:ClusterSecret", Secret)));
        Assert.Throws<SettingException>(() => ReadSettings([(name, value), .. TokenSettings]));

        Assert.NotNull(ReadSettings((name, value), ("DynamoKv:Security:Insecure", "true")));
        Assert.Throws<SettingException>(() => ReadSettings((name, value), Plaintext));
        Assert.Matches(
            "TLS is required.*--allow-plaintext.*existing cluster",
            Assert.Throws<SettingException>(() => ReadSettings([(name, value), .. Credentials])).Message);
        Assert.NotNull(ReadSettings([(name, value), Plaintext, .. Credentials]));
    }

    [Theory]
    [InlineData("http://127.0.0.1:", "a valid host and port")]
    [InlineData("http://localhost:", "a valid host and port")]
    [InlineData("http://localhost:80a", "a valid host and port")]
    [InlineData("http://localhost:65536", "a valid host and port")]
    [InlineData("http://user@127.0.0.1:8081", "a valid host and port")]
    [InlineData("http://127.0.0.1:8081?x", "a valid host and port")]
    [InlineData("http://127.0.0.1#:8081", "a valid host and port")]
    [InlineData("http://127.0.0.1:8081/kv", "no path")]
    [InlineData("ftp://127.0.0.1:8081", "http:// or https://")]
    [InlineData("127.0.0.1:8081", "http:// or https://")]
    [InlineData("http://loopback:8081", "all interfaces")]
    [InlineData("http://LoopBack:8081", "all interfaces")]
    [InlineData("http://pipe:/dynamokv", "named pipe")]
    public void A_misleading_listening_address_is_refused_in_every_setting(string address, string reason) => Assert.All(
        ["urls", "Kestrel:Endpoints:Http:Url"],
        setting => Assert.Contains(
            reason,
            Assert.Throws<SettingException>(() => ReadSettings((setting, address))).Message,
            StringComparison.Ordinal));

    [Theory]
    [InlineData("http://LOCALHOST:8081/", "http://127.0.0.1:8081")]
    [InlineData("http://127.0.0.2", "http://127.0.0.2:80")]
    [InlineData("http://[::1]:8081", "http://[::1]:8081")]
    [InlineData("http://::1:8081", "http://[::1]:8081")]
    public void A_loopback_address_needs_no_secrets(string listen, string advertised) =>
        Assert.Equal(advertised, ReadSettings(("urls", listen)).Address);

    [Theory]
    [InlineData("DynamoKv:Hosts", "kv.example.com")]
    [InlineData("DynamoKv:Hosts", "localhost;*.example.com")]
    [InlineData("DynamoKv:Hosts", "192.0.2.7")]
    [InlineData("DynamoKv:Hosts", "loopback")]
    [InlineData("DynamoKv:Proxy:BasePath", "/kv")]
    [InlineData("DynamoKv:Proxy:TrustedAddresses", "127.0.0.1")]
    [InlineData("FORWARDEDHEADERS_ENABLED", "true")]
    public void A_loopback_node_behind_a_proxy_requires_tokens(string name, string value)
    {
        var error = Assert.Throws<SettingException>(() => ReadSettings((name, value)));

        Assert.Matches($"{name}.*DynamoKv:Security:Tokens.*--insecure", error.Message);
        Assert.Throws<SettingException>(
            () => ReadSettings((name, value), Plaintext, ("DynamoKv:Security:ClusterSecret", Secret)));
        Assert.NotNull(ReadSettings([(name, value), .. TokenSettings]));
        Assert.NotNull(ReadSettings((name, value), ("DynamoKv:Security:Insecure", "true")));
    }

    [Theory]
    [InlineData("DynamoKv:Hosts", "LocalHost;127.0.0.2;[::1];kv.localhost")]
    [InlineData("DynamoKv:Proxy:BasePath", "/")]
    [InlineData("FORWARDEDHEADERS_ENABLED", "false")]
    public void A_node_for_local_clients_needs_no_tokens(string name, string value) =>
        Assert.NotNull(ReadSettings((name, value)));

    [Fact]
    public void A_port_replaces_the_URLs_but_not_a_Kestrel_endpoint()
    {
        (string, string?) port = ("port", "8081");

        Assert.Equal("http://127.0.0.1:8081", ReadSettings(port, ("urls", "http://kv.example:8082")).Address);
        var error = Assert.Throws<SettingException>(
            () => ReadSettings(port, ("Kestrel:Endpoints:Http:Url", "http://*:8082")));
        Assert.StartsWith("http://0.0.0.0:8082 is not a loopback address", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("8081", "http://127.0.0.1:8082", "")]
    [InlineData("8081", "http://*:8082", "")]
    [InlineData("8081", "http://127.0.0.1:0", "")]
    [InlineData("8081", "https://127.0.0.1:8081", "")]
    [InlineData("8081", "http://127.0.0.2:8081", "")]
    [InlineData("0", "http://127.0.0.1:8082", "")]
    [InlineData("8081", "http://127.0.0.1:8082", "node-1=http://127.0.0.1:8081,node-2=http://127.0.0.1:8083")]
    public void A_port_that_a_Kestrel_endpoint_overrides_requires_an_address(string port, string url, string founders)
    {
        (string, string?)[] settings =
        [
            ("PORT", port), ("Kestrel:Endpoints:Http:Url", url), ("DynamoKv:Cluster:Founders", founders),
            ("DynamoKv:Security:Insecure", "true"),
        ];

        var error = Assert.Throws<SettingException>(() => ReadSettings(settings));

        Assert.Matches($"advertise http://127.0.0.1:{port}, .*Kestrel:Endpoints.*--address", error.Message);
        Assert.Equal(
            "http://127.0.0.1:8082",
            ReadSettings([.. settings, ("DynamoKv:Node:Address", "http://127.0.0.1:8082")]).Address);
    }

    [Theory]
    [InlineData("http://localhost:8081", "false")]
    [InlineData("http://*:8081", "false")]
    [InlineData("http://localhost:8082", "true")]
    public void A_port_on_which_Kestrel_listens_needs_no_address(string url, string prefersHostingUrls)
    {
        var node = ReadSettings(
            ("PORT", "8081"), ("Kestrel:Endpoints:Http:Url", url), ("preferHostingUrls", prefersHostingUrls),
            ("DynamoKv:Security:Insecure", "true"));

        Assert.Equal("http://127.0.0.1:8081", node.Address);
    }

    [Theory]
    [InlineData("urls", "https://10.0.0.5:8081", null)]
    [InlineData("urls", "HTTPS://*:8081;http://127.0.0.1:8082", null)]
    [InlineData("DynamoKv:Node:Address", "https://kv.example:443", null)]
    [InlineData("DynamoKv:Cluster:Seeds", "http://10.0.0.5:8081", null)]
    [InlineData("urls", "https://10.0.0.5:8081;http://10.0.0.5:8082", "http://10.0.0.5:8082")]
    [InlineData("http_ports", "8081", "http://0.0.0.0:8081")]
    [InlineData("Kestrel:Endpoints:Http:Url", "http://[::]:8081", "http://[::]:8081")]
    [InlineData("DynamoKv:Node:Address", "http://kv.example:8081", "http://kv.example:8081")]
    public void Non_loopback_address_requires_TLS_for_clients_and_for_peers(string name, string value, string? plain)
    {
        using var files = new TestCertificateAuthority();
        var (certificate, key) = files.IssueCertificate("node-1");
        (string, string?)[] settings = [(name, value), .. Credentials];
        string? FindError(params (string, string?)[] more) => Record.Exception(() => ReadSettings([.. settings, .. more]))?.Message;

        var error = FindError(
            ("DynamoKv:Security:NodeCertificate", certificate), ("DynamoKv:Security:NodeKey", key),
            ("DynamoKv:Security:NodeAuthority", files.AuthorityPath));

        Assert.Contains("between nodes would be unencrypted", FindError(), StringComparison.Ordinal);
        Assert.True(plain is null ? error is null : error?.Contains($"to {plain} unencrypted", StringComparison.Ordinal), error);
    }

    [Theory]
    [InlineData("urls", "https://10.0.0.5:8081", "https://10.0.0.5:8081")]
    [InlineData("urls", "http://*:8081", "<URL>")]
    [InlineData("DynamoKv:Node:Address", "http://kv.example:8081", "http://kv.example:8081")]
    public void An_empty_node_beyond_loopback_requires_founders_or_seeds(string name, string value, string address)
    {
        void StartEmpty(params (string, string?)[] more) =>
            ReadSettings([(name, value), ("DynamoKv:Security:Insecure", "true"), .. more]).HostOptions.ValidateFounders!();

        var error = Assert.Throws<SettingException>(() => StartEmpty());

        Assert.EndsWith($"names itself: --founders node-1={address}", error.Message, StringComparison.Ordinal);
        StartEmpty(("DynamoKv:Cluster:Founders", "node-1=https://10.0.0.5:8081"));
        StartEmpty(("DynamoKv:Cluster:Seeds", "https://10.0.0.6:8081"));
        StartEmpty(("DynamoKv:Cluster:Join", "false"));
        StartEmpty((name, "http://localhost:8081"));
    }

    [Fact]
    public void Cluster_secret_does_not_appear_in_errors_or_ToString()
    {
        var error = Assert.Throws<SettingException>(() => ReadSettings(("DynamoKv:Security:ClusterSecret", "tooshort")));
        Assert.DoesNotContain("tooshort", error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain(Secret, ReadSettings(("DynamoKv:Security:ClusterSecret", Secret)).ToString(), StringComparison.Ordinal);
    }

    private static NodeSettings ReadSettings(params (string Name, string? Value)[] settings)
    {
        var all = new Dictionary<string, string?>(StringComparer.OrdinalIgnoreCase) { ["DynamoKv:Mode"] = "node", ["DynamoKv:Node:Id"] = "node-1" };
        foreach (var (name, value) in settings)
        {
            all[name] = value;
        }

        return OptionsReader.Read(new ConfigurationBuilder().AddInMemoryCollection(all).Build()).Node!;
    }
}
