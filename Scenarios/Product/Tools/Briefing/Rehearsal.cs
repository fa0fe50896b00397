using System.Text.RegularExpressions;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.Briefing;

/// <summary>A scenario that simulates the upgrade, either as planned or in a variant.</summary>
/// <param name="Name">The scenario's name.</param>
/// <param name="If">The variant as a condition: <c>If a block takes 0.5 s to execute</c>. Empty for the plan itself.
/// </param>
public sealed partial record Rehearsal(string Name, string If)
{
    /// <summary>The advice in the header of the scenario file that <c>flowsim brief</c> writes.</summary>
    internal const string Advice = "To change a scenario, copy the file and use 'flowsim run'.";

    /// <summary>
    /// The operators' choice that this scenario represents, such as "If a script restarts the execution nodes". The
    /// runbook's summary quotes it. Empty if there is no such choice.
    /// </summary>
    public string Choice { get; init; } = "";

    internal UpgradePlan Upgrade { get; init; } = new("");

    /// <summary>The <c>processing</c> section; null for the profile's.</summary>
    internal YamlNode? Costs { get; init; }

    /// <summary>The <c>faults</c>; null for none.</summary>
    internal YamlNode? Faults { get; init; }

    /// <summary>The nodes whose operators do nothing.</summary>
    internal IReadOnlyList<NodeSpec> Absent { get; init; } = [];

    /// <summary>Whether one consensus node has emergency sealing, even if the user did not say so.</summary>
    internal bool HasEmergencySealing { get; init; }

    /// <summary>Whether execution nodes keep their state in a ledger service. If not, each start loads it.</summary>
    internal bool HasLedgerService { get; init; } = true;

    /// <summary>How its times are compressed; null if they are real.</summary>
    internal TimeCompression? Compression { get; init; }

    /// <summary>The only seed to run; null to run the requested number of seeds.</summary>
    public ulong? Seed { get; init; }

    public required SimDuration Length { get; init; }

    internal static Rehearsal AsPlanned(UpgradePlan upgrade, SimDuration length) =>
        new("as-planned", "") { Upgrade = upgrade, Length = length };

    /// <summary>A copy with another upgrade plan and, optionally, a longer run.</summary>
    internal Rehearsal Variant(string name, string condition, UpgradePlan upgrade, SimDuration longer = default) =>
        this with { Name = name, If = condition, Upgrade = upgrade, Length = Length + longer };

    /// <summary>An image's name in scenarios.</summary>
    public static string ImageOf(SemanticVersion version) =>
        "v" + Regex.Replace(version.ToString().ToLowerInvariant(), "[^a-z0-9]+", "-").Trim('-');

    public static string Text(SimDuration length) => FormattableString.Invariant($"{length.TotalSeconds:0}s");

    /// <summary>The text of a scenario file with the planned upgrade and its variants.</summary>
    /// <param name="command">The command line, for the file's header.</param>
    /// <param name="nodes">The node list's path, relative to the scenario file.</param>
    public static string FileOf(BriefOrder order, string command, string nodes, IReadOnlyList<Rehearsal> rehearsals) =>
        BlockText.OfCommand(command, Advice, rehearsals.Select(rehearsal => rehearsal.Scenario(order, nodes)),
            "protocol", "upgrade", "images", "initial", "rollouts", "recovery");

    private YamlMapping Scenario(BriefOrder order, string nodes) => Mapping(("name", Name),
        ("question", Yaml.Quoted(
            $"What is the impact of the change to {order.Inventory.To}?{(If.Length > 0 ? $" {If}." : "")}")),
        ("profile", order.Profile), ("nodes", Yaml.Quoted(nodes)), ("network", order.OwnNetwork),
        ("pipeline", Mapping(("clusters", order.Clusters == 1 ? 1 : null), ("switches", Mapping(
            ("ledger", HasLedgerService && order.LoadState is null ? "service" : "in-process"),
            ("emergency-sealing", order.EmergencySealing ?? HasEmergencySealing ? EmergencyCases.OneNode : null))))),
        ("processing", order.LoadState is { } time ? (Costs as YamlMapping ?? Mapping()).With("load-state", time)
            : Costs),
        ("faults", Faults), ("state", Compression is null ? order.FirstState(Length) : null),
        (CompressionFormat.Key.Key, Compression is null ? null : CompressionFormat.Written(Compression)),
        ("protocol", Mapping(("staking-views", Word($"{order.Lengths.StakingViews}") with
        {
            Comment = "                # the DKG starts after these views",
        }), ("governance", Upgrade.Governance))),
        ("upgrade", UpgradeOf(order.Plan, order.IsRollingDowngrade)),
        ("seeds", Seed is { } one ? List(one)
            : FormattableString.Invariant($"1..{(If.Length == 0 ? order.Seeds : order.FewerSeeds)}")),
        ("duration", Mapping(("time", Text(Length)))), ("sets", List(Mapping(("name", "base")))), ("may-halt", true));

