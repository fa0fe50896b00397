using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The runs behind each row of a table. A row may have several samples, such as a sweep's levels.</summary>
/// <param name="Order">What tells a row's samples apart, for a heading.</param>
/// <param name="Rows">Each row's samples. A null condition is the base case.</param>
internal sealed record RowSamples(string Order, IReadOnlyList<(string Set, string? Condition)[]> Rows);

/// <summary>The columns of a key table that count the runs with each harm.</summary>
/// <param name="result">The result, with the labels of its arms.</param>
internal sealed class HarmColumns(ScenarioResult result, Statement statement, RowSamples samples)
{
    public const string Halted = "halted";

    private (string, string)[] Shown => field ??= [.. samples.Rows.SelectMany(row => row).Select(KeyOf)];

    /// <summary>A column for each harm that occurred. An upgrade always lists halts.</summary>
    public IEnumerable<KeyColumn> All() =>
        from harm in Harm.All.OrderBy(one => one != Harm.Halt)
        let found = Found(harm.Code)
        where found.Count == 0 ? harm == Harm.Halt && result.Divergence is not null : Shown.Length > 1
        select new KeyColumn((harm == Harm.Halt ? Halted : harm.Code.Replace('-', ' '))
                + (samples.Rows.Any(row => row.Length > 1) ? $" ({samples.Order})" : ""),
            [.. samples.Rows.Select(row => Cell([.. row.Select(one => Counts(harm, found, KeyOf(one)))]))])
        { Code = Covered(harm.Code) };

    /// <summary>A finding's code if the rows cover its runs; otherwise null, and its warning keeps its counts.
    /// </summary>
    public string? Covered(string code) => Shown.Length > 1 && Found(code) is { Count: > 0 } found
        && found.All(one => Shown.Contains(KeyOf(one.Scope))) ? code : null;

    /// <summary>For instance <c>3/15</c>, or <c>0, 3, 9 of 15</c>.</summary>
    private static KeyCell Cell((int Affected, int Total)[] counts) => new(
        counts is [{ Total: > 0 and var total }, _, ..] && counts.All(one => one.Total == total)
            ? Invariant($"{string.Join(", ", counts.Select(one => one.Affected))} of {total}")
            : string.Join(", ", counts.Select(one => one.Total == 0 ? "-" : Invariant($"{one.Affected}/{one.Total}"))),
        counts.Any(one => one.Affected > 0) ? Tone.Bad : Tone.Plain);

    private IReadOnlyList<Occurrence> Found(string code) =>
        statement.Diagnostics.FirstOrDefault(one => one.Code.Equals(code, StringComparison.Ordinal))?.Occurrences ?? [];

    /// <summary>A sample's counts as its warning gives them or, if that does not name it, from its runs.</summary>
    private (int, int) Counts(Harm harm, IReadOnlyList<Occurrence> all, (string Set, string Condition) sample)
    {
        Measurement[] runs = KeyMetricText.RunsOf(result, sample.Set, sample.Condition);
        FindingEvidence[] own = [.. all.Where(one => KeyOf(one.Scope) == sample).Select(one => one.Evidence)];
        return (own.Length > 0 ? own.Sum(one => one.Runs ?? 0) : harm.In(runs).Count(),
            own.FirstOrDefault()?.OfRuns ?? runs.Length);
    }

    private (string, string) KeyOf(FindingScope scope) => KeyOf((scope.Set ?? "", result.AsSampled(scope).Condition));

    private (string, string) KeyOf((string Set, string? Condition) sample) =>
        (sample.Set, sample.Condition ?? result.Conditions[0]);
}
