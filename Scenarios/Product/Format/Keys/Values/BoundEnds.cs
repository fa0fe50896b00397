using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>How a percentage in a bound is meant.</summary>
internal enum PercentKind : byte
{
    /// <summary>Unspecified, as in <c>5%</c>, so the metric's unit decides.</summary>
    Plain,

    /// <summary>Percentage points, as in <c>5pp</c>.</summary>
    Points,

    /// <summary>A share of the reference's value, as in <c>5% relative</c>.</summary>
    Relative,
}

/// <summary>The <c>min</c>, <c>max</c> or <c>within</c> of an entry under <c>expect</c> or <c>limits</c>.</summary>
/// <param name="Amount">The amount, with a plain percent sign for every kind of percentage.</param>
internal sealed record BoundEnd(string Key, YamlScalar Written, YamlScalar Amount, PercentKind Kind)
{
    public const string Points = "pp", Relative = " relative";

    private static readonly Regex PointsOrRelative = new(
        @"^(?<number>[-+0-9.,]+) *(?:(?<points>pp)|% *relative)\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant);

    /// <summary>Whether it is the word <c>none</c>, which leaves this side of the range unbounded.</summary>
    public bool IsOpen => Written.Text is Field.None;

    public bool IsPercentage => Amount.Text.EndsWith('%');

    public bool IsZero => Amount.Text.TrimEnd('%', ' ').Trim('+', '-', '0', '.') is "";

    public static BoundEnd Of(string key, YamlScalar written)
    {
        string typed = Keyboard.Normalize(written.Text);
        if (PointsOrRelative.Match(typed) is not { Success: true, Groups: var parts })
            return new BoundEnd(key, written, written with { Text = typed }, PercentKind.Plain);
        return new BoundEnd(key, written, written with { Text = $"{parts["number"].Value}%" },
            parts["points"].Success ? PercentKind.Points : PercentKind.Relative);
    }

    /// <summary>Whether an entry's ends are percentages of the value of the reference set (<c>than</c>). A zero fits
    /// both kinds.</summary>
    /// <exception cref="ScenarioException">They do not fit the metric, or each other.</exception>
    public static bool AreRelative(IEnumerable<BoundEnd> allEnds, MetricDefinition metric, bool hasReference)
    {
        BoundEnd[] ends = [.. allEnds.Where(end => !end.IsOpen)];
        foreach (BoundEnd end in ends) end.Check(metric, hasReference);
        if (Array.Find(ends, end => end.IsRelative(metric)) is not { } relative) return false;
        if (Array.Find(ends, end => !end.IsRelative(metric) && !end.IsZero) is not { Written: var other }) return true;
        throw other.At.Error(
            $"'{other.Text}' and '{relative.Written.Text}' have different units; write an entry for each");
    }

    /// <summary>What to write for a metric instead of a percentage: "a duration" or "a number".</summary>
    public static string KindOfAmount(MetricDefinition metric) => metric.Unit is "s" ? "a duration" : "a number";

    private bool IsRelative(MetricDefinition metric) =>
        Kind is PercentKind.Relative || (IsPercentage && AmountFormat.HundredPercentOf(metric) is null);

    private void Check(MetricDefinition metric, bool hasReference)
    {
        const string CompareAdvice = "name a set to compare with under 'than'";
        bool isShare = AmountFormat.HundredPercentOf(metric) is not null;
        if (Kind is PercentKind.Points && !isShare)
        {
            throw Written.At.Error($"{Written.Text} is in percentage points, but {metric.Name} has the unit "
                + $"{metric.Unit}; write {KindOfAmount(metric)}, "
                + $"or {Amount.Text} of the value of the set under 'than'");
        }

        if (hasReference || !IsPercentage) return;
        if (!isShare)
        {
            throw Written.At.Error($"{Written.Text} is a percentage, but {metric.Name} has the unit {metric.Unit}; "
                + $"write {KindOfAmount(metric)}, or {CompareAdvice}");
        }

        if (Kind is not PercentKind.Plain)
            throw Written.At.Error($"{Written.Text} is a change; {CompareAdvice}, or write {Amount.Text} for a value");
    }
}

/// <summary>Adds the spellings of a <see cref="BoundEnd"/> to the shape of an amount.</summary>
/// <param name="isMinOrMax">Whether it is <c>min</c> or <c>max</c>, which have a sign and may be open.</param>
internal sealed class BoundEndShape(YamlShape amount, bool isMinOrMax) : YamlShape<YamlNode>
{
    public override string Expected => amount.Expected;

    public override string Allowed => amount.Allowed;

    public override JsonObject Schema(bool isPartial)
    {
        const string PointsOrRelative = "[0-9.,]+ *([Pp][Pp]|% *[Rr][Ee][Ll][Aa][Tt][Ii][Vv][Ee])$";
        string pattern = isMinOrMax ? $"^[-+]?{PointsOrRelative}|^{Field.None}$" : $"^[+]?{PointsOrRelative}";
        return new JsonObject
        {
            ["anyOf"] = new JsonArray(amount.Schema(isPartial),
                new JsonObject { ["type"] = "string", ["pattern"] = pattern }),
        }.Also($"{(isMinOrMax ? "[-+]?" : "")}[0-9.,]+ *{Spellings.AnyCase("(?:pp|% *relative)")}");
    }

    public override YamlNode Read(YamlNode node)
    {
        BoundEnd? end = node is YamlScalar written ? BoundEnd.Of(key: "", written) : null;
        bool isOpenSide = isMinOrMax && end is { IsOpen: true };
        if (!isOpenSide) amount.Check(end?.Amount ?? node);
        return node;
    }
}
