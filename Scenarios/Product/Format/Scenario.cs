using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.HotStuff;
using FlowSim.Network;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Format;

/// <summary>A question as data: one world, the parameter sets to compare in it, and what is
/// expected.</summary>
public sealed record Scenario
{
    public required string Name { get; init; }

    public required string Question { get; init; }

    /// <summary>The profile the world started from.</summary>
    public required string Profile { get; init; }

    /// <summary>Who exists, ordered by name.</summary>
    public required IReadOnlyList<NodeSpec> Nodes { get; init; }

    /// <summary>Where its user says who exists.</summary>
    public required Place NodesAt { get; init; }

    public required NetworkSpec Network { get; init; }

    /// <summary>What its file says of links and costs, as written; the rest is the profile's.</summary>
    public IReadOnlyList<string> Written { get; init; } = [];

    /// <summary>What its files do not say, and was assumed, or say without a meaning here.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>The notes on commas that may be decimal commas. Commands that show only new notes show these too.
    /// </summary>
    internal IReadOnlyList<string> CommaNotes { get; init; } = [];

    /// <summary>What its <c>upgrade-study</c> assumes, in one or two sentences; empty without one.</summary>
    public IReadOnlyList<string> StudyAssumptions { get; init; } = [];

    /// <summary>The keys that its <c>upgrade-study</c> expands to, with its other keys; null without one.</summary>
    internal YamlMapping? Expansion { get; init; }

    /// <summary>Where a condition or an assumption first overrides its study; null if none does.</summary>
    internal Place? StudyOverrideAt { get; init; }

    /// <summary>The strategies of its grid, if a study with <c>orderings</c> generated that; otherwise empty.</summary>
    internal IReadOnlyList<OrderingArm> OrderingArms { get; init; } = [];

    /// <summary>When its <c>upgrade-study</c> plans the activation; null without one.</summary>
    internal SimTime? StudyActivation { get; init; }

    /// <summary>When the chain is expected to reach it.</summary>
    internal SimTime? ExpectedActivation { get; init; }

    /// <summary>The arms of its <c>upgrade-study</c>, in the order of its sets; empty without one.</summary>
    internal IReadOnlyList<Analysis.Result.StudyArm> Arms { get; init; } = [];

    /// <summary>Whether its study's release changes consensus rules, and no execution result.</summary>
    internal bool ChangesOnlyRules { get; init; }

    /// <summary>What the orderings of each of those arms depend on.</summary>
    internal IReadOnlyList<OrderingArm> ArmMechanisms { get; init; } = [];

    /// <summary>The indices of the arms whose study and window the estimate from the schedule covers.</summary>
    internal IReadOnlyList<int> EstimatedArms { get; init; } = [];

    /// <summary>Its study as written, to plan it with other inputs; null without one, and in a variant.</summary>
    internal StudySource? StudySource { get; init; }

    /// <summary>The distinct shares of joiners among its arms.</summary>
    internal IReadOnlyList<Analysis.Result.JoinerShare> Joiners { get; init; } = [];

    /// <summary>Whether its sets are compared with each other, unlike the cells of a map or a grid. The seeds of a
    /// study with a rare cause are not a random sample, so its arms are not either.</summary>
    internal bool ComparesSets => Map is null && Strata is null && (Grid is null || Arms.Count > 0);

    /// <summary>What messages call it if it does not compare sets.</summary>
    internal string CellKind => Map is not null ? "map" : Strata is not null ? "study with a rare cause" : "grid";

    /// <summary>The strata of its seeds, if its <c>upgrade-study</c> has a rare cause.</summary>
    internal SeedStrata? Strata { get; init; }

    /// <summary>The real time that its runs stand for; null if they are not compressed.</summary>
    public TimeCompression? Compression { get; init; }

    public required ProcessingSpec Processing { get; init; }

    /// <summary>The transaction pipeline; null when blocks are empty.</summary>
    public required WrittenPipeline? Pipeline { get; init; }

    /// <summary>Protocol state and epochs out of the chain; null when epochs and members are given.</summary>
    public required WrittenProtocol? Protocol { get; init; }

    /// <summary>What may be otherwise in this world.</summary>
    public required IReadOnlyList<Assumption> Assumed { get; init; }

    /// <summary>Names of the worlds that its sets meet beside this one, to see what they cost.</summary>
    public required IReadOnlyList<string> Conditions { get; init; }

