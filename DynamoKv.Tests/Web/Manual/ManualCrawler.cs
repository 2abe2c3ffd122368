using System.Net;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;
using DynamoKv.Web.Manual;
using DynamoKv.Web.Sessions.Links;

namespace DynamoKv.Tests.Manual;

/// <summary>Follows every link, picture, style sheet and script of the manual over HTTP, as a browser would.</summary>
/// <param name="application">The application's base URL, with a trailing slash.</param>
internal sealed class ManualCrawler(HttpClient client, Uri application)
{
    private static readonly string[] AddressAttributes = ["href", "src", "srcset"];

    /// <summary>The files that scripts load, and those that a server's pages do not need.</summary>
    private static readonly string[] UnlinkedFiles =
    [
        "search-box.js", "search.js", "search-index.json", "lib/minisearch.js", "lib/minisearch-license.txt",
    ];

    private readonly Uri _folder = new(application, ManualAddress.Folder);
    private readonly Dictionary<string, IHtmlDocument?> _pages = [];

    /// <summary>The paths in the manual's folder that were loaded.</summary>
    public SortedSet<string> Files { get; } = new(StringComparer.Ordinal);

    public List<string> Problems { get; } = [];

    public async Task CrawlAsync()
    {
        foreach (var path in UnlinkedFiles.Prepend(ManualPaths.Index))
        {
            await VisitAsync(new Uri(_folder, path), "the start");
        }
    }

    private async Task VisitAsync(Uri target, string referrer)
    {
        var address = target.GetLeftPart(UriPartial.Path);
        if (!address.StartsWith(application.AbsoluteUri, StringComparison.Ordinal))
        {
            Problems.Add($"{referrer}: {target} is outside the application");
            return;
        }

        if (_pages.TryAdd(address, null))
        {
            await LoadAsync(address, referrer);
        }

        if (_pages[address] is { } page && target.Fragment is ['#', .. var anchor]
            && page.GetElementById(Uri.UnescapeDataString(anchor)) is null)
        {
            Problems.Add($"{referrer}: {target} has no such anchor");
        }
    }

    private async Task LoadAsync(string address, string referrer)
    {
        using var response = await client.GetAsync(address);
        if (response is { StatusCode: HttpStatusCode.MovedPermanently, Headers.Location: { } location })
        {
            Files.Add(address[_folder.AbsoluteUri.Length..]);
            await VisitAsync(new Uri(new Uri(address), location), address);
            return;
        }

        if (!response.IsSuccessStatusCode)
        {
            Problems.Add($"{referrer}: {address} returned {(int)response.StatusCode}");
            return;
        }

        if (!address.StartsWith(_folder.AbsoluteUri, StringComparison.Ordinal))
        {
            return;
        }

        Files.Add(address[_folder.AbsoluteUri.Length..]);
        if (response.Content.Headers.ContentType?.MediaType == "text/html")
        {
            var page = _pages[address] = new HtmlParser().ParseDocument(await response.Content.ReadAsStringAsync());
            var links = page.All.SelectMany(element => AddressAttributes.Select(name => element.GetAttribute(name)));

            // Tests never request other hosts.
            foreach (var link in links.OfType<string>().Where(link => !link.Contains("://", StringComparison.Ordinal)))
            {
                await VisitAsync(new Uri(new Uri(address), link), address);
            }
        }
    }
}
