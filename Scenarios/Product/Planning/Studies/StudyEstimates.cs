using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Caches the divergence estimates that <see cref="ScheduleEstimator"/> computes without runs, for each arm (a
/// strategy under one set) of an upgrade study, and how much each of the study's inputs changes them.</summary>
internal sealed class StudyEstimates
{
    /// <summary>
    /// The maximum numbers of study arms that get an estimate and a sensitivity ranking, to keep large sweeps fast.
    /// </summary>
    private const int MaxArms = 24, MaxRanked = 4;

    private static readonly ConditionalWeakTable<Scenario, StudyEstimates> ByScenario = [];

    private readonly Scenario scenario;
    private readonly ConcurrentDictionary<string, InputEffect[]> effectsBySet = new();

    private StudyEstimates(Scenario scenario)
    {
        this.scenario = scenario;
        All = [.. (scenario.Study?.EstimatedArms ?? []).Take(MaxArms)
            .Select(arm => ScheduleEstimator.Estimate(scenario, arm))
            .OfType<ScheduleEstimate>()];
    }

    /// <summary>The divergence estimate of each study arm that supports one, up to <see cref="MaxArms"/> arms.
    /// </summary>
    public IReadOnlyList<ScheduleEstimate> All { get; }

    public static StudyEstimates Of(Scenario scenario) =>
        ByScenario.GetValue(scenario, candidate => new StudyEstimates(candidate));

    /// <summary>States the estimate for each of these sets in which a node can diverge.</summary>
    public IEnumerable<string> DescribeEstimates(IEnumerable<string> sets) => All
        .Where(estimate => estimate.Causes.Count > 0 && sets.Contains(estimate.Set))
        .Select(estimate => EstimateText.Line(estimate, scenario.Arms[ArmIndexOf(estimate.Set)].Label));

    /// <summary>All divergence estimates; the first few include their sensitivity to the study's inputs.</summary>
    public IReadOnlyList<ScheduleEstimate> WithInputEffects() =>
        [.. All.Select((estimate, i) => i < MaxRanked ? WithInputEffects(estimate) : estimate)];

    /// <summary>
    /// All divergence estimates. Only one includes its sensitivity to the study's inputs: the first estimate that
    /// belongs to one of <c>sets</c> and in which a node can diverge.
    /// </summary>
    public IReadOnlyList<ScheduleEstimate> WithDecidingInput(IEnumerable<string> sets)
    {
        ScheduleEstimate? first =
            All.FirstOrDefault(estimate => estimate.Causes.Count > 0 && sets.Contains(estimate.Set));
        return [.. All.Select(estimate => ReferenceEquals(estimate, first) ? WithInputEffects(estimate) : estimate)];
    }

    private ScheduleEstimate WithInputEffects(ScheduleEstimate estimate)
    {
        if (scenario.Study?.Source is not { } source) return estimate;
        return estimate with { Inputs = effectsBySet.GetOrAdd(estimate.Set, _ => EffectsOn(estimate, source)) };
    }

    /// <summary>
    /// Measures how an estimate changes when each study input is varied from the parameter set's value. All variations
    /// use the same random numbers, so an irrelevant input shows exactly no effect.
    /// </summary>
    private InputEffect[] EffectsOn(ScheduleEstimate estimate, StudySource source)
    {
        (int arm, SourceFiles files) = (ArmIndexOf(estimate.Set), SourceFiles.Unpack(source.Files));
        // Expectations and limits may name grid cells, which no longer exist once a set has overrides.
        WrittenScenario text = source.Text with { Expectations = [], Limits = [] };
        IEnumerable<Assumption> inputs =
            text.Assumed.Concat(StudyInputs.Select(text, source.Profile, files, source.Sets[arm]));
        return [.. inputs.Select(EffectOf).Where(effect => effect.Levels.Count > 0)
            .OrderByDescending(effect => effect.ShareRange(estimate.Share))];

        InputEffect EffectOf(Assumption input)
        {
            InputLevel[] levels =
                [.. input.Instead.Select(alternative => EstimateUnder(input, alternative)).OfType<InputLevel>()];
            return new InputEffect(input.Name.Text, input.Label, levels) { IsCapped = input.IsCapped };
        }

        InputLevel? EstimateUnder(Assumption input, ModelVariant alternative)
        {
            // Skip the file's assumptions that change no key of the study.
            if (alternative is { IsInput: false, Study: null }) return null;
            try
            {
                ScenarioResolver resolver = new(files, scenario.Format);
                Scenario varied = alternative.IsInput
                    ? resolver.Resolve(StudyInputs.Apply(text, alternative, source.Sets[arm]), variantName: null)
                    : resolver.Resolve(text, ScenarioVariants.NameOf((input.Name.Text, alternative.Name.Text)));
                // Skip an assumption that this arm's set overrides.
                if (varied.Variant is not null
                    && varied.CancelledOverrides.Any(cancelled => ArmIndexOf(cancelled.Set) == arm))
                    return null;
                return ScheduleEstimator.Estimate(varied, arm, estimate.Schedules) is { Share: var share }
                    ? new InputLevel(alternative.Name.Text, alternative.Phrase, share)
                    : null;
            }
            catch (ScenarioException)
            {
                // The study cannot be planned with this value, as when longer downtimes do not fit into its waves.
                return null;
            }
        }
    }

    private int ArmIndexOf(string set) => scenario.Sets.Index().First(entry => entry.Item.Name == set).Index;
}
