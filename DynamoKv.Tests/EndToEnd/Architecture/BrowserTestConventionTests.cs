// Checks that every test that uses a browser first verifies that a browser is available.
using DynamoKv.Tests.Browser;
using Xunit.v3;

namespace DynamoKv.Tests.Architecture;

public sealed class BrowserTestConventionTests
{
    private const string BrowserNamespace = "DynamoKv.Tests.Browser";

    private static readonly BannedWord BrowserUsage = new(
        @"\bMicrosoft\.Playwright\b|\bBrowserFixture\b", "DynamoKv.Tests", ".cs", $"move tests that need a browser to {BrowserNamespace}");

    private static IEnumerable<Type> BrowserTestClasses => typeof(BrowserTest).Assembly.GetTypes().Where(IsInBrowserNamespace).Where(HasTests);

    [Fact]
    public void Every_browser_test_class_derives_from_BrowserTest() =>
        ProblemAssert.None(BrowserTestClasses.Where(type => !type.IsSubclassOf(typeof(BrowserTest))).Select(type => $"{type}: derive it from {nameof(BrowserTest)}"));

    [Fact]
    public void Only_tests_in_the_browser_folder_use_a_browser() => ProblemAssert.None(Repository.Sources.SelectMany(FindMisplacedBrowserUsage));

    [Fact]
    public void Reflection_finds_the_browser_test_classes() => Assert.True(BrowserTestClasses.Count() >= 15);

    [Theory]
    [InlineData("DynamoKv.Tests/Web/Api/ATests.cs", "using Microsoft." + "Playwright;", 1)]
    [InlineData("DynamoKv.Tests/Web/Api/ATests.cs", "public sealed class ATests(Browser" + "Fixture fixture)", 1)]
    [InlineData("DynamoKv.Tests/EndToEnd/Browser/ATests.cs", "using Microsoft." + "Playwright;", 0)]
    public void Detects_browser_usage_outside_the_browser_folder(string path, string line, int problems) =>
        Assert.Equal(problems, FindMisplacedBrowserUsage(new SourceFile(path, [line])).Count());

    [Theory]
    [InlineData(null, "/usr/bin/chromium", null)]
    [InlineData("required", "/usr/bin/chromium", null)]
    [InlineData(null, null, false)]
    [InlineData("none", null, false)]
    [InlineData("required", null, true)]
    [InlineData("yes", "/usr/bin/chromium", true)]
    public void Missing_browser_skips_the_test_unless_a_browser_is_required(string? setting, string? executable, bool? isFailure) =>
        Assert.Equal(isFailure, BrowserTest.GetSkipReason(setting, executable)?.IsFailure);

    private static IEnumerable<string> FindMisplacedBrowserUsage(SourceFile file) =>
        file.IsIn("DynamoKv.Tests/EndToEnd/Browser") ? [] : BrowserUsage.FindViolations(file);

    private static bool IsInBrowserNamespace(Type type) =>
        type.Namespace == BrowserNamespace
            || type.Namespace?.StartsWith(BrowserNamespace + ".", StringComparison.Ordinal) == true;

    private static bool HasTests(Type type) => type.GetMethods().Any(method => method.GetCustomAttributes(inherit: true).OfType<IFactAttribute>().Any());
}
