namespace DynamoKv.Web.UI.Home;

/// <summary>The steps of the start page's tour, in order.</summary>
internal enum TourStep
{
    Write,
    Crash,
    Read,
    Restart,
    Split,
}
