using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report.Html;

/// <summary>
/// The data for one slider per condition probability. Expected downtime is linear in the probabilities, so the script
/// reweights the arms' means.
/// </summary>
/// <param name="Chances">The configured probabilities, base case first.</param>
/// <param name="Contests">The groups of arms among which the report names a leader.</param>
/// <param name="BreakEvens">The break-even values at the configured probabilities, as sentences.</param>
internal sealed record ChanceSliders(IReadOnlyList<ConditionChance> Chances, IReadOnlyList<WeightedArm> Arms,
    IReadOnlyList<DowntimeRanking> Contests, IReadOnlyList<string> BreakEvens) : Chart
{
    /// <summary>Builds the sliders; null without condition probabilities.</summary>
    public static ChanceSliders? Of(ScenarioResult study)
    {
        ScenarioResult result = new ArmLabels(study, marksNotInFlowGo: true).Labelled();
        if (result.Downtime is not { } downtimes) return null;
        IEnumerable<WeightedArm> arms = downtimes.Arms.Select(arm => new WeightedArm(arm.Set, arm.MeanSeconds,
            IsCensored: arm.Censoring is not CensoringKind.None,
            SymptomLabel.Format(result.AvoidableSymptomsOf(arm.Set))));
        return new(downtimes.Chances, [.. arms], downtimes.Rankings,
            [.. new DowntimeText(result).BreakEvens().Select(entry => entry.Text)]);
    }
}

/// <summary>An arm's downtimes, which the sliders reweight.</summary>
/// <param name="Seconds">The arm's mean downtime per condition.</param>
/// <param name="IsCensored">Whether any mean is a lower bound.</param>
/// <param name="Symptoms">The arm's symptoms that some rival avoids, in words; empty for none.</param>
internal sealed record WeightedArm(string Label, IReadOnlyList<double> Seconds, bool IsCensored, string Symptoms);
