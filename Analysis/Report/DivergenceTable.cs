using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The tables of a divergence result, shared by the terminal, Markdown and HTML.</summary>
public static class DivergenceTable
{
    /// <summary>With more arms than these, each has a row instead of a column.</summary>
    private const int MostColumns = 6;

    /// <summary>Intervals from fewer runs than these span nearly everything.</summary>
    private const int FewestRuns = 3;

    private const string None = "-";

    private const string Legend =
        "A case is one such event at one node; distinct nodes count once.";

    /// <summary>The table of the answer: the main role in full, and other roles where they diverged.</summary>
    public static SummaryTable Of(DivergenceResult result) =>
        IsByArm(result) ? ByArm(result) : ByKind(result, result.Arms, isWhole: false);

    internal static bool IsByArm(DivergenceResult result) => result.Arms.Count > MostColumns;

    /// <summary>Every role and kind of case, for a few arms at a time.</summary>
    public static IReadOnlyList<SummaryTable> Details(DivergenceResult result) =>
    [
        .. result.Arms.Chunk(MostColumns).Select(arms => ByKind(result, arms, isWhole: true) with
        {
            Title = "All roles" + (result.Arms.Count > MostColumns ? $", {arms[0].Name} to {arms[^1].Name}" : "")
                + $". {Title(result)}",
        }),
    ];

    /// <summary>A table of process starts, with a title that keeps it from being read as divergence rates.</summary>
    public static SummaryTable OfStarts(SummaryTable table) =>
        table with { Title = $"Process starts, not divergence rates. {table.Title}" };

    /// <summary>Whether there are enough runs to print rates beside the counts.</summary>
    internal static bool HasRates(DivergenceResult result) => result.Arms.Max(arm => arm.Runs) >= FewestRuns;

    /// <summary>The roles and kinds that the answer shows, the main role first.</summary>
    internal static IEnumerable<(Role Role, CaseKind[] Kinds)> Shown(
        DivergenceResult result, IReadOnlyList<DivergenceArm> arms, bool isWhole) =>
        from role in arms[0].Roles.Select(one => one.Role).OrderBy(role => role != result.MainRole)
        let isFull = isWhole || role == result.MainRole
        where isFull || arms.Any(arm => arm.Of(role)!.Nodes.Events > 0)
        select (role, Enum.GetValues<CaseKind>().Where(kind => arms.Any(arm =>
            arm.Of(role)!.Of(kind) is { } rate && (isFull || rate.Diverged.Events > 0))).ToArray());

    /// <summary>A kind as a row's label.</summary>
    internal static string Label(CaseKind kind) => DivergenceText.NameOf(kind).Replace('-', ' ');

    private static string Title(DivergenceResult result) => HasRates(result)
        ? "Diverged / all cases, rate (95% CI in %, clustered by run)"
        : "Diverged / all cases";

    private static SummaryTable ByKind(DivergenceResult result, IReadOnlyList<DivergenceArm> arms, bool isWhole)
    {
        List<IReadOnlyList<string>> rows = [];
        List<string> notes = [];
        (Role Role, CaseKind[] Kinds)[] shown = [.. Shown(result, arms, isWhole)];
        foreach ((Role role, CaseKind[] kinds) in shown)
        {
            string group = DivergenceText.NodesOf(role) + PlainTable.GroupMark;
            foreach (CaseKind kind in kinds)
            {
                string mark = (role, kind) is (Role.Verification, CaseKind.Restore)
                    ? Mark(TimedFigure.VerifierRestores)
                    : "";
                Row(group + Label(kind) + mark, arm => Cell(result, arm.Of(role)!.Of(kind)));
            }

            Row(group + "distinct nodes", arm => Cell(result, arm.Of(role)!.Nodes));
            if (!isWhole && role != result.MainRole) continue;
            if (arms.Any(arm => arm.Of(role)!.Exposed.Events > 0))
                Row(group + "ran wrong rules", arm => Cell(result, arm.Of(role)!.Exposed));
            if (arms.Any(arm => arm.Of(role)!.Nodes.Events > 0))
                Row(group + "time to detection" + Mark(TimedFigure.Detection),
                    arm => Detection(arm.Of(role)!));
            if (arms.Any(arm => Undetected(arm.Of(role)!).Length > 0))
                Row(group + "not detected" + Mark(TimedFigure.Detection), arm => NotYet(arm.Of(role)!));
        }

        Row("runs: any divergence", arm => Cell(result, arm.RunsWithDivergence));
        if (arms.Any(arm => arm.RunsWithWrongSeal.Events > 0))
            Row("runs: incorrect seal" + Mark(TimedFigure.IncorrectSeals), arm => Cell(result, arm.RunsWithWrongSeal));
        if (isWhole && arms.Any(arm => arm.UnplannedChanges.Count > 0))
            Row("runs: unplanned change", arm => Cell(result, arm.RunsWithUnplannedChange));
        Row("runs: halted", arm => Cell(result, arm.RunsHalted));
        Row("runs: epoch fallback" + Mark(TimedFigure.EpochFallback), arm => Cell(result, arm.RunsInFallback));
        foreach (string layer in arms.SelectMany(arm => arm.Stalls).Where(IsStalled).Select(stalls => stalls.Name)
            .Distinct(StringComparer.Ordinal).Where(layer => isWhole || IsNews(layer, arms)))
            Row($"runs: {layer} stalled{Mark(TimedFigure.Stalls)}", arm => Stalled(StallsOf(arm, layer), isWhole));
        if (!isWhole) notes.Add(Legend);
        if (result.Compression is { } compression) notes.AddRange(CompressionText.Notes(compression));
        if (rows.Any(row => row.Any(cell => cell.EndsWith('*'))))
        {
            notes.Add("Rates with * are lower bounds: a halt, or the end of the run or window, censored some cases.");
        }

        Role[] clean = [.. arms[0].Roles.Select(one => one.Role).Except(shown.Select(one => one.Role))];
        if (clean.Length > 0)
        {
            notes.Add($"No {DivergenceText.Joined(clean.Select(DivergenceText.NameOf), "or")} node diverged"
                + (arms.Any(arm => arm.NodesOutsideWindow > 0) ? " in the window." : "."));
        }

        return new SummaryTable(Title(result), ["", .. arms.Select(arm => arm.Name)], rows, notes);

        string Mark(TimedFigure figure) => CompressionText.MarkOf(result, figure);

        void Row(string label, Func<DivergenceArm, string> cell) => rows.Add([label, .. arms.Select(cell)]);
    }

