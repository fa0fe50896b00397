using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The latency budget under one condition as stacked bars, which the report and the plot both draw.</summary>
/// <param name="KeyTitle">Says whose values the key has.</param>
internal sealed record StageChart(string Title, string Condition, IReadOnlyList<StageBar> Bars, string KeyTitle,
    IReadOnlyList<StageKey> Stages, IReadOnlyList<string> Notes)
{
    /// <summary>The legend's entry for each <see cref="StageKind"/>.</summary>
    public IReadOnlyList<string> Kinds { get; } =
        ["waiting", "consensus, with leaders' delays", "work and data transfer"];

    /// <inheritdoc cref="StageBudget.All(ScenarioResult, string)"/>
    public static StageChart[] All(ScenarioResult result, string? subject = null) =>
        [.. StageBudget.All(new ArmLabels(result).Labelled(), subject).Select(Of)];

    private static StageChart Of(StageBudget budget)
    {
        StageText[] differing = budget.Differing;
        string sets = string.Join(" → ", budget.Compared.Select(set => set.Set));
        string lacking = budget.Sets.All(set => set.LeftOut is 0) ? "No transaction is left out as unsealed."
            : "The means cover only sealed transactions, so a set that seals fewer can look faster.";
        return new StageChart(budget.Title, MetricFormatter.Heading(budget.Condition), [.. budget.Sets.Select(BarOf)],
            sets is "" ? "Stages" : $"Seconds in {sets}", [.. budget.Stages.Select(KeyOf)],
            [.. budget.Notes(budget.Sets.Count), lacking]);

        StageKey KeyOf(StageText stage) => new(stage.Label, stage.Kind, stage.End,
            string.Join(" → ", budget.Compared.Select(set => StageBudget.Seconds.Number(set.Means[stage.Index]))),
            differing.Contains(stage));

        StageBar BarOf(SampleBudget set) => new(budget.NameOf(set),
            set.Runs == 0 ? [] : [.. budget.Stages.Select(stage => set.Means[stage.Index])],
            StageBudget.Total(set).Text
                + (set is { Runs: > 0, LeftOut: > 0 and var share } ? $", {Notation.Rate.Text(share)} not sealed" : "")
                + (budget.RemarkOn(set) is { Length: > 0 } remark ? $"; {remark}" : ""),
            set.LeftOut ?? 0);
    }
}

/// <param name="Seconds">The mean of each stage; empty if the set has no budget.</param>
/// <param name="Text">The total, and the share of transactions that it lacks.</param>
/// <param name="Unsealed">That share.</param>
internal sealed record StageBar(string Set, IReadOnlyList<double> Seconds, string Text, double Unsealed);

/// <param name="Differs">Whether it is among those in which the compared sets differ most.</param>
internal sealed record StageKey(string Label, StageKind Kind, string End, string Values, bool Differs);
