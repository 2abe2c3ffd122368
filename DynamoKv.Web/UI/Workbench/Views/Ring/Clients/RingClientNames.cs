using DynamoKv.Web.Sessions.Archive;

namespace DynamoKv.Web.UI.Workbench.Views.Ring.Clients;

/// <summary>Names the client of each request.</summary>
/// <param name="Unnamed">The name for requests that neither the script nor the event log attributes.</param>
/// <param name="Scripted">The clients of a lesson's scripted requests, or null outside a lesson.</param>
internal sealed record RingClientNames(string Unnamed, ImmutableDictionary<OperationId, string>? Scripted = null)
{
    public static RingClientNames For(IClusterSession session, StageOptions? stage) =>
        new(
            session.Mode == SessionMode.Live || RecordedSession.FindRecording(session) is not null
                ? RingText.ClientUnnamed
                : RingText.ClientYou,
            stage?.ClientNames);

    public string GetName(TracedRequest traced) =>
        Scripted?.GetValueOrDefault(traced.Request.Operation) ?? traced.Client ?? Unnamed;
}
