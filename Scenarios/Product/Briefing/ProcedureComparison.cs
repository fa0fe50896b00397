using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report.Page;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Briefing;

/// <summary>What the studies of a brief say about procedures. Shares of chunks are in millionths.</summary>
/// <param name="Asked">The share of chunks that the user's release changes.</param>
/// <param name="Simulated">The share at which the procedures are ranked.</param>
/// <param name="Timings">The compared timings, the baseline first.</param>
/// <param name="Timed">The result of <see cref="ProcedureStudy.Timings"/>.</param>
internal sealed record ProcedureComparison(
    long Asked, long Simulated, IReadOnlyList<VerifierTiming> Timings, ScenarioResult Timed)
{
    public const string Question = "Why this procedure?";

    /// <summary>The result of <see cref="ProcedureStudy.Precautions"/>; null until the best timing is known.</summary>
    public ScenarioResult? Precautions { get; init; }

    /// <summary>The first in the study's ranking.</summary>
    public VerifierTiming Best =>
        Timings.First(one => Timed.Decision is not { } decision || Same(one.Name, decision.Ranking[0].Set));

    /// <summary>The comparison for the runbook.</summary>
    public SheetPart Part => new(Question, string.Join(' ', Verdict()))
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
            ("Staging, restores and joins", $"In a stress test, {Harm(stressed, ProcedureStudy.Careful)} with this "
                + $"plan. With the version staged {Words.Time(ProcedureStudy.StagedFor)} before the height, "
                + $"{Harm(stressed, ProcedureStudy.Staged)}. With restores and joins, "
                + $"{Harm(stressed, ProcedureStudy.Restoring)}. Each node restarted, and in the last case was "
                + $"restored, every {Words.Time(ProcedureStudy.Stress)} on average. Real rates are far lower."),
        ],
        IsSimulated = true,
    };

    /// <summary>For instance <c>0.01 %</c>.</summary>
    public static string Percent(long share) => Invariant($"{share / 10_000m:0.####} %");

    /// <summary>The probability of a halt at another share of chunks, if each chunk is affected independently.
    /// </summary>
    /// <param name="probability">The probability at the simulated share.</param>
    /// <param name="simulated">That share, below 100%.</param>
    /// <param name="asked">The other share.</param>
    public static double Scaled(double probability, long simulated, long asked) => asked == 0 ? 0
        : 1 - Math.Pow(1 - probability, Math.Log(1 - asked / (double)StudyFormat.Everything)
            / Math.Log(1 - simulated / (double)StudyFormat.Everything));

    /// <summary>Whether the best procedure can halt the network, at the user's share of chunks.</summary>
    /// <param name="planned">The runs of the plan on the whole node list, at that share. They have the last word if
    /// they halt significantly more often, as the reduced network then lacks a cause.</param>
    public string HaltRisk(Outcome planned)
    {
        DivergenceArm arm = ArmOf(Timed, Best.Name);
        Estimate rate = arm.RunsHalted.Rate!;
        (double low, double high) = (Scaled(rate.Low, Simulated, Asked), Scaled(rate.High, Simulated, Asked));
        string condition = $"If the release changes {Percent(Asked)} of chunks and all operators follow the plan,";
        if (planned.Halts is { Rate: { } own } whole && own.Low > high)
        {
            return $"Yes. {condition} it halts in {Share(own.Value)} of upgrades (95 % CI: {Share(own.Low)} to "
                + Invariant($"{Share(own.High)}; {whole.Events} of {Words.Count(whole.Total, "run")}).");
        }

        if (Asked == 0) return "Not from the upgrade itself, if the release changes no chunk and has no bug.";
        string runs = Invariant($"{arm.RunsHalted.Events} of {Words.Count(arm.RunsHalted.Total, "run")}");
        string source = Asked == Simulated ? runs : $"scaled from {runs} at {Percent(Simulated)}";
        string risk = rate.Value switch
        {
            0 => $"at most {Share(high)} of upgrades (95 % bound; {source})",
            1 => $"at least {Share(low)} of upgrades (95 % bound; {source})",
            _ => $"about {Share(Scaled(rate.Value, Simulated, Asked))} of upgrades (95 % CI: {Share(low)} to "
                + $"{Share(high)}; {source})",
        };
        return $"It can. {condition} sealing halts in {risk}." + (arm.MeanOutage is { } outage
            ? $" The outage then lasts {Words.Pause(outage.Value, outage.Bound)}, with an assumed diagnosis of "
                + $"{Words.Time(ProcedureStudy.Diagnosis)}."
            : "") + " A bug or a mistake adds to this risk.";
    }

    private IEnumerable<string> Verdict()
    {
        if (Timed.Decision is { } decision)
        {
            string[] open = [.. Timings.Where(one => one != Best && !decision.Beats(Best.Name, one.Name))
                .Select(one => one.Text)];
            yield return $"Restarting verification nodes {Best.Text} lost the least time"
                + (open.Length == 0 ? "."
                    : $", but {Words.Count(Timed.Seeds, "seed")} do not show that it beats restarting them "
                        + $"{string.Join(", or ", open)}.");
        }

        if (Asked != Simulated)
        {
            yield return $"At {Percent(Asked)} of chunks, halts are too {(Asked < Simulated ? "rare" : "frequent")} "
                + $"to separate procedures, so they are compared at {Percent(Simulated)}.";
        }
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

    private static string Harm(ScenarioResult result, string set) =>
        $"{Counts(ArmOf(result, set).Of(Role.Execution)!.Nodes)} execution nodes diverged and "
            + $"{Counts(ArmOf(result, set).RunsHalted)} runs halted";

    private static string Counts(Frequency frequency) => Invariant($"{frequency.Events} of {frequency.Total}");

    /// <summary>Two significant digits below 10 %, so that a small risk does not read as none.</summary>
    private static string Share(double share) => share is > 0 and < 0.0995
        ? $"{(100 * share).ToString(Invariant($"F{-(int)Math.Floor(Math.Log10(100 * share)) + 1}"),
            CultureInfo.InvariantCulture)} %"
        : Invariant($"{100 * share:0} %");

    private static DivergenceArm ArmOf(ScenarioResult result, string set) =>
        result.Divergence!.Arms.First(arm => Same(arm.Set, set));

    private static bool Same(string name, string other) => string.Equals(name, other, StringComparison.Ordinal);
}
