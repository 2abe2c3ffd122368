// A shopping cart service. docs/build/writing-an-application.md explains it and shows how to run it.
using CartService;
using DynamoKv.Client;

var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDynamoKvClient(options => builder.Configuration.Bind("DynamoKv", options));
builder.Services.AddScoped<Carts>().AddProblemDetails();

var app = builder.Build();
app.UseExceptionHandler(new ExceptionHandlerOptions
{
    StatusCodeSelector = error => error switch
    {
        DynamoKvException { Error: DynamoKvError.InvalidRequest } => 400,
        DynamoKvException => 503, // Nothing was changed, so the caller can try again.
        _ => 500,
    },
});
app.MapGet("/carts/{user}", (string user, Carts carts, CancellationToken aborted) =>
    carts.GetAsync(user, aborted));
app.MapPut("/carts/{user}/{item}", async (string user, string item, Carts carts, CancellationToken aborted) =>
    Respond(await carts.AddAsync(user, item, aborted)));
app.MapDelete("/carts/{user}/{item}", async (string user, string item, Carts carts, CancellationToken aborted) =>
    Respond(await carts.RemoveAsync(user, item, aborted)));
app.MapDelete("/carts/{user}", async (string user, Carts carts, CancellationToken aborted) =>
    Respond(await carts.ClearAsync(user, aborted)));

app.Run();

// A change with an unknown outcome stays pending, and the client writes it later.
static IResult Respond(WriteResponse response) =>
    response.Outcome == WriteOutcome.Applied ? Results.NoContent() : Results.Accepted();
