namespace DynamoKv.Engine.Scenarios;

/// <summary>The protocol features that a scenario turns on or off, regardless of its profile.</summary>
internal readonly record struct FeatureOverrides(ProtocolFeatures Enabled, ProtocolFeatures Disabled)
{
    /// <summary>Returns whether a feature is turned on, or null if the profile decides.</summary>
    public bool? Find(ProtocolFeatures feature) =>
        Enabled.HasFlag(feature) ? true : Disabled.HasFlag(feature) ? false : null;

    public FeatureOverrides With(ProtocolFeatures feature, bool? isEnabled) => new(
        isEnabled is true ? Enabled | feature : Enabled & ~feature,
        isEnabled is false ? Disabled | feature : Disabled & ~feature);

    public ProtocolProfile ApplyTo(ProtocolProfile profile) =>
        profile with { Features = (profile.Features | Enabled) & ~Disabled };
}
