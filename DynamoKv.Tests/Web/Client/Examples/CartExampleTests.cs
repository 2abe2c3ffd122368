using DynamoKv.Client;
using DynamoKv.Engine.Testing;
using DynamoKv.Tests.Testing.Examples;

namespace DynamoKv.Tests.Client.Examples;

/// <summary>Runs the examples of the page "Testing your code".</summary>
[Slow]
public sealed class CartExampleTests(ExampleServer server) : IClassFixture<ExampleServer>
{
    private const string Page = "docs/build/testing-your-code.md";

    private static readonly SimulateOptions Options = new() { Runs = 100 };

    [Fact]
    public Task No_confirmed_item_is_lost() => Simulate.HuntAsync(Options, async world =>
    {
        var (ann, bob) = (new Cart(world.Client("ann")), new Cart(world.Client("bob")));

        bool[] confirmed = await Task.WhenAll(ann.AddAsync("milk"), bob.AddAsync("eggs"));
        await world.SettleAsync();

        string[] items = await ann.ItemsAsync();
        Assert.True(!confirmed[0] || items.Contains("milk"), "The milk was confirmed, but it is missing.");
        Assert.True(!confirmed[1] || items.Contains("eggs"), "The eggs were confirmed, but they are missing.");
    });

    [Fact]
    public Task A_lost_response_is_not_confirmed() => Simulate.RunAsync(Options, async world =>
    {
        IDynamoKvClient client = world.Client("ann");
        world.Faults.LoseNextResponse("ann");

        WriteResponse response = await client.PutJsonAsync<string[]>(KeyContext.Blind("cart"), ["milk"]);

        Assert.Equal(WriteOutcome.Unknown, response.Outcome);
        Assert.Equal(["milk"], await new Cart(client).ItemsAsync());
    });

    [Fact]
    public async Task The_same_cart_runs_over_HTTP_and_in_the_simulator()
    {
        using var first = server.Connect();
        using var second = server.Connect();

        await ShopAsync(new Cart(first), new Cart(second));
        await Simulate.RunAsync(world => ShopAsync(new Cart(world.Client("ann")), new Cart(world.Client("bob"))));

        static async Task ShopAsync(Cart ann, Cart bob)
        {
            Assert.Empty(await ann.ItemsAsync());
            Assert.All(await Task.WhenAll(ann.AddAsync("milk"), bob.AddAsync("eggs")), Assert.True);
            Assert.Equal(["eggs", "milk"], await ann.ItemsAsync());
        }
    }

    [Fact]
    public void Every_CSharp_block_is_in_the_compiled_examples()
    {
        string[] folders = ["DynamoKv.Tests/Engine/Simulator/Testing/Examples", "DynamoKv.Tests/Web/Client/Examples"];
        var files = folders.SelectMany(folder => Directory.GetFiles(Repository.GetPath(folder), "*.cs"));
        var source = Unindent(string.Concat(files.Select(File.ReadAllText)));
        var blocks = ManualCodeBlocks.Read(Page, "csharp");

        Assert.NotEmpty(blocks);
        Assert.All(blocks, block => Assert.Contains(Unindent(block), source, StringComparison.Ordinal));
    }

    [Fact]
    public void Manual_lists_every_option_and_fault()
    {
        var page = File.ReadAllText(Repository.GetPath(Page));
        var faults = typeof(WorldFaults).GetMethods().Where(method => method.DeclaringType == typeof(WorldFaults));

        Assert.All(
            typeof(SimulateOptions).GetProperties().Select(option => $"| `{option.Name}` |")
                .Concat(faults.Select(fault => $"`{fault.Name}(")),
            text => Assert.Contains(text, page, StringComparison.Ordinal));
    }

    private static string Unindent(string code) => string.Join('\n', code.Split('\n').Select(line => line.TrimStart()));
}