    /// <summary>The chances of its conditions.</summary>
    internal Chances Chances { get; init; } = Chances.None;

    /// <summary>Whether its expected downtime is the weighted sum over the base case and the conditions.</summary>
    internal bool IsWeighted => Chances.All.Count > 0 && Condition is JudgedThere.Calm;

    /// <summary>Whether its condition has a chance, so that its downtime is a term of such a sum.</summary>
    internal bool HasChance => Chances.All.Any(one => one.Condition.Equals(Condition, StringComparison.Ordinal));

    /// <summary>Names of the worlds that its answer has to stand.</summary>
    public required IReadOnlyList<string> Challenge { get; init; }

    /// <summary>What is otherwise in its world; null for the world that its file says.</summary>
    public string? World { get; init; }

    /// <summary>The conditions that apply, separated by commas, or calm; a varied assumption is no condition.</summary>
    internal string Condition => ConditionOf(World);

    internal static string ConditionOf(string? world) =>
        world?.Split(',').Where(part => !part.Contains('=', StringComparison.Ordinal)).ToArray()
            is { Length: > 0 } conditions ? string.Join(',', conditions) : JudgedThere.Calm;

    /// <summary>Its name in the file, where the world is no part of it.</summary>
    public string NameInFile => World is null ? Name : Name[..^(World.Length + 1)];

    /// <summary>The profile's calibrated costs.</summary>
    public required IReadOnlyList<CalibrationInForce> Calibrations { get; init; }

    /// <summary>What goes wrong in this world; all sets meet it.</summary>
    public required IReadOnlyList<WrittenFault> Faults { get; init; }

    /// <summary>Who goes down now and then; null for nobody.</summary>
    public WrittenOutage? Outages { get; init; }

    /// <summary>Who departs from the protocol in this world.</summary>
    public required IReadOnlyList<WrittenLiar> Liars { get; init; }

    /// <summary>Which software nodes run; null when all run what is specified.</summary>
    public WrittenUpgrade? Upgrade { get; init; }

    /// <summary>Parameter sets to compare, or the cells of the map.</summary>
    public required IReadOnlyList<ParameterSet> Sets { get; init; }

    public required IReadOnlyList<ulong> Seeds { get; init; }

    /// <summary>Whether they are written as one number, which may be meant as how many.</summary>
    public required bool HasBareSeed { get; init; }

    public required RunLength Length { get; init; }

    /// <summary>Views at the start that no mean counts.</summary>
    public required ulong WarmupViews { get; init; }

    public required IReadOnlyList<Expectation> Expectations { get; init; }

    /// <summary>What its file was promised.</summary>
    public required FileFormat Format { get; init; }

    /// <summary>Whether a chain that stops for good is no miss.</summary>
    public required bool MayHalt { get; init; }

    /// <summary>The two factors, if the question is a map.</summary>
    public ScenarioMap? Map { get; init; }

    /// <summary>Strategies against cases, if the question is a grid.</summary>
    public ScenarioGrid? Grid { get; init; }

    /// <summary>The window in which divergence is counted; null to derive it from the plan.</summary>
    public DivergenceWindow? DivergenceWindow { get; init; }

    /// <summary>The scenario as one of its sets meets it.</summary>
    public Scenario In(ParameterSet set) =>
        set is { Faults.Count: 0, Liars.Count: 0, Processing: null, Protocol: null, Upgrade: null, Population: null }
            ? this
            : this with
            {
                Faults = [.. Faults, .. set.Faults],
                Liars = [.. Liars, .. set.Liars],
                Processing = set.Processing ?? Processing,
                Protocol = set.Protocol ?? Protocol,
                Upgrade = set.Upgrade ?? Upgrade,
                Nodes = set.Population?.Nodes ?? Nodes,
                Network = set.Population?.Network ?? Network,
            };

    /// <summary>The metrics that answer its question, where they are written.</summary>
    public required IReadOnlyList<YamlScalar> Decides { get; init; }

    /// <summary>Plan rules that are skipped while the other errors of a refused file are looked for.</summary>
    internal IReadOnlyList<string> Unchecked { get; init; } = [];

    /// <summary>What rules sets out.</summary>
    public required IReadOnlyList<WrittenLimit> Limits { get; init; }

