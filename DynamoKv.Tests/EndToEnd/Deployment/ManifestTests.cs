// Checks the Kubernetes and Docker Compose manifests without running a container engine.
using System.Diagnostics;
using System.Security.Cryptography;
using DynamoKv.Tests.Api;
using DynamoKv.Tests.Documents;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli.Provisioning;
using DynamoKv.Web.Hosting.Configuration;
using Microsoft.Extensions.Configuration;

namespace DynamoKv.Tests.Deployment;

public sealed class ManifestTests(SharedServer server) : IClassFixture<SharedServer>
{
    private static readonly string[] ManifestFiles =
            [.. Directory.GetFiles(Repository.GetPath("deploy/kubernetes"), "*.yaml")
        .Select(file => "deploy/kubernetes/" + Path.GetFileName(file))
        .Order()];

    private static readonly IReadOnlyDictionary<string, string> ApiVersionsByKind = new Dictionary<string, string>
    {
        ["Secret"] = "v1",
        ["Service"] = "v1",
        ["StatefulSet"] = "apps/v1",
        ["PodDisruptionBudget"] = "policy/v1",
        ["NetworkPolicy"] = "networking.k8s.io/v1",
        ["ConfigMap"] = "v1",
        ["PersistentVolumeClaim"] = "v1",
        ["Job"] = "batch/v1",
    };

    private static Manifest[] AllManifests => [.. ManifestFiles.SelectMany(Manifest.ReadAll)];

    private static IEnumerable<Manifest> ComposeServices =>
        Assert.Single(Manifest.ReadAll("deploy/compose.yaml"))["services"].Map.Values;

    private static Manifest Pod => GetManifest("StatefulSet")["spec", "template"];

    private static Manifest Container => Assert.Single(Pod["spec", "containers"].Items);

    [Fact]
    public void Every_manifest_has_valid_metadata()
    {
        Assert.All(AllManifests, one => Assert.Equal(ApiVersionsByKind[one["kind"].Text], one["apiVersion"].Text));
        Assert.All(AllManifests, one => Assert.Equal("dynamokv", one["metadata", "labels", "app.kubernetes.io/name"].Text));
        Assert.Distinct(AllManifests.Select(one => (one["kind"].Text, one["metadata", "name"].Text)));
        Assert.Empty(ApiVersionsByKind.Keys.Except(AllManifests.Select(one => one["kind"].Text)));
    }

    [Fact]
    public void Manifests_pass_strict_Kubernetes_parsing()
    {
        Assert.All(ManifestFiles, file => Assert.NotEmpty(k8s.KubernetesYaml.LoadAllFromString(File.ReadAllText(Repository.GetPath(file)), strict: true)));
        Assert.ThrowsAny<Exception>(() => k8s.KubernetesYaml.LoadAllFromString("apiVersion: v1\nkind: Service\nspec: { sessionAfinity: ClientIP }\n", strict: true));
    }

    [Fact]
    public void Every_selector_matches_the_pod_labels()
    {
        var labels = Pod["metadata", "labels"].StringMap;
        Assert.Equal(labels, GetManifest("StatefulSet")["spec", "selector", "matchLabels"].StringMap);
        Assert.Equal(labels, GetManifest("PodDisruptionBudget")["spec", "selector", "matchLabels"].StringMap);
        Assert.Equal(labels, GetManifest("NetworkPolicy")["spec", "podSelector", "matchLabels"].StringMap);
        Assert.All(AllManifests.Where(one => one["kind"].Text == "Service"), service => Assert.Equal(labels, service["spec", "selector"].StringMap));
        Assert.Contains(
            AllManifests,
            one =>
                one["kind"].Text == "Service"
                    && one["metadata", "name"].Text == GetManifest("StatefulSet")["spec", "serviceName"].Text
                    && one["spec", "clusterIP"].Text == "None");
    }

    [Fact]
    public void Every_referenced_port_and_volume_is_declared()
    {
        var ports = Container["ports"].Items.ToDictionary(port => port["name"].Text, port => port["containerPort"].Text);
        foreach (var port in AllManifests.Where(one => one["kind"].Text == "Service").SelectMany(service => service["spec", "ports"].Items))
        {
            Assert.Equal(ports[port["targetPort"].Text], port["port"].Text);
        }

        Assert.All(GetManifest("NetworkPolicy")["spec", "ingress"].Items.SelectMany(rule => rule["ports"].Items), port => Assert.Contains(port["port"].Text, ports.Values));
        var volumes = Pod["spec", "volumes"].Items.Select(volume => volume["name"].Text)
            .Concat(GetManifest("StatefulSet")["spec", "volumeClaimTemplates"].Items.Select(claim => claim["metadata", "name"].Text)).ToList();
        Assert.Empty(Container["volumeMounts"].Items.Select(mount => mount["name"].Text).Except(volumes));
        Assert.Equal("dynamokv", Pod["spec", "volumes"].Items.Single(volume => volume["name"].Text == "secrets")["secret", "secretName"].Text);
    }

