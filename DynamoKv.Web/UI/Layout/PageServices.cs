using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Links;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Challenges;
using DynamoKv.Web.UI.Course.Devices;
using DynamoKv.Web.UI.Course.Homework;
using DynamoKv.Web.UI.Course.Lectures;
using DynamoKv.Web.UI.Course.Lessons;
using DynamoKv.Web.UI.Course.Lessons.Editing;
using DynamoKv.Web.UI.Experiments;
using DynamoKv.Web.UI.Experiments.Editing;
using DynamoKv.Web.UI.Experiments.Hunting;
using DynamoKv.Web.UI.Experiments.Runs;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Shared.Preferences;
using Microsoft.Extensions.DependencyInjection.Extensions;
using MudBlazor.Services;

namespace DynamoKv.Web.UI.Layout;

/// <summary>
/// Registers the UI services. The host must also register an <see cref="Sessions.Registry.IRunRegistry"/> and an
/// <see cref="Sessions.Access.IVisitorAccessor"/>.
/// </summary>
public static class PageServices
{
    public static IServiceCollection AddPageServices(this IServiceCollection services)
    {
        services.AddMudServices();
        services.AddScoped(CreatePrivateRunFilter);
        services.AddScoped(provider => new AuthorizedRunRegistry(
            provider.GetRequiredService<PrivateRunFilter>(), provider.GetRequiredService<IVisitorAccessor>(),
            provider.GetRequiredService<RunOwner>()));
        services.AddScoped(CreatePageRunTracker);
        services.TryAddSingleton(new HostingMode(AllowsRemoteClients: false));
        services.AddSingleton<RunOwnershipRegistry>();
        services.AddScoped(CreateRunOwner);
        services.AddScoped<RunSharing>();
        services.AddScoped(
            provider =>
                new HomeRunSelector(
                    provider.GetRequiredService<AuthorizedRunRegistry>(), provider.GetRequiredService<PageRunTracker>(),
                    provider.GetRequiredService<HostingMode>()));
        services.TryAddSingleton(new ClassLimits());
        services.TryAddSingleton<ClassroomRegistry>();
        services.TryAddSingleton<ClassScreenCache>();
        services.TryAddSingleton(_ => new ResultCache(ResultCache.DefaultMaxItems, ResultCache.DefaultMaxBytes));
        services.TryAddSingleton(LessonLibrary.BuiltInOnly);
        services.TryAddSingleton(ChallengeLibrary.BuiltIn);
        services.TryAddSingleton(provider => new ClassSubjectCatalog(provider.GetRequiredService<LessonLibrary>(), provider.GetService<ScenarioLibrary>() ?? ScenarioLibrary.Create(null)));
        services.TryAddSingleton(
            provider => (provider.GetService<ScenarioLibrary>() ?? ScenarioLibrary.Create(null)).BuiltIn);
        services.TryAddSingleton(provider => new QuorumMetricsCache(provider.GetRequiredService<BuiltInScenarios>()));
        services.TryAddSingleton(provider => new RunRecipeConverter(provider.GetRequiredService<BuiltInScenarios>().Resolve));
        services.AddScoped(
            provider =>
                new SharedLinkResolver(
                    provider.GetRequiredService<AuthorizedRunRegistry>(), provider.GetRequiredService<PageRunTracker>(),
                    provider.GetRequiredService<RunRecipeConverter>()));
        services.AddSingleton<RunContextRegistry>();
        services.AddScoped<ClassMemberships>();
        services.AddScoped<ClassProgressReporter>();
        services.TryAddSingleton(TeacherPassword.None);
        services.TryAddSingleton<TeacherSignIns>();
        services.AddScoped<LessonAccess>().AddScoped<StudentRunTracker>();
        services.AddScoped<BrowserSettings>();
        services.AddScoped<BrowserStorage>();
        services.AddScoped<ScenarioDraftCache>();
        services.AddScoped<BrowserDrafts>();
        services.AddScoped<RunTitles>();
        services.AddScoped<LessonFileLauncher>();
        services.TryAddSingleton<LessonTestQueue>();
        services.AddScoped<LectureBookmark>();
        services.AddScoped<BrowserProgressStore>();
        services.AddHomework();
        services.AddScoped<BrowserUrlSync>();
        services.AddScoped<BrowserPresence>();
        services.TryAddSingleton(_ => new HuntGate(HuntGate.DefaultSlots));
        services.AddScoped<PageHuntRunner>();
        services.AddScoped<FailureOpener>();
        services.AddScoped<PageChallengeJudge>();
        services.TryAddSingleton(CreateExperimentPreviews);
        services.TryAddSingleton(new ServerConfigurationSummary([]));
        services.AddScoped<ExperimentRunOpener>();
        return services;
    }

    private static PrivateRunFilter CreatePrivateRunFilter(IServiceProvider provider) => new(
        provider.GetRequiredService<IRunRegistry>(), provider.GetRequiredService<LessonAccess>().SeesAllRuns,
        provider.GetRequiredService<RunOwner>())
    {
        IsOwnClassRun = provider.GetRequiredService<StudentRunTracker>().IsExploring,
    };

    private static RunOwner CreateRunOwner(IServiceProvider provider) =>
        new(provider.GetRequiredService<RunOwnershipRegistry>())
        {
            IsTeacher = provider.GetRequiredService<LessonAccess>().IsTrusted,
            OnStudentRunCreated = provider.GetRequiredService<StudentRunTracker>().Track,
        };

    private static ExperimentPreviews CreateExperimentPreviews(IServiceProvider provider) => new(
        provider.GetRequiredService<HostingMode>().HasServer ? new PreviewLimits() : PreviewLimits.StaticSite,
        provider.GetRequiredService<IRunRegistry>().Main.Mode == SessionMode.Live ? LabBridgeText.RealNode : null,
        provider.GetService<IPreviewRunner>());

    /// <summary>Creates a page's run tracker, which also grants access to the user's classroom runs.</summary>
    private static PageRunTracker CreatePageRunTracker(IServiceProvider provider)
    {
        var runs = provider.GetRequiredService<AuthorizedRunRegistry>();
        var maxRuns = (provider.GetService<SimulationOptions>() ?? new SimulationOptions()).MaxRunsOfPage;
        var (memberships, classrooms) = (provider.GetRequiredService<ClassMemberships>(), provider.GetRequiredService<ClassroomRegistry>());
        return new PageRunTracker(runs, maxRuns, run => memberships.FindTeacherRun(classrooms, run) is { } taught ? runs.Wrap(taught) : null)
        {
            Owner = provider.GetRequiredService<RunOwner>(),
            IsTeacher = provider.GetRequiredService<LessonAccess>().IsTrusted,
            TryCloseReservedRun = run => runs.GetVisitorOf(run).GetDenialReason(AccessScope.Admin) is null
                && memberships.TryCloseRun(classrooms, run),
        };
    }
}
