using System.Buffers.Text;
using System.IO.Compression;
using System.IO.Hashing;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Testing.Search;

/// <summary>Converts a case to and from the text that users paste into their tests.</summary>
/// <remarks>
/// A case is a prefix and then, in base64url, a CRC-32 and the deflated body. The body has the client faults, the
/// scenario's YAML and two flags. The prefix says which format the YAML has, and whether the flags are present.
/// Only a case that needs a program's test, users or order has version 4, which appends them.
/// Users keep these strings as regression tests, so a new format needs a new version.
/// </remarks>
internal static class WorldCaseText
{
    public const int MaxBodyBytes = 1 << 20;

    private const string Prefix = "v3.";
    private const string ProgramPrefix = "v4.";
    private const int ChecksumBytes = 4;

    private static readonly Layout[] Layouts =
    [
        new("v1.", 1, HasFlags: false),
        new("v2.", 1, HasFlags: true),
        new(Prefix, 2, HasFlags: true),
        new(ProgramPrefix, 2, HasFlags: true),
    ];

    private static readonly string[] Sections = ["seed", "until", "cluster", "network", "faults"];

    public static string FormatStatement(WorldCase worldCase) =>
        $"await Simulate.ReplayAsync(\"{Format(worldCase)}\", test);";

    public static string Format(WorldCase worldCase)
    {
        using var body = new MemoryStream();
        using (var writer = new BinaryWriter(new DeflateStream(body, CompressionLevel.SmallestSize, leaveOpen: true)))
        {
            writer.Write7BitEncodedInt(worldCase.ClientFaults.Length);
            foreach (var fault in worldCase.ClientFaults)
            {
                writer.Write(fault.Client);
                writer.Write7BitEncodedInt(fault.Request);
                writer.Write((byte)fault.Kind);
                writer.Write7BitEncodedInt64(fault.Delay.Ticks);
            }

            // The first two lines are the version and the name, which are the same in every case.
            writer.Write(ScenarioWriter.Write(worldCase.File with { Hunt = null }).Split('\n', 3)[2]);
            writer.Write(worldCase.HasSetup);
            writer.Write(worldCase.IsPartitionEstablished);
            if (worldCase.RequiresProgram)
            {
                WriteProgramPart(writer, worldCase);
            }
        }

        var bytes = body.ToArray();
        var prefix = worldCase.RequiresProgram ? ProgramPrefix : Prefix;
        return prefix + Base64Url.EncodeToString([.. Crc32.Hash(bytes), .. bytes]);
    }

    /// <exception cref="FormatException">The text is not a complete case of a known version.</exception>
    public static WorldCase Parse(string text)
    {
        text = text.Trim();
        var layout = Array.Find(Layouts, one => text.StartsWith(one.Prefix, StringComparison.Ordinal))
            ?? throw new FormatException($"The case must start with a version, such as '{Prefix}'. Copy it from the "
                + "failure message. If a newer version of DynamoKv.Engine reported it, upgrade the package.");
        try
        {
            var bytes = Base64Url.DecodeFromChars(text.AsSpan(layout.Prefix.Length));
            return bytes.Length > ChecksumBytes && bytes.AsSpan().StartsWith(Crc32.Hash(bytes.AsSpan(ChecksumBytes)))
                ? ReadBody(Inflate(bytes), layout)
                : throw new FormatException("The checksum does not match.");
        }
        catch (Exception exception) when (exception is FormatException or IOException or InvalidDataException)
        {
            throw new FormatException(
                "The case is incomplete or damaged. Copy the whole string from the failure message.", exception);
        }
    }

    private static MemoryStream Inflate(byte[] bytes)
    {
        using var packed = new MemoryStream(bytes, ChecksumBytes, bytes.Length - ChecksumBytes);
        using var inflater = new DeflateStream(packed, CompressionMode.Decompress);
        var body = new byte[MaxBodyBytes + 1];
        var length = inflater.ReadAtLeast(body, body.Length, throwOnEndOfStream: false);
        return length <= MaxBodyBytes
            ? new MemoryStream(body, 0, length)
            : throw new FormatException("The body exceeds 1 MiB.");
    }

    private static WorldCase ReadBody(MemoryStream body, Layout layout)
    {
        using var reader = new BinaryReader(body);
        var faults = ImmutableArray.CreateBuilder<ClientFault>();
        for (var left = reader.Read7BitEncodedInt(); left > 0; left--)
        {
            var fault = new ClientFault(
                reader.ReadString(),
                reader.Read7BitEncodedInt(),
                (ClientFaultKind)reader.ReadByte(),
                TimeSpan.FromTicks(reader.Read7BitEncodedInt64()));
            faults.Add(fault is { Request: > 0, Delay: { Ticks: >= 0, Days: 0 } } && Enum.IsDefined(fault.Kind)
                ? fault
                : throw new FormatException("A client fault is invalid."));
        }

        var file = TestSettings.ParseSections(reader.ReadString(), Sections, layout.ScenarioFormat);
        var worldCase = new WorldCase(file, faults.ToImmutable())
        {
            HasSetup = layout.HasFlags && reader.ReadBoolean(),
            IsPartitionEstablished = layout.HasFlags && reader.ReadBoolean(),
        };
        return layout.Prefix == ProgramPrefix ? ReadProgramPart(reader, worldCase) : worldCase;
    }

    private static void WriteProgramPart(BinaryWriter writer, WorldCase worldCase)
    {
        var names = worldCase.Order.Distinct().ToList();
        WriteList(worldCase.Test is { } test ? [test] : Array.Empty<string>(), writer.Write);
        WriteList(worldCase.Users, writer.Write);
        WriteList(names, writer.Write);
        WriteList(worldCase.Order, user => writer.Write7BitEncodedInt(names.IndexOf(user)));

        void WriteList(IReadOnlyList<string> items, Action<string> write)
        {
            writer.Write7BitEncodedInt(items.Count);
            foreach (var item in items)
            {
                write(item);
            }
        }
    }

    private static WorldCase ReadProgramPart(BinaryReader reader, WorldCase worldCase)
    {
        var test = ReadList(reader.ReadString).FirstOrDefault();
        var users = ReadList(reader.ReadString);
        var names = ReadList(reader.ReadString);
        var order = ReadList(() => names.ElementAtOrDefault(reader.Read7BitEncodedInt())
            ?? throw new FormatException("The order has an unknown user."));
        return worldCase with { Test = test, Users = users, Order = order };

        ImmutableArray<string> ReadList(Func<string> read)
        {
            var items = ImmutableArray.CreateBuilder<string>();
            for (var left = reader.Read7BitEncodedInt(); left > 0; left--)
            {
                items.Add(read());
            }

            return items.ToImmutable();
        }
    }

    private sealed record Layout(string Prefix, int ScenarioFormat, bool HasFlags);
}