    /// <summary>How its sets are judged.</summary>
    public required Criteria Criteria
    {
        get => Arms.Count > 0 && field.Decides.Count == 0
            ? field with { Decides = UsualDecides(HasRunbook, ChangesOnlyRules) }
            : field.Decides.Contains(SealingLost, StringComparer.Ordinal) && HasRunbook ? field with
            {
                Decides = [.. field.Decides.Select(name => name.Equals(SealingLost, StringComparison.Ordinal)
                    ? WindowMetrics.Downtime.Name
                    : name).Distinct(StringComparer.Ordinal)],
            }
            : field;
        init;
    }

    /// <summary>Whether operators follow the runbook in some set.</summary>
    internal bool HasRunbook => Upgrade?.Runbook is not null || Sets.Any(set => set.Upgrade?.Runbook is not null);

    /// <summary>The metrics that it names as primary, in a limit or an expectation, or as its map's outcome.</summary>
    internal IEnumerable<MetricDefinition> NamedMetrics => Criteria.Decides
        .Concat(Expectations.Select(one => one.Metric)).Select(MetricCatalogue.Named)
        .Concat(Limits.Select(limit => limit.Limit.Metric)).Concat(Map is null ? [] : [Map.Text.Outcome.Metric]);

    private static string SealingLost => Analysis.Divergence.DivergenceMetrics.SealingLost.Name;

    /// <summary>What decides a study that has no <c>decides</c>.</summary>
    internal static IReadOnlyList<string> UsualDecides(bool hasRunbook, bool changesOnlyRules) =>
        hasRunbook ? [WindowMetrics.Downtime.Name]
        : changesOnlyRules ? WindowMetrics.PrimaryOfRules
        : WindowMetrics.Primary;

    internal bool MeasuresDowntime => (Arms.Count > 0 && HasRunbook) || NamedMetrics.Contains(WindowMetrics.Downtime);

    /// <summary>One of its runs with the metrics of a divergence window. A weighted downtime needs other runs too.
    /// </summary>
    internal Measurement InWindow(Measurement run, RunSpec plan, DivergenceWindow window) =>
        WindowValues.Of(run, plan, window, Compression) is var measured
            && !IsWeighted && (HasRunbook || MeasuresDowntime)
            ? WindowValues.WithDowntime(measured, plan)
            : measured;

    /// <summary>The search for other sets; null for none.</summary>
    public WrittenTune? Tune { get; init; }
}

/// <summary>A profile's calibration in a scenario.</summary>
/// <param name="Calibration">The calibration.</param>
/// <param name="IsReplaced">Whether the scenario sets that cost itself, so that the fit says nothing about it.</param>
public sealed record CalibrationInForce(Calibration Calibration, bool IsReplaced);

/// <summary>A complete set of parameters with its schedule.</summary>
/// <param name="Name">Unique within the scenario.</param>
/// <param name="At">Where it is written.</param>
/// <param name="Parameters">Flags and constants.</param>
/// <param name="Epoch">The epochs; a set may change them too.</param>
/// <param name="Timeline">When runs of the set begin their epochs and end.</param>
public sealed record ParameterSet(
    string Name, Place At, Parameters Parameters, EpochPlan Epoch, Timeline Timeline)
{
    /// <summary>What goes wrong in this set only, beside the scenario's own: a cell of a map.</summary>
    public IReadOnlyList<WrittenFault> Faults { get; init; } = [];

    /// <summary>Who departs from the protocol in this set only.</summary>
    public IReadOnlyList<WrittenLiar> Liars { get; init; } = [];

    /// <summary>What each step costs the software of this set; null for what the scenario says.</summary>
    public ProcessingSpec? Processing { get; init; }

    /// <summary>The protocol in this set; null for the scenario's.</summary>
    public WrittenProtocol? Protocol { get; init; }

    /// <summary>The software in this set; null for the scenario's.</summary>
    public WrittenUpgrade? Upgrade { get; init; }

    /// <summary>The nodes of a set with its own committee size; null for the scenario's.</summary>
    internal SetPopulation? Population { get; init; }

    /// <summary>Its value of each parameter of a sweep; empty if it is in none.</summary>
    internal IReadOnlyList<YamlEntry> Swept { get; init; } = [];
}

/// <summary>The nodes of one set, and the network between their regions.</summary>
internal sealed record SetPopulation(IReadOnlyList<NodeSpec> Nodes, NetworkSpec Network);
