using System.IO;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>
/// <c>divergence-cases.csv</c>: a row per node event, such as a restart. The divergence rates count these events.
/// </summary>
public static class DivergenceCasesCsv
{
    /// <summary>The number of columns in 0.2.0.</summary>
    private const int Released = 18;

    public static readonly IReadOnlyList<Column<WindowedCase>> Columns =
    [
        .. Column<WindowedCase>.OfRun(row => row.Run),
        new("node", "The node.", row => row.Case.Node),
        new("role", "Its role.", row => Strings.NameOf(row.Case.Role)),
        new("kind", $"What happened to it: {Names<CaseKind>()}.", row => Strings.NameOf(row.Case.Kind)),
        new("image", "The image that it ran from then on.", row => row.Case.Image),
        new("began-at [s]", "When its process started; for `old-version`, the activation.",
            row => row.Case.BeganAt.TotalSeconds),
        new("outcome", $"How the case stood when the window closed: {Names<CaseOutcome>()}.",
            row => Strings.NameOf(row.Outcome)),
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
        new("state-height", "The height from which the node resumed, on the simulated chain.",
            row => row.Case.StateHeight?.ToString(CultureInfo.InvariantCulture)),
        .. GroupColumns<WindowedCase>(row => row.Case.Group),
        new("stuck", "1 if the node was stuck when the window closed, even if the case began outside the window.",
            row => row.Case.Group is null ? null : row.StuckInWindow ? "1" : "0"),
        new("idle-from [s]", "Since when the node had exited by itself, or ran without working; empty if neither.",
            row => row.Case.Idle?.From.TotalSeconds),
        new("idle-until [s]", "When it worked again.", row => row.Case.Idle?.Until?.TotalSeconds),
        new("bug-conditions", "If a bug with conditions made it diverge, which of `cold`, `warm`, `share` and `of`.",
            row => row.Case.Divergence?.Trigger is { } bug ? string.Join(' ', bug.Names) : null),
        new("blocks-after-start", "For a cold bug, the number of the first wrong block since the process started.",
            row => row.Case.Divergence?.Trigger is { Blocks: > 0 and var blocks }
                ? blocks.ToString(CultureInfo.InvariantCulture)
                : null),
        new("exposed-chunks", "The real chunks that the case put under the wrong rules, also under time compression. "
            + "They include the old blocks that a diverged execution node did not reach. Empty if unknown.",
            row => row.Risk?.Chunks) { IsAfter040 = true },
        new("calculated-risk", "The chance that the release changes any of them, leaving out bugs.",
            row => row.Risk?.Chance) { IsAfter040 = true },
    ];

    public static void Write(TextWriter text, DivergenceResult result) =>
        Write(text, result.Arms.SelectMany(arm => arm.Cases));

    internal static void Write(TextWriter text, IEnumerable<WindowedCase> cases) =>
        CsvFormat.Write(text, Columns, Released, Released, cases);

    internal static Column<TRow>[] GroupColumns<TRow>(Func<TRow, CaseGroup?> group) =>
    [
        new("image-group", "`new` if the image has the new rules, otherwise `old`.",
            row => group(row) is { } known ? known.IsImageNew ? "new" : "old" : null),
        new("state-group", "`old` if the node had yet to process a block from before activation, otherwise `new`; "
            + "empty if no activation is planned.",
            row => group(row)?.IsStateOld is { } isOld ? isOld ? "old" : "new" : null),
    ];

    private static string Names<T>()
        where T : struct, Enum =>
        Strings.Joined(Enum.GetValues<T>().Select(one => $"`{Strings.NameOf(one)}`"), "or");
}

/// <summary><c>divergence-rates.csv</c>: a row per rate of a divergence result.</summary>
public static class DivergenceRatesCsv
{
    /// <summary>
    /// The file of divergence rates by software image and node state (old or new). A separate file keeps scripts from
    /// counting a case twice.
    /// </summary>
    public const string GroupsFile = "divergence-groups.csv";

    /// <summary>The number of columns in 0.2.0.</summary>
    private const int Released = 16;

