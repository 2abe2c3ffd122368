// Tests that each parser accepts every supported encoding and line ending, and rejects others.
using System.Text.Json;
using CsCheck;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Lessons;
using DynamoKv.Tests.Storage;
using DynamoKv.Tests.Texts;
using DynamoKv.Web.Api.Batch;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Api.Http.Errors;
using DynamoKv.Web.Api.ImportExport;
using DynamoKv.Web.Sessions.Library;

namespace DynamoKv.Tests.Api.Http;

public sealed class InputEncodingTests
{
    private const int Iterations = 400;
    private static readonly TextFileVariant PlainUtf8 = TextFileVariant.All[0];

    [Slow]
    [Fact]
    public void Yaml_scenario_parses_identically_in_every_encoding_and_line_ending() =>
        Gen.Select(TextFileVariant.StringGenerator.Where(word => word.Length > 0), TextFileVariant.StringGenerator, TextFileVariant.Generator).ForAll((key, value, form) =>
        {
            string[] lines =
            [
                "dynamokv: 1", "name: forms", "until: 5s", "workload:", "  script:", "    - at: 1s", "      id: w1", "      client: ann",
                $"      put: {{ key: {JsonSerializer.Serialize(key)}, value: {JsonSerializer.Serialize(value)} }}",
            ];
            return NormalizeScenario(form.Encode(lines)) == NormalizeScenario(PlainUtf8.Encode(lines));
        }, iter: Iterations);

    [Fact]
    public void Json_scenario_parses_identically_in_every_encoding_and_line_ending() =>
        Gen.Select(TextFileVariant.StringGenerator, TextFileVariant.Generator).ForAll((summary, form) =>
        {
            string[] lines = ["{", "\"dynamokv\": 1,", "\"name\": \"forms\",", $"\"summary\": {JsonSerializer.Serialize(summary)}", "}"];
            return NormalizeScenario(form.Encode(lines)) == NormalizeScenario(PlainUtf8.Encode(lines));
        }, iter: Iterations);

    [Fact]
    public void Lesson_parses_identically_in_every_encoding_and_line_ending()
    {
        var lines = LessonFiles.ReadText(LessonFiles.Names[0]).TrimEnd('\n').Split('\n');
        var clean = LessonFiles.Parse(PlainUtf8.Encode(lines)).Lesson;
        Assert.NotNull(clean);
        // Blank lines are significant in lesson paragraphs.
        Assert.All(TextFileVariant.All.Where(form => !form.HasExtraWhitespace), form => Assert.Equal(clean.Title, LessonFiles.Parse(form.Encode(lines)).Lesson?.Title));
    }

    [Fact]
    public void Import_file_parses_identically_in_every_encoding_and_line_ending() =>
        Gen.Select(
                Gen.Select(
                    TextFileVariant.StringGenerator.Where(word => word.Length > 0),
                    TextFileVariant.StringGenerator).List[0, 6],
                TextFileVariant.Generator, Gen.Int[1, 40])
            .ForAll((lines, form, chunkSize) =>
        {
            var texts = lines.Select(line => $"{{\"key\":{JsonSerializer.Serialize(line.Item1)},\"value\":{JsonSerializer.Serialize(line.Item2)}}}").ToArray();
            using var stream = new ChunkedReadStream(form.Encode(texts), chunkSize);
            var read = new List<string>();
            foreach (var line in new NdjsonLineReader(stream, 1_000).ReadAsync(CancellationToken.None).ToBlockingEnumerable())
            {
                var parsed = ImportLineParser.Parse(line!.Value);
                read.Add(parsed.Key.Text + "\n" + Encoding.UTF8.GetString(parsed.Versions[0].Content.Value.Span));
            }

            return read.SequenceEqual(lines.Select(line => line.Item1 + "\n" + line.Item2));
        }, iter: Iterations);

    [Fact]
    public void Json_request_body_parses_identically_in_every_encoding_and_line_ending() =>
        Gen.Select(TextFileVariant.StringGenerator, TextFileVariant.Generator).ForAll(
            (value, form) => RequestBody.Parse(form.Encode("{", $"\"value\": {JsonSerializer.Serialize(value)}", "}")).GetProperty("value").GetString() == value, iter: Iterations);

    /// <summary>Text in an unsupported encoding must never be accepted with silently altered characters.</summary>
    [Theory]
    [InlineData('\u00E4')]
    [InlineData('\u00DF')]
    [InlineData('\u00A0')]
    public void Parsers_reject_latin1_input_and_report_the_invalid_byte(char letter)
    {
        var scenario = Encoding.Latin1.GetBytes($"dynamokv: 1\nname: x\nsummary: \"a{letter}b\"\n");
        var line = Encoding.Latin1.GetBytes($"{{\"key\":\"a{letter}b\",\"value\":\"x\"}}");
        var (file, problems) = ScenarioReader.Read(scenario);
        Assert.Null(file);
        Assert.Matches($"^line 3, column 12: .*UTF-8.*0x{(int)letter:X2}", Assert.Single(problems).ToString());
        Assert.Matches($"UTF-8.*0x{(int)letter:X2}.* column 10[.]", Assert.Throws<ApiException>(() => ImportLineParser.Parse(line)).Message);
        Assert.Matches(
            $"UTF-8.*0x{(int)letter:X2}.* column 10[.]",
            Assert.Throws<ApiException>(() => BatchLineParser.Parse(line)).Message);
    }

    [Fact]
    public void An_import_line_with_a_damaged_utf16_character_is_rejected()
    {
        var utf16 = Encoding.Unicode;
        using var stream = new MemoryStream(
            [.. utf16.Preamble, .. utf16.GetBytes("{\"key\":\"a"), 0x3D, 0xD8, .. utf16.GetBytes("\",\"value\":\"x\"}")]);
        var lines = new NdjsonLineReader(stream, 1_000).ReadAsync(CancellationToken.None)
            .ToBlockingEnumerable(TestContext.Current.CancellationToken);
        var line = Assert.Single(lines.Select(bytes => bytes!.Value.ToArray()));
        Assert.Throws<ApiException>(() => ImportLineParser.Parse(line));
    }

    [Fact]
    public void A_saved_scenario_that_is_not_utf8_is_listed_with_its_error_beside_the_others()
    {
        using var folder = new TemporaryFolder();
        var store = new SavedScenarioStore(folder.Path);
        store.Save("dynamokv: 1\nname: good\n", overwrite: false);
        File.WriteAllText(Path.Combine(folder.Path, "bad.yaml"), "dynamokv: 1\nname: b\u00E4d\n", Encoding.Latin1);

        var results = store.GetAll().Select(entry => entry.ParseResult).ToArray();

        Assert.Equal([null, "good"], results.Select(result => result.File?.Name));
        Assert.Contains("Save it as UTF-8", Assert.Single(results[0].Problems).Reason, StringComparison.Ordinal);
    }

    private static string NormalizeScenario(byte[] bytes) =>
        ScenarioReader.Read(bytes) is { File: { } file }
            ? ScenarioWriter.Write(file)
            : throw new InvalidOperationException("The scenario is invalid.");
}
