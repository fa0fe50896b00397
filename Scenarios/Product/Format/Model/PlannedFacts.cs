using FlowSim.Access;
using FlowSim.Faults;
using FlowSim.HotStuff;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Format;

/// <summary>
/// What can happen in a set's runs under any seed. The planner uses this to find keys that have no effect, so anything
/// that it cannot rule out counts as possible.
/// </summary>
/// <param name="scenario">The scenario with the set's overrides.</param>
/// <param name="spec">The run, with all candidates of its random selectors.</param>
/// <param name="study">The set's <c>upgrade-study</c> in real time; null without one, and with orderings.</param>
internal sealed class PlannedFacts(Scenario scenario, RunSpec spec, WrittenStudy? study)
{
    /// <summary>An offline leader delays the chain by this multiple of its downtime.</summary>
    private const int ChainDelayPerDowntime = 3;

    public Scenario Scenario => scenario;

    public RunSpec Spec => spec;

    public WrittenStudy? Study => study;

    /// <summary>The keys that the file writes for the set, by layer.</summary>
    public IEnumerable<YamlMapping> WrittenLayers { private get; init; } = [];

    public PlannedOperations Operations => field ??= new PlannedOperations(this);

    public bool HasRequests => spec.Pipeline?.Workload.HasRequests == true;

    public bool HasScripts => HasRequests && spec.Pipeline!.Workload.ScriptsPerMillion > 0;

    public bool HasLocalScripts =>
        HasScripts && AnyNode(pipeline => pipeline.Access.Scripts != ScriptExecution.ExecutionNodesOnly);

    public bool HasAccessStopControl => AnyNode(pipeline => pipeline.Access.StopControl);

    public bool HasClientTransactions =>
        HasRequests && spec.Pipeline!.Workload.ScriptsPerMillion < StudyFormat.OneInMillionths;

    public bool HasJoiners => scenario.Protocol?.Members.Any(entry => entry.Joins > 0) == true;

    public bool HasFaults =>
        spec.NodeFaults.Count > 0 || spec.LinkFaults.Count > 0 || spec.Liars.Count > 0 || spec.Outages is not null;

    public IEnumerable<ContractCall> Governance => (spec.Protocol?.Governance ?? []).Select(act => act.Call);

    /// <summary>Whether the run may reach an epoch's setup phase, with its DKG and root QC votes.</summary>
    public bool MayHaveDkg => spec.Protocol is { } protocol
        && (protocol.BeginsInFallback || protocol.BeginsCommitted || spec.Upgrade?.MaySpork == true
            || Governance.Any(call => call is ContractCall.Recover) || MaxViews >= protocol.StakingViewsOf(0));

    public bool MayEndEpoch => MaxViews >= spec.Epochs[0].FinalView.Value;

    /// <summary>An upper bound on the run's last view.</summary>
    private ulong MaxViews
    {
        get
        {
            if (spec.Stop.Time == SimTime.Never) return spec.Stop.View.Value;
            if (Operations.MayExtendRun) return ulong.MaxValue;
            SimDuration time = spec.Stop.Time - SimTime.Zero;
            if (study is not null && IsUneventful)
            {
                // A study keeps to the target view time, but its run continues until the chain has made up for the
                // waves.
                SimDuration longestDowntime = new(spec.Upgrade!.Operators.Downtime.Tail[^1]);
                time += (longestDowntime + spec.Upgrade.StartUpAt(ulong.MaxValue)).Times(ChainDelayPerDowntime);
                return (ulong)(time.TotalSeconds / spec.Epochs[0].TargetViewTimeSeconds);
            }

            if (spec.Stop.Open is not null) time += OpenEnd.LongestExtension;
            // A leader that has not seen the parent block arrive publishes at once, so allow for twice the view rate.
            long shortestViewNanoseconds = ParametersWith(image: null).Select(parameters => parameters.CruiseControl)
                .Min(config => config.Enabled
                    ? config.MinViewDuration.Nanoseconds / 2 : config.FallbackProposalDelay.Nanoseconds);
            bool isUnbounded = spec.Stop.Awaited is not null || shortestViewNanoseconds == 0 || spec.Liars.Count > 0;
            return isUnbounded ? ulong.MaxValue : (ulong)(time.Nanoseconds / shortestViewNanoseconds) + 1;
        }
    }

    /// <summary>Whether only the upgrade takes nodes offline, and no node is slower than the others.</summary>
    private bool IsUneventful => !HasFaults && spec.ImageProcessing is null && !spec.HasImageSwitches
        && spec.LiveChanges.Count == 0 && spec.Upgrade?.Operators is { Crashes: [], Restarts: null, Restores: null };

    private IEnumerable<Parameters> AllParameters =>
        spec.ImageParameters.Concat(spec.AgreedParameters).Append(spec.Parameters);

    /// <summary>The consensus parameters that the nodes with an image may use, also through governance or live changes.
    /// A null image means all nodes.</summary>
    public IEnumerable<Parameters> ParametersWith(int? image)
    {
        IEnumerable<Parameters> parameters =
            image is { } ownImage ? spec.AgreedParameters.Append(spec.ParametersOf(ownImage)) : AllParameters;
        return parameters.SelectMany(spec.WithLiveExtremes);
    }

    /// <summary>
    /// Whether a live change may alter the value that some node has from its flags or the protocol state.
    /// </summary>
    public bool DiffersFromFlags(LiveValue value)
    {
        if (value.IsThrottle)
            return AnyNode(pipeline => pipeline.Clusters.Throttle.With(value) != pipeline.Clusters.Throttle);
        if (!value.IsCruiseControl) return AnyNode(pipeline => pipeline.Sealing.RequiredApprovals != value.Value);
        return AllParameters.Any(parameters => parameters.CruiseControl.With(value) != parameters.CruiseControl);
    }

    /// <summary>Whether any node's pipeline settings may meet a test.</summary>
    public bool AnyNode(Func<PipelineSpec, bool> test) => spec.Pipeline?.HoldsForAnyNode(test) is true;

    public bool IsWritten(string path) => WrittenLayers.Any(keys => KeyPath.Values(keys, path).Any());

    public int CountOf(Role role) => spec.Nodes.Count(node => node.Role == role);

    public bool IncludesRole(NodeSet nodes, Role role) =>
        nodes.Members.ToArray().Any(node => spec.Nodes[node].Role == role);

    /// <summary>Whether a node of a role may start again. Joiners and all nodes of an upgrade count.</summary>
    public bool MayRestart(Role role) => spec.Upgrade is not null || HasJoiners
        || (spec.Outages is { } outages && IncludesRole(outages.Nodes, role))
        || spec.NodeFaults.Any(fault =>
            fault.Effect.IsDown && fault.During.Until != SimTime.Never && IncludesRole(fault.Nodes, role));
}
