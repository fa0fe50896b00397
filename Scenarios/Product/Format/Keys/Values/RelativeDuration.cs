using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using FlowSim.HotStuff;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>A duration that may be written relative to another parameter: <c>target-view-time + 110ms</c>.</summary>
/// <remarks>The referenced parameter may differ between sets, so <see cref="ResolveAll"/> resolves the value per
/// set.</remarks>
internal sealed class RelativeDuration(SimDuration min, SimDuration max) : YamlShape<SimDuration>
{
    /// <summary>Captures a parameter's name, and optionally a sign and an offset.</summary>
    private const string Pattern = @"^([a-z][a-z-]*)(?: *([+-]) *([0-9.].*))?$";

    private readonly ScalarShape<SimDuration> absolute = Scalars.Duration(min, max);

    public override string Expected => absolute.Expected;

    public override string Allowed => $"{absolute.Allowed}, or a relative value such as target-view-time + 110ms";

    public override JsonObject Schema(bool isPartial) => new()
    {
        ["anyOf"] = new JsonArray(absolute.Schema(isPartial),
            new JsonObject { ["type"] = "string", ["pattern"] = Pattern }),
    };

    internal override bool IsReadLater => true;

    public override SimDuration Read(YamlNode node) => absolute.Read(node);

    public override string TextOf(SimDuration value) => GoDuration.FormatFlag(value);

    public override void Check(YamlNode node)
    {
        if (node is YamlList { Items.Count: > 1 })
            throw node.At.Error("expected one duration, found a list; to try each value, move the key and its list "
                + "from 'sets' to 'sweep'");
        if (ParseRelation(node) is not { } relation) absolute.Check(node);
        else if (relation.By is { } offset) Scalars.Duration(SimDuration.Zero, max).Check(offset);
    }

    /// <summary>Formats a relative duration in scenario syntax.</summary>
    public static string TextOf(string baseKey, SimDuration offset, bool isSubtracted = false) =>
        offset < SimDuration.Zero
            ? TextOf(baseKey, new SimDuration(-offset.Nanoseconds), !isSubtracted)
            : $"{baseKey} {(isSubtracted ? '-' : '+')} {GoDuration.FormatFlag(offset)}";

    /// <summary>A set's value of a duration parameter or of the target view time.</summary>
    public static SimDuration ValueOf(string key, ParameterSet set) => FindFlag(key) is { } setting
        ? GoDuration.Parse(setting.TextIn(set.Parameters))
        : set.Epoch.TargetView;

    /// <summary>Rejects a reference to anything but a duration parameter.</summary>
    public static void RejectUnknown(string key, YamlNode reference)
    {
        if (!IsDurationKey(key))
            throw reference.At
                .Error($"'{key}' is not a duration parameter; {Suggestions.ListAllowed(key, [.. DurationKeys])}");
    }

    /// <summary>Resolves a set's relative durations to absolute ones.</summary>
    /// <exception cref="ScenarioException">A reference is unknown or circular.</exception>
    public static YamlMapping ResolveAll(YamlMapping written, SimDuration targetView)
    {
        return written with
        {
            Entries =
            [
                .. written.Entries.Select(entry => ParseRelation(entry.Value) is null || !IsDurationKey(entry.Key.Text)
                    ? entry
                    : entry with { Value = AsScalar(entry, Resolve(entry.Key.Text, entry.Value, [])) }),
            ],
        };

        // 'dependents' are the keys being resolved that led here, to detect a cycle.
        SimDuration Resolve(string key, YamlNode reference, IReadOnlyList<string> dependents)
        {
            if (key == EpochFormat.TargetViewTime.Key) return targetView;
            RejectUnknown(key, reference);
            if (dependents.Contains(key))
                throw reference.At.Error(
                    $"'{key}' is defined in terms of itself; give one of the durations an absolute value");
            if (written.Find(key) is not { } node)
                return GoDuration.Parse(FindFlag(key)!.TextIn(Parameters.Shipped));
            if (ParseRelation(node) is not { } relation) return TypedDuration.Parse(((YamlScalar)node).Text);
            SimDuration baseValue = Resolve(relation.To, node, [.. dependents, key]);
            SimDuration offset = relation.By is null ? SimDuration.Zero : TypedDuration.Parse(relation.By.Text);
            SimDuration value = relation.IsLess ? baseValue - offset : baseValue + offset;
            return value >= SimDuration.Zero ? value
                : throw node.At.Error($"this evaluates to {GoDuration.Format(value)}; it must be 0s or more");
        }
    }

    private static IEnumerable<string> DurationKeys => ParameterFormat.FlagSettings
        .Where(setting => setting.Field.Shape is RelativeDuration).Select(setting => setting.Field.Key)
        .Prepend(EpochFormat.TargetViewTime.Key);

    private static bool IsDurationKey(string key) => DurationKeys.Contains(key);

    private static Setting<Parameters>? FindFlag(string key) => ParameterFormat.FlagSettings.FirstOrDefault(setting =>
        setting.Field.Key == key);

    private static YamlScalar AsScalar(YamlEntry entry, SimDuration value) =>
        new(entry.Value.At, GoDuration.Format(value), IsQuoted: false);

    /// <summary>Splits <c>target-view-time - 10ms</c> into the parameter (To), whether the sign is minus, and the
    /// offset (By); null for an absolute duration.</summary>
    internal static (string To, bool IsLess, YamlScalar? By)? ParseRelation(YamlNode node)
    {
        if (node is not YamlScalar scalar) return null;
        Match match = Regex.Match(Keyboard.Normalize(scalar.Text), Pattern);
        if (!match.Success) return null;
        Group offset = match.Groups[3];
        return (match.Groups[1].Value, match.Groups[2].Value is "-",
            offset.Success ? scalar with { Text = offset.Value } : null);
    }
}