    /// <summary>
    /// The scenario's <c>upgrade</c> section, with one image per version, whatever the build suffix. Each node starts
    /// with its current version.
    /// </summary>
    /// <remarks>Nodes that revert start on a separate image without the new rules. Whether they diverge before the
    /// revert depends on how long they have run, which the node list does not say.</remarks>
    private YamlMapping UpgradeOf(FleetSchedule plan, bool isPreviousFaulty)
    {
        Inventory inventory = plan.Inventory;
        NodeSpec[] early = [.. plan.Nodes(StepKind.Revert)];
        SemanticVersion trusted = isPreviousFaulty ? inventory.To : plan.Previous;
        YamlNode[] images =
        [
            // The first image is the default, and the one that executes correctly before the change.
            .. inventory.Nodes.Except(early).Select(FirstVersion).Append(inventory.To).Order()
                .Prepend(trusted).DistinctBy(ImageOf)
                .Select(version => Upgrade.Image(ImageOf(version), version.ToString(), IsNew(version))),
            .. early.DistinctBy(FirstImage).Select(node =>
                Mapping(("name", FirstImage(node)), ("version", inventory.Current(node).ToString()))
                    with { Comment = "    # assumed not to diverge before the revert" }),
        ];
        return Mapping(("images", images), ("initial", inventory.Nodes
                .GroupBy(FirstImage, node => node.Name)
                .Where(same => same.Key != ImageOf(trusted))
                .Select(same => Mapping(("image", same.Key), ("of", UpgradePlan.Named(same))))))
            .With(Upgrade.Written(images, ImageOf(inventory.To), Text));

        bool IsNew(SemanticVersion version) =>
            isPreviousFaulty ? version.CompareTo(plan.Previous) != 0 : plan.IsLikeTarget(version);

        // A drain leaves out nodes below the first image. The runbook includes them, and they execute as it does.
        SemanticVersion FirstVersion(NodeSpec node) => Upgrade.Drain is not null && !Absent.Contains(node)
            && node.Role is Role.Execution or Role.Verification && inventory.Current(node).CompareTo(plan.Previous) < 0
            ? plan.Previous
            : inventory.Current(node);

        string FirstImage(NodeSpec node) => ImageOf(FirstVersion(node)) + (early.Contains(node) ? "-early" : "");
    }
}

/// <summary>The results of the runs of one upgrade scenario.</summary>
public sealed record Outcome(Rehearsal Rehearsal, IReadOnlyList<Measurement> Runs)
{
    /// <summary>The number of runs in which finalization halted or the chain forked.</summary>
    public int Halted => Runs.Count(IsHalted);

    /// <summary>The number of runs that ended with finalization live but sealing halted.</summary>
    public int Unsealed => Runs.Count(run => IsStuck(run) && !IsHalted(run));

    /// <summary>The number of runs that did not recover.</summary>
    public int Stuck => Halted + Unsealed;

    /// <summary>The symptoms that <see cref="Stuck"/> does not count, without mere consequences.</summary>
    internal IEnumerable<SharedSymptom> OtherSymptoms => Symptoms.Of(Runs)
        .Select(shared => shared with { Each = [.. shared.Each.Where(one => !IsCountedAsStuck(one))] })
        .Where(shared => shared.Each.Count > 0 && !shared.IsImplied);

    /// <summary>The rate of runs that did not recover.</summary>
    internal Frequency Halts => Frequency.OfRuns(Runs.Select(IsStuck));

    /// <summary>The seconds of finalization's longest stall, in each run where it stalled and did not halt.</summary>
    public IReadOnlyList<double> Pauses => [.. Runs.Where(run => !IsHalted(run)).Select(PauseOf).OfType<double>()];

    /// <summary>The execution node processes whose state diverged.</summary>
    public IReadOnlyList<ProcessStart> Wrong => [.. Runs.SelectMany(WrongOf)];

    /// <summary>The number of runs in which a verification node reached an incorrect verdict.</summary>
    public int Misjudged => Runs.Count(run => run.Starts.Any(start =>
        start is { IsManifest: true, Role: Role.Verification }));

    /// <summary>A metric's median over runs; null if no run has the metric.</summary>
    public Estimate? Half(MetricDefinition metric) => Median.Of(Of(metric), metric.Unit);

    /// <summary>A metric's 90th percentile over runs, as text; its maximum if there are fewer than ten runs.</summary>
    public string MostText(MetricDefinition metric) =>
        RunQuantile.Of(Of(metric), 0.9) is { } most ? Words.Pause(most.Value, most.Bound) : "";

