// Checks each step's picture declarations, and the things that it names, against the rendered lesson page.
using Bunit;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Tests.Lessons;
using DynamoKv.Tests.UI.Views.Ring;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Course.Lessons;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Lessons;

public sealed class LessonPictureTests : LessonPageTestBase
{
    private const string SettledPicture = ".lesson:not([data-settled=false]) .pane";

    /// <summary>Any seed but 0, so that a declaration cannot rely on the declared key of a varied question.</summary>
    private const int QuestionSeed = 1;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("dynamokv-pictures-");

    /// <summary>The browser's storage. The pages import its module only once, so all renders share it.</summary>
    private BunitJSModuleInterop _storage = null!;

    public static TheoryData<string> LessonNames => LessonFiles.Names.SlowExcept("last-write-wins");

    // Set DYNAMOKV_PICTURE_TEXT to a folder to get the text of every picture.
    [Theory]
    [MemberData(nameof(LessonNames))]
    public async Task Each_picture_shows_what_its_step_declares_and_names(string name)
    {
        var pictures = await RenderPicturesAsync(name, LessonFiles.ReadText(name));
        if (Environment.GetEnvironmentVariable("DYNAMOKV_PICTURE_TEXT") is { Length: > 0 } folder)
        {
            await File.WriteAllLinesAsync(
                Path.Combine(Directory.CreateDirectory(folder).FullName, $"{name}.txt"),
                pictures.SelectMany(picture => picture.Page.Lines.Prepend($"== {picture.Name}")
                    .Append($"Caption: {picture.Page.Caption}").Append("")),
                TestContext.Current.CancellationToken);
        }

        ProblemAssert.None(pictures.SelectMany(
            picture => picture.Page.GeometryProblems.Select(problem => $"{picture.Name}: {problem}")));
        ProblemAssert.None(FindMismatches(pictures).Concat(FindMissingNames(pictures)).Concat(
            from picture in pictures
            where picture.Page.Caption.Contains("incarnation", StringComparison.Ordinal)
                || (picture.Page.HasContexts && picture.Step is not LessonStep.Sandbox
                    && !picture.Page.Text.Contains("context", StringComparison.OrdinalIgnoreCase))
            select $"{picture.Name}: The picture shows a context or an incarnation that the step does not mention."));
        ProblemAssert.None(
            from picture in pictures
            where picture.Page.Lines.Any(line => line.Contains("suspected by", StringComparison.Ordinal))
                && !picture.Page.Text.Contains("suspect", StringComparison.Ordinal)
            select $"{picture.Name}: The picture shows a suspicion that the step does not mention.");
    }

    [Slow]
    [Fact]
    public async Task A_named_key_or_node_that_the_picture_lacks_is_reported()
    {
        var lesson = CreateLesson("""
            - { kind: hook, id: ring, title: Ring, text: "Compare `cart:a` with `cart:typo` on node B.", lasts: 0s }
            - { kind: hook, id: plot, title: Plot, text: "Node E has `cart:a`.", views: [plots], lasts: 0s }
            """);

        Assert.Equal(
            [
                "ring: The picture lacks cart:typo.",
                "plot: The picture lacks cart:a.",
                "plot: The picture lacks node E.",
            ],
            FindMissingNames(await RenderPicturesAsync("named", lesson)));
    }

    [Slow]
    [Fact]
    public async Task An_open_prediction_highlights_its_text_but_not_its_answer()
    {
        var lesson = CreateLesson("""
            - { kind: hook, id: start, title: Start, text: "Start.", lasts: 0s }
            """);

        var open = (await RenderPicturesAsync("named", lesson)).Single(picture => picture.Name == "ask picture").Page;

        Assert.Empty(open.Missing);
        Assert.Equal(["D"], open.NamedNodes);
        Assert.DoesNotContain(open.Lines, line => line.Contains("cart:a:", StringComparison.Ordinal));
    }

