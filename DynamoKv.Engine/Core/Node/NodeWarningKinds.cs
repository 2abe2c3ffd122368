namespace DynamoKv.Engine.Node;

/// <summary>The subjects of a real node's warnings, so that a page can name them without reading their text.</summary>
/// <remarks>Members exchange these numbers and ignore the ones that they do not know. Never reuse a number.</remarks>
[Flags]
internal enum NodeWarningKinds
{
    None = 0,
    LowDiskSpace = 1,
    Overload = 2,
    CertificateExpiry = 4,
    BrokenLink = 8,
    ConflictingSettings = 16,
}
