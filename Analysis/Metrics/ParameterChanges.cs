using FlowSim.HotStuff;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Finds when the parameters or rules of a consensus node change: live, with an image, or with a protocol
/// version. Those with which a node first starts are no change.</summary>
internal sealed class ParameterChanges(RunSpec spec)
{
    private readonly Parameters?[] lastStartParameters = new Parameters?[spec.Nodes.Count];
    private readonly int?[] agreed = new int?[spec.Nodes.Count];
    private readonly List<ConsensusRules> inactiveRules =
        [.. spec.RulesByImage.Where(rules => rules.Activation is not null)];
    private readonly NodeSettings settings = new(spec);
    private int? newestAgreed;

    public List<SimTime> Times { get; } = [];

    /// <summary>Takes a notice of a consensus node, and returns whether it is a change.</summary>
    public bool Heard(int node, Notice notice, SimTime at)
    {
        bool isChange = notice switch
        {
            Notice.Runs runs => StartsWithOthers(node, spec.ParametersOf(runs.Image)),
            Notice.ParametersAgreed now => Adopts(node, now.Number),
            Notice.Published published => inactiveRules.Count > 0 && Activates(published.Block),
            Notice.ConfigSet { Outcome: ConfigOutcome.Applied, Value: var value } =>
                value.IsCruiseControl && !settings.Has(node, value),
            Notice.ConfigSet { Outcome: ConfigOutcome.Undone } undone => undone.Value.IsCruiseControl,
            _ => false,
        };
        settings.On(node, notice, at);
        if (!isChange || at == SimTime.Zero) return false;
        Times.Add(at);
        return true;
    }

    private bool StartsWithOthers(int node, Parameters now)
    {
        Parameters before = lastStartParameters[node] ?? now;
        lastStartParameters[node] = now;
        return (before.Pacemaker, before.CruiseControl, before.Rules) != (now.Pacemaker, now.CruiseControl, now.Rules);
    }

    /// <summary>Whether a node is the first to report a set of parameters that governance agreed on. Nodes report the
    /// same set again after each restart.</summary>
    private bool Adopts(int node, int number)
    {
        bool isNew = agreed[node] != number && newestAgreed != number;
        agreed[node] = number;
        if (isNew) newestAgreed = number;
        return isNew;
    }

    /// <summary>Whether some rules first apply in a block. <c>In</c> returns the rules themselves once they are
    /// active.</summary>
    private bool Activates(Block block) =>
        inactiveRules.RemoveAll(rules => ReferenceEquals(rules.In(block.View, block), rules)) > 0;
}
