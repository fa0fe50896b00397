using FlowSim.Analysis.Measures;
using FlowSim.HotStuff;
using FlowSim.Oracles;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>
/// Records what the controller chart needs beyond the metrics: PID terms, settings and offline nodes.
/// </summary>
internal sealed class ControllerRecorder
{
    private readonly CheckedNodes checkedNodes;
    private readonly ViewWindow window;
    private readonly CruiseControlConfig[] configs;
    private readonly NodeSettings nodeSettings;
    private readonly bool[] isOffline;

    /// <summary>Whether a user's rule replaces each node's PID controller.</summary>
    private readonly bool[] hasUserRule;
    private readonly List<ControllerSetting> settingChanges = [];
    private int offlineCount;
    private ulong newestView;

    public ControllerRecorder(CheckedNodes checkedNodes, ObservedCommittee committee, ViewWindow window)
    {
        (this.checkedNodes, this.window, newestView) = (checkedNodes, window, committee.FirstView);
        configs = new CruiseControlConfig[committee.Population];
        nodeSettings = new NodeSettings(checkedNodes.Spec);
        isOffline = new bool[committee.Population];
        hasUserRule = new bool[committee.Population];
        for (int node = 0; node < configs.Length; node++)
        {
            // A rule with an activation applies only later.
            hasUserRule[node] =
                checkedNodes.ParametersOf(new NodeId(node)).Rules is { Controller: not null, Activation: null };
            configs[node] = checkedNodes.ParametersOf(new NodeId(node)).CruiseControl;
            // A node that is down from the start never reports a stop.
            SetOffline(node, committee.Contains(node) && checkedNodes.Spec.NodeFaults.Any(fault =>
                fault.Effect.IsDown && fault.During.Contains(SimTime.Zero) && fault.Nodes.Contains(node)));
        }
    }

    public IReadOnlyList<ControllerSetting> Settings => [.. settingChanges];

    /// <summary>Adds the PID terms of a node's observation. Images may have their own gains.</summary>
    public void AddObservation(int node, ref ViewSlot slot, in ControllerObservation observation)
    {
        CruiseControlConfig config = configs[node];
        hasUserRule[node] = double.IsNaN(observation.ProportionalSeconds); // A user's rule has no PID terms.
        slot.PTermSum += config.Kp * observation.ProportionalSeconds;
        slot.ITermSum += config.Ki * observation.IntegralSeconds;
        slot.DTermSum += config.Kd * observation.DerivativeSeconds;
        Windup.RecordIntegral(ref slot, observation.IntegralSeconds, config);
    }

    public void OnEntered(Notice.EnteredView entry)
    {
        if (entry.ByTc) window.At(entry.View.Value - 1).EndedByTc = true;
        if (entry.View.Value <= newestView) return;
        newestView = entry.View.Value;
        window.At(newestView).OfflineNodes = offlineCount;
    }

    /// <summary>Counts a node's first timeout in a view.</summary>
    public void OnTimedOut(Message.Timeout timeout)
    {
        if (timeout.Tick == 0) window.At(timeout.View.Value).Timeouts++;
    }

    /// <summary>Records the leader's controller settings when it publishes a block, if they changed.</summary>
    public void OnPublished(int leader, View view)
    {
        ControllerSetting? last = settingChanges.Count == 0 ? null : settingChanges[^1];
        if (view.Value <= last?.View || checkedNodes.Epochs.Find(view) is not { } epoch) return;
        CruiseControlConfig config = configs[leader];
        ControllerSetting setting = new(view.Value, epoch.Timing.TargetViewTimeSeconds,
            config.MinViewDuration.TotalSeconds, config.MaxViewDuration.TotalSeconds,
            config.Kp, config.Ki, config.Kd, config.Enabled)
        { IsOwnRule = hasUserRule[leader] };
        bool hasChanged = last is null || setting != last with { View = setting.View };
        if (hasChanged) settingChanges.Add(setting);
    }

    /// <summary>Handles a node's start, stop, or change of settings.</summary>
    public void OnNodeChange(int node, Notice notice, SimTime at)
    {
        if (notice is Notice.Started or Notice.Stopped) SetOffline(node, notice is Notice.Stopped);
        nodeSettings.On(node, notice, at);
        configs[node] = nodeSettings.CruiseControlOf(node);
    }

    private void SetOffline(int node, bool isOfflineNow)
    {
        if (isOffline[node] == isOfflineNow) return;
        isOffline[node] = isOfflineNow;
        offlineCount += isOfflineNow ? 1 : -1;
        ref ViewSlot slot = ref window.At(newestView);
        slot.OfflineNodes = Math.Max(slot.OfflineNodes, offlineCount);
    }
}
