namespace DynamoKv.Web.UI.Home;

/// <summary>The steps of the start page's tour, in order. Each is one click that does one thing.</summary>
internal enum TourStep
{
    Write,
    Crash,
    Read,
    Replace,
    Restart,
    Split,
    WriteNear,
    WriteFar,
    Heal,
    ReadSiblings,
}
