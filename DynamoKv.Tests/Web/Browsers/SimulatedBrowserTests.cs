using Bunit;
using DynamoKv.Bunit;
using DynamoKv.Client;
using DynamoKv.Engine.Testing;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Hosting;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Rendering;
using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.JSInterop;
using MudBlazor;
using MudBlazor.Services;

namespace DynamoKv.Tests.Browsers;

/// <summary>Tests the package that renders an application's components under Simulate.</summary>
[Trait("Kind", "Component")]
public sealed class SimulatedBrowserTests : IDisposable
{
    private readonly TemporaryFolder _replays = new();

    private SimulateOptions Options => new() { OutputFolder = _replays.Path };

    public void Dispose() => _replays.Dispose();

    [Fact]
    public Task A_component_gets_the_users_client_the_simulated_clock_and_added_services() => Simulate.RunAsync(async world =>
    {
        var browser = world.Browser("ann");
        browser.Services.AddSingleton("added");
        var page = Render(browser, onInitialized: async probe =>
        {
            await probe.Services.GetRequiredService<IDynamoKvClient>().GetAsync("greeting");
            using var timer = new PeriodicTimer(TimeSpan.FromSeconds(30), probe.Services.GetRequiredService<TimeProvider>());
            await timer.WaitForNextTickAsync();
            probe.Text = probe.Services.GetRequiredService<string>();
        });

        await world.WaitForAssertionAsync(() => page.MarkupMatches("<button>added</button>"));

        Assert.InRange(world.Elapsed.TotalSeconds, 30, 30.05);
        Assert.Equal("ann", Assert.Single(world.Attempts).Client);
    });

    [Fact]
    public Task A_page_that_polls_stalls_once_on_a_frozen_node_and_returns_to_it() => Simulate.RunAsync(async world =>
    {
        var frozen = world.ReplicasOf("score")[0];
        world.Faults.Pause(frozen);
        var page = Render(world.Browser("ann"), onInitialized: async probe =>
        {
            var stalls = 0;
            while (world.Elapsed.TotalSeconds < 45)
            {
                var start = world.Elapsed;
                await probe.Services.GetRequiredService<IDynamoKvClient>().GetAsync("score");
                stalls += (world.Elapsed - start).TotalSeconds > 2 ? 1 : 0;
                probe.Show($"Stalls: {stalls}");
                await world.DelayAsync(TimeSpan.FromMilliseconds(250));
            }

            probe.Text += ", done";
        });

        await world.DelayAsync(TimeSpan.FromSeconds(35));
        Assert.Single(world.Attempts, attempt => attempt.Node == frozen);
        world.Faults.Resume(frozen);

        await world.WaitForAssertionAsync(() => page.MarkupMatches("<button>Stalls: 1, done</button>"));
        Assert.Contains(world.Attempts.TakeLast(6), attempt => attempt.Node == frozen);
    });

    [Fact]
    public Task A_wait_sees_a_state_that_lasts_only_a_microsecond() => Simulate.RunAsync(async world =>
    {
        var page = Render(world.Browser("ann"), onInitialized: async probe =>
        {
            await world.DelayAsync(TimeSpan.FromMilliseconds(123));
            probe.Show("brief");
            await world.DelayAsync(TimeSpan.FromMicroseconds(1));
            probe.Show("");
        });

        await world.WaitForAssertionAsync(() => Assert.Equal("brief", page.Find("button").TextContent));
    });

    [Fact]
    public Task A_wait_reports_its_last_failure_and_a_limited_number_of_others() => Simulate.RunAsync(async world =>
    {
        var error = await Assert.ThrowsAsync<TimeoutException>(() => world.WaitForAssertionAsync(
            async () =>
            {
                await Task.Yield();
                Assert.Fail($"It is {world.Elapsed.TotalMilliseconds} ms.");
            },
            TimeSpan.FromMilliseconds(1250)));

        var lines = error.Message.Split('\n');
        Assert.EndsWith("It is 1250 ms.", lines[0], StringComparison.Ordinal);
        Assert.Equal(["After 0.9 s, it failed with: It is 900 ms.", "Other failures omitted: 3."], lines[10..]);
    });

