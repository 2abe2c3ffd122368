using Bunit;
using DynamoKv.Client;
using DynamoKv.Engine.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Bunit;

/// <summary>Renders an application's Blazor components in a <see cref="SimulatedWorld"/>.</summary>
public static class SimulatedWorldExtensions
{
    // A client with the default options gives up on a request after about a minute.
    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromMinutes(5);

    // An assertion can also depend on something other than a page.
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Creates a user's browser. Its services include that user's <see cref="IDynamoKvClient"/> and the simulated
    /// <see cref="TimeProvider"/>, and you can add others until the first render.
    /// </summary>
    /// <remarks>
    /// The run disposes of the browser when the test ends. An unhandled exception in a component fails the run.
    /// </remarks>
    /// <param name="world">The world of the run.</param>
    /// <param name="name">The name of the client in stories and faults. Each call creates a new browser.</param>
    /// <param name="configure">Changes the options of the client.</param>
    /// <exception cref="ArgumentException">The name or an option is invalid.</exception>
    /// <exception cref="NotSupportedException">The version of bUnit is not supported.</exception>
    public static BunitContext Browser(
        this SimulatedWorld world, string name, Action<DynamoKvClientOptions>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(world);
        var client = world.Client(name, configure);
        var browser = new SimulatedBrowser(world, name);
        browser.Services.AddSingleton(client).AddSingleton(world.Time);
        if (world.Run.Scheduler.IsInside)
        {
            world.Run.Disposables.Push(browser);
            world.Run.LateDisposables.Add(browser.Services);
        }

        return browser;
    }

    /// <summary>Advances simulated time until an assertion passes. It is tried again after each render.</summary>
    /// <param name="world">The world of the run.</param>
    /// <param name="assertion">Throws any exception until the expected state is reached.</param>
    /// <param name="timeout">The limit in simulated time. Default: five minutes.</param>
    /// <exception cref="TimeoutException">The limit was reached. The message lists the distinct failures.</exception>
    public static Task WaitForAssertionAsync(this SimulatedWorld world, Action assertion, TimeSpan? timeout = null)
    {
        ArgumentNullException.ThrowIfNull(assertion);
        return world.WaitForAssertionAsync(
            () =>
            {
                assertion();
                return Task.CompletedTask;
            },
            timeout);
    }

    /// <inheritdoc cref="WaitForAssertionAsync(SimulatedWorld, Action, TimeSpan?)"/>
    public static async Task WaitForAssertionAsync(
        this SimulatedWorld world, Func<Task> assertion, TimeSpan? timeout = null)
    {
        ArgumentNullException.ThrowIfNull(world);
        ArgumentNullException.ThrowIfNull(assertion);
        var limit = timeout ?? DefaultTimeout;
        ArgumentOutOfRangeException.ThrowIfLessThan(limit, TimeSpan.Zero, nameof(timeout));
        var (start, failures) = (world.Elapsed, new WaitFailures());
        while (await TryAsync(assertion) is { } failure)
        {
            failures.Add(failure, world.Elapsed - start);
            var remaining = limit - (world.Elapsed - start);
            if (remaining < TimeSpan.FromMicroseconds(1))
            {
                throw failures.ToTimeout(failure, limit);
            }

            await PageActivity.Of(world).WaitAsync(world.Time, remaining < PollInterval ? remaining : PollInterval);
        }
    }

    // Each test framework has its own exception types.
    private static async Task<Exception?> TryAsync(Func<Task> assertion)
    {
        try
        {
            await assertion();
            return null;
        }
        catch (Exception failure)
        {
            return failure;
        }
    }
}