    [Theory]
    [InlineData("startupProbe")]
    [InlineData("livenessProbe")]
    [InlineData("readinessProbe")]
    public async Task Every_probe_path_returns_200_when_requested_by_pod_ip(string probe)
    {
        var get = Container[probe, "httpGet"];
        Assert.Contains(get["port"].Text, Container["ports"].Items.Select(port => port["name"].Text));
        Assert.Equal(200, (await server.GetAsync(get["path"].Text, ("Host", "10.1.2.3:8080"))).Status);
    }

    [Fact]
    public async Task Prometheus_can_discover_and_scrape_the_pods()
    {
        var pods = Assert.Single(Manifest.ReadAll("deploy/prometheus.yaml"))["scrape_configs"].Items.Single(job => job.Find("kubernetes_sd_configs") is not null);
        Assert.Equal(
            $"{Pod["metadata", "labels", "app.kubernetes.io/name"].Text};{Container["ports"].Items[0]["name"].Text}",
            Assert.Single(pods["relabel_configs"].Items)["regex"].Text);
        var allowedPeers = GetManifest("NetworkPolicy")["spec", "ingress"].Items.SelectMany(rule => rule["from"].Items)
            .Select(from => from["podSelector", "matchLabels"].StringMap);
        Assert.Contains(allowedPeers, labels => labels.GetValueOrDefault("app.kubernetes.io/name") == "prometheus");
        Assert.Equal(200, (await server.GetAsync("/metrics", ("Host", "10.1.2.3:8080"))).Status);
    }

    [Fact]
    public void A_client_in_another_namespace_needs_the_label_on_its_pod_and_its_namespace()
    {
        var rule = GetManifest("NetworkPolicy")["spec", "ingress"].Items[^1];
        var peer = Assert.Single(rule["from"].Items, from => from.Find("namespaceSelector")?.Map.Count > 0);

        Assert.Equal("true", peer["namespaceSelector", "matchLabels", "dynamokv-client"].Text);
        Assert.Equal("true", peer["podSelector", "matchLabels", "dynamokv-client"].Text);
        Assert.Equal("8080", Assert.Single(rule["ports"].Items)["port"].Text);
    }

    [Theory]
    [InlineData("dynamokv", 200)]
    [InlineData("dynamokv.default.svc.cluster.local", 200)]
    [InlineData("dynamokv.default", 400)]
    public async Task Nodes_accept_the_documented_names_of_the_service(string host, int status)
    {
        var hosts = Container["env"].Items.Single(variable => variable["name"].Text == "DynamoKv__Hosts")["value"].Text;
        await using var node = server.WithWebHostBuilder(builder => builder.UseSetting("DynamoKv:Hosts", hosts));
        using var client = node.CreateClient();

        using var response = await client.GetAsync(
            new Uri($"http://{host}:8080/api/v1/status"), TestContext.Current.CancellationToken);

        Assert.Equal(status, (int)response.StatusCode);
    }

    [Fact]
    public void Client_service_uses_client_ip_session_affinity() =>
        Assert.Equal("ClientIP", AllManifests.Single(one => one["kind"].Text == "Service" && one["metadata", "name"].Text == "dynamokv")["spec", "sessionAffinity"].Text);

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public void Pod_settings_form_a_valid_node_configuration(int ordinal)
    {
        var pod = $"dynamokv-{ordinal}";
        var environment = ReadPodEnvironment(pod);

        var options = ReadOptions(environment, ReadGeneratedSecret());

        Assert.Equal((pod, $"http://{pod}.dynamokv-nodes:8080"), (options.Node!.Id.Value, options.Node.Address));
        Assert.Equal(int.Parse(GetManifest("StatefulSet")["spec", "replicas"].Text, null), options.Node.HostOptions.Founders.Length);
        Assert.Contains(
            options.Node.NodeEndpoint.Port.ToString(System.Globalization.CultureInfo.InvariantCulture),
            Container["ports"].Items.Select(port => port["containerPort"].Text));
        Assert.False(options.Tokens.IsAuthenticationDisabled);
        Assert.NotNull(options.Node.Security.ClusterSecret);
        Assert.Contains("dynamokv", options.AllowedHosts);
        Assert.Equal(environment["DYNAMOKV_SECRETS"], Container["volumeMounts"].Items.Single(mount => mount["name"].Text == "secrets")["mountPath"].Text);
        Assert.Contains(options.Node.DataFolder, Container["volumeMounts"].Items.Select(mount => mount["mountPath"].Text));
    }

