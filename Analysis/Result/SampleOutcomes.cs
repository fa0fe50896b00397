using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;
using FlowSim.Analysis.Comparison;

namespace FlowSim.Analysis.Result;

/// <summary>What happened in the runs of one set and condition, besides its findings, as plain data. The Answer and the
/// table word this. Its public properties are the fields of <c>outcomes</c> in result.json.</summary>
internal sealed record SampleOutcomes([property: JsonIgnore] FindingScope Scope)
{
    /// <summary>As a field of a result, the outcomes would be stale in a copy with other samples.</summary>
    private static readonly ConditionalWeakTable<ScenarioResult, IReadOnlyList<SampleOutcomes>> ByResult = [];

    public string? Set => Scope.Set;

    /// <summary>Null for the base case.</summary>
    public string? Condition => Scope.Condition;

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Stratum? Stratum => Scope.Stratum;

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public NodeRange? LostNodes => Scope.LostNodes;

    public int Runs { get; private init; }

    /// <summary>The numbers that were measured, in the order of their names.</summary>
    public IReadOnlyList<SampleValue> Values { get; private init; } = [];

    /// <summary>Why nodes diverged; null if divergence was not measured.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<DivergenceGroup>? Divergences { get; private init; }

    /// <summary>The codes of the findings that some run would not show, so that their absence says nothing.</summary>
    public IReadOnlyList<string> Unobserved { get; private init; } = [];

    /// <summary>The codes of the findings that some run came close to.</summary>
    internal IReadOnlyList<string> AtStake { get; private init; } = [];

    /// <summary>The symptoms that some run has on its own, even if the other runs make up for them.</summary>
    internal IReadOnlySet<SymptomKind> SymptomsOfSingleRuns { get; private init; } = new HashSet<SymptomKind>();

    /// <summary>The runs off schedule that no finding counts, as the other runs make up for them.</summary>
    internal int OffsetDrifts { get; private init; }

    /// <summary>Why transactions were slow, counted by cause.</summary>
    public IReadOnlyList<WaitCause> WaitCauses { get; private init; } = [];

    /// <summary>Each stage's stalls and planned pauses, counted by their cause.</summary>
    public IReadOnlyList<StageStalls> Stalls { get; private init; } = [];

    /// <summary>Whether every run would show a stall.</summary>
    internal bool ShowsStalls { get; private init; }

    /// <summary>What became of the nodes that the scenario singles out; empty unless every run stored that.</summary>
    internal IReadOnlyList<NodeFateResult> Fates { get; private init; } = [];

    internal bool HasHalt { get; private init; }

    internal bool AreSymptomsStored { get; private init; }

    internal bool HasStoredCauses { get; private init; }

    /// <summary>Whether the runs simulate execution and sealing.</summary>
    internal bool HasPipeline { get; private init; }

    internal bool HasTransactions { get; private init; }

    /// <summary>Whether most seals of some run have no approvals.</summary>
    internal bool SealsMostlyUnverified { get; private init; }

    internal bool HasLoadSteps { get; private init; }

    /// <summary>Whether some run has a fault, a rollout or another disturbance.</summary>
    internal bool IsDisturbed { get; private init; }

    /// <summary>A number; null if it was not measured.</summary>
    internal SampleValue? this[OutcomeValue name] => Values.FirstOrDefault(value => value.Name == name);

    /// <summary>The outcomes of each of a result's samples.</summary>
    public static IReadOnlyList<SampleOutcomes> Of(ScenarioResult result) => ByResult.GetValue(result, Evaluate);

    private static SampleOutcomes[] Evaluate(ScenarioResult result)
    {
        SampleWaits waits = new(result);
        return [.. result.Samples.Select(sample => new SampleOutcomes(sample.Scope)
        {
            Runs = sample.Runs.Count,
            Values = [.. waits.Measure(sample).Concat(PlanSteps.Measure(result, sample))
                .Append(NodeFateResult.MeasureCatchUp(sample)).OfType<SampleValue>()
                .OrderBy(value => value.Name)],
            Divergences = DivergenceGroup.FindAll(result, sample.Scope),
            Unobserved = FindingCodes.ListHidden(sample.Runs),
            AtStake = [.. FindingCodes.ListAtStake(sample.Runs, result.HasByzantineNodes)],
            SymptomsOfSingleRuns = sample.Runs.SelectMany(Symptoms.Alone).Select(found => found.Kind).ToHashSet(),
            OffsetDrifts = sample.Symptoms.Any(found => found.Kind is SymptomKind.OffSchedule) ? 0
                : sample.Runs.Count(run => Symptoms.Detect(run).Any(found => found.Kind is SymptomKind.OffSchedule)),
            WaitCauses = [.. WaitCause.FindAll(sample)],
            Stalls = [.. StageStalls.FindAll(sample)],
            ShowsStalls = sample.Runs.All(RunStalls.CanShow),
            Fates = NodeFateResult.FindAll(sample.Runs) ?? [],
            HasHalt = sample.Runs.Any(RunStalls.HasHalt),
            AreSymptomsStored = sample.Runs.All(Symptoms.AreStored),
            HasStoredCauses = sample.Runs is [{ Disruptions: not null }, ..],
            // Only a run without execution and sealing stores FinalizedBlocks.
            HasPipeline = sample.Runs.Any(run => run.FinalizedBlocks is null),
            HasTransactions = sample.Runs.Any(run => run.Health?.Fates is { Submitted: > 0 }),
            SealsMostlyUnverified = sample.Runs.Any(SampleWaits.SealsMostlyUnverified),
            HasLoadSteps = sample.Runs.Any(run => run.Health?.Load is not null),
            IsDisturbed = sample.Runs.Any(run => run.IsDisturbed),
        })];
    }
}
