using DynamoKv.Engine.Projections.Graphs;
using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Views.Responses;

/// <summary>Gives the siblings in a response the names and the order that they have in the version graph.</summary>
internal static class SiblingNames
{
    /// <summary>Reads the run's log. A sibling has no name if the log may lack some of the key's writes.</summary>
    public static (Sibling Version, string? Name)[] Assign(IClusterSession? session, Key key, SiblingSet siblings)
    {
        var writes = session is null || WriteNumberIndex.Get(session, key).IsRaw ? []
            : new IncrementalLogProjection<VersionHistory>(() => new(key), (history, entries) => history.Apply(entries))
                .GetStateAt(session, session.LastEvent).Versions;
        return
        [
            .. from sibling in siblings.Siblings
               let write = writes.FindLast(one => one.Dot == sibling.Dot)
               orderby write?.Ordinal
               select (sibling, write is null ? null : Format(write.Ordinal)),
        ];
    }

    /// <summary>Names the write with the given position among the key's writes, such as "v3".</summary>
    public static string Format(int ordinal) => TextTemplate.Format(RequestText.VersionName, ordinal);
}
