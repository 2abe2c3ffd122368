// Tests the messages and locations that are reported for YAML syntax errors.
using CsCheck;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Tests.Scenarios;

public sealed class YamlSyntaxErrorTests
{
    private const string ValidScenario = """
        dynamokv: 1
        name: good   # { it's a remark
        summary: |
          Text with a { and a "
        until: 20s
        cluster: { quorum: { n: 3, r: 2, w: 2 } }
        workload:
          clients: 3
          stop: 10s
        faults:
        - { id: crash, at: 2s, for: 3s,
            crash: { node: C, lose: memory } }
        - id: pause
          at: 8s
          for: 1s
          pause: { node: "A" }
        assert:
          - { id: kept, kind: no_lost_acked_writes }
        """;

    [Fact]
    public void Baseline_scenario_parses_without_errors() => Assert.Empty(ScenarioReader.Read(ValidScenario).Problems);

    [Theory]
    [InlineData("w: 2 } }", "w: 2 }", "line 6, column 10: Invalid YAML", "'{' is never closed", "'}'")]
    [InlineData("w: 2 } }", "w: 2 } } }", "line 6, column 43: Invalid YAML", "'}' has no matching '{'")]
    [InlineData("w: 2 } }", "w: 2 ] }", "line 6, column 39: Invalid YAML", "']'", "'{' at line 6, column 20")]
    [InlineData("lose: memory } }", "lose: memory }", "line 11, column 3: Invalid YAML", "'{' is never closed", "'}'")]
    [InlineData("acked_writes }", "acked_writes", "line 18, column 5: Invalid YAML", "'{' is never closed", "'}'")]
    [InlineData("\"A\"", "\"A", "line 16, column 18: Invalid YAML", "quoted string", "closing \"")]
    [InlineData("  clients: 3", "clients: 3", "line 9, column 3: Invalid YAML", "indented under line 8")]
    [InlineData("  at: 8s", " at: 8s", "line 14, column 2: Invalid YAML", "indentation", "enclosing level")]
    [InlineData("  at: 8s", "    at: 8s", "line 14, column 5: Invalid YAML", "indented under line 13")]
    [InlineData("clients: 3", "clients:3", "line 8, column 3: Invalid YAML", "space after 'clients:'")]
    [InlineData("n: 3, r: 2", "n: 3 r: 2", "line 6, column ")]
    [InlineData("until: 20s", "until: @20s", "line 5, column 8: Invalid YAML", "cannot start with", "in quotes")]
    [InlineData("until: 20s", "until: 20s seed: 3", "contains a colon")]
    public void Reports_a_syntax_error_with_its_line_and_column(string from, string to, params string[] parts)
    {
        var (file, problems) = ScenarioReader.Read(ValidScenario.Replace(from, to, StringComparison.Ordinal));

        Assert.Null(file);
        MessageAssert.ContainsInOrder(problems[0].ToString(), parts);
    }

    [Slow]
    [Fact]
    public void Reader_does_not_throw_after_any_single_character_edit() =>
        Gen.Select(Gen.Int[0, ValidScenario.Length - 1], Gen.OneOf(Gen.Const(""), Gen.Char["{}[]\"':,-# \t&*!|>%@`\n"].Select(character => character.ToString())), Gen.Bool).ForAll(
            (at, character, isInserted) =>
            {
                var (file, problems) = ScenarioReader.Read(isInserted ? ValidScenario.Insert(at, character) : ValidScenario.Remove(at, 1).Insert(at, character));
                Assert.NotEqual(file is null, problems.IsEmpty);
                Assert.All(problems, problem => Assert.InRange(problem.At.Line, 1, ValidScenario.Split('\n').Length + 1));
            },
            iter: 5_000);
}