    [Fact]
    public void Every_built_in_step_declares_its_pictures() => ProblemAssert.None(
        from name in LessonFiles.Names
        from step in LessonFiles.Load(name).Steps
        where step.Picture.IsEmpty || (step is LessonStep.Prediction or LessonStep.Do && step.PictureThen.IsEmpty)
        select $"{name}.yaml: the step {step.Id} has no '{(step.Picture.IsEmpty ? "picture" : "picture_then")}'.");

    [Fact]
    public void Every_built_in_step_is_short() => ProblemAssert.None(
        from name in LessonFiles.Names
        from step in LessonFiles.Load(name).Steps
        where step.WordCount > LessonStep.MaxWords
        select $"{name}.yaml: the step {step.Id} has {step.WordCount} words, but the limit is {LessonStep.MaxWords}.");

    // A student who chooses a wrong option reads its feedback, followed by that of the correct option.
    [Fact]
    public void No_feedback_is_printed_twice() => ProblemAssert.None(
        from name in LessonFiles.Names
        from prediction in LessonFiles.Load(name).Steps.OfType<LessonStep.Prediction>()
        from wrong in prediction.Options.Where(option => !option.IsRight)
        from sentence in wrong.Says.TrimEnd('.').Split(". ")
            .Intersect(prediction.Options[prediction.Right].Says.TrimEnd('.').Split(". "))
        select $"{name}.yaml: the step {prediction.Id} repeats '{sentence}'.");

    [Slow]
    [Fact]
    public async Task The_declarations_of_the_documented_example_hold() =>
        ProblemAssert.None(FindMismatches(await RenderPicturesAsync("my-first", SmallestLesson.Text)));

    [Slow]
    [Fact]
    public async Task A_wrong_declaration_is_reported()
    {
        // The step's text mentions bread, but the picture shows it only after the prediction.
        var text = SmallestLesson.Text
            .Replace("picture: { hides: [bread] }", "picture: { shows: [bread] }", StringComparison.Ordinal)
            .Replace("picture_then: { shows: [bread] }", "picture_then: { hides: [bread] }", StringComparison.Ordinal);

        Assert.Equal(
            [
                "copies picture: The picture does not show 'bread'.",
                "copies picture_then: The picture shows 'bread', which must be absent.",
            ],
            FindMismatches(await RenderPicturesAsync("my-first", text)));
    }

    [Fact]
    public void The_text_of_a_picture_includes_titles_and_labels_but_not_hidden_elements()
    {
        var picture = BunitContext.Render(builder => builder.AddMarkupContent(0, """
            <div><p>2 of
              <b>3</b>.</p><p hidden>secret</p>
            <svg aria-label="The ring"><title>Node A</title><text>tea</text></svg></div>
            """));

        Assert.Equal(["2 of 3.", "Node A", "tea", "The ring"], PictureText.ReadLines(picture.FindAll("div")));
    }

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        _storage = BunitContext.JSInterop.SetupModule("./js/settings.js");
        _storage.Mode = JSRuntimeMode.Loose;
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    private static IEnumerable<string> FindMismatches(IEnumerable<RenderedPicture> pictures) =>
        from picture in pictures
        from mismatch in PictureText.FindMismatches(picture.Expected, string.Join(' ', picture.Page.Lines))
        select $"{picture.Name}: {mismatch}";

    /// <summary>A task can name something that appears only with its outcome, or that its outcome replaces.</summary>
    private static IEnumerable<string> FindMissingNames(IEnumerable<RenderedPicture> pictures) =>
        from picture in pictures
        group picture.Page.Missing by picture.Step.Id into step
        from name in step.First().Intersect(step.Last())
        select $"{step.Key}: The picture lacks {name}.";

