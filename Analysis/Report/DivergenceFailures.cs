using FlowSim.Analysis.Comparison;
using static System.FormattableString;
using static FlowSim.Analysis.Report.DivergenceText;

namespace FlowSim.Analysis.Report;

/// <summary>The lines above a divergence answer: halts, and all else that a rate alone would hide.</summary>
internal static class DivergenceFailures
{
    private const string Halt = "HALT";
    public const string IncorrectSeal = "INCORRECT SEAL";
    public const string Diverged = "DIVERGED";
    private const string Biased = "BIASED";

    /// <summary>Everything but halts, the gravest first. Each has one line for all arms.</summary>
    private static readonly Problem[] Problems =
    [
        new("FORK", "The chain forked, and no rate counts those runs", arm => arm.ForkedRuns,
            (count, arm) => OfRuns(count, arm.Runs + count), Severity.Failure),
        new(IncorrectSeal, "Incorrect results were sealed", arm => arm.RunsWithWrongSeal.Events + arm.LateWrongSeals,
            (count, arm) => OfRuns(count, arm.Runs) + Late(arm.LateWrongSeals), Severity.Divergence),
        new("UNPLANNED CHANGE", "The rules changed at a height that nobody chose", arm => arm.UnplannedChanges.Count,
            (count, arm) => OfRuns(count, arm.Runs)),
        new("WRONG RULES", "Nodes ran the wrong rules, and only chance kept them from diverging", Unharmed,
            (count, _) => Count(count, "node"), Severity.Exposure),
        new("STUCK", "Nodes never worked again, although the network did", arm => arm.StuckNodes,
            (count, arm) => StuckNodes(arm) + Late(count - arm.Roles.Sum(role => role.Stuck?.Events ?? 0))),
        new("EFM", "The network entered epoch fallback mode", arm => arm.RunsInFallback.Events + arm.LateFallbacks,
            (count, arm) => OfRuns(count, arm.Runs) + Late(arm.LateFallbacks)),
        new("NOT ACTIVATED", "The new rules never took effect", arm => arm.RunsNotActivated,
            (count, arm) => OfRuns(count, arm.Runs)),
        new("OUTSIDE WINDOW", "Nodes diverged outside divergence-window, and no rate counts them",
            arm => arm.WindowMisleads ? arm.NodesOutsideWindow : 0, (count, _) => Count(count, "node"),
            Severity.Divergence, _ => " To count them, write a longer 'divergence-window'."),
        new("PLAN DEVIATION", "Operator actions were not carried out", arm => arm.SkippedActions,
            (count, _) => Count(count, "action"), Hint: ReplayHint),
    ];

    /// <summary>The lines.</summary>
    /// <param name="result">The result.</param>
    /// <param name="mostNamed">How many arms are named for one kind of failure.</param>
    public static IReadOnlyList<string> Lines(DivergenceResult result, int mostNamed)
    {
        DivergenceArm[] halted = [.. result.Arms.Where(arm => arm.Halts.Count > 0)];
        List<string> lines = [];
        if (halted.Length > mostNamed && halted.MaxBy(arm => (double)arm.Halts.Count / arm.Runs) is { } worst)
        {
            lines.Add(Invariant($"{Halt}  The chain halted under {halted.Length} of {Arms(result)}, most often under ")
                + $"{worst.Name} ({OfRuns(worst.Halts.Count, worst.Runs)})"
                + $"{ProblemText.Unreadable(worst.Halts.Sum(halt => halt.UnreadableMessages))}. See divergence.md.");
        }

        if (halted.Length <= mostNamed)
        {
            lines.AddRange(halted.SelectMany(arm => HaltsOf(arm).Select(text =>
                $"{Halt}  {(result.Arms.Count > 1 ? $"{arm.Name}: " : "")}{text}")));
        }

        foreach (Problem problem in Problems)
        {
            string[] counts = [.. result.Arms.Where(arm => problem.CountOf(arm) > 0).Select(arm =>
                problem.TextOf(problem.CountOf(arm), arm) + (result.Arms.Count > 1 ? $" under {arm.Name}" : ""))];
            if (counts.Length == 0) continue;
            lines.Add($"{problem.Label}  {problem.What}: {string.Join(", ", counts.Take(mostNamed))}"
                + (counts.Length > mostNamed ? Invariant($", and under {counts.Length - mostNamed} more.") : ".")
                + problem.Hint?.Invoke(result.Arms.First(arm => problem.CountOf(arm) > 0)));
        }

        if (result.Compression is { ExceedsRule: true, Factor: var factor })
            lines.Add(Invariant($"{Biased}  Time is compressed {factor}x, beyond the rule, so any rate may be off."));
        return lines;
    }

    /// <summary>The same in a few words each.</summary>
    public static IEnumerable<string> Labels(DivergenceResult result) =>
        Failures(result, hasCounts: true).Select(label => label.Text);

