// Tests that a student can enter the solution of every built-in challenge and lesson task with the page's controls.
using Bunit;
using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Tests.Challenges;
using DynamoKv.Tests.Lessons;
using DynamoKv.Tests.UI.Views;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Course.Challenges;
using DynamoKv.Web.UI.Course.Lessons;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;
using DynamoKv.Web.UI.Views.Ring;
using Microsoft.AspNetCore.Components;

namespace DynamoKv.Tests.UI.Course.Challenges;

[Slow]
public sealed class SolutionControlsTests : ComponentTestBase
{
    public static TheoryData<string> BreakItNames =>
    [
        .. ChallengeFiles.Names.Where(
            name => ChallengeFiles.ReadText(name).Contains("\nbreak_it:", StringComparison.Ordinal)),
    ];

    public static TheoryData<string> LessonNames => [.. LessonFiles.Names];

    [Theory]
    [MemberData(nameof(BreakItNames))]
    public async Task The_par_solution_can_be_played_on_the_page_and_the_judge_agrees(string name)
    {
        var original = ChallengeFiles.Load(name);

        // The original, each other version in the file, and a renamed original.
        for (var variant = 0; variant <= original.Alternatives.Length + 1; variant++)
        {
            var challenge = ChallengeVariant.Create(original, (ulong)variant);

            var attempt = PlaySolution(challenge);

            var verdict = await ChallengeFiles.JudgeAsync(challenge, attempt.Answer.ToText());
            Assert.Equal((true, challenge.Par), (verdict.IsSolved, verdict.MovesUsed));
            Assert.Equal(verdict.Reason, attempt.Verdict!.Reason);
        }
    }

    [Theory]
    [MemberData(nameof(LessonNames))]
    public void The_solution_of_each_task_can_be_entered(string name)
    {
        var lesson = LessonFiles.Load(name);
        using var player = new LessonPlayer(lesson);
        var session = (SimulationSession)Harness.Runs.Create(lesson.Scenario, null);
        var lastTask = Array.FindLastIndex([.. lesson.Steps], (LessonStep step) => step is LessonStep.Do);
        foreach (var (index, step) in lesson.Steps.Take(lastTask + 1).Index())
        {
            if (step is not LessonStep.Do task)
            {
                player.Play(step);
                continue;
            }

            foreach (var act in task.Good)
            {
                Assert.True(session.TryFollow(player.Run));
                if (act is LessonAct.Ask request)
                {
                    RenderTask(session, task, hasRing: false).Send(request);
                }
                else if (act is LessonAct.Act done)
                {
                    var hasRing = ViewCatalog.FromNames(lesson.ViewsAt(index)).Contains(ViewKind.Ring);
                    RenderTask(session, task, hasRing).Apply(done.Action);
                }

                player.Play([act]);
            }
        }
    }

    private ChallengeAttempt PlaySolution(Challenge challenge)
    {
        ChallengeAttempt? attempt = null;
        var page = BunitContext.Render<ChallengePlayer>(with => with
            .Add(it => it.Start, new ChallengeStart(challenge)).Add(it => it.OnChanged, changed => attempt = changed));
        page.WaitForElement(".lesson-timeline");
        var (controls, rules) = (new StageControls(page), challenge.BreakIt!);
        if (page.FindAll(".challenge-views").Count > 0)
        {
            controls.Click(ViewCatalog.Find(ViewKind.Ring)!.Title);
        }

        foreach (var move in rules.Solution)
        {
            switch (move)
            {
                case LessonAct.Ask request:
                    if (request.Client != LessonAct.Student)
                    {
                        controls.Choose(ChallengeText.Client, request.Client);
                    }

                    controls.Send(request);
                    break;
                case LessonAct.Act done:
                    controls.Apply(done.Action);
                    break;
                default:
                    controls.Click(MoveDescriber.Describe(move));
                    break;
            }

            page.Interact(it => it.FindAll(".lesson-timeline button.state").ToList().ForEach(skip => skip.Click()));
        }

        Assert.Equal(ChallengeText.Solved, page.Find(".challenge-verdict b").TextContent);
        page.WaitForAssertion(() => Assert.True(attempt?.Verdict?.IsSolved));
        return attempt!;
    }

    private StageControls RenderTask(SimulationSession session, LessonStep.Do task, bool hasRing)
    {
        using var viewer = new RunViewer(session, Harness.Time, long.MaxValue);
        var context = new ViewContext(session, viewer.State, Selection.None, new RecordingViewHost())
        {
            Stage = StageOptions.Default,
            HasTools = true,
        };
        NodeSnapshot[] nodes = [.. context.Snapshot.Nodes.Keys.Select(session.GetNodeStatus).OfType<NodeSnapshot>()];
        return new(BunitContext.Render<CascadingValue<LessonActionGate?>>(with =>
        {
            with.Add(it => it.Value, LessonActionGate.ForStep(task)).AddChildContent<LessonTools>(tools => tools
                .Add(it => it.Step, task).Add(it => it.Allowed, task.Allow).Add(it => it.Context, context)
                .Add(it => it.NodeSnapshots, nodes));
            if (hasRing)
            {
                with.AddChildContent<RingView>(ring => ring.Add(it => it.Context, context));
            }
        }));
    }
}
