using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Network;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>A resolved scenario: the network model, the parameter sets to compare and the expectations. A variant is a
/// copy of it under a condition or another assumption. "Study" means its <c>upgrade-study</c>, whose arms (one per set
/// and strategy) have become its sets.</summary>
public sealed record Scenario
{
    internal string Name { get => Origin.Text; init => Origin = ScenarioName.Decode(value); }

    /// <summary>The parts of the name, which all its runs share.</summary>
    internal ScenarioName Origin { get; private init; } = null!;

    internal string Question { get; init; } = "";

    internal IReadOnlyList<string> Tags { get; init; } = [];

    /// <summary>The name of the base profile.</summary>
    internal string Profile { get; init; } = "";

    /// <summary>False if the profile disables cruise control.</summary>
    internal bool ProfileHasSchedule { get; init; } = true;

    /// <summary>All nodes, ordered by name.</summary>
    internal IReadOnlyList<NodeSpec> Nodes { get; init; } = [];

    internal SourcePosition NodesAt { get; init; }

    internal NetworkSpec Network { get; init; } = null!;

    /// <summary>The values that a set inherits, as the keys of a set, without the <c>upgrade-study</c>.</summary>
    internal YamlMapping Inherited { get; init; } = Yaml.Mapping();

    /// <summary>The profile's sections, which describe the real network before the scenario scales it down.</summary>
    internal YamlMapping ProfileSections { get; init; } = Yaml.Mapping();

    internal ScenarioNotes Notes { get; init; } = new();

    /// <summary>What the planner expects the answer to be about.</summary>
    internal Lazy<Analysis.Result.AnswerSubject>? Subject { get; init; }

    /// <summary>What the scenario was planned from; null if it comes from stored runs.</summary>
    internal WrittenInputs? Inputs { get; init; }

    /// <summary>The scenario as written, with a key for each pasted flag that is applied; null without any.</summary>
    internal YamlMapping? WithFlagKeys { get; init; }

    /// <summary>This variant's conditions and assumptions, which rank below and above the scenario's keys.</summary>
    internal (IReadOnlyList<ModelVariant> Below, IReadOnlyList<ModelVariant> Above) VariantLayers { get; init; } =
        ([], []);

    /// <summary>What its <c>upgrade-study</c> was planned as; null without one.</summary>
    internal ExpandedStudy? Study { get; init; }

    internal bool IsStudy => Study is not null;

    /// <summary>The study's arms (one per set and strategy), in set order; empty without a study.</summary>
    internal IReadOnlyList<Analysis.Result.StudyArm> Arms => Study?.Arms ?? [];

    internal bool IsArmStudy => Arms.Count > 0;

    /// <summary>Whether it is a study that enumerates event <c>orderings</c>.</summary>
    internal bool HasOrderings => Study?.OrderingArms.Count > 0;

    /// <summary>
    /// The study that this scenario was printed from by <c>plan --expand</c>; null for none, or if its sets differ.
    /// </summary>
    internal WrittenExpansion? ExpandedFrom { get; init; }

    /// <summary>The arms that reports name: the original study's arms if the scenario is an expansion, or else
    /// <see cref="Arms"/>.</summary>
    internal IReadOnlyList<Analysis.Result.StudyArm> ReportedArms => ExpandedFrom?.Arms ?? Arms;

    /// <summary>Whether only a study's default metrics rank its sets, so that it asks for no verdict.</summary>
    internal bool HasStudyDefaults => ReportedArms is not [] && Limits is []
        && Criteria.PrimaryAsWritten.SequenceEqual(ExpandedFrom?.DefaultMetrics ?? []);

    /// <summary>
    /// Whether the sets are compared with each other. False for the cells of a <c>map</c> or <c>grid</c>, and with
    /// <c>rare-cause</c>, whose seeds are not a random sample.
    /// </summary>
    internal bool ComparesSets => Map is null && Study?.Strata is null && (Grid is null || IsArmStudy);

