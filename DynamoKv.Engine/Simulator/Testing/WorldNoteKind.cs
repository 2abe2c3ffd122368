namespace DynamoKv.Engine.Testing;

/// <summary>The sources of a <see cref="WorldNote"/>. None of them duplicates a fault in the event log.</summary>
internal enum WorldNoteKind
{
    /// <summary>The test called <see cref="SimulatedWorld.Note"/>.</summary>
    Test,

    /// <summary>A hand-injected fault affected a client, and no attempt records it.</summary>
    ClientFault,

    /// <summary>The test called <see cref="SimulatedWorld.SettleAsync"/>.</summary>
    Settle,

    /// <summary>A write call returned to the test's code.</summary>
    Call,

    /// <summary>The program advanced the time.</summary>
    Advance,

    /// <summary>The program listed or exported keys.</summary>
    Listing,
}
