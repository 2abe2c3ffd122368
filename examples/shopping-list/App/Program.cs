// A shared shopping list. docs/build/component-tests.md shows how to run and test it.
using DynamoKv.Client;
using MudBlazor.Services;
using Shopping.Components;

var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDynamoKvClient(options => builder.Configuration.Bind("DynamoKv", options));
builder.Services.AddMudServices().AddRazorComponents().AddInteractiveServerComponents();

var app = builder.Build();
app.UseAntiforgery();
app.MapStaticAssets();
app.MapRazorComponents<Root>().AddInteractiveServerRenderMode();
await app.RunAsync();