    [Fact]
    public Task A_wait_reports_a_state_that_came_and_went_once() => Simulate.RunAsync(async world =>
    {
        var page = Render(world.Browser("ann"), onInitialized: async probe =>
        {
            await world.DelayAsync(TimeSpan.FromSeconds(1));
            probe.Show("Booked");
            await world.DelayAsync(TimeSpan.FromSeconds(5));
            probe.Show("");
        });

        var error = await Assert.ThrowsAsync<TimeoutException>(
            () => world.WaitForAssertionAsync(() => Assert.Fail($"It shows '{page.Instance.Text}'.")));

        Assert.Equal(["After 1 s, it failed with: It shows 'Booked'."], error.Message.Split('\n')[1..]);
    });

    [Fact]
    public async Task A_hunt_reports_and_shrinks_a_failure_after_a_dialog()
    {
        var hunt = Simulate.HuntAsync(Options, async world =>
        {
            var browser = world.Browser("ann");
            browser.Services.AddMudServices();
            browser.JSInterop.Mode = JSRuntimeMode.Loose;
            var dialogs = browser.Render<MudDialogProvider>();
            await dialogs.InvokeAsync(() => browser.Services.GetRequiredService<IDialogService>().ShowAsync<Probe>());

            var client = browser.Services.GetRequiredService<IDynamoKvClient>();
            await Record.ExceptionAsync(
                () => client.PutAsync(KeyContext.Blind("k"), "milk", cancellationToken: CancellationToken.None));
            Assert.False(world.Attempts[0].Outcome == AttemptOutcome.ConnectionLost, "Planted.");
        });

        var failure = await Assert.ThrowsAsync<SimulationFailedException>(() => hunt);
        Assert.Contains("Planted.", failure.Message, StringComparison.Ordinal);
        Assert.Equal(1, failure.FaultCount);
    }

