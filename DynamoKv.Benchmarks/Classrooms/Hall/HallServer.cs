using System.Diagnostics;
using DynamoKv.Engine.Archive;
using DynamoKv.Web.RealRuns.Processes;
using Microsoft.Data.Sqlite;

namespace DynamoKv.Benchmarks.Classrooms.Hall;

/// <summary>Runs a build of the server as a process on the loopback interface, with a temporary data folder.</summary>
internal sealed class HallServer(HallOptions options) : IDisposable
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(2);

    private readonly string _folder = Directory.CreateTempSubdirectory("dynamokv-hall-").FullName;
    private readonly int _port = FreePorts.FindConsecutive(1)[0];
    private readonly RecentLineBuffer _output = new(20);
    private ChildProcess? _process;
    private TimeSpan _earlierCpuTime;

    public string Address => $"http://127.0.0.1:{_port}";

    public string RecentOutput => _output.ToString();

    /// <summary>Starts the server and waits until it is ready. Kills a running server first.</summary>
    public async Task StartAsync()
    {
        _earlierCpuTime = _process is null ? TimeSpan.Zero : ReadUsage().CpuTime;
        _process?.Dispose();
        string[] arguments =
        [
            options.ServerPath, $"--port={_port}", "--environment=Production", "--Logging:LogLevel:Default=Warning",
            $"--DynamoKv:Simulation:DataFolder={_folder}", .. options.Settings,
        ];
        var start = new ProcessStartInfo("dotnet", arguments)
        {
            WorkingDirectory = _folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        _process = new ChildProcess(Process.Start(start)!, _output.Add);
        using var http = new HttpClient();
        for (var watch = Stopwatch.StartNew(); !await IsReadyAsync(http); await Task.Delay(50))
        {
            if (_process.Exit.IsCompleted || watch.Elapsed > StartTimeout)
            {
                throw new InvalidOperationException("The server did not become ready.");
            }
        }
    }

    /// <summary>Returns the server's CPU time across restarts, and its resident memory.</summary>
    public (TimeSpan CpuTime, long MemoryBytes) ReadUsage()
    {
        using var process = _process is { Exit.IsCompleted: false }
            ? Process.GetProcessById(_process.Id)
            : throw new InvalidOperationException("The server has exited.");
        return (_earlierCpuTime + process.TotalProcessorTime, process.WorkingSet64);
    }

    /// <summary>Counts the votes in the server's archive, independently of what the pages show.</summary>
    public int CountStoredVotes()
    {
        var archive = new SqliteConnectionStringBuilder
        {
            DataSource = Directory.GetFiles(_folder, ArchiveDatabase.FileName, SearchOption.AllDirectories).Single(),
            Mode = SqliteOpenMode.ReadOnly,
            Pooling = false,
        };
        using var connection = new SqliteConnection(archive.ToString());
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = "SELECT count(*) FROM class_records WHERE key LIKE 'vote/%'";
        return (int)(long)command.ExecuteScalar()!;
    }

    public void Dispose()
    {
        _process?.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    private async Task<bool> IsReadyAsync(HttpClient http)
    {
        try
        {
            using var response = await http.GetAsync($"{Address}/health/ready");
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}
