using System.Net.NetworkInformation;
using System.Net.Sockets;
using System.Security.Cryptography;
using DynamoKv.Engine.Storage.Files;
using DynamoKv.Web.Cli;
using DynamoKv.Web.UI.Classrooms.Model;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>Implements --class, which serves a class on a chosen address and creates the teacher's password.</summary>
/// <param name="Host">The host name or IP address that students use.</param>
/// <param name="CreatedPassword">The password to print, or null if the teacher configured one.</param>
internal sealed record ClassMode(string Host, string? CreatedPassword)
{
    public const string Key = ServerOptions.SectionName + ":Class";

    private const string PasswordKey = ServerOptions.SectionName + ":Security:TeacherPassword";
    private const string PasswordAlphabet = "abcdefghjkmnpqrstuvwxyz23456789";
    private const int DefaultPort = 8080;

    /// <summary>Adds the settings that the option implies. Returns null if the option is absent.</summary>
    /// <exception cref="SettingException">The address is invalid, or conflicts with another setting.</exception>
    public static ClassMode? Apply(ConfigurationManager configuration, string[] arguments)
    {
        if (configuration[Key] is not { } text)
        {
            return null;
        }

        var options = OptionsReader.Read(configuration);
        var (address, port) = (ParseAddress(text), CommandLine.GetPort(configuration));
        if (options.Node is not null || configuration.GetSection("Kestrel:Endpoints").Exists()
            || arguments.Any(argument => argument.StartsWith("--urls", StringComparison.OrdinalIgnoreCase))
            || (address.Port >= 0 && (port ?? address.Port) != address.Port))
        {
            throw new SettingException(
                "Option --class sets the address of a simulator. Remove --urls, Kestrel endpoints, node mode or the second port.");
        }

        WritableFolder.PrepareDataFolder(options);
        var password = options.TeacherPassword.IsSet ? null : LoadOrCreatePassword(options.DataFolder);
        configuration.AddInMemoryCollection(new Dictionary<string, string?>
        {
            [WebHostDefaults.ServerUrlsKey] = $"http://{address.Host}:{(address.Port >= 0 ? address.Port : port ?? DefaultPort)}",
            ["port"] = "",
            [PasswordKey] = password ?? configuration[PasswordKey],
        });
        return new ClassMode(address.Host, password);
    }

    /// <summary>Returns the instructions for the teacher.</summary>
    /// <param name="port">The port on which the server listens.</param>
    public string Describe(int port, ClassroomCode code) => $"""
        The class is open.

          Students join at:  http://{Host}:{port}/class/{code}
          Teach from:        http://{Host}:{port}/class/teach
          Teacher password:  {CreatedPassword ?? "the one that you configured"}

        Keep this window off the projector. Press Ctrl+C to stop. The same command continues the class.

        """;

    // A scheme without a default port shows whether the user specified one.
    private static Uri ParseAddress(string text)
    {
        var authority = text.StartsWith("http://", StringComparison.OrdinalIgnoreCase) ? text["http://".Length..] : text;
        if (Uri.TryCreate($"class://{authority}", UriKind.Absolute, out var address)
            && address is { PathAndQuery: "/", UserInfo: "", Fragment: "", Host: not ("" or "[::]") }
            && !address.Host.StartsWith("0.", StringComparison.Ordinal) && !address.Host.All(char.IsAsciiDigit))
        {
            return address;
        }

        var own = NetworkInterface.GetAllNetworkInterfaces().SelectMany(card => card.GetIPProperties().UnicastAddresses)
            .Select(one => one.Address).Where(one => one.AddressFamily == AddressFamily.InterNetwork);
        throw new SettingException(
            $"Option --class requires the address that students use, such as 192.168.1.20 or laptop.local:8080, not '{text}'. "
            + $"This computer's addresses are: {string.Join(", ", own)}.");
    }

    private static string LoadOrCreatePassword(string? folder)
    {
        var path = string.IsNullOrEmpty(folder) ? null : Path.Combine(folder, "teacher-password.txt");
        if (File.Exists(path) && File.ReadAllText(path).Trim() is { Length: > 0 } saved)
        {
            return saved;
        }

        var password = string.Join('-', Enumerable.Range(0, 4).Select(_ => RandomNumberGenerator.GetString(PasswordAlphabet, 4)));
        if (path is not null)
        {
            using var file = PrivateFile.Open(path, FileMode.Create);
            file.Write(Encoding.UTF8.GetBytes(password + "\n"));
        }

        return password;
    }
}