    [Theory]
    [InlineData("initialization")]
    [InlineData("click")]
    [InlineData("subscriber")]
    public async Task An_unhandled_exception_fails_the_run_even_if_an_event_follows(string place)
    {
        var failure = await Assert.ThrowsAsync<SimulationFailedException>(() => Simulate.RunAsync(Options, async world =>
        {
            var page = Render(world.Browser("ann"), place == "initialization" ? ThrowAsync : null, place switch
            {
                "click" => ThrowAsync,
                "subscriber" => StartWithoutTask,
                _ => null,
            });
            page.Find("button").Click();
            await world.DelayAsync(TimeSpan.FromSeconds(1));
            page.Find("button").Click();

            async Task ThrowAsync(Probe probe)
            {
                await world.DelayAsync(TimeSpan.FromMilliseconds(1));
                throw new FormatException("Planted.");
            }

            Task StartWithoutTask(Probe probe)
            {
                new Action(async () => await ThrowAsync(probe))();
                return Task.CompletedTask;
            }
        }));

        Assert.Contains("FormatException: Planted.", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("start initialize")]
    [InlineData("parameters")]
    [InlineData("render")]
    [InlineData("rendered True")]
    [InlineData("dispose")]
    [InlineData("late disposal")]
    public async Task An_exception_in_any_lifecycle_method_fails_the_run(string place)
    {
        var failure = await Assert.ThrowsAsync<SimulationFailedException>(() => Simulate.RunAsync(Options, world =>
        {
            var page = world.Browser("ann").Render<Probe>(given => given.Add(probe => probe.Log, ThrowAt));
            page.Instance.OnDispose = async () =>
            {
                await world.DelayAsync(TimeSpan.FromSeconds(1));
                ThrowAt("late disposal");
            };
            return Task.CompletedTask;
        }));

        Assert.Contains("Planted.", failure.Message, StringComparison.Ordinal);

        void ThrowAt(string call) => _ = call == place ? throw new FormatException("Planted.") : 0;
    }

    [Fact]
    public Task A_service_may_use_the_client_and_the_thread_pool_while_it_is_disposed_of() => Simulate.RunAsync(world =>
    {
        var browser = world.Browser("ann");
        browser.Services.AddScoped<DraftSaver>();
        Render(browser).Instance.Services.GetRequiredService<DraftSaver>();
        return Task.CompletedTask;
    });

    [Fact]
    public Task Work_for_a_busy_page_runs_after_its_handler() => Simulate.RunAsync(async world =>
    {
        var (ann, bob) = (Render(world.Browser("ann")), Render(world.Browser("bob")));
        List<string> order = [];

        await ann.InvokeAsync(() =>
        {
            _ = bob.InvokeAsync(() => _ = ann.InvokeAsync(() => order.Add("callback")));
            order.Add("handler");
        });

        Assert.Equal(["handler", "callback"], order);
    });

    [Fact]
    public async Task A_JavaScript_call_that_is_answered_later_is_not_mistaken_for_a_real_timer()
    {
        var failure = await Assert.ThrowsAsync<SimulationFailedException>(() => Simulate.RunAsync(Options, async world =>
        {
            var browser = world.Browser("ann");
            var confirm = browser.JSInterop.Setup<string>("confirm");
            var page = Render(browser, onInitialized: async probe =>
                probe.Text = await probe.Services.GetRequiredService<IJSRuntime>().InvokeAsync<string>("confirm"));
            await world.DelayAsync(TimeSpan.FromMinutes(1));
            confirm.SetResult("yes");
            await world.WaitForAssertionAsync(() => page.MarkupMatches("<button>yes</button>"));
            throw new FormatException("Planted.");
        }));

        Assert.IsType<FormatException>(failure.InnerException);
    }

    [Fact]
    public async Task An_escape_in_a_library_names_it_and_does_not_advise_changing_it()
    {
        var error = await Assert.ThrowsAsync<SimulationMisuseException>(() => Simulate.RunAsync(async world =>
            await new DynamoKvCache(world.Client("ann")).GetStringAsync("greeting")));

        Assert.Matches("Microsoft.Extensions.Caching.Abstractions.*dynamokv test", error.Message);
        Assert.DoesNotContain("Remove ConfigureAwait", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public Task Rendering_outside_the_dispatcher_is_refused_as_in_Blazor() => Simulate.RunAsync(async world =>
    {
        var page = Render(world.Browser("ann"));

        await page.InvokeAsync(() => page.Instance.Show("inside"));

        Assert.Throws<InvalidOperationException>(() => page.Instance.Show("outside"));
    });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_asynchronous_disposal_finishes_in_simulated_time(bool isDuringTest)
    {
        var outcome = WriteOutcome.Unknown;

        await Simulate.RunAsync(async world =>
        {
            var browser = world.Browser("ann");
            var client = browser.Services.GetRequiredService<IDynamoKvClient>();
            var page = browser.Render<Probe>(outer => outer.AddChildContent<Probe>());
            page.FindComponent<Probe>().Instance.OnDispose = async () =>
                outcome = (await client.PutAsync(KeyContext.Blind("draft"), BinaryData.FromString("x"))).Outcome;
            if (isDuringTest)
            {
                page.Render(outer => outer.AddChildContent("The child is gone."));
                await world.DelayAsync(TimeSpan.FromMinutes(30));
            }
        });

        Assert.Equal(WriteOutcome.Applied, outcome);
    }

    [Fact]
    public async Task Renders_and_lifecycle_calls_have_the_order_of_ordinary_bUnit()
    {
        await using var ordinary = new BunitContext();
        var expected = await RecordLifecycleAsync(ordinary);
        List<string> actual = [];

        await Simulate.RunAsync(async world => actual = await RecordLifecycleAsync(world.Browser("ann")));

        Assert.Equal(expected, actual);
        Assert.True(expected.Count > 20);
    }

    [Fact]
    public async Task Without_the_package_the_error_names_Blazor_and_the_package()
    {
        var error = await Assert.ThrowsAsync<SimulationMisuseException>(() => Simulate.RunAsync(async world =>
        {
            var loaded = new TaskCompletionSource();
            Render(new BunitContext(), onInitialized: async _ =>
            {
                await world.Client("ann").GetAsync("greeting");
                loaded.SetResult();
            });
            await loaded.Task;
        }));

        Assert.Matches("Blazor.*DynamoKv.Bunit", error.Message);
    }

    [Fact]
    public void A_renderer_with_other_internals_is_refused_with_advice() => Assert.Contains(
        "Use bUnit 2.16", Assert.Throws<NotSupportedException>(() => new BunitInternals(typeof(Probe))).Message,
        StringComparison.Ordinal);

    [Fact]
    public void The_engine_and_the_web_application_do_not_refer_to_bUnit() => Assert.DoesNotContain(
        new[] { typeof(Simulate), typeof(DynamoKvServer) }.SelectMany(type => type.Assembly.GetReferencedAssemblies()),
        name => name.Name!.Contains("bunit", StringComparison.OrdinalIgnoreCase));

    // The test releases each wait on the dispatcher, so that ordinary bUnit has only one possible order too.
    private static async Task<List<string>> RecordLifecycleAsync(BunitContext browser)
    {
        List<string> calls = [];
        TaskCompletionSource parent = new(), child = new(), click = new();
        var page = browser.Render<Probe>(outer => outer
            .Add(probe => probe.Log, call => calls.Add($"parent {call}"))
            .Add(probe => probe.Initialize, _ => parent.Task)
            .Add(probe => probe.Click, _ => click.Task)
            .AddChildContent<Probe>(inner => inner
                .Add(probe => probe.Log, call => calls.Add($"child {call}"))
                .Add(probe => probe.Initialize, _ => child.Task)));
        await page.InvokeAsync(child.SetResult);
        await page.InvokeAsync(parent.SetResult);
        var clicked = page.Find("button").ClickAsync();
        await page.InvokeAsync(click.SetResult);
        await clicked;
        page.Render();
        await browser.DisposeComponentsAsync();
        return calls;
    }

    private static IRenderedComponent<Probe> Render(
        BunitContext browser, Func<Probe, Task>? onInitialized = null, Func<Probe, Task>? onClick = null) =>
        browser.Render<Probe>(given => given.Add(probe => probe.Initialize, onInitialized).Add(probe => probe.Click, onClick));

    private sealed class DraftSaver(IDynamoKvClient client) : IAsyncDisposable
    {
        public async ValueTask DisposeAsync() =>
            await Task.Run(() => client.PutAsync(KeyContext.Blind("draft"), BinaryData.FromString("x")));
    }

    private sealed class Probe : ComponentBase, IAsyncDisposable
    {
        [Inject]
        public IServiceProvider Services { get; set; } = null!;

        [Parameter]
        public Func<Probe, Task>? Initialize { get; set; }

        [Parameter]
        public Func<Probe, Task>? Click { get; set; }

        [Parameter]
        public Action<string>? Log { get; set; }

        [Parameter]
        public RenderFragment? ChildContent { get; set; }

        public Func<Task>? OnDispose { get; set; }

        public string Text { get; set; } = "";

        public void Show(string text)
        {
            Text = text;
            StateHasChanged();
        }

        public async ValueTask DisposeAsync()
        {
            Log?.Invoke("dispose");
            await (OnDispose?.Invoke() ?? Task.CompletedTask);
        }

        protected override Task OnInitializedAsync() => RunAsync("initialize", Initialize);

        protected override void OnParametersSet() => Log?.Invoke("parameters");

        protected override void OnAfterRender(bool firstRender) => Log?.Invoke($"rendered {firstRender}");

        protected override void BuildRenderTree(RenderTreeBuilder builder)
        {
            Log?.Invoke("render");
            builder.OpenElement(0, "button");
            builder.AddAttribute(1, "onclick", EventCallback.Factory.Create(this, () => RunAsync("click", Click)));
            builder.AddContent(2, Text);
            builder.CloseElement();
            builder.AddContent(3, ChildContent);
        }

        private async Task RunAsync(string name, Func<Probe, Task>? action)
        {
            Log?.Invoke($"start {name}");
            await (action?.Invoke(this) ?? Task.CompletedTask);
            Log?.Invoke($"end {name}");
        }
    }
}
