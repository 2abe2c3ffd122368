namespace DynamoKv.Tests.Browser.Site;

/// <summary>Tests that progress moves between browsers without a server.</summary>
[Collection(StaticSiteCollection.Name)]
public sealed class StaticSiteDeviceMoveTests(StaticSiteFixture fixture) : BrowserTest
{
    [Fact]
    public Task A_lesson_continues_in_another_browser() =>
        DeviceMoveDriver.MoveLessonAsync(fixture.Browser, fixture.Address);
}
