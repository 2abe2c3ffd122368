// A service that keeps ASP.NET Core sessions in DynamoKv. docs/build/sessions.md explains it. It checks no password.
using DynamoKv.Client;
using Microsoft.AspNetCore.DataProtection;

var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDynamoKvClient(options => builder.Configuration.Bind("DynamoKv", options));
builder.Services.AddDynamoKvCache(options => options.KeyPrefix = "sessions/");
builder.Services.AddSession(options => builder.Configuration.Bind("Session", options));

// Every process of the application needs the same keys to read the session cookie.
builder.Services.AddDataProtection().SetApplicationName("sessions")
    .PersistKeysToFileSystem(new DirectoryInfo(builder.Configuration["KeyFolder"] ?? "keys"));
builder.Services.AddProblemDetails();

var app = builder.Build();
app.UseExceptionHandler(new ExceptionHandlerOptions
{
    StatusCodeSelector = error => error is DynamoKvException ? 503 : 500,
});
app.UseSession();
app.MapPost("/login/{user}", async (string user, HttpContext http) =>
{
    await http.Session.LoadAsync();
    http.Session.SetString("user", user);
    await http.Session.CommitAsync();
});
app.MapGet("/user", async (HttpContext http) =>
{
    await http.Session.LoadAsync();
    return http.Session.GetString("user") is { } user ? Results.Text(user) : Results.Unauthorized();
});
app.MapPost("/logout", async (HttpContext http) =>
{
    await http.Session.LoadAsync();
    http.Session.Clear();
    await http.Session.CommitAsync(); // The middleware would commit after the response, and only log a failure.
});
await app.RunAsync();
