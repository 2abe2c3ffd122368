using System.Net;

namespace ClientCheck;

/// <summary>Logs out on two processes, against requests that renew the ticket and a killed node.</summary>
internal sealed class SessionServiceCheck(Uri[] services, CancellationToken cancellationToken)
{
    private const int UserCount = 100;

    // A request renews the ticket after half of this time.
    private static readonly TimeSpan Lifetime = TimeSpan.FromSeconds(30);

    public static async Task RunAsync(string program, LocalCluster cluster, CancellationToken cancellationToken)
    {
        string[] options = [$"--Login:ExpireTimeSpan={Lifetime}"];
        using var first = await ExampleService.StartAsync(program, cluster, options, cancellationToken);
        using var second = await ExampleService.StartAsync(program, cluster, options, cancellationToken);
        var check = new SessionServiceCheck([first.Address, second.Address], cancellationToken);
        var loggedOut = 0;
        await Task.WhenAll(Enumerable.Range(0, UserCount).Select(number => check.UseSessionAsync(number, () =>
        {
            if (Interlocked.Increment(ref loggedOut) == UserCount / 4)
            {
                cluster.Nodes[1].Kill();
            }
        })));
        await cluster.Nodes[1].StartAsync(cancellationToken);
        Console.WriteLine($"The session service passed: {UserCount} raced logouts stayed logged out.");
    }

    private async Task UseSessionAsync(int number, Action beforeLogout)
    {
        var cookies = new CookieContainer();
        using var login = new HttpClient(new SocketsHttpHandler { UseProxy = false, CookieContainer = cookies });
        var (user, home, other) = ($"user-{number}", services[number % 2], services[(number + 1) % 2]);
        await SendAsync(login, HttpMethod.Post, new Uri(home, $"/login/{user}"));

        // This client keeps sending the cookie after the logout, as a thief would.
        using var browser = new HttpClient(new SocketsHttpHandler { UseProxy = false, UseCookies = false });
        browser.DefaultRequestHeaders.Add("Cookie", cookies.GetCookieHeader(home));
        await ExpectUserAsync(browser, other, user);

        // The racing requests now have to renew the ticket.
        await Task.Delay((Lifetime / 2) + TimeSpan.FromSeconds(1) + TimeSpan.FromMilliseconds(10 * number), cancellationToken);
        beforeLogout();
        await Task.WhenAll(
            SendAsync(browser, HttpMethod.Get, new Uri(other, "/user")),
            LogOutAsync(),
            SendAsync(browser, HttpMethod.Get, new Uri(home, "/user")));
        await ExpectUserAsync(browser, home, expected: null);
        await ExpectUserAsync(browser, other, expected: null);

        async Task LogOutAsync()
        {
            await Task.Delay(TimeSpan.FromMilliseconds(number % 10), cancellationToken);
            await SendAsync(browser, HttpMethod.Post, new Uri(home, "/logout"));
            await ExpectUserAsync(browser, other, expected: null);
        }
    }

    private async Task ExpectUserAsync(HttpClient browser, Uri service, string? expected)
    {
        if (await SendAsync(browser, HttpMethod.Get, new Uri(service, "/user")) is var user && user != expected)
        {
            throw new CheckFailedException($"The session belongs to '{user}', but '{expected}' was expected.");
        }
    }

    // Repeats the request after a 503. Returns the body, or null after a 401.
    private async Task<string?> SendAsync(HttpClient browser, HttpMethod method, Uri address)
    {
        string? body = null;
        await Poll.UntilNoProblemAsync(async () =>
        {
            using var response = await browser.SendAsync(new(method, address), cancellationToken);
            body = response.IsSuccessStatusCode ? await response.Content.ReadAsStringAsync(cancellationToken) : null;
            return response.StatusCode is HttpStatusCode.OK or HttpStatusCode.Unauthorized
                ? null
                : $"{method} {address} returned {response.StatusCode}.";
        }, cancellationToken);
        return body;
    }
}
