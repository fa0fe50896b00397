using System.Text.Json.Nodes;
using FlowSim.Faults;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>Parsed random restores whose node selector is not yet resolved.</summary>
/// <param name="Nodes">The selector; null for all restorable nodes.</param>
/// <param name="DuringAt">The period's source position; null for the whole run.</param>
/// <param name="Rate">The remaining settings, with an empty node set.</param>
internal sealed record WrittenRestores(SourcePosition At, WrittenSelector? Nodes,
    SourcePosition? DuringAt, RestoreRate Rate);

/// <summary>Parses <c>operators.restores</c>: random restores from backups.</summary>
internal static class RestoreFormat
{
    /// <summary>The maximum ratio of backup age to restore interval, which bounds the backups kept per node.</summary>
    private const long MaxBackups = 1_000;

    private const string Expected = "a duration such as 5m, or a range such as 1m..6m";

    private static readonly SimDuration MaxDuration = SimDuration.FromSeconds(3_660L * 86_400);

    private static readonly string DurationPattern = GoDuration.Pattern.TrimStart('^').TrimEnd('$');

    /// <summary>Parses the mean time between two restarts or restores of a node.</summary>
    public static readonly ScalarShape<SimDuration> Interval =
        Scalars.Duration(SimDuration.FromSeconds(1), MaxDuration);

    /// <summary>Parses a backup age, or a range of ages.</summary>
    public static readonly YamlShape<(SimDuration Youngest, SimDuration Oldest)> Ages =
        new ScalarShape<(SimDuration, SimDuration)>(Expected, ParseAgeRange,
            () => new JsonObject { ["type"] = "string", ["pattern"] = $@"^{DurationPattern}(\.\.{DurationPattern})?$" }
                .Also($"(?:{Spellings.PeriodStart})?{Spellings.Duration}"));

    private static readonly Field<SimDuration> Every = new("every", Applies.Always, Interval,
        "Mean time between two restores of one node.", isRequired: true);

    private static readonly Field<(SimDuration Youngest, SimDuration Oldest)> BackupAge = new("backup-age",
        Applies.Always,
        Ages,
        "Age of the backup, uniformly distributed over the range. It has the node's state of that time, even if that "
        + "trailed the chain. A backup older than the node's data is its earliest state. "
        + "If the run cannot hold an age of over 10m, its divergence rates are lower bounds.",
        isRequired: true);

    private static readonly Field<WrittenSelector> Nodes = new("of", Applies.Always, SelectorFormat.Section,
        "The nodes that are restored.")
    { DefaultInWords = "all execution, verification and access nodes" };

    private static readonly Field<Window> During = new("during", Applies.Always, WindowFormat.Shape,
        "When restores occur.")
    { DefaultInWords = "the whole run" };

    public static readonly Section<WrittenRestores> Section =
        new("random restores", [Every, BackupAge, Nodes, During], Build);

    private static WrittenRestores Build(SectionReader section)
    {
        (SimDuration youngest, SimDuration oldest) = section.Get(BackupAge);
        SimDuration every = section.Get(Every);
        if (oldest.Nanoseconds / every.Nanoseconds > MaxBackups)
            throw section.Error(FormattableString.Invariant($"'backup-age' can be at most {MaxBackups} times 'every'; ")
                + "write a shorter age (any age beyond the length of the run means the earliest state)", BackupAge);
        var rate = new RestoreRate(new NodeSet(0, []), every, youngest, oldest);
        return new WrittenRestores(section.At, section.GetOrDefault(Nodes, null!), section.Node(During)?.At,
            rate with { During = section.GetOrDefault(During, rate.During) });
    }

    private static (SimDuration, SimDuration) ParseAgeRange(string text)
    {
        if (WindowFormat.EndsOf(text) is not var (start, end))
            return text.Contains("..")
                ? throw new FormatException($"'{text}' is not {Expected}")
                : (ParseOneAge(text), ParseOneAge(text));
        if (end.Length == 0) throw new FormatException($"the range {text} has no upper end; write for instance 1m..6m");
        (SimDuration youngest, SimDuration oldest) = (ParseOneAge(start), ParseOneAge(end));
        return youngest <= oldest
            ? (youngest, oldest)
            : throw new FormatException($"the range {text} is empty; write the lower age first");
    }

    private static SimDuration ParseOneAge(string text)
    {
        SimDuration age = TypedDuration.ParseLong(text);
        if (age >= SimDuration.Zero && age <= MaxDuration) return age;
        throw new FormatException($"a backup's age is between 0s and {GoDuration.Format(MaxDuration)}, not {text}");
    }
}
