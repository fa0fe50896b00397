using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>An upgrade study as one set overrides it, at one cell of its sweep. Each of its strategies is an arm.
/// </summary>
/// <param name="Set">The set, with the cell.</param>
/// <param name="Study">The study with the set's overrides.</param>
/// <param name="World">Its network.</param>
internal sealed record StudyVariant(WrittenSet Set, WrittenStudy Study, StudyWorld World)
{
    public StudyWaves Waves { get; } = new(Study, World);

    /// <summary>The same in real time, which is itself unless it is compressed.</summary>
    public StudyVariant Real { get => field ?? this; private init; }

    /// <summary>The variants of a scenario, in real time and in the order of its sets.</summary>
    /// <exception cref="ScenarioException">One contradicts itself or the scenario's other keys.</exception>
    public static List<StudyVariant> AllOf(WrittenScenario text, Profile profile, Closure files)
    {
        IReadOnlyList<NodeSpec> nodes = StudyWorld.NodesOf(text, profile, files);
        return [.. text.Sets.Select(set => Naming(text, set, () =>
        {
            WrittenStudy study = StudyFormat.Key.Read(Merged(text, set));
            if (text.IsOfRelease020) study = study with { Strategies = [.. study.Strategies.Select(OfRelease020)] };
            return new StudyVariant(set, study, new StudyWorld(text, set, study, profile, nodes));
        }))];
    }

    /// <summary>The keys of the study in a set.</summary>
    public static YamlNode Merged(WrittenScenario text, WrittenSet set) =>
        Layers.Merged(StudyFormat.Key.Shape, text.At, text.Source!.Find(StudyFormat.Key.Key), set.Study);

    /// <summary>The variant in simulated time.</summary>
    public StudyVariant Compressed(WrittenScenario text, StudyClock clock) => clock.Factor == 1 ? this
        : Naming(text, Set, () =>
        {
            WrittenStudy study = clock.Compressed(this);
            return new StudyVariant(Set, study, new StudyWorld(text, Set, study, World.Profile, World.Nodes))
            {
                Real = this,
            };
        });

    private static StrategySetup OfRelease020(StrategySetup strategy) =>
        strategy == StrategySetup.Rolling ? StrategySetup.RollingOfRelease020 : strategy;

    /// <summary>An error may stand at a key of the study that is wrong only with a set's overrides.</summary>
    private static StudyVariant Naming(WrittenScenario text, WrittenSet set, Func<StudyVariant> make)
    {
        try
        {
            return make();
        }
        catch (ScenarioException wrong) when (text.Sets.Count > 1 && set.Study is not null)
        {
            throw wrong.Reworded($"{wrong.Message} (in set '{set.Name}')");
        }
    }
}
