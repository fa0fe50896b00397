using System.Text.RegularExpressions;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.Briefing;

/// <summary>A simulated upgrade in the words of a scenario: as it is planned, or with something otherwise.</summary>
/// <param name="Name">The scenario's name.</param>
/// <param name="If">What is otherwise, as a condition: <c>If a block takes 0.5 s to execute</c>. Empty for the plan.
/// </param>
public sealed partial record Rehearsal(string Name, string If)
{
    /// <summary>What the head of a brief's scenario file tells its reader.</summary>
    internal const string Advice = "To change a scenario, copy the file and use 'flowsim run'.";

    /// <summary>What operators choose here, as a condition that the headline names; empty for nothing.</summary>
    public string Choice { get; init; } = "";

    internal UpgradePlan Upgrade { get; init; } = new("");

    /// <summary>The <c>processing</c> section; null for the profile's.</summary>
    internal YamlNode? Costs { get; init; }

    /// <summary>The only seed; null for as many as the order says.</summary>
    public ulong? Seed { get; init; }

    public required SimDuration Length { get; init; }

    internal static Rehearsal AsPlanned(UpgradePlan upgrade, SimDuration length) =>
        new("as-planned", "") { Upgrade = upgrade, Length = length };

    /// <summary>The same with another plan, and with some more time to observe it.</summary>
    internal Rehearsal Variant(string name, string condition, UpgradePlan upgrade, SimDuration longer = default) =>
        this with { Name = name, If = condition, Upgrade = upgrade, Length = Length + longer };

    /// <summary>An image's name in scenarios.</summary>
    public static string ImageOf(SemanticVersion version) =>
        "v" + Regex.Replace(version.ToString().ToLowerInvariant(), "[^a-z0-9]+", "-").Trim('-');

    /// <summary>A length as scenarios have it.</summary>
    public static string Text(SimDuration length) => FormattableString.Invariant($"{length.TotalSeconds:0}s");

    /// <summary>A scenario file with all rehearsals of an upgrade.</summary>
    /// <param name="order">The upgrade.</param>
    /// <param name="command">The command that asks for it.</param>
    /// <param name="nodes">Where the node list lies, from the folder of the file.</param>
    /// <param name="rehearsals">The rehearsals.</param>
    public static string FileOf(BriefOrder order, string command, string nodes, IReadOnlyList<Rehearsal> rehearsals) =>
        BlockText.OfCommand(command, Advice, rehearsals.Select(rehearsal => rehearsal.Scenario(order, nodes)),
            "protocol", "upgrade", "images", "initial", "rollouts", "recovery");

    private YamlMapping Scenario(BriefOrder order, string nodes) => Mapping(("name", Name),
        ("question", Yaml.Quoted(
            $"What is the impact of the change to {order.Inventory.To}?{(If.Length > 0 ? $" {If}." : "")}")),
        ("profile", order.Profile), ("nodes", Yaml.Quoted(nodes)), ("network", order.OwnNetwork),
        ("pipeline",
            Mapping(("clusters", order.Clusters == 1 ? 1 : null), ("switches", Mapping(("ledger", "service"))))),
        ("processing", Costs), ("state", order.FirstState(Length)),
        ("protocol", Mapping(("staking-views", Word($"{order.Lengths.StakingViews}") with
        {
            Comment = "                # the DKG starts after these views",
        }), ("governance", Upgrade.Governance))),
        ("upgrade", UpgradeOf(order.Plan)),
        ("seeds", Seed is { } one ? List(one)
            : FormattableString.Invariant($"1..{(If.Length == 0 ? order.Seeds : order.FewerSeeds)}")),
        ("duration", Mapping(("time", Text(Length)))), ("sets", List(Mapping(("name", "base")))), ("may-halt", true));