    private static SummaryTable ByArm(DivergenceResult result) => new(
        HasRates(result) ? "Distinct nodes that diverged, rate (95% CI in %, clustered by run)" : "Nodes that diverged",
        ["", DivergenceText.NodesOf(result.MainRole), "others", "runs with any", "halted"],
        [
            .. result.Arms.Select(arm => (string[])
            [
                arm.Name, arm.Of(result.MainRole) is { } main ? Cell(result, main.Nodes) : None,
                Invariant($"{arm.Roles.Where(role => role.Role != result.MainRole).Sum(role => role.Nodes.Events)}"),
                Counts(arm.RunsWithDivergence), Counts(arm.RunsHalted),
            ]),
        ], ["Rates by role and kind of case are in divergence.md."]);

    private static string Cell(DivergenceResult result, KindRate? rate) =>
        rate is null ? None : Cell(result, rate.Diverged) + (rate.Censored > 0 ? "*" : "");

    private static string Cell(DivergenceResult result, Frequency frequency) =>
        frequency.Rate is not { } rate ? None
        : HasRates(result) ? $"{Counts(frequency)} = {Percent(rate.Value)}% ({Percent(rate.Low)}-{Percent(rate.High)})"
        : Counts(frequency);

    internal static string Counts(Frequency frequency) => Invariant($"{frequency.Events}/{frequency.Total}");

    /// <summary>Whole percent, with decimals where that would round to none or to all.</summary>
    internal static string Percent(double share)
    {
        double percent = 100 * share;
        double gap = Math.Min(percent, 100 - percent);
        return percent.ToString(gap is 0 or >= 1 ? "0" : gap >= 0.1 ? "0.0" : gap >= 0.01 ? "0.00" : "0.000",
            CultureInfo.InvariantCulture);
    }

    internal static string Detection(RoleDivergence role) => role.MedianTimeToDetection switch
    {
        null => None,
        { Bound: Bound.None, Value: var median } => $"median {Time(median)} s",
        { Value: var least } => $"median > {Time(least)} s",
    };

    private static double[] Undetected(RoleDivergence role) =>
        [.. role.TimesToDetection.Where(time => time.Bound != Bound.None).Select(time => time.Value)];

    private static string NotYet(RoleDivergence role) => role.TimesToDetection.Count == 0 ? None
        : Invariant($"{Undetected(role).Length}/{role.TimesToDetection.Count}")
            + (Undetected(role) is { Length: > 0 } followed ? $" after {Range(followed)} s" : "");

    private static bool IsStalled(LayerStalls stalls) => stalls.Unresolved + stalls.Resumed.Count > 0;

    private static LayerStalls? StallsOf(DivergenceArm arm, string layer) =>
        arm.Stalls.FirstOrDefault(stalls => string.Equals(stalls.Name, layer, StringComparison.Ordinal));

    /// <summary>Finalization has a row only for stalls that are not halts; the other layers always have one.</summary>
    private static bool IsNews(string layer, IReadOnlyList<DivergenceArm> arms) => layer switch
    {
        "finality" => arms.Any(arm => StallsOf(arm, layer) is { } stalls
            && (stalls.Resumed.Count > 0 || stalls.Unresolved > arm.Halts.Count)),
        _ => true,
    };

    private static string Stalled(LayerStalls? stalls, bool isWhole)
    {
        if (stalls is null || !IsStalled(stalls)) return Invariant($"none over {Layer.Tolerance.TotalSeconds:0} s");
        return string.Join(", ", ((string?[])
        [
            stalls.Unresolved > 0 ? $"to the end in {DivergenceText.Count(stalls.Unresolved, "run")}" : null,
            stalls.Resumed.Count > 0 && (isWhole || stalls.Unresolved == 0)
                ? Range([.. stalls.Resumed.Select(time => time.TotalSeconds)])
                    + $" s in {DivergenceText.Count(stalls.Resumed.Count, "run")}"
                : null,
        ]).OfType<string>());
    }

    private static string Range(double[] seconds) =>
        string.Join('-', ((string[])[Time(seconds.Min()), Time(seconds.Max())]).Distinct(StringComparer.Ordinal));

    private static string Time(double seconds) =>
        seconds.ToString(seconds < 10 ? "0.0" : "0", CultureInfo.InvariantCulture);
}
