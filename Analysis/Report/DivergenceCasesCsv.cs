using System.IO;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Report;

/// <summary><c>divergence-cases.csv</c>: a row per case, from which every rate can be recounted.</summary>
public static class DivergenceCasesCsv
{
    public static readonly IReadOnlyList<Column<WindowedCase>> Columns =
    [
        .. Column<WindowedCase>.OfRun(row => row.Run),
        new("node", "The node.", row => row.Case.Node),
        new("role", "Its role.", row => DivergenceText.NameOf(row.Case.Role)),
        new("kind", $"What happened to it: {Names<CaseKind>()}.", row => DivergenceText.NameOf(row.Case.Kind)),
        new("image", "The image that it ran from then on.", row => row.Case.Image),
        new("began-at [s]", "When its process started; for `old-version`, the activation.",
            row => row.Case.BeganAt.TotalSeconds),
        new("outcome", $"How the case stood when the window closed: {Names<CaseOutcome>()}.",
            row => DivergenceText.NameOf(row.Outcome)),
        new("counted", "1 if the case is in the denominator of its rate: its outcome is one of the first three.",
            row => row.IsCounted),
        new("diverged", "1 if it has a divergence in the window. A rate is the mean of this over the counted rows.",
            row => row.DivergedInWindow),
        new("exposed-at [s]", "When the case first made the node use the wrong rules; empty if it never did.",
            row => row.Case.Exposure?.From.TotalSeconds),
        new("diverged-at [s]", "When the node diverged, even outside the window; empty if it did not.",
            row => row.Case.Divergence?.At.TotalSeconds),
        new("first-wrong-height", "The height of its first wrong block, on the simulated chain.",
            row => row.Case.Divergence?.Height.ToString(CultureInfo.InvariantCulture)),
        new("detected-at [s]", "When any node first noticed; empty if none had by the end of the run. Under time "
            + "compression all times in this file are real, but this one is `diverged-at` plus the simulated delay.",
            row => row.Case.Divergence?.DetectedAt?.TotalSeconds),
        new("detected-by", "How, as in `divergence.csv`.",
            row => DivergenceCsv.NameOf(row.Case.Divergence?.DetectedBy ?? Detector.Nobody)),
        new("repaired-at [s]", "When the node was correct again.",
            row => row.Case.Divergence?.RepairedAt?.TotalSeconds),
        new("run-end [s]", "When the run ended, which censors the two times before.", row => row.RunEnd.TotalSeconds),
    ];

    public static void Write(TextWriter text, DivergenceResult result) =>
        CsvFormat.Write(text, Columns, result.Arms.SelectMany(arm => arm.Cases));

    private static string Names<T>()
        where T : struct, Enum =>
        DivergenceText.Joined(Enum.GetValues<T>().Select(one => $"`{DivergenceText.NameOf(one)}`"), "or");
}

/// <summary><c>divergence-rates.csv</c>: a row per rate of a divergence result.</summary>
public static class DivergenceRatesCsv
{
    public static readonly IReadOnlyList<Column<RateRow>> Columns =
    [
        new("scenario", "The scenario.", row => row.Arm.Scenario),
        new("set", "The parameter set; in a map or a grid the cell.", row => row.Arm.Set),
        new("label", "Its heading in the table, such as the strategy.", row => row.Arm.Name),
        new("measure", "`cases` or `nodes` that diverged, `nodes-exposed`, `runs-diverged`, `runs-with-wrong-seal`, "
            + "`runs-halted`, `runs-in-fallback`, or `runs-with-unplanned-change` if any set has one.",
            row => row.Measure),
        new("role", "The role; empty for runs.", row => row.Role is { } role ? DivergenceText.NameOf(role) : null),
        new("kind", "The kind of case; empty for nodes and runs.",
            row => row.Kind is { } of ? DivergenceText.NameOf(of.Kind) : null),
        new("events", "The numerator.", row => row.Frequency.Events),
        new("total", "The denominator.", row => row.Frequency.Total),
        new("rate", "Their ratio.", row => row.Frequency.Rate?.Value),
        new("low95", "The lower end of its 95% confidence interval, clustered by run.", row => row.Frequency.Rate?.Low),
        new("high95", "The upper end.", row => row.Frequency.Rate?.High),
        new("censored", "Cases in the denominator that might still have diverged; empty for nodes and runs.",
            row => row.Kind?.Censored.ToString(CultureInfo.InvariantCulture)),
        new("uncounted", "Events in the window whose outcome is `already-diverged` or `not-observed`.",
            row => row.Kind?.Uncounted.ToString(CultureInfo.InvariantCulture)),
        new("runs", "Runs that contribute to the denominator.", row => row.Frequency.Rate?.N ?? 0),
        new("window-from [s]", "When the window opens.", row => row.Result.Window.From.TotalSeconds),
        new("window-until [s]", "When it closes.", row => row.Result.Window.Until.TotalSeconds),
    ];

    public static void Write(TextWriter text, DivergenceResult result) =>
        CsvFormat.Write(text, Columns, result.Arms.SelectMany(arm => (RateRow[])
        [
            .. arm.Roles.SelectMany(role => role.Kinds
                .Select(kind => new RateRow(result, arm, "cases", kind.Diverged, role.Role, kind))
                .Append(new RateRow(result, arm, "nodes", role.Nodes, role.Role))
                .Append(new RateRow(result, arm, "nodes-exposed", role.Exposed, role.Role))),
            new(result, arm, "runs-diverged", arm.RunsWithDivergence),
            new(result, arm, "runs-with-wrong-seal", arm.RunsWithWrongSeal),
            new(result, arm, "runs-halted", arm.RunsHalted),
            new(result, arm, "runs-in-fallback", arm.RunsInFallback),
            .. result.Arms.Any(one => one.UnplannedChanges.Count > 0)
                ? (RateRow[])[new(result, arm, "runs-with-unplanned-change", arm.RunsWithUnplannedChange)]
                : [],
        ]));

    /// <summary>One rate of one arm.</summary>
    public sealed record RateRow(DivergenceResult Result, DivergenceArm Arm, string Measure, Frequency Frequency,
        Role? Role = null, KindRate? Kind = null);
}
