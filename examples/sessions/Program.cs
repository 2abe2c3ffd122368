// A service that keeps logins and sessions in DynamoKv. docs/build/sessions.md explains it. It checks no password.
using System.Security.Claims;
using DynamoKv.Client;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.DataProtection;
using SessionService;

var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDynamoKvClient(options =>
{
    options.AttemptTimeout = TimeSpan.FromSeconds(3); // Leaves time to try another node.
    builder.Configuration.Bind("DynamoKv", options);
});
builder.Services.AddDynamoKvCache(options => options.KeyPrefix = "sessions/");
builder.Services.AddLogins(options => builder.Configuration.Bind("Login", options));
builder.Services.AddDataProtection().SetApplicationName("sessions")
    .PersistKeysToFileSystem(new DirectoryInfo(builder.Configuration["KeyFolder"] ?? "keys"));

builder.Services.AddSession(options => options.IOTimeout = TimeSpan.FromSeconds(5));
builder.Services.AddProblemDetails().AddHealthChecks();

var app = builder.Build();
app.UseExceptionHandler(new ExceptionHandlerOptions
{
    StatusCodeSelector = error => error is DynamoKvException or OperationCanceledException ? 503 : 500,
});

// Authentication and sessions use the store on every request that reaches them.
app.UseHealthChecks("/health");
app.UseAuthentication();
app.UseWhen(http => http.Request.Path.StartsWithSegments("/basket"), branch => branch.UseSession());

app.MapPost("/login/{user}", (string user, HttpContext http) =>
    http.SignInAsync(new ClaimsPrincipal(new ClaimsIdentity([new Claim(ClaimTypes.Name, user)], "Cookies"))));
app.MapGet("/user", (ClaimsPrincipal user) => user.Identity?.Name is { } name ? Results.Text(name) : Results.Unauthorized());
app.MapPost("/logout", (HttpContext http) => http.SignOutAsync());

app.MapPut("/basket/{item}", async (string item, HttpContext http) =>
{
    await http.Session.LoadAsync();
    http.Session.SetString("item", item);
    await http.Session.CommitAsync();
});
app.MapGet("/basket", async (HttpContext http) =>
{
    await http.Session.LoadAsync();
    await http.Response.WriteAsync(http.Session.GetString("item") ?? "");
});
app.MapDelete("/basket", async (HttpContext http) =>
{
    await http.Session.LoadAsync();
    http.Session.Clear();
    http.Session.SetString("cleared", ""); // Clear alone writes nothing if a failed attempt left the session empty.
    await http.Session.CommitAsync(); // The middleware would commit after the response, and only log a failure.
});
await app.RunAsync();
