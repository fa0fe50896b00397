using System.Text.Json.Serialization;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>The seeds under which a rare cause is due in the window, and all others.</summary>
public enum Stratum
{
    WithCause,

    WithoutCause,
}

/// <summary>What a run can have by the end of the window.</summary>
public enum RiskOutcome
{
    /// <summary>Any node diverged, for whatever reason.</summary>
    Divergence,

    /// <summary>A divergence belongs to a case of the cause's kind and role.</summary>
    AttributedDivergence,

    IncorrectSeal,

    Halt,
}

/// <summary>The risk per upgrade from one rare cause, from seeds that are stratified on it.</summary>
/// <param name="Event">A restore or a restart.</param>
/// <param name="Role">The role of the node that has it.</param>
/// <param name="Probability">The probability that at least one is due in the period. It is calculated, not estimated.
/// </param>
/// <param name="FromSeconds">The start of the period.</param>
/// <param name="UntilSeconds">Its end.</param>
/// <param name="Risks">By strategy, stratum and outcome. A stratum without a run has none.</param>
public sealed record RareCauseResult(CaseKind Event, Role Role, double Probability, double FromSeconds,
    double UntilSeconds, IReadOnlyList<StratumRisk> Risks)
{
    /// <summary>Whether the cause can make a node diverge outside the period too, so that risks are lower bounds.
    /// </summary>
    public bool IsTruncated { get; init; }

    /// <summary>The unweighted result of each stratum that has runs, and of seeds from the command line.</summary>
    [JsonIgnore]
    internal IReadOnlyList<StratumSample> Samples { get; init; } = [];

    /// <summary>A risk; null if its stratum has no run.</summary>
    public StratumRisk? Find(string strategy, Stratum stratum, RiskOutcome outcome) =>
        Risks.FirstOrDefault(one => (one.Strategy, one.Stratum, one.Outcome) == (strategy, stratum, outcome));

    /// <summary>Weights the strata.</summary>
    /// <param name="kind">The event.</param>
    /// <param name="role">Its role.</param>
    /// <param name="probability">Its probability.</param>
    /// <param name="samples">At least one.</param>
    public static RareCauseResult Of(CaseKind kind, Role role, double probability, IReadOnlyList<StratumSample> samples)
    {
        DivergenceWindow window = samples[0].Result.Window;
        RareCauseResult result = new(
            kind, role, probability, window.From.TotalSeconds, window.LastEntry.TotalSeconds, [])
        { Samples = samples };
        return result with
        {
            Risks =
            [
                .. from sample in samples
                   where sample.Stratum is not null
                   from arm in sample.Result.Arms
                   from outcome in Enum.GetValues<RiskOutcome>()
                   select result.RiskOf(sample.Stratum!.Value, arm, outcome),
            ],
        };
    }

    /// <summary>The run that shows most of the cause: one that diverged by it, or else one that it exposed.
    /// </summary>
    public RunKey? ExampleRun() => Samples.Where(sample => sample.Stratum == Stratum.WithCause)
        .SelectMany(sample => sample.Result.Arms).SelectMany(arm => arm.Cases)
        .OrderByDescending(IsAttributed).ThenByDescending(one => one.DivergedInWindow)
        .ThenByDescending(one => IsCause(one) && one.Case.Exposure is not null).ThenByDescending(IsCause)
        .FirstOrDefault()?.Run;

    /// <summary>The seeds that were screened for the cause, but in which it has no counted case under any strategy.
    /// </summary>
    internal int SeedsWithoutCase() => Samples.Where(sample => sample.Stratum == Stratum.WithCause).Sum(sample =>
        sample.Runs.Select(run => run.Seed).Except(sample.Result.Arms.SelectMany(arm => arm.Cases).Where(IsCause)
            .Select(one => one.Run.Seed)).Count());

    private bool IsCause(WindowedCase one) => one.IsCounted && one.Case.Kind == Event && one.Case.Role == Role;

    internal double WeightOf(Stratum stratum) => stratum == Stratum.WithCause ? Probability : 1 - Probability;

    internal bool IsAttributed(WindowedCase one) =>
        one.DivergedInWindow && one.Case.Kind == Event && one.Case.Role == Role;

    /// <remarks>Runs are independent within a stratum and its weight is known, so the Clopper-Pearson interval times
    /// the weight is exact. The outcome of a forked run is unknown, and each end assumes the worst of it.</remarks>
    private StratumRisk RiskOf(Stratum stratum, DivergenceArm arm, RiskOutcome outcome)
    {
        int events = outcome switch
        {
            RiskOutcome.Divergence => arm.RunsWithDivergence.Events,
            RiskOutcome.AttributedDivergence => arm.Cases.Where(IsAttributed).DistinctBy(one => one.Run).Count(),
            RiskOutcome.IncorrectSeal => arm.RunsWithWrongSeal.Events,
            RiskOutcome.Halt => arm.RunsHalted.Events,
            _ => throw new ArgumentOutOfRangeException(nameof(outcome)),
        };
        (int runs, double weight) = (arm.Runs + arm.ForkedRuns, WeightOf(stratum));
        Estimate share = Proportion.Exact(events, runs);
        return new StratumRisk(arm.Name, arm.Set, stratum, outcome, events, runs, weight,
            new IntervalEstimate(weight * share.Value, Statistic.Share, runs)
            {
                Low = weight * share.Low,
                High = weight * Proportion.Exact(events + arm.ForkedRuns, runs).High,
                Level = Estimate.Confidence,
            });
    }
}

/// <summary>The probability that an upgrade is in a stratum and has an outcome.</summary>
/// <param name="Strategy">What reports call the strategy.</param>
/// <param name="Set">Its set in commands and CSV files.</param>
/// <param name="Stratum">The stratum.</param>
/// <param name="Outcome">The outcome.</param>
/// <param name="Events">Runs of the stratum that have the outcome.</param>
/// <param name="Runs">Runs of the stratum.</param>
/// <param name="Weight">The probability of the stratum.</param>
/// <param name="Risk">The weight times the share of runs, with its 95% confidence interval.</param>
public sealed record StratumRisk(string Strategy, string Set, Stratum Stratum, RiskOutcome Outcome, int Events,
    int Runs, double Weight, IntervalEstimate Risk);

/// <summary>The runs of one stratum. Their rates are conditional on it, and are not those of all upgrades.</summary>
/// <param name="Stratum">The stratum; null for seeds that were not screened.</param>
/// <param name="Result">Their cases, halts and other failures.</param>
/// <param name="Runs">The runs.</param>
public sealed record StratumSample(
    Stratum? Stratum, [property: JsonIgnore] DivergenceResult Result, IReadOnlyList<RunKey> Runs);
