using System.Text;
using System.Text.RegularExpressions;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Planning;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Briefing;

/// <summary>A simulated upgrade in the words of a scenario: as it is planned, or with something otherwise.</summary>
/// <param name="Name">The scenario's name.</param>
/// <param name="If">What is otherwise, as a condition: <c>If a block takes 0.5 s to execute</c>. Empty for the plan.
/// </param>
public sealed record Rehearsal(string Name, string If)
{
    /// <summary>What operators choose here, as a condition that the headline names; empty for nothing.</summary>
    public string Choice { get; init; } = "";

    /// <summary>What governance does; empty for nothing.</summary>
    public string Governance { get; init; } = "";

    /// <summary>What images can do beside their names and versions: those of today, and the new one.</summary>
    public string Old { get; init; } = "";

    /// <inheritdoc cref="Old"/>
    public string New { get; init; } = "";

    public required string Strategy { get; init; }

    public IReadOnlyList<string> Rollouts { get; init; } = [];

    public string? Operators { get; init; }

    public string? Mistakes { get; init; }

    public string? Processing { get; init; }

    /// <summary>What operators do once sealing has stood still for five minutes; null for nothing.</summary>
    public string? Recovery { get; init; }

    /// <summary>From when on a node that stops as outdated gets the new version.</summary>
    internal SimDuration ReleaseAt { get; init; }

    /// <summary>The only seed; null for as many as the order says.</summary>
    public ulong? Seed { get; init; }

    public required SimDuration Length { get; init; }

    /// <summary>An image's name in scenarios.</summary>
    public static string ImageOf(SemanticVersion version) =>
        "v" + Regex.Replace(version.ToString().ToLowerInvariant(), "[^a-z0-9]+", "-").Trim('-');

    /// <summary>A text as YAML takes it anywhere.</summary>
    public static string Quoted(string text) => Quote.Yaml(text);

    /// <summary>A length as scenarios have it.</summary>
    public static string Text(SimDuration length) => FormattableString.Invariant($"{length.TotalSeconds:0}s");

    /// <summary>A choice of nodes by name.</summary>
    public static string Named(IEnumerable<NodeSpec> nodes) =>
        $"{{ nodes: [{string.Join(", ", nodes.Select(node => Quote.Yaml(node.Name)))}] }}";

    /// <summary>A scenario file with all rehearsals of an upgrade.</summary>
    /// <param name="order">The upgrade.</param>
    /// <param name="command">The command that asks for it.</param>
    /// <param name="nodes">Where the node list lies, from the folder of the file.</param>
    /// <param name="rehearsals">The rehearsals.</param>
    public static string FileOf(
        BriefOrder order, string command, string nodes, IReadOnlyList<Rehearsal> rehearsals)
    {
        StringBuilder text = new($"""
            # Written by: {command}
            # That command overwrites this file. To change a scenario, copy the file and use 'flowsim run'.
            format: 2
            scenarios:

            """);
        foreach (Rehearsal rehearsal in rehearsals) rehearsal.Write(text, order, nodes);
        return text.ToString();
    }

    private void Write(StringBuilder text, BriefOrder order, string nodes)
    {
        Inventory inventory = order.Inventory;
        Line("  - name: " + Name);
        string condition = If.Length > 0 ? $" {If}." : "";
        Line("    question: " + Quote.Yaml($"What is the impact of the change to {inventory.To}?{condition}"));
        Line("    profile: " + order.Profile);
        Line("    nodes: " + Quote.Yaml(nodes));
        if (order.Network is { } network) Line($"    network: {{ {network} }}");
        Line($"    pipeline: {{ {(order.Clusters == 1 ? "clusters: 1, " : "")}switches: {{ ledger: service }} }}");
        if (Processing is not null) Line($"    processing: {Processing}");
        if (order.StateFor(Length) is { } state) Line($"    state: {state}");
        Line("    protocol:");
        Line(FormattableString.Invariant($"      staking-views: {order.Lengths.StakingViews}                # ")
            + "the DKG starts after these views");
        if (Governance.Length > 0) Line($"      governance: [ {Governance} ]");
        Line("    upgrade:");
        WriteImages(order.Plan, Line);
        Line($"      strategy: {{ {Strategy} }}");
        if (Governance.Length > 0)
            Line($"      releases: [ {{ image: {ImageOf(inventory.To)}, at: {Text(ReleaseAt)} }} ]");
        if (Rollouts.Count > 0) Line("      rollouts:");
        foreach (string rollout in Rollouts) Line($"        - {rollout}");
        if (Operators is not null) Line($"      operators: {Operators}");
        if (Mistakes is not null) Line($"      mistakes: [ {Mistakes} ]");
        if (Recovery is not null)
        {
            Line("      recovery:");
            Line($"        - {{ when: no-seal, diagnosis: 1s, steps: [ {Recovery} ] }}");
        }

        int seeds = If.Length == 0 ? order.Seeds : order.FewerSeeds;
        Line(FormattableString.Invariant($"    seeds: {(Seed is { } one ? $"[{one}]" : $"1..{seeds}")}"));
        Line($"    duration: {{ time: {Text(Length)} }}");
        Line("    sets: [ { name: base } ]");
        Line("    may-halt: true");

        void Line(string line) => text.Append(line).Append('\n');
    }

    /// <summary>An image per version; each node starts with its current one. Flavours are the same code.</summary>
    /// <remarks>Nodes that revert have an image of their own, without the new rules: whether they diverge before that
    /// depends on how long they have run, which a list does not say.</remarks>
    private void WriteImages(UpgradePlan plan, Action<string> line)
    {
        Inventory inventory = plan.Inventory;
        NodeSpec[] early = [.. plan.Nodes(StepKind.Revert)];
        ILookup<string, NodeSpec> running = inventory.Nodes.ToLookup(FirstImage, StringComparer.Ordinal);
        // The first image is the default, and the one that executes correctly before the change.
        SemanticVersion[] versions = [.. inventory.Nodes.Except(early).Select(inventory.Current).Append(inventory.To)
            .Order().Prepend(plan.Previous).DistinctBy(ImageOf, StringComparer.Ordinal)];
        line("      images:");
        foreach (SemanticVersion version in versions)
            line($"        - {{ name: {ImageOf(version)}, version: {version}"
                + $"{(plan.IsLikeTarget(version) ? New : Old)} }}");
        foreach (NodeSpec node in early.DistinctBy(FirstImage, StringComparer.Ordinal))
            line($"        - {{ name: {FirstImage(node)}, version: {inventory.Current(node)} }}    # assumed not to "
                + "diverge before the revert");
        IGrouping<string, NodeSpec>[] others =
            [.. running.Where(same => !same.Key.Equals(ImageOf(plan.Previous), StringComparison.Ordinal))];
        if (others.Length > 0) line("      initial:");
        foreach (IGrouping<string, NodeSpec> same in others)
            line($"        - {{ image: {same.Key}, of: {Named(same)} }}");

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
