using System.Text.Json.Serialization;

namespace DynamoKv.Web.Sessions.Recordings;

/// <summary>The first line of a recording file. Every future version must keep this line readable.</summary>
/// <param name="Engine">The version of DynamoKv that wrote the file.</param>
internal sealed record RecordingHeader(
    [property: JsonPropertyName("dynamokv_recording")] int Version,
    [property: JsonPropertyName("engine")] string Engine)
{
    public const int CurrentVersion = 1;
}
