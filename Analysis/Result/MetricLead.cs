using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>The set that leads in one deciding metric under one condition.</summary>
/// <param name="Rivals">Its comparisons with the other eligible sets, the best of them first.</param>
/// <param name="RuledOut">Its comparisons with the sets that cannot lead.</param>
internal sealed record MetricLead(
    string Metric, string Condition, string Set, IReadOnlyList<Contrast> Rivals, IReadOnlyList<Contrast> RuledOut)
{
    public IEnumerable<Contrast> AllContrasts => Rivals.Concat(RuledOut);

    public IEnumerable<Contrast> Wins => AllContrasts.Where(IsWin);

    /// <summary>The comparisons with the eligible sets that it does not beat.</summary>
    public IEnumerable<Contrast> Ties => Rivals.Where(contrast => !IsWin(contrast));

    /// <summary>Chooses the leader; null if no two sets are compared. Among the unbeaten sets it prefers one that beats
    /// the baseline, and then one that beats any eligible set, so that a noisy estimate cannot hide a
    /// verdict.</summary>
    /// <param name="eligible">The sets that may lead, the best estimate first.</param>
    /// <param name="compare">Compares a set with another; null if the metric does not compare them.</param>
    public static MetricLead? Of(
        string[] eligible, string[] ruledOut, string baseline, Func<string, string, Contrast?> compare)
    {
        string[] allSets = [.. eligible, .. ruledOut];
        IEnumerable<string> compared =
            eligible.Where(set => Versus(set, allSets).Any(contrast => contrast.SetValue is not null));
        IEnumerable<string> beatingBaseline = compared.Where(set => Versus(set, [baseline]).Any(IsWin));
        IEnumerable<string> beatingAny = compared.Where(set => Versus(set, eligible).Any(IsWin));
        string? leader = beatingBaseline.Concat(beatingAny).Concat(compared).FirstOrDefault(IsUnbeaten)
            ?? compared.FirstOrDefault();
        if (leader is null) return null;
        Contrast[] rivals = [.. Versus(leader, eligible)], versusRuledOut = [.. Versus(leader, ruledOut)];
        Contrast first = rivals.Concat(versusRuledOut).First();
        return new(first.Metric, first.Condition, leader, rivals, versusRuledOut);

        bool IsUnbeaten(string set) => !Versus(set, eligible).Any(contrast => IsWin(contrast.Reversed));

        IEnumerable<Contrast> Versus(string set, string[] others) =>
            others.Where(other => other != set).Select(other => compare(set, other))
                .OfType<Contrast>();
    }

    private static bool IsWin(Contrast contrast) =>
        contrast.Verdict is VerdictKind.Better || contrast.IsBetterAtWorst is true;
}