    /// <summary>Returns a lesson with the given steps, followed by a prediction about a new key.</summary>
    private static string CreateLesson(string steps) => $$"""
        dynamokv_lesson: 1
        id: named
        number: 1
        title: Named
        summary: Named things.
        scenario: { dynamokv: 1, name: named, until: 1h, cluster: { ring: { tokens: 1 } } }
        steps:
        {{steps}}
        - kind: bet
          id: ask
          title: Ask
          views: [ring]
          text: "Ann will save `cart:a`."
          question: "Is it in D's range?"
          options: [{ text: "No, in C's", right: true, says: "C has it." }, { text: "No, in E's", says: "E does not." }]
          reveal: [{ put: { key: "cart:a", value: tea } }]
          holds: { see: answered, op: put }
        - kind: do
          id: read
          title: Read
          text: "Read it."
          allow: [get]
          check: { see: answered, op: get }
          otherwise: "Press Get."
          mistakes: [{ when: { see: answered, op: put }, says: "Get it.", path: [{ put: { key: a, value: b } }] }]
          good: [{ get: { key: "cart:a" } }]
        - { kind: point, id: paper, title: Paper, paper: ["4.2"], text: "Hashing." }
        - { kind: sandbox, id: free, title: Free, text: "Try it." }
        """;

    /// <summary>Renders every step before its outcome, and every task after its outcome too.</summary>
    private async Task<List<RenderedPicture>> RenderPicturesAsync(string id, string text)
    {
        var file = Path.Combine(_folder.CreateSubdirectory("lessons").FullName, $"{id}.yaml");
        await File.WriteAllTextAsync(file, text, TestContext.Current.CancellationToken);
        var library = new LessonLibrary(_folder.FullName, BuiltInScenarios.Default);
        BunitContext.Services.AddSingleton(library);
        Assert.Empty(library.Find(id)!.ParseResult.Problems);
        var (pictures, marks) = (new List<RenderedPicture>(), LessonProgress.Begin.Marks);
        foreach (var (index, step) in library.Find(id)!.Lesson!.Steps.Index())
        {
            pictures.Add(new($"{step.Id} picture", step, step.Picture,
                await RenderAsync(id, text, step, new(index, index, marks))));
            if (step.HasTask)
            {
                marks = marks.SetItem(step.Id, new StepMark(Choice: (step as LessonStep.Prediction)?.Right, IsPassed: true));
                var outcome = await RenderAsync(id, text, step, new(index, index, marks));
                pictures.Add(new($"{step.Id} picture_then", step, step.PictureThen, outcome));
            }
        }

        return pictures;
    }

    private async Task<RenderedStep> RenderAsync(string id, string text, LessonStep step, LessonProgress progress)
    {
        _storage.Setup<string?>("readKept", SavedLessonState.GetStorageKey(id))
            .SetResult(new SavedLessonState(progress, null, 0) { Seed = QuestionSeed }.Serialize());
        var page = Open($"/lessons/{id}", SettledPicture);
        string[] Read(string selector) => [.. page.FindAll(selector).Select(element => element.TextContent.Trim())];
        var (title, rendered) = await page.InvokeAsync(() => (
            page.Find($"#{LessonPane.StepTitleId}").TextContent,
            new RenderedStep(
                PictureText.ReadLines(page.FindAll(".pane")), NamedThings.FindMissing(page.Find(".lesson"), text),
                Read(".node.is-named .badge-name"), string.Concat(Read(".lesson-prose, .question")),
                string.Concat(Read(".lesson-caption")), Read(".client-context").Length > 0,
                SpreadGeometry.FindProblems(page))));
        Assert.Contains(step.Title, title, StringComparison.Ordinal);

        await BunitContext.DisposeComponentsAsync();
        foreach (var run in Harness.Runs.All.Where(run => run.Name != Harness.Main.Name).ToArray())
        {
            Harness.Runs.Close(run.Name);
        }

        return rendered;
    }

    private sealed record RenderedPicture(string Name, LessonStep Step, ExpectedPicture Expected, RenderedStep Page);

    private sealed record RenderedStep(
        string[] Lines, string[] Missing, string[] NamedNodes, string Text, string Caption, bool HasContexts,
        string[] GeometryProblems);
}
