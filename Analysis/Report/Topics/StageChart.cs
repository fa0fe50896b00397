using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The mean time to seal under one condition, split into stages, as a stacked bar per set. The HTML report and
/// the plot both draw it.</summary>
/// <param name="KeyTitle">The heading of the list of stages, which names the sets whose values it has.</param>
internal sealed record StageChart(string Title, string Condition, IReadOnlyList<StageBar> Bars, string KeyTitle,
    IReadOnlyList<StageKey> Stages, IReadOnlyList<string> Notes)
{
    /// <summary>The legend's entry for each <see cref="StageKind"/>.</summary>
    public IReadOnlyList<string> Kinds { get; } =
        ["waiting", "consensus, with leaders' delays", "work and data transfer"];

    /// <summary>A chart for each condition under which transactions were sealed.</summary>
    /// <param name="subject">The set to compare with the baseline; null for the one in the conclusion.</param>
    public static StageChart[] All(ScenarioResult result, string? subject = null) =>
        [.. StageBudget.All(new ArmLabels(result).Labelled(), subject).Select(Of)];

    private static StageChart Of(StageBudget budget)
    {
        StageText[] differing = budget.Differing;
        string sets = string.Join(" → ", budget.Compared.Select(set => set.Set));
        string unsealedNote = budget.Sets.All(set => set.LeftOut is 0) ? "No transaction is left out as unsealed."
            : "The means cover only sealed transactions, so a set that seals fewer can look faster.";
        return new StageChart(budget.Title, MetricFormatter.Heading(budget.Condition), [.. budget.Sets.Select(BarOf)],
            sets is "" ? "Stages" : $"Seconds in {sets}", [.. budget.Stages.Select(KeyOf)],
            [.. budget.Notes(budget.Sets.Count), unsealedNote]);

        StageKey KeyOf(StageText stage) => new(stage.Label, stage.Kind, stage.End,
            string.Join(" → ",
                budget.Compared.Select(set => StageBudget.Seconds.Number(set.StageMeanSeconds[stage.Index]))),
            differing.Contains(stage));

        StageBar BarOf(SampleBudget set)
        {
            double[] seconds =
                set.Runs == 0 ? [] : [.. budget.Stages.Select(stage => set.StageMeanSeconds[stage.Index])];
            double unsealed = set.LeftOut ?? 0;
            string text = StageBudget.Total(set).Text;
            if (set.Runs > 0 && unsealed > 0) text += $", {Notation.Rate.Text(unsealed)} not sealed";
            if (budget.RemarkOn(set) is { Length: > 0 } remark) text += $"; {remark}";
            return new(budget.NameOf(set), seconds, text, unsealed);
        }
    }
}

/// <summary>One set's bar.</summary>
/// <param name="Seconds">The mean of each stage; empty if the set has no values.</param>
/// <param name="Text">The total, with any unsealed share and symptoms.</param>
/// <param name="Unsealed">The share of transactions that were not sealed.</param>
internal sealed record StageBar(string Set, IReadOnlyList<double> Seconds, string Text, double Unsealed);

/// <summary>One entry in the list of stages.</summary>
/// <param name="End">Describes the event that ends the stage.</param>
/// <param name="Differs">Whether it is among those in which the compared sets differ most.</param>
internal sealed record StageKey(string Label, StageKind Kind, string End, string Values, bool Differs);
