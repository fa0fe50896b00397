using FlowSim.HotStuff;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Finds when the parameters or rules of a consensus node change: live, with an image, or with a protocol
/// version. The parameters of a node's first start do not count as a change.</summary>
internal sealed class ParameterChanges(RunSpec spec)
{
    private readonly Parameters?[] lastStartParameters = new Parameters?[spec.Nodes.Count];
    private readonly int?[] agreedNumberByNode = new int?[spec.Nodes.Count];
    private readonly List<ConsensusRules> inactiveRules =
        [.. spec.RulesByImage.Where(rules => rules.Activation is not null)];
    private readonly NodeSettings settings = new(spec);
    private int? newestAgreedNumber;

    public List<SimTime> Times { get; } = [];

    /// <summary>Takes a notice of a consensus node, and returns whether it is a change.</summary>
    public bool RecordIfChange(int node, Notice notice, SimTime at)
    {
        bool isChange = notice switch
        {
            Notice.Runs runs => StartsWithOtherParameters(node, spec.ParametersOf(runs.Image)),
            Notice.ParametersAgreed agreement => AdoptsNewAgreement(node, agreement.Number),
            Notice.Published published => inactiveRules.Count > 0 && ActivatesRules(published.Block),
            Notice.ConfigSet { Outcome: ConfigOutcome.Applied, Value: var value } =>
                value.IsCruiseControl && !settings.IsInEffect(node, value),
            Notice.ConfigSet { Outcome: ConfigOutcome.Undone } undone => undone.Value.IsCruiseControl,
            _ => false,
        };
        settings.On(node, notice, at);
        if (!isChange || at == SimTime.Zero) return false;
        Times.Add(at);
        return true;
    }

    private bool StartsWithOtherParameters(int node, Parameters current)
    {
        Parameters before = lastStartParameters[node] ?? current;
        lastStartParameters[node] = current;
        return (before.Pacemaker, before.CruiseControl, before.Rules) != (current.Pacemaker, current.CruiseControl,
            current.Rules);
    }

    /// <summary>Whether a node is the first to report a set of parameters that governance agreed on. Nodes report the
    /// same set again after each restart.</summary>
    private bool AdoptsNewAgreement(int node, int number)
    {
        bool isNew = agreedNumberByNode[node] != number && newestAgreedNumber != number;
        agreedNumberByNode[node] = number;
        if (isNew) newestAgreedNumber = number;
        return isNew;
    }

    /// <summary>Whether some rules first apply in a block. <c>In</c> returns the rules themselves once they are
    /// active.</summary>
    private bool ActivatesRules(Block block) =>
        inactiveRules.RemoveAll(rules => ReferenceEquals(rules.InForceAt(block.View, block), rules)) > 0;
}