    /// <summary>What messages call this kind of scenario, if it does not compare its sets.</summary>
    internal string CellKind => this switch
    {
        { Map: not null } => "map",
        { Study.Strata: not null } => "study with a rare cause",
        _ => "grid",
    };

    /// <summary>The compression of real time in the runs; null if uncompressed.</summary>
    internal TimeCompression? Compression { get; init; }

    internal ProcessingSpec Processing { get; init; } = null!;

    /// <summary>The transaction pipeline; null when blocks are empty.</summary>
    internal WrittenPipeline? Pipeline { get; init; }

    /// <summary>On-chain protocol state and epochs; null when epochs and members are fixed.</summary>
    internal WrittenProtocol? Protocol { get; init; }

    /// <summary>The uncertain model assumptions and their alternatives.</summary>
    internal IReadOnlyList<Assumption> Assumed { get; init; } = [];

    /// <summary>Names of the <c>conditions</c>: variants, such as added faults, whose impact is measured.</summary>
    internal IReadOnlyList<string> Conditions { get; init; } = [];

    /// <summary>This variant's overrides that a set's own keys cancel. The base case lists the cancelled overrides of
    /// all variants.</summary>
    internal IReadOnlyList<Analysis.Result.CancelledOverride> CancelledOverrides { get; init; } = [];

    /// <summary>The conditions' probabilities.</summary>
    internal Chances Chances { get; init; } = Chances.None;

    /// <summary>
    /// Whether downtime is reported as a probability-weighted mean over the base case and the conditions that have a
    /// <c>chance</c>. True only for the base case.
    /// </summary>
    internal bool IsWeighted => Chances.All.Count > 0 && Condition is VariantComparison.BaseCase;

    /// <summary>Whether this scenario runs under a condition that has a <c>chance</c>.</summary>
    internal bool HasChance => Chances.All.Any(entry => entry.Condition == Condition);

    /// <summary>Names of the variants under <c>challenge</c>, in which the sets are compared again.</summary>
    internal IReadOnlyList<string> Challenge { get; init; } = [];

    /// <summary>The name of this model variant; null for the scenario as written.</summary>
    internal string? Variant { get; init; }

    /// <summary>
    /// The names of this variant's <c>conditions</c>, comma-separated, or <c>calm</c> (the base case). Varied
    /// assumptions are not listed.
    /// </summary>
    internal string Condition => ConditionOf(Variant);

    internal static string ConditionOf(string? variant)
    {
        string[] names = [.. VariantPart.Decode(variant).Where(part => part.IsCondition).Select(part => part.Name)];
        return names.Length > 0 ? string.Join(',', names) : VariantComparison.BaseCase;
    }

    /// <summary>The name in the file, without the variant suffix.</summary>
    internal string NameInFile => Origin.NameInFile;

    /// <summary>The swept set that has the scenario's own values; null for none.</summary>
    internal Lazy<string?>? SetWithOwnValues { get; init; }

    /// <summary>The inputs that the sweep varies; none in an upgrade study, whose arms have them.</summary>
    internal IEnumerable<InputPath> SweptInputs =>
        Sets[^1].SweptLevels.Select(level => InputList.FindByName(level.Key.Text)!);

    /// <summary>The source of <see cref="Faults"/>, <see cref="Liars"/> and <see cref="Outages"/>.</summary>
    internal InjectedFaults? InjectedFaults { get; init; }

    /// <summary>The scenario's faults, which apply to each set without its own <c>faults</c>.</summary>
    internal IReadOnlyList<WrittenFault> Faults { get; init; } = [];

    /// <summary>The live changes of the set that <see cref="WithSet"/> has applied.</summary>
    internal IReadOnlyList<WrittenLiveChange> LiveChanges { get; private init; } = [];

    /// <summary>Random node outages; null for none.</summary>
    internal WrittenOutage? Outages { get; init; }