    [Fact]
    public void A_pod_that_is_not_a_founder_joins_through_the_founders()
    {
        var node = ReadOptions(ReadPodEnvironment("dynamokv-3"), ReadGeneratedSecret()).Node!;

        Assert.Equal("http://dynamokv-3.dynamokv-nodes:8080", node.Address);
        Assert.Empty(node.HostOptions.Founders);
        Assert.Equal(Enumerable.Range(0, 3).Select(number => $"http://dynamokv-{number}.dynamokv-nodes:8080"), node.Seeds);
    }

    [Theory]
    [InlineData("DynamoKv__Security__ClusterSecret")]
    [InlineData("DynamoKv__Security__Tokens__0__Sha256")]
    public void A_node_refuses_each_value_of_the_secret_template(string setting)
    {
        var secrets = ReadGeneratedSecret();
        secrets[setting] = GetManifest("Secret")["stringData", setting].Text;

        Assert.Throws<SettingException>(() => ReadOptions(ReadPodEnvironment("dynamokv-0"), secrets));
    }

    [Theory]
    [InlineData("node-1")]
    [InlineData("node-2")]
    [InlineData("node-3")]
    public void Compose_service_settings_form_a_valid_node_configuration(string name)
    {
        var compose = Assert.Single(Manifest.ReadAll("deploy/compose.yaml"));
        var service = compose["services", name];
        var options = ReadOptions(service["environment"].StringMap, ReadGeneratedSecret());

        Assert.Equal((name, $"http://{name}:8080"), (options.Node!.Id.Value, options.Node.Address));
        Assert.Equal(compose["services"].Map.Keys.Order(), options.Node.HostOptions.Founders.Select(founder => founder.Member.Id.Value));
        Assert.False(options.Tokens.IsAuthenticationDisabled);
        Assert.Equal($"{name}:{options.Node.DataFolder}", service["volumes"].Items[0].Text);
        Assert.Equal(compose["x-secrets"].StringMap, service["volumes"].Items[1].StringMap);
        Assert.True(compose["volumes"].Map.ContainsKey(name));
        Assert.EndsWith(":8080", Assert.Single(service["ports"].Items).Text, StringComparison.Ordinal);
        Assert.StartsWith("127.0.0.1:", Assert.Single(service["ports"].Items).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Compose_mounts_the_folder_that_the_manual_creates_inside_a_private_one()
    {
        Requires.Unix("file modes");
        using var checkout = new TemporaryFolder();
        var compose = Assert.Single(Manifest.ReadAll("deploy/compose.yaml"));
        var commands = File.ReadLines(Repository.GetPath("docs/operate/install.md"))
            .SkipWhile(line => !line.StartsWith("dynamokv secrets", StringComparison.Ordinal))
            .TakeWhile(line => !line.StartsWith("docker", StringComparison.Ordinal)).Select(line => $"({line})");

        using var shell = new ShellProcess("set -e; umask 077; " + string.Join(';', commands), checkout.Path);

        Assert.True(await shell.WaitForExitCodeAsync() == 0, shell.Output);
        var mounted = new DirectoryInfo(Path.Combine(checkout.Path, "deploy", compose["x-secrets", "source"].Text));
        Assert.Equal(ReadGeneratedSecret().Keys.Order(), mounted.GetFiles().Select(file => file.Name).Order());
        Assert.Equal(("700", "755"), (GetMode(mounted.Parent!), GetMode(mounted)));
        Assert.All(mounted.GetFiles(), file => Assert.Equal("644", GetMode(file)));
        Assert.Equal(compose["x-settings", "DYNAMOKV_SECRETS"].Text, compose["x-secrets", "target"].Text);
        Assert.Equal("true", compose["x-secrets", "read_only"].Text);

        static string GetMode(FileSystemInfo entry) => Convert.ToString((int)entry.UnixFileMode, 8);
    }

    [Fact]
    public void Peers_can_reach_a_node_that_is_not_ready()
    {
        var nodes = GetManifest("StatefulSet")["spec"];
        var service = AllManifests.Single(one => one["metadata", "name"].Text == nodes["serviceName"].Text);
        Assert.Equal("true", service["spec", "publishNotReadyAddresses"].Text);
        Assert.Equal("Parallel", nodes["podManagementPolicy"].Text);
        Assert.All(ComposeServices, one => Assert.Null(one.Find("depends_on")));
    }

    [Fact]
    public void Kubernetes_uses_the_locally_built_image()
    {
        var containers = AllManifests.Where(one => one["kind"].Text is "StatefulSet" or "Job")
            .SelectMany(one => one["spec", "template", "spec", "containers"].Items);
        Assert.Equal(["IfNotPresent"], containers.Select(one => one["imagePullPolicy"].Text).Distinct());
    }

    [Fact]
    public void One_Compose_service_builds_the_image_that_all_services_use()
    {
        Assert.Single(ComposeServices, one => one.Find("build") is not null);
        Assert.All(ComposeServices, one => Assert.Equal("dynamokv", one["image"].Text));
        Assert.All(ComposeServices, one => Assert.Equal("never", one["pull_policy"].Text));
    }

    [Fact]
    public void Container_runs_with_least_privilege()
    {
        Assert.Equal("true", Pod["spec", "securityContext", "runAsNonRoot"].Text);
        Assert.Equal("false", Container["securityContext", "allowPrivilegeEscalation"].Text);
        Assert.Equal("true", Container["securityContext", "readOnlyRootFilesystem"].Text);
        Assert.Equal("ALL", Assert.Single(Container["securityContext", "capabilities", "drop"].Items).Text);
        Assert.Equal("false", Pod["spec", "automountServiceAccountToken"].Text);
    }

    /// <summary>Merges the image environment, container environment and secrets as the server does.</summary>
    private static ServerOptions ReadOptions(IReadOnlyDictionary<string, string> environment, IReadOnlyDictionary<string, string> secrets)
    {
        var settings = DockerFile.Environment.Concat(environment).Concat(secrets).Where(pair => pair.Key != "Logging__Console__FormatterName")
            .GroupBy(
                pair =>
                    pair.Key.StartsWith("ASPNETCORE_", StringComparison.Ordinal)
                        ? pair.Key["ASPNETCORE_".Length..]
                        : pair.Key.Replace("__", ":", StringComparison.Ordinal))
            .ToDictionary(group => group.Key, string? (group) => group.Last().Value);
        settings["DynamoKv:Mode"] = "node";
        return OptionsReader.Read(new ConfigurationBuilder().AddInMemoryCollection(settings).Build());
    }

    /// <summary>Runs the container's script up to the start of the node, and returns the variables that it leaves.</summary>
    private static Dictionary<string, string> ReadPodEnvironment(string pod)
    {
        Requires.Linux("the shell tools of the container image");
        var script = Container["command"].Items[2].Text
            .Replace("exec dotnet DynamoKv.Web.dll", "exec /usr/bin/env", StringComparison.Ordinal);
        var start = new ProcessStartInfo("/bin/sh", ["-c", script]) { RedirectStandardOutput = true };
        start.Environment.Clear();
        foreach (var variable in Container["env"].Items)
        {
            start.Environment[variable["name"].Text] =
                variable.Find("value")?.Text ?? ResolveFieldRef(variable["valueFrom", "fieldRef", "fieldPath"].Text, pod);
        }

        using var shell = Process.Start(start)!;
        return shell.StandardOutput.ReadToEnd().TrimEnd().Split('\n')
            .Select(line => line.Split('=', 2)).ToDictionary(pair => pair[0], pair => pair[1]);
    }

    /// <summary>Returns the Secret of the kustomization, which must have every new secret except the clients' token.</summary>
    private static Dictionary<string, string> ReadGeneratedSecret()
    {
        using var folder = new TemporaryFolder();
        SecretsCommand.CreateOrUpgrade(folder.Path, ECDsa.Create);
        var generator = Assert.Single(Assert.Single(Manifest.ReadAll("deploy/kustomization.yaml"))["secretGenerator"].Items);
        var names = generator["files"].Items.Select(file => Path.GetFileName(file.Text)).ToArray();
        Assert.Equal(["ignore.token"], Directory.GetFiles(folder.Path).Select(Path.GetFileName).Except(names));
        return names.ToDictionary(name => name, name => File.ReadAllText(Path.Combine(folder.Path, name)));
    }

    private static string ResolveFieldRef(string path, string pod) => path == "metadata.name" ? pod : throw new ArgumentException(path);

    private static Manifest GetManifest(string kind) => AllManifests.Single(one => one["kind"].Text == kind);
}
