// What a teacher shows of a bet in the run that his class sees.
using Bunit;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Tests.Classrooms;
using DynamoKv.Web.Classrooms;
using DynamoKv.Web.Components.Texts;
using DynamoKv.Web.Components.Views;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Components.Pages;

public sealed class ClassShowTests : ClassPageBench
{
    [Fact]
    public void Once_a_bet_is_closed_its_teacher_shows_in_his_run_what_it_is_about()
    {
        var (room, run) = Driven();
        room.Change(now => now.OpenBet(ClassBench.Draft with { Acts = [new LessonAct.Act(new CrashAction(new NodeId("C"), CrashLoss.Memory))] }));
        Keep(room.Key, null, room);
        var page = Open($"/lab/{run.Name}?class={room.Code}");
        page.WaitForAssertion(() => Assert.DoesNotContain(ClassText.ShowBet, page.Find(".bet-desk").TextContent, StringComparison.Ordinal));
        room.Change(now => now.CloseBet());
        Bench.Time.Advance(TimeSpan.FromMilliseconds(200));
        page.WaitForAssertion(() => Assert.Contains(ClassText.ShowBet, page.Find(".bet-desk").TextContent, StringComparison.Ordinal));
        var before = run.LastEvent;
        page.Act(it => it.FindAll(".bet-desk button").Single(button => button.TextContent == ClassText.ShowBet).Click());
        Bench.Time.Advance(TimeSpan.FromMilliseconds(200));
        Assert.True(run.LastEvent > before);
    }

    [Fact]
    public void The_page_of_the_class_leads_to_where_a_bet_is_shown()
    {
        var (room, run) = Driven();
        room.Change(now => now.OpenBet(ClassBench.Draft with { Acts = [new LessonAct.Wait(TimeSpan.FromSeconds(5))] }));
        room.Change(now => now.CloseBet());
        Keep(room.Key, null, room);

        var page = Open("/class");

        page.WaitForAssertion(() => Assert.Contains(
            page.FindAll(".bet-desk a"), link => link.TextContent == ClassText.ShowElsewhere
                && link.GetAttribute("href") is { } address
                && address.StartsWith($"lab/{run.Name}?", StringComparison.Ordinal) && address.Contains($"class={room.Code.Text}", StringComparison.Ordinal)));
    }

    [Fact]
    public void A_teacher_who_comes_back_from_a_page_that_knows_no_class_drives_on()
    {
        var (room, run) = Driven();
        Keep(room.Key, null, room);

        var page = Open($"/lab/{run.Name}");

        page.WaitForAssertion(() => Assert.Contains(room.Code.Spaced, page.Find(".class-strip summary").TextContent, StringComparison.Ordinal));
    }

    [Fact]
    public void A_bet_that_is_revealed_while_it_is_shown_is_no_mistake()
    {
        var (room, run) = Driven();
        room.Change(now => now.OpenBet(ClassBench.Draft with { Acts = [new LessonAct.Wait(TimeSpan.FromSeconds(5))] }));
        room.Change(now => now.CloseBet());
        Keep(room.Key, null, room);
        var page = Open($"/lab/{run.Name}?class={room.Code}");
        page.WaitForAssertion(() => Assert.Contains(ClassText.ShowBet, page.Find(".bet-desk").TextContent, StringComparison.Ordinal));
        page.Act(it => it.FindAll(".bet-desk button").Single(button => button.TextContent == ClassText.ShowBet).Click());
        page.Act(it => it.FindAll(".bet-desk button").Single(button => button.TextContent == ClassText.RevealBet).Click());
        for (var tick = 0; tick < 20_000 && room.Now.Cursor is not { IsPlaying: false }; tick++) // it stops once all was shown
        {
            Bench.Time.Advance(TimeSpan.FromMilliseconds(100));
            page.Render();
        }

        Assert.False(room.Now.Cursor!.IsPlaying);
        Assert.NotEmpty(page.FindAll(".bet-desk .bet-row"));
        Assert.Empty(page.FindAll(".desk-problem"));
    }

    [Fact]
    public void What_a_bet_is_about_is_not_done_in_the_run_that_has_taken_the_place_of_its_own()
    {
        var (room, run) = Driven();
        var crash = new LessonAct.Act(new CrashAction(new NodeId("C"), CrashLoss.Memory));
        room.Change(now => now.OpenBet(ClassBench.Draft with { Acts = [new LessonAct.Wait(TimeSpan.FromSeconds(5)), crash] }));
        room.Change(now => now.CloseBet());
        Keep(room.Key, null, room);
        var page = Open($"/lab/{run.Name}?class={room.Code}");
        page.WaitForAssertion(() => Assert.Contains(ClassText.ShowBet, page.Find(".bet-desk").TextContent, StringComparison.Ordinal));
        page.Act(it => it.FindAll(".bet-desk button").Single(button => button.TextContent == ClassText.ShowBet).Click());

        var next = room.Runs.Teach(() => Bench.Runs.Create(null));
        Page.Services.GetRequiredService<NavigationManager>().NavigateTo($"/lab/{next.Name}?class={room.Code}");
        var until = run.Now + TimeSpan.FromSeconds(7);
        for (var tick = 0; tick < 1_000 && run.Now < until; tick++)
        {
            Bench.Time.Advance(TimeSpan.FromMilliseconds(100));
        }

        page.WaitForAssertion(() => Assert.False(page.FindAll(".bet-desk button").Single(button => button.TextContent == ClassText.ShowBet).HasAttribute("disabled")));
        Assert.All([run, next], one => Assert.DoesNotContain(one.ReadLog(1, (int)one.LastEvent), entry => entry.What is WorldEvent.NodeCrashed));
    }

    [Fact]
    public void A_bet_of_a_lesson_shows_the_class_what_its_text_speaks_of_and_keeps_back_what_it_asks()
    {
        var lessons = Page.Services.GetRequiredService<ClassSubjects>();
        var (room, run) = Driven();
        room.Change(now => now.OpenBet(lessons.Find("lesson:merkle-trees")!.Bets[0]));
        Keep(room.Key, null, room);
        var page = Open($"/lab/{run.Name}?class={room.Code}");
        Selection Shown() => SelectionText.Read(room.Now.Cursor!.Selection, room.Now.Cursor.Key);
        Wait(() => Assert.Equal((new NodeId("D"), new NodeId("C")), (Shown().Node, Shown().With)));

        room.Change(now => now.CloseBet());
        room.Change(now => now.RevealBet());
        room.Change(now => now.OpenBet(lessons.Find("lesson:the-ring")!.Bets[0]));
        Wait(() => Assert.True(Shown() is { IsAsked: true, Key.Text: "cart:lena" }));
        room.Change(now => now.CloseBet());
        room.Change(now => now.RevealBet());
        Wait(() => Assert.True(Shown() is { IsAsked: false, Key.Text: "cart:lena" }));

        void Wait(Action assertion) => page.WaitForAssertion(() =>
        {
            Bench.Time.Advance(TimeSpan.FromMilliseconds(200));
            assertion();
        });
    }
}