    /// <summary>The scenario's Byzantine nodes, which apply to each set without its own <c>liars</c>.</summary>
    internal IReadOnlyList<WrittenByzantine> Liars { get; init; } = [];

    /// <summary>Node images and their upgrade; null when all nodes follow the specification.</summary>
    internal WrittenUpgrade? Upgrade { get; init; }

    /// <summary>Parameter sets to compare, or the cells of the map.</summary>
    internal IReadOnlyList<ParameterSet> Sets { get; init; } = [];

    internal IReadOnlyList<ulong> Seeds { get; init; } = [];

    /// <summary>Whether <c>seeds</c> is a single number, which may have been meant as a count.</summary>
    internal bool HasBareSeed { get; init; }

    /// <summary>Whether the command has continued the list of seeds in the file.</summary>
    internal bool HasAddedSeeds { get; init; }

    internal RunLength Length { get; init; } = null!;

    /// <summary>Initial views excluded from means.</summary>
    public required ulong WarmupViews { get; init; }

    internal IReadOnlyList<WrittenBound> Expectations { get; init; } = [];

    internal int Format { get; init; }

    /// <summary>Whether a permanent halt and an incorrect seal are acceptable results.</summary>
    internal bool MayHalt { get; init; }

    /// <summary>The two-factor <c>map</c> of an outcome; null for none.</summary>
    internal ScenarioMap? Map { get; init; }

    /// <summary>The <c>grid</c> of upgrade strategies and test cases; null for none.</summary>
    internal ScenarioGrid? Grid { get; init; }

    /// <summary>The observation window for divergence; null to derive it from the planned upgrade.</summary>
    internal DivergenceWindow? DivergenceWindow { get; init; }

    /// <summary>The derived windows that were stored with the runs: the scenario's own, and the one that it shares with
    /// its conditions and challenges.</summary>
    internal (DivergenceWindow Own, DivergenceWindow Joint)? StoredWindows { get; init; }

    /// <summary>For a scripted upgrade without a <c>duration</c>, the window that sets its length; else null.</summary>
    internal DivergenceWindow? ScriptWindow { get; init; }

    /// <summary>Whether any set overrides a node count.</summary>
    internal bool OverridesNodeCounts { get; init; }

    /// <summary>The nodes of its sets. Sets that share them have one entry.</summary>
    internal IEnumerable<IReadOnlyList<NodeSpec>> NodeLists =>
        Sets.Select(set => set.Population?.Nodes ?? Nodes).Distinct();

    /// <summary>The scenario with a set's overrides applied.</summary>
    internal Scenario WithSet(ParameterSet set)
    {
        bool overridesNothing = set is { Faults.Count: 0, Liars.Count: 0, LiveChanges.Count: 0, InjectedFaults: null }
            and { Processing: null, Protocol: null, Upgrade: null, Population: null, Pipeline: null };
        if (overridesNothing) return this;
        return this with
        {
            Faults = [.. set.InjectedFaults?.Faults ?? Faults, .. set.Faults],
            Liars = [.. set.InjectedFaults?.Liars ?? Liars, .. set.Liars],
            Outages = set.InjectedFaults is { } faults ? faults.Outages : Outages,
            RegionsAt = set.Population?.RegionsAt ?? RegionsAt,
            LiveChanges = set.LiveChanges,
            Processing = set.Processing ?? Processing,
            Pipeline = set.Pipeline ?? Pipeline,
            Protocol = set.Protocol ?? Protocol,
            Upgrade = set.Upgrade ?? Upgrade,
            Nodes = set.Population?.Nodes ?? Nodes,
            Network = set.Population?.Network ?? Network,
        };
    }

    /// <summary>The primary metrics, with source positions.</summary>
    internal IReadOnlyList<YamlScalar> Decides { get; init; } = [];

    /// <summary>Where the table of round-trip times first names each region.</summary>
    internal IReadOnlyList<SourcePosition> RegionsAt { get; init; } = [];

