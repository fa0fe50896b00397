using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>The set that leads in one deciding metric under one condition.</summary>
/// <param name="Rivals">Its comparisons with the other eligible sets, the best of them first.</param>
/// <param name="RuledOut">Its comparisons with the sets that cannot lead.</param>
internal sealed record MetricLead(
    string Metric, string Condition, string Set, IReadOnlyList<Contrast> Rivals, IReadOnlyList<Contrast> RuledOut)
{
    public IEnumerable<Contrast> All => Rivals.Concat(RuledOut);

    public IEnumerable<Contrast> Wins => All.Where(IsWin);

    /// <summary>The comparisons with the eligible sets that it does not beat.</summary>
    public IEnumerable<Contrast> Ties => Rivals.Where(contrast => !IsWin(contrast));

    /// <summary>Chooses the leader; null if no two sets are compared. Among the unbeaten sets it prefers one that beats
    /// the baseline, and then one that beats any eligible set, so that a noisy estimate cannot hide a
    /// verdict.</summary>
    /// <param name="eligible">The sets that may lead, the best estimate first.</param>
    /// <param name="between">Compares a set with another; null if the metric does not compare them.</param>
    public static MetricLead? Of(
        string[] eligible, string[] ruledOut, string baseline, Func<string, string, Contrast?> between)
    {
        string[] all = [.. eligible, .. ruledOut];
        IEnumerable<string> compared =
            eligible.Where(set => Versus(set, all).Any(contrast => contrast.SetValue is not null));
        IEnumerable<string> beatingBaseline = compared.Where(set => Versus(set, [baseline]).Any(IsWin));
        IEnumerable<string> beatingAny = compared.Where(set => Versus(set, eligible).Any(IsWin));
        string? leader = beatingBaseline.Concat(beatingAny).Concat(compared).FirstOrDefault(IsUnbeaten)
            ?? compared.FirstOrDefault();
        if (leader is null) return null;
        Contrast[] rivals = [.. Versus(leader, eligible)], others = [.. Versus(leader, ruledOut)];
        Contrast first = rivals.Concat(others).First();
        return new(first.Metric, first.Condition, leader, rivals, others);

        bool IsUnbeaten(string set) => !Versus(set, eligible).Any(contrast => IsWin(contrast.Reversed));

        IEnumerable<Contrast> Versus(string set, string[] some) =>
            some.Where(other => other != set).Select(other => between(set, other))
                .OfType<Contrast>();
    }

    private static bool IsWin(Contrast contrast) =>
        contrast.Verdict is VerdictKind.Better || contrast.IsBetterAtWorst is true;
}
