using DynamoKv.Engine.Assignments;
using DynamoKv.Web.Sessions.Library;

namespace DynamoKv.Web.UI.Course.Homework;

/// <summary>Registers the services of the homework pages.</summary>
internal static class HomeworkServices
{
    public static void AddHomework(this IServiceCollection services)
    {
        services.AddScoped<HomeworkStorage>();
        services.AddScoped<HomeworkScoreCache>();
        services.AddScoped(CreateSources);
        services.AddScoped<HomeworkSession>();
    }

    // Libraries load only when an assignment names them, which takes seconds in a browser. Lessons that are saved on a
    // server are excluded, because grading and the static site cannot find them.
    private static AssignmentSources CreateSources(IServiceProvider provider) => new(
        id => provider.GetRequiredService<ChallengeLibrary>().Find(id)?.Challenge,
        id => provider.GetRequiredService<LessonLibrary>().FindBuiltIn(id)?.Lesson,
        name => (provider.GetService<ScenarioLibrary>() ?? ScenarioLibrary.Create(null))
            .BuiltIn.Resolve(name));
}
