using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Experiments;
using DynamoKv.Web.UI.Experiments.Gallery;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Experiments;

/// <summary>Tests that the gallery prepares the simulator for the first question.</summary>
public sealed class GalleryWarmUpTests : ComponentTestBase
{
    [Fact]
    public async Task Opening_the_gallery_starts_a_simulation()
    {
        var firstStep = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var scenarios = new BuiltInScenarios(Repository.GetPath("scenarios"));
        using var warmUp = new SimulatorWarmUp(scenarios, SessionMode.Simulation, isBusy: firstStep.TrySetResult);
        BunitContext.Services.AddSingleton(warmUp);

        BunitContext.Render<GalleryPage>();

        await firstStep.Task.WaitAsync(Eventually.Timeout, TestContext.Current.CancellationToken);
        Assert.Equal(0, await warmUp.StartAsync(GalleryCard.All[0].Name));
    }
}
