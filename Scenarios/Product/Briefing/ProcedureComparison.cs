using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Report.Page;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Briefing;

/// <summary>The results of comparing HCU procedures for the runbook. Shares of chunks are in millionths.</summary>
/// <param name="Asked">The share of chunks that the user's release changes.</param>
/// <param name="Simulated">The share at which the procedures are ranked.</param>
/// <param name="Timings">The compared timings, the baseline first.</param>
/// <param name="Timed">The result of <see cref="ProcedureStudy.Timings"/>.</param>
internal sealed record ProcedureComparison(
    long Asked, long Simulated, IReadOnlyList<VerifierTiming> Timings, ScenarioResult Timed)
{
    /// <summary>The result of <see cref="ProcedureStudy.Precautions"/>; null until the best timing is known.</summary>
    public ScenarioResult? Precautions { get; init; }

    /// <summary>The restart timing of verification nodes that the study ranks first.</summary>
    public VerifierTiming Best =>
        Timings.First(one => Timed.Decision is not { } decision || Same(one.Name, decision.Ranking[0].Set));

    /// <summary>The runbook's section that compares the procedures.</summary>
    public SheetPart Part => new("Why this procedure?", string.Join(' ', Verdict()))
    {
        Table =
        [
            [
                $"At {Percent(Simulated)} of chunks", "Runs that halted", "Execution nodes that diverged",
                "Mean downtime of sealing (95 % CI)",
            ],
            .. Timings.Select(one =>
                Row($"Verification nodes restart {one.Text}{(one == Best ? " (this plan)" : "")}", Timed, one.Name)),
        ],
        Points = Precautions is not { } stressed ? [] :
        [
            ("Staging, restores and joins", $"In a stress test, {Impact(stressed, ProcedureStudy.Careful)} with this "
                + $"plan. With the version staged {Words.Time(ProcedureStudy.StagedFor)} before the height, "
                + $"{Impact(stressed, ProcedureStudy.Staged)}. With restores and joins, "
                + $"{Impact(stressed, ProcedureStudy.Restoring)}. Each node restarted, and in the last case was "
                + $"restored, every {Words.Time(ProcedureStudy.Stress)} on average. Real rates are far lower."),
        ],
        IsSimulated = true,
    };

    /// <summary>Formats a share in millionths as a percentage: <c>0.01 %</c>.</summary>
    public static string Percent(long share) => Invariant($"{share / 10_000m:0.####} %");

    /// <summary>How often the best procedure halts the network, at the user's share of chunks.</summary>
    /// <param name="planned">The runs of the plan on the whole node list, at that share.</param>
    public HaltRisk Risk(Outcome planned) =>
        new(Asked, Simulated, BestArm.RunsHalted, planned.Halts) { Outage = BestArm.MeanOutage };

    /// <summary>
    /// The evidence that verification nodes halt sealing under the best procedure, as a sentence. Null if no run
    /// halted, or if an execution node diverged, which may explain the halts instead.
    /// </summary>
    public string? Refusals => BestArm.RunsHalted.Events == 0 || BestArm.Of(Role.Execution)!.Nodes.Events > 0 ? null
        : $"The likeliest halt with this plan: in {HaltRisk.Runs(BestArm.RunsHalted)} that compare procedures, at "
            + $"{Percent(Simulated)} of chunks.";

    private DivergenceArm BestArm => ArmOf(Timed, Best.Name);

    private IEnumerable<string> Verdict()
    {
        if (Timed.Decision is { } decision)
        {
            string[] open = [.. Timings.Where(one => one != Best && !decision.Beats(Best.Name, one.Name))
                .Select(one => one.Text)];
            string verdict = $"Restarting verification nodes {Best.Text} lost the least time"
                + (open.Length == 0 ? "."
                    : $", but {Words.Count(Timed.Seeds, "seed")} do not show that it beats restarting them "
                        + $"{string.Join(", or ", open)}.");
            Measurement[] runs = [.. Timed.Samples.Where(sample => Same(sample.Scope.Set!, Best.Name))
                .SelectMany(sample => sample.Runs)];
            string[] harms =
                [.. Harm.Of(runs).Select(harm => HarmText.InRuns(harm, runs.Count(harm.IsIn), runs.Length))];
            yield return HarmText.Inserted(verdict, harms.Length == 0 ? "" : $"it {Words.List(harms)}");
        }

        if (Asked == Simulated) yield break;
        yield return Asked < Simulated
            ? $"At {Percent(Asked)} of chunks, halts are too rare to separate procedures, so they are compared at "
                + $"{Percent(Simulated)}. At your share they differ far less, and restarts much slower than 10 s may "
                + "reverse the ranking."
            : $"Procedures are compared at {Percent(Simulated)} of chunks, as all may halt at {Percent(Asked)}.";
    }

    private static IReadOnlyList<string> Row(string label, ScenarioResult result, string set)
    {
        DivergenceArm arm = ArmOf(result, set);
        IntervalEstimate? mean = result.Find(WindowMetrics.Downtime.Name, set)?.Estimate;
        return
        [
            label, Counts(arm.RunsHalted), Counts(arm.Of(Role.Execution)!.Nodes),
            mean is null ? "" : Words.Pause(mean.Value, mean.Censoring)
                + (mean is { Low: { } low, High: { } high } ? $" ({Words.Time(low)} to {Words.Time(high)})" : ""),
        ];
    }

    private static string Impact(ScenarioResult result, string set) =>
        $"{Counts(ArmOf(result, set).Of(Role.Execution)!.Nodes)} execution nodes diverged and "
            + $"{HaltRisk.Runs(ArmOf(result, set).RunsHalted)} halted";

    private static string Counts(Frequency frequency) => Invariant($"{frequency.Events} of {frequency.Total}");

    private static DivergenceArm ArmOf(ScenarioResult result, string set) =>
        result.Divergence!.Arms.First(arm => Same(arm.Set, set));

    private static bool Same(string name, string other) => string.Equals(name, other, StringComparison.Ordinal);
}