    /// <summary>The same with divergence itself, which is no failure but ranks above most.</summary>
    /// <param name="result">The result.</param>
    /// <param name="hasCounts">Whether to say in how many runs.</param>
    public static IEnumerable<TriageLabel> Ranked(DivergenceResult result, bool hasCounts) =>
    [
        .. Failures(result, hasCounts),
        .. Counted(result, new(Diverged, Severity.Divergence), arm => arm.RunsWithDivergence.Events, hasCounts),
    ];

    /// <summary>A label with the arms that have it; nothing if none does. Runs of different arms are never pooled.
    /// </summary>
    private static IEnumerable<TriageLabel> Counted(
        DivergenceResult result, TriageLabel label, Func<DivergenceArm, int> runs, bool hasCounts)
    {
        DivergenceArm[] arms = [.. result.Arms.Where(arm => runs(arm) > 0)];
        if (arms.Length == 0) yield break;
        string where = arms switch
        {
            [var only] => $" in {OfRuns(runs(only), only.Runs)}{(result.Arms.Count > 1 ? $" under {only.Name}" : "")}",
            [var first, var second] => $" under {first.Name} and {second.Name}",
            _ => Invariant($" under {arms.Length} of {Arms(result)}"),
        };
        yield return hasCounts ? label with { Text = label.Text + where } : label;
    }

    private static IEnumerable<TriageLabel> Failures(DivergenceResult result, bool hasCounts) =>
    [
        .. Counted(result, new(Halt, Severity.Halt), arm => arm.Halts.Count, hasCounts),
        .. Problems.Where(problem => result.Arms.Any(arm => problem.CountOf(arm) > 0))
            .Select(one => new TriageLabel(one.Label, one.Severity)),
        .. result.Compression is { ExceedsRule: true } ? [new(Biased, Severity.Other)] : (TriageLabel[])[],
    ];

    /// <summary>Exposed nodes of an arm in which no node diverged, though any of them could have.</summary>
    public static int Unharmed(DivergenceArm arm) => arm is { HasHarmfulExposure: true, RunsWithDivergence.Events: 0 }
        ? arm.Roles.Sum(role => role.Exposed.Events)
        : 0;

    private static IEnumerable<string> HaltsOf(DivergenceArm arm) =>
        from halts in arm.Halts.GroupBy(halt => halt.Kind).OrderBy(same => same.Key)
        let when = $"in {OfRuns(halts.Count(), arm.Runs)}, at "
            + CompressionText.Range(halts.Min(halt => halt.Since), halts.Max(halt => halt.Since))
            + (halts.Count(halt => !halt.IsInWindow) is > 0 and var late
                ? Invariant($" ({late} not established by the end of the window)")
                : "") + ProblemText.Unreadable(halts.Sum(halt => halt.UnreadableMessages))
        select halts.Key switch
        {
            HaltKind.ExecutionFork => $"finalization stopped {when} (execution fork).",
            HaltKind.SealPoolOverflow => $"finalization stopped {when} (too many candidate seals).",
            HaltKind.Finalization => $"finalization stopped {when}.",
            HaltKind.FinalizationMayResume => $"finalization stalled {when}, until the end; it may resume.",
            HaltKind.Sealing => $"sealing stopped {when}.",
            HaltKind.Resumed => $"the chain halted {when}, and resumed after the window.",
            _ => throw new InvalidOperationException($"{halts.Key} has no text"),
        };

    private static string StuckNodes(DivergenceArm arm) => Joined(arm.Cases.Where(one => one.Case.IsStuck)
        .DistinctBy(one => (one.Run, one.Case.Node)).CountBy(one => one.Case.Role).OrderBy(role => role.Key)
        .Select(role => Count(role.Value, $"{NameOf(role.Key)} node")), "and");

    /// <summary>Names an affected run, because the one that ends the output may show a graver problem.</summary>
    private static string ReplayHint(DivergenceArm arm) => arm.RunWithSkippedAction is { } run
        ? Invariant($" To see why, look for 'skips' in: flowsim replay FILE --set {Quote.Argument(run.Set)} ")
            + Invariant($"--seed {run.Seed}")
        : "";

    private static string Late(int runs) => runs == 0 ? "" : Invariant($" ({runs} after the window)");

    private static string OfRuns(int count, int runs) => Invariant($"{count} of {Count(runs, "run")}");

    /// <summary>A kind of failure.</summary>
    /// <param name="Label">Begins its line.</param>
    /// <param name="What">What happened.</param>
    /// <param name="CountOf">How often it did under an arm.</param>
    /// <param name="TextOf">That number with its unit.</param>
    /// <param name="Severity">How it ranks in the overview of a file.</param>
    /// <param name="Hint">What follows the line, for the first arm that has the failure.</param>
    private sealed record Problem(string Label, string What, Func<DivergenceArm, int> CountOf,
        Func<int, DivergenceArm, string> TextOf, Severity Severity = Severity.Other,
        Func<DivergenceArm, string>? Hint = null);
}