    /// <summary>The validation rules to skip while searching an invalid file for further errors.</summary>
    internal IReadOnlyList<string> SkippedRules { get; init; } = [];

    /// <summary>Constraints that disqualify sets.</summary>
    internal IReadOnlyList<WrittenBound> Limits { get; init; } = [];

    /// <summary>The primary metrics and equivalence margins.</summary>
    internal Criteria Criteria
    {
        get => WithExpectedValues(IsArmStudy && field.Decides.Count == 0
            ? field with { Decides = DefaultDecides(HasRunbook, Study?.Decides) }
            : field);
        init;
    } = Criteria.Default;

    /// <summary>Replaces lost sealing time by downtime with a runbook, and halts by the halt risk if
    /// estimated.</summary>
    private Criteria WithExpectedValues(Criteria written)
    {
        string[] names = [.. written.Decides.Select(ExpectedValueOf)];
        return names.SequenceEqual(written.Decides) ? written : written with { Decides = [.. names.Distinct()] };

        string ExpectedValueOf(string metric)
        {
            if (metric == SealingLostName && HasRunbook) return WindowMetrics.Downtime.Name;
            bool hasHaltRisk = metric == WindowMetrics.Halted.Name
                && Sets.All(set => (set.Upgrade ?? Upgrade)?.CountsCriticalChunks == true);
            return hasHaltRisk ? WindowMetrics.HaltRisk.Name : metric;
        }
    }

    /// <summary>Whether operators follow the runbook in some set.</summary>
    internal bool HasRunbook => Upgrade?.Runbook is not null || Sets.Any(set => set.Upgrade?.Runbook is not null);

    /// <summary>The primary metrics, the metrics of limits and expectations, and the map's outcome.</summary>
    internal IEnumerable<MetricDefinition> NamedMetrics => Criteria.Decides.Select(MetricCatalogue.Named)
        .Concat(BoundedMetrics).Concat(Map is null ? [] : [Map.Map.Outcome.Metric]);

    /// <summary>The metrics in periods that runs measure only because this scenario names them.</summary>
    internal string[] RequestedPeriods =>
    [
        .. Bounds.Select(bound => bound.Limit).Concat(Map is null ? [] : [Map.Map.Outcome])
            .Concat((Grid?.Grid.Scoreboard ?? []).SelectMany(criterion => criterion.All, (_, met) => met.Outcome))
            .SelectMany(limit => limit.ListNeededMetrics(), (_, metric) => metric.Name).Union(Criteria.Decides)
            .Where(Analysis.Metrics.RequestedPeriods.Contains).Order(StringComparer.Ordinal),
    ];

    /// <summary>The bounds of <c>expect</c> and <c>limits</c>.</summary>
    internal IEnumerable<WrittenBound> Bounds => Expectations.Concat(Limits);

    internal IEnumerable<MetricDefinition> BoundedMetrics => Bounds.Select(bound => bound.Limit.Metric);

    private static string SealingLostName => Analysis.Divergence.DivergenceMetrics.SealingDowntime.Name;

    /// <summary>The default primary metrics of a study.</summary>
    internal static IReadOnlyList<string> DefaultDecides(bool hasRunbook, IReadOnlyList<string>? studyDefaults) =>
        hasRunbook ? [WindowMetrics.Downtime.Name] : studyDefaults ?? WindowMetrics.Primary;

    internal bool MeasuresLiveness => Study is { TestsLiveness: true }
        || Sets.Any(set => (set.Upgrade ?? Upgrade)?.Late is not null)
        || NamedMetrics.Any(WindowMetrics.LivenessMetrics.Contains);

    internal bool MeasuresDowntime => (IsArmStudy && HasRunbook) || NamedMetrics.Contains(WindowMetrics.Downtime);

    /// <summary>The <c>tune</c> parameter search; null for none.</summary>
    internal WrittenTune? Tune { get; init; }
}
