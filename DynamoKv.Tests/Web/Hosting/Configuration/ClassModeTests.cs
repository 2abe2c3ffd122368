using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.UI.Classrooms.Model;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace DynamoKv.Tests.Hosting.Configuration;

/// <summary>Tests the address and the password of the --class option.</summary>
public sealed class ClassModeTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("--class 127.0.0.1", "http://127.0.0.1:8080")]
    [InlineData("--class http://localhost:80/", "http://localhost:80")]
    [InlineData("--class [::1] --port 9000", "http://[::1]:9000")]
    public void The_address_is_used_and_the_password_survives_a_restart(string line, string url)
    {
        var (first, second) = (Apply(line), Apply(line));

        Assert.Equal(url, first.Url);
        Assert.True(second.Options.TeacherPassword.Matches(first.Mode.CreatedPassword));
    }

    [Theory]
    [InlineData("--class 0.0.0.0")]
    [InlineData("--class 8080")]
    [InlineData("--class https://localhost")]
    [InlineData("--class localhost:1 --port 2")]
    [InlineData("--class localhost --urls http://localhost:2")]
    public void An_unusable_address_is_refused(string line) =>
        Assert.StartsWith("Option --class", Assert.Throws<SettingException>(() => Apply(line)).Message, StringComparison.Ordinal);

    [Slow]
    [Fact]
    public async Task The_server_prints_the_link_to_its_class_and_treats_a_new_browser_as_a_student()
    {
        await using var output = new StringWriter();
        await using var app = DynamoKvServer.Build(
            ["--class", "127.0.0.1:0", "--data", _folder.Path, "--applicationName=DynamoKv.Web"], output);

        await app.StartAsync(TestContext.Current.CancellationToken);
        await app.Services.GetServices<IHostedService>().OfType<StartupMessageService>().Single().ExecuteTask!;

        var classroom = Assert.Single(app.Services.GetRequiredService<ClassroomRegistry>().All);
        Assert.Contains($"{app.Urls.Single()}/class/{classroom.Code}", output.ToString(), StringComparison.Ordinal);
        await using var browser = app.Services.CreateAsyncScope();
        Assert.Equal(AccessScope.Read, browser.ServiceProvider.GetRequiredService<IVisitorAccessor>().Current.Scopes);
        await app.StopAsync(TestContext.Current.CancellationToken);
    }

    private (ClassMode Mode, string Url, ServerOptions Options) Apply(string line)
    {
        string[] arguments = [.. line.Split(' '), "--data", _folder.Path];
        using var configuration = new ConfigurationManager();
        CommandLine.AddToConfiguration(configuration, arguments);
        return (ClassMode.Apply(configuration, arguments)!, ServerAddress.GetListenAddresses(configuration).Single(), OptionsReader.Read(configuration));
    }
}