    /// <summary>An image per version; each node starts with its current one. Flavours are the same code.</summary>
    /// <remarks>Nodes that revert have an image of their own, without the new rules: whether they diverge before that
    /// depends on how long they have run, which a list does not say.</remarks>
    private YamlMapping UpgradeOf(FleetSchedule plan)
    {
        Inventory inventory = plan.Inventory;
        NodeSpec[] early = [.. plan.Nodes(StepKind.Revert)];
        YamlNode[] images =
        [
            // The first image is the default, and the one that executes correctly before the change.
            .. inventory.Nodes.Except(early).Select(inventory.Current).Append(inventory.To).Order()
                .Prepend(plan.Previous).DistinctBy(ImageOf, StringComparer.Ordinal)
                .Select(version => Upgrade.Image(ImageOf(version), version.ToString(), plan.IsLikeTarget(version))),
            .. early.DistinctBy(FirstImage, StringComparer.Ordinal).Select(node =>
                Mapping(("name", FirstImage(node)), ("version", inventory.Current(node).ToString()))
                    with { Comment = "    # assumed not to diverge before the revert" }),
        ];
        return Mapping(("images", images), ("initial", inventory.Nodes
                .GroupBy(FirstImage, node => node.Name, StringComparer.Ordinal)
                .Where(same => !same.Key.Equals(ImageOf(plan.Previous), StringComparison.Ordinal))
                .Select(same => Mapping(("image", same.Key), ("of", UpgradePlan.Named(same))))))
            .With(Upgrade.Written(images, ImageOf(inventory.To), Text));

        string FirstImage(NodeSpec node) => ImageOf(inventory.Current(node)) + (early.Contains(node) ? "-early" : "");
    }
}

/// <summary>What the runs of a rehearsal came to.</summary>
/// <param name="Rehearsal">The rehearsal.</param>
/// <param name="Runs">Its runs.</param>
public sealed record Outcome(Rehearsal Rehearsal, IReadOnlyList<Measurement> Runs)
{
    /// <summary>In how many the network stopped: no more blocks, or two chains of them.</summary>
    public int Halted => Runs.Count(IsHalted);

    /// <summary>In how many blocks went on, but were no longer sealed when the run ended.</summary>
    public int Unsealed => Runs.Count(run => !IsHalted(run) && run.UnsealedSince is not null);

    /// <summary>How many did not come back by themselves.</summary>
    public int Stuck => Halted + Unsealed;

    /// <summary>The same as a rate.</summary>
    internal Frequency Halts => Frequency.OfRuns(Runs.Select(IsStuck));

    /// <summary>For how many seconds new blocks stopped, in each run in which they did and came back.</summary>
    /// <remarks>The metric leaves out the first 10 s of each gap.</remarks>
    public IReadOnlyList<double> Pauses =>
        [.. Runs.Where(run => !IsHalted(run)).Select(run => run[DivergenceMetrics.FinalityLost.Name] ?? 0)
            .Where(lost => lost > 0).Select(lost => lost + Layer.Tolerance.TotalSeconds)];

    /// <summary>Starts of execution nodes that came to a wrong state.</summary>
    public IReadOnlyList<ProcessStart> Wrong => [.. Runs.SelectMany(WrongOf)];

    /// <summary>In how many runs a verification node judged a block wrongly.</summary>
    public int Misjudged => Runs.Count(run => run.Starts.Any(start =>
        start is { IsManifest: true, Role: Role.Verification }));

    /// <summary>A figure over the runs; null if none has it.</summary>
    public Estimate? Half(MetricDefinition metric) => Median.Of(Of(metric), metric.Unit);

    /// <summary>What nine of ten runs do not exceed, in words; all of fewer than ten.</summary>
    public string MostText(MetricDefinition metric) =>
        RunQuantile.Of(Of(metric), 0.9) is { } most ? Words.Pause(most.Value, most.Bound) : "";

    /// <summary>What half of the runs do not exceed, in words.</summary>
    public string HalfText(MetricDefinition metric) =>
        Half(metric) is { } half ? Words.Pause(half.Value, half.Bound) : "";

    /// <summary>Those of one run.</summary>
    public static IEnumerable<ProcessStart> WrongOf(Measurement run) =>
        run.Starts.Where(start => start is { IsManifest: true, Role: Role.Execution });

    /// <summary>Whether blocks or seals had stopped for good when a run ended.</summary>
    public static bool IsStuck(Measurement run) => IsHalted(run) || run.UnsealedSince is not null;

    private static bool IsHalted(Measurement run) => run.Halted is not null || run.ForkedSince is not null;

    private Bounded[] Of(MetricDefinition metric) =>
        [.. Runs.Select(run => run.Find(metric.Name)).OfType<Bounded>()];
}
