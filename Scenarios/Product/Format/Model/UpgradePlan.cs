using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.Format;

/// <summary>
/// An upgrade plan for one strategy, from which studies and <c>flowsim brief</c> generate scenario YAML.
/// </summary>
/// <param name="Strategy">The strategy's name in scenarios.</param>
internal sealed record UpgradePlan(string Strategy)
{
    /// <summary>The YAML keys of <c>strategy</c> other than its name.</summary>
    public YamlMapping StrategyOptions { get; init; } = Mapping();

    public IReadOnlyList<YamlNode> Governance { get; init; } = [];

    /// <summary>
    /// Whether the new version activates without governance, so that outdated nodes stop and must be given the new
    /// image.
    /// </summary>
    public bool ActivatesItself { get; init; }

    /// <summary>The old images' YAML keys, other than name and version.</summary>
    public YamlMapping OldImageKeys { get; init; } = Mapping();

    /// <summary>The new images' YAML keys, other than name and version.</summary>
    public YamlMapping NewImageKeys { get; init; } = Mapping();

    /// <summary>The time from which nodes that stop as outdated get the new image.</summary>
    public SimDuration ReleaseAt { get; init; }

    /// <summary>
    /// Whether divergence is measured against the network's own results, because the plan does not say which image's
    /// results are correct.
    /// </summary>
    public bool UsesNetworkReference { get; init; }

    public IReadOnlyList<PlannedRollout> Rollouts { get; init; } = [];

    /// <summary>The keys of <c>drain</c>; null for none.</summary>
    public YamlMapping? Drain { get; init; }

    private YamlMapping ExtraKeys { get; init; } = Mapping();

    public static YamlMapping SelectorOfNames(IEnumerable<string> nodes) =>
        Mapping(("nodes", List(nodes.Select(Quoted))));

    /// <summary>The plan with a further key of <c>upgrade</c>.</summary>
    public UpgradePlan With(string key, object? value) => this with { ExtraKeys = ExtraKeys.With(key, value) };

    /// <summary>The plan with a bug in the new images, which affects a share of chunks.</summary>
    public UpgradePlan WithBug(string name, double share, params IReadOnlyList<(string, object?)> keys) => this with
    {
        NewImageKeys = NewImageKeys.With("bugs", List(Mapping([("name", name), ("chance", share), .. keys]))),
    };

    /// <summary>An entry of <c>images</c>.</summary>
    public YamlMapping Image(string name, string version, bool isNew) =>
        Mapping(("name", name), ("version", version)).With(isNew ? NewImageKeys : OldImageKeys);

    /// <summary>The <c>upgrade</c> section's YAML, given the images and the released one's name.</summary>
    public YamlMapping ToYaml(IEnumerable<YamlNode> images, string released, Func<SimDuration, string> formatTime)
    {
        bool stopsOutdatedNodes = Governance.Count > 0 || ActivatesItself;
        YamlMapping upgrade = Mapping(
            ("strategy", Mapping(("name", Strategy)).With(StrategyOptions)),
            ("images", images),
            ("releases", stopsOutdatedNodes ? List(Mapping(("image", released), ("at", formatTime(ReleaseAt)))) : null),
            ("reference", UsesNetworkReference ? "network" : null),
            ("rollouts", Rollouts.Select(rollout => rollout.ToYaml(formatTime))));
        return upgrade.With(ExtraKeys).With("drain", Drain);
    }
}

/// <summary>An entry of <c>rollouts</c>. Shares are in millionths.</summary>
/// <param name="Image">The image's name.</param>
/// <param name="Nodes">A node selector.</param>
/// <param name="From">When it begins.</param>
/// <param name="Window">The period over which a wave's nodes restart; null if the image is only staged.</param>
/// <param name="MaxOffline">The share of a role's weight that may be offline; null for no limit.</param>
/// <param name="MissedWaveChance">The probability that a node misses its wave.</param>
/// <param name="WaveTime">The minimum duration of a wave; null for none.</param>
internal sealed record PlannedRollout(string Image, YamlMapping Nodes, SimDuration From, SimDuration? Window,
    long? MaxOffline = null, long MissedWaveChance = 0, SimDuration? WaveTime = null)
{
    /// <summary>The waves; empty for one unlisted wave with all nodes.</summary>
    public IReadOnlyList<Wave> Waves { get; init; } = [];

    /// <summary>A height that must be finalized before the rollout starts; null for none.</summary>
    public long? NotBeforeHeight { get; init; }

    /// <summary>Whether the first wave also waits until the previous rollout has finished.</summary>
    public bool AwaitsPrevious { get; init; }

    /// <summary>The name of the user's procedure that carries it out; null for none.</summary>
    public string? Procedure { get; init; }

    /// <summary>The check after each wave; null for none.</summary>
    public RolloutGate? Gate { get; init; }

    /// <summary>Whether a restarted node counts as back only once it has caught up.</summary>
    public bool WaitsForCatchUp { get; init; }

    /// <summary>Whether each node's window is longer by its own draw of the swap delay.</summary>
    public bool AddsSwapDelay { get; init; }

    /// <summary>The value of <c>wait-for</c>; null if it is <c>started</c>, and that is the default too.</summary>
    private string? WaitFor
    {
        get
        {
            if (WaitsForCatchUp) return RolloutFormat.CaughtUp;
            return RolloutFormat.ImpliesCatchUp(MaxOffline is not null, Gate) ? RolloutFormat.Started : null;
        }
    }

    /// <summary>The entry's YAML, which omits the keys with a null value.</summary>
    public YamlMapping ToYaml(Func<SimDuration, string> formatTime)
    {
        string? Time(SimDuration? length) => length is { } knownLength ? formatTime(knownLength) : null;
        string? Share(long? share) => share is { } knownShare ? Scalars.Percent.TextOf(knownShare) : null;
        YamlMapping WaveOf(Wave wave) => Mapping(wave switch
        {
            Wave.Canaries canaries => ("canaries", (object?)canaries.PerRole),
            Wave.Share share => ("share", Share(share.PerMillion)),
            Wave.Rest => ("rest", true),
            _ => throw new ArgumentOutOfRangeException(nameof(wave)),
        }, ("soak", wave.Soak > SimDuration.Zero ? formatTime(wave.Soak) : null));

        return Mapping(("image", Image), ("of", Nodes), ("from", formatTime(From)),
            ("not-before-height", NotBeforeHeight),
            ("after-previous", AwaitsPrevious ? true : null), ("window", Time(Window)), ("procedure", Procedure),
            (RolloutFormat.AddSwapDelay.Key, AddsSwapDelay ? true : null),
            ("restart", Window is null ? "false" : null), ("max-offline", Share(MaxOffline)),
            ("wait-for", WaitFor), ("never", MissedWaveChance > 0 ? Share(MissedWaveChance) : null),
            ("wave-time", Time(WaveTime)), ("waves", Waves.Count > 0 ? List(Waves.Select(WaveOf)) : null),
            ("gate", Gate?.Word));
    }
}
