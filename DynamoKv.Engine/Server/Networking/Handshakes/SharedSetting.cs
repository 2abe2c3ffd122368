namespace DynamoKv.Engine.Networking.Handshakes;

/// <summary>A setting that must have the same value on all members.</summary>
internal readonly record struct SharedSetting(string Name, string Value);
