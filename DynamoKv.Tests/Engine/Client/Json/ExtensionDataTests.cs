using System.Text.Json;
using DynamoKv.Client;
using Line = DynamoKv.Tests.Client.Examples.MigrationExample.Line;

namespace DynamoKv.Tests.Client.Json;

/// <summary>Tests that extension data follows its object wherever an update puts it.</summary>
public sealed class ExtensionDataTests : IDisposable
{
    private const string Tea = """{"item":"tea","count":1,"gift":{"to":"ann"}}""";
    private const string Jam = """{"item":"jam","count":1,"gift":1e400}""";

    private readonly JsonKeyHarness _key = new();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void It_survives_a_move_to_another_property_key_or_list(bool discardsUnknown)
    {
        var options = new UpdateOptions { DiscardUnknownProperties = discardsUnknown };
        _key.Store($$"""{ "open":[{{Tea}}],"done":[],"top":{{Jam}}}""");
        Assert.Equal(
            $$"""{"open":[],"done":[{{Jam}}],"top":{{Tea}}}""",
            _key.Update<Board<Line>>(board => new([], [board.Top], board.Open[0]), options));

        _key.Store($$"""{ "a":{{Tea}},"b":{{Jam}}}""");
        Assert.Equal(
            $$"""{"b":{{Tea}},"c":{{Jam}}}""",
            _key.Update<Dictionary<string, Line>>(lines => new() { ["b"] = lines["a"], ["c"] = lines["b"] }, options));
    }

    [Fact]
    public void It_survives_in_list_elements_that_are_edited_and_reordered()
    {
        _key.Store($"[ {Tea}, {Jam} ]");

        var json = _key.Update<Line[]>(
            lines => [lines[1] with { Count = 2 }, new("ham", 1), lines[0] with { Count = 3 }]);

        Assert.Equal(
            """[{"item":"jam","count":2,"gift":1e400},{"item":"ham","count":1},"""
            + """{"item":"tea","count":3,"gift":{"to":"ann"}}]""",
            json);
    }

    [Fact]
    public void It_survives_in_elements_that_a_merge_takes_from_different_siblings()
    {
        _key.Store($"[ {Tea}]", $"[ {Jam}]");

        var json = _key.Update<Line[]>(lines => lines, merge: all => [.. all.SelectMany(one => one)]);

        Assert.Equal($"[{Tea},{Jam}]", json);
    }

    [Fact]
    public void The_merge_function_chooses_or_combines_it_when_siblings_disagree()
    {
        string[] siblings = ["""{ "item":"tea","count":1,"a":1,"b":1}""", """{ "item":"tea","count":2,"b":2,"c":2}"""];
        _key.Store(siblings);
        Assert.Equal("""{"item":"tea","count":5,"b":2,"c":2}""", _key.Update<Line>(line => line with { Count = 5 }));

        _key.Store(siblings);
        Assert.Equal(
            """{"item":"tea","count":1,"a":1,"b":1,"c":2}""",
            _key.Update<Line>(line => line, merge: all => all[0] with { Others = Unite(all) }));

        static Dictionary<string, JsonElement> Unite(IEnumerable<Line> lines) =>
            lines.SelectMany(line => line.Others!).DistinctBy(member => member.Key).ToDictionary();
    }

    public void Dispose() => _key.Dispose();

    private sealed record Board<TLine>(TLine[] Open, TLine[] Done, TLine Top);
}
