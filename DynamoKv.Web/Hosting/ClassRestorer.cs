using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Classes;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Classrooms.Model;

namespace DynamoKv.Web.Hosting;

/// <summary>Loads the stored classes before the server accepts requests, so that their runs stay locked.</summary>
internal sealed partial class ClassRestorer(IServiceProvider services, ILogger<ClassRestorer> log) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken)
    {
        // Two servers that share a data folder would overwrite each other's classes, so only the first stores them.
        if (services.GetRequiredService<ArchiveDatabase>() is { Path: not null } archive
            && services.GetRequiredService<RunStorageManager>().OwnsMainRun)
        {
            services.GetRequiredService<ClassroomRegistry>().Restore(
                new ClassArchive(archive), (code, error) => Unreadable(log, code, error.Message),
                id => services.GetRequiredService<LessonLibrary>().Presentable.FirstOrDefault(one => one.Id == id));
        }

        if (services.GetRequiredService<ServerOptions>().Class is not null
            && services.GetRequiredService<ClassroomRegistry>() is { All: [] } classrooms)
        {
            classrooms.Start();
        }

        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    [LoggerMessage(Level = LogLevel.Warning, Message = "Class {Code} is corrupt and was not restored: {Reason}")]
    private static partial void Unreadable(ILogger log, string code, string reason);
}