    public static readonly IReadOnlyList<Column<RateRow>> Columns =
    [
        new("scenario", "The scenario.", row => row.Arm.Scenario),
        new("set", "The parameter set; in a map or a grid the cell.", row => row.Arm.Set),
        new("label", "Its heading in the table, such as the strategy.", row => row.Arm.Name),
        new("measure", "`cases` or `nodes` that diverged, `nodes-exposed`, `runs-diverged`, `runs-with-wrong-seal`, "
            + "`runs-halted`, `runs-in-fallback`, or `runs-with-unplanned-change` if any set has one.",
            row => row.Measure),
        new("role", "The role; empty for runs.", row => row.Role is { } role ? Strings.NameOf(role) : null),
        new("kind", "The kind of case; empty for nodes and runs.",
            row => row.Kind is { } of ? Strings.NameOf(of.Kind) : null),
        new("events", "The numerator.", row => row.Frequency.Events),
        new("total", "The denominator.", row => row.Frequency.Total),
        new("rate", "Their ratio.", row => row.Frequency.Rate?.Value),
        new("low95", "The lower end of its 95% confidence interval, clustered by run.", row => row.Frequency.Rate?.Low),
        new("high95", "The upper end, if no censored case diverges.", row => row.Frequency.Rate?.High),
        new("censored", "Cases in the denominator that might still have diverged; empty for nodes and runs.",
            row => row.Kind?.Censored.ToString(CultureInfo.InvariantCulture)),
        new("uncounted", "Events in the window whose outcome is `already-diverged` or `not-observed`.",
            row => row.Kind?.Uncounted.ToString(CultureInfo.InvariantCulture)),
        new("runs", "Runs that contribute to the denominator.", row => row.Frequency.Rate?.N ?? 0),
        new("window-from [s]", "When the window opens.", row => row.Result.Window.From.TotalSeconds),
        new("window-until [s]", "When it closes.", row => row.Result.Window.Until.TotalSeconds),
        new("stuck", "For `cases`, those whose outcome is `stuck`; for `nodes`, the distinct stuck nodes.",
            row => row.OfNodes?.Stuck is { } nodes ? (row.Kind?.Stuck ?? nodes.Events)
                .ToString(CultureInfo.InvariantCulture) : null),
        new("by-construction", "Why the rate [must be zero](../divergence.md#zeros-by-construction) without a "
            + "bug; empty if it is measured.",
            row => (row.Kind is { } of ? of.ByConstruction : row.OfNodes?.ByConstruction) is { } reason
                ? Strings.NameOf(reason) : null),
        new("repeats-upgrades", "1 for `old-version` cases that only led to swaps, which `upgrade` counts too.",
            row => row.Kind?.RepeatsUpgrades == true),
    ];

    /// <summary>The additional columns of <see cref="GroupsFile"/>.</summary>
    public static readonly IReadOnlyList<Column<RateRow>> GroupColumns =
        DivergenceCasesCsv.GroupColumns<RateRow>(row => row.Kind!.Group);

    public static void WriteGroups(TextWriter text, DivergenceResult result) =>
        CsvFormat.WriteQualified(text, [.. Columns, .. GroupColumns], (Released, Released),
            from arm in result.Arms
            from role in arm.Roles
            from kind in role.Kinds
            from part in kind.Groups
            select new RateRow(result, arm, "cases", part.Diverged, role.Role, part), About);

    public static void Write(TextWriter text, DivergenceResult result) =>
        CsvFormat.WriteQualified(text, Columns, (Released, Released), result.Arms.SelectMany(arm => (RateRow[])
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
        ]), About);

    private static Estimated About(RateRow row) => new(row.Arm.Set, row.Arm.Condition,
        row.Frequency.Censored > 0 || row.Kind is { Censored: > 0, ByConstruction: null } ? Bound.AtLeast : Bound.None,
        Metric: null)
    {
        IsTimed = row.Measure is "runs-with-wrong-seal" or "runs-in-fallback"
            || row is { Role: Role.Verification, Kind.Kind: CaseKind.Restore },
    };

    /// <summary>One rate of one arm.</summary>
    public sealed record RateRow(DivergenceResult Result, DivergenceArm Arm, string Measure, Frequency Frequency,
        Role? Role = null, KindRate? Kind = null)
    {
        /// <summary>
        /// The results of this row's node role, if the row counts cases or diverged nodes; otherwise null.
        /// </summary>
        internal RoleDivergence? OfNodes => Measure is "cases" or "nodes" ? Arm.Of(Role!.Value) : null;
    }
}