    /// <summary>A metric's median over runs, as text.</summary>
    public string HalfText(MetricDefinition metric) =>
        Half(metric) is { } half ? Words.Pause(half.Value, half.Bound) : "";

    /// <summary>The number of runs in which a gate stopped the rollout.</summary>
    internal int Stopped => Runs.Count(IsStopped);

    /// <summary>The median time until the network is back to normal. The metric leaves out collection, so a longer
    /// stall of collection replaces it.</summary>
    internal Estimate? Normal => Median.Of([.. Runs.Select(NormalOf).OfType<Bounded>()], "s");

    /// <summary>The longest time that the rollouts took in a run that neither halted nor stopped them; null without
    /// such a run.</summary>
    internal Bounded? LongestRollout => Runs.Where(run => !HasHalted(run) && !IsStopped(run)).Select(RolloutOf)
        .MaxBy(length => length?.Value);

    /// <summary>The number of runs in which new rules took effect.</summary>
    internal int Activated => Runs.Count(run => run[DivergenceMetrics.Upgrades.Name] > 0);

    /// <summary>The number of runs that end with a diverged execution node.</summary>
    internal int EndDiverged => Runs.Count(run => WrongOf(run).GroupBy(start => start.Node)
        .Any(node => double.IsNaN(node.Last().RepairedAtSeconds)));

    /// <summary>The longest stall of sealing in any run, in real time.</summary>
    internal string LongestSealingStall => Longest(Runs, StalledStage.Sealing) is { } longest
        ? Words.Pause(longest.Length.Seconds.Value, longest.Length.Seconds.Bound)
        : "none";

    /// <summary>The diverged execution node processes of one run.</summary>
    public static IEnumerable<ProcessStart> WrongOf(Measurement run) =>
        run.Starts.Where(start => start is { IsManifest: true, Role: Role.Execution });

    /// <summary>Whether a run ended forked, or with finalization or sealing halted.</summary>
    public static bool IsStuck(Measurement run) =>
        run.ForkedSince is not null || RunStalls.Of(run).Any(RunStalls.EndsRun);

    /// <summary>Whether a run is stuck, or had a halt that operators repaired.</summary>
    internal static bool HasHalted(Measurement run) => IsStuck(run) || RunStalls.HasHalt(run);

    /// <summary>Whether a run sealed a block without approvals.</summary>
    internal static bool IsUnverified(Measurement run) => RecordedHealth.Of(run).UnverifiedSeals > 0;

    private static bool IsStopped(Measurement run) =>
        RecordedTimeline.Of(run.Course)?.Events.Exists(one => one.Kind is LandmarkKind.WaveReviewed) is true;

    private static Bounded? NormalOf(Measurement run) => RunStalls.CollectionOutages(run)
        .Select(Bounded? (stall) => stall.Length.Seconds).Prepend(run.Find(DivergenceMetrics.NormalAfter.Name))
        .MaxBy(length => length?.Value);

    private Bounded? RolloutOf(Measurement run)
    {
        if (run.Divergence?.Waves is not [_, ..] waves) return null;
        SimTime end = waves.Max(wave => wave.Until ?? SimTime.Zero + Rehearsal.Length);
        return new Bounded((end - waves.Min(wave => wave.From)).TotalSeconds,
            waves.Any(wave => wave.Until is null) ? Bound.AtLeast : Bound.None);
    }

    private static bool IsHalted(Measurement run) => run.ForkedSince is not null
        || RunStalls.Of(run).Any(stall => stall.Stage is StalledStage.Finalization && RunStalls.EndsRun(stall));

    /// <remarks>A measurement that a user's program made has only the metric, which leaves out 10 s.</remarks>
    private static double? PauseOf(Measurement run)
    {
        if (Longest([run], StalledStage.Finalization) is { } stall) return stall.Length.Seconds.Value;
        double? lost = run[DivergenceMetrics.FinalityLost.Name];
        return lost > 0 ? lost + Layer.Tolerance.TotalSeconds : null;
    }

    private static RunStall? Longest(IEnumerable<Measurement> runs, StalledStage stage) =>
        runs.SelectMany(RunStalls.Of).Where(stall => stall.Stage == stage).MaxBy(stall => stall.Length.Seconds.Value);

    private static bool IsCountedAsStuck(RunSymptom symptom) =>
        symptom.Kind is SymptomKind.Fork or SymptomKind.Halt && IsStuck(symptom.Run);

    private Bounded[] Of(MetricDefinition metric) =>
        [.. Runs.Select(run => run.Find(metric.Name)).OfType<Bounded>()];
}
