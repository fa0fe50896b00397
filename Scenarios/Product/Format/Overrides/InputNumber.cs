using System.Text.RegularExpressions;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>A numeric value of an input, without its spelling: <c>1Gbps</c> equals <c>1000Mbps</c>.</summary>
/// <param name="Unit">One for each kind of quantity: ns, Mbps, B, % or x; empty for a plain number.</param>
internal readonly record struct InputNumber(decimal Amount, string Unit)
{
    private const string NanosecondsUnit = "ns";

    private static readonly ScalarShape<SimDuration> Durations =
        Scalars.Duration(new SimDuration(-long.MaxValue), new SimDuration(long.MaxValue));

    public bool IsDuration => Unit is NanosecondsUnit;

    /// <summary>In seconds, bytes or bits per second; 0 to 1 for a share.</summary>
    public double InBaseUnit => (double)(Unit switch
    {
        NanosecondsUnit => Amount / SimDuration.NanosecondsPerSecond,
        "%" => Amount / 100,
        "Mbps" => Amount * 1_000_000,
        _ => Amount,
    });

    /// <summary>As a scenario writes it.</summary>
    public string Text => IsDuration ? GoDuration.FormatFlag(new SimDuration((long)Amount))
        : FormattableString.Invariant($"{Amount:0.############}{Unit}");

    /// <summary>Parses a number, percentage, factor, duration, bandwidth or size; null for a word, period or
    /// section.</summary>
    public static InputNumber? Of(YamlNode? value)
    {
        if (value is not YamlScalar { Text: [(>= '0' and <= '9') or '-' or '+' or '.', ..] text }) return null;
        GroupCollection numberAndSuffix = Regex.Match(text, @"^(?<n>.*?) ?(?<unit>[%x]?)\z").Groups;
        if (decimal.TryParse(numberAndSuffix["n"].Value, NumberStyles.Float, CultureInfo.InvariantCulture,
            out decimal amount))
            return new InputNumber(amount, numberAndSuffix["unit"].Value);
        if (Durations.Accepts(value)) return new InputNumber(Durations.Read(value).Nanoseconds, NanosecondsUnit);
        if (Scalars.Rate.Accepts(value)) return new InputNumber(Scalars.Rate.Read(value) / 1_000_000m, "Mbps");
        return Scalars.Size.Accepts(value) ? new InputNumber(Scalars.Size.Read(value), "B") : null;
    }
}
