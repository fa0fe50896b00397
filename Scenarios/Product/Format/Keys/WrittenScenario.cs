using FlowSim.Analysis.Comparison;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>A parsed scenario, validated section by section but not yet merged with its profile. A
/// <see cref="YamlScalar"/> is a value with its position in the file, for error messages.</summary>
/// <param name="NameAt">The name, with its position.</param>
/// <param name="Model">The sections that override the profile, still as YAML.</param>
/// <param name="WarmupViews">Null for the default.</param>
internal sealed record WrittenScenario(
    YamlScalar NameAt, SourcePosition At, string Question, YamlScalar Profile, YamlMapping Model,
    IReadOnlyList<ulong> Seeds, RunLength Length, ulong? WarmupViews, SourcePosition WarmupAt,
    IReadOnlyList<WrittenSet> Sets, IReadOnlyList<WrittenBound> Expectations, IReadOnlyList<WrittenFault> Faults,
    IReadOnlyList<WrittenByzantine> Liars)
{
    public required SourcePosition QuestionAt { get; init; }

    /// <summary>The primary metrics, with source positions.</summary>
    public required IReadOnlyList<YamlScalar> Decides { get; init; }

    /// <summary>The primary metrics and equivalence margins.</summary>
    public required Criteria Criteria { get; init; }

    /// <summary>The <c>upgrade</c> YAML, parsed later with the grid's overrides; null if absent.</summary>
    public YamlNode? Upgrade { get; init; }

    /// <summary>The initial epoch state; null for the beginning of an epoch.</summary>
    public WrittenState? State { get; init; }

    /// <summary>Resolves the random outages against the profile; null for none.</summary>
    public Func<Profile, WrittenOutage>? Outages { get; init; }

    /// <summary>Uncertain assumptions in addition to the profile's.</summary>
    public required IReadOnlyList<Assumption> Assumed { get; init; }

    /// <summary>The validation rules to skip while searching an invalid file for further errors.</summary>
    internal IReadOnlyList<string> SkippedRules { get; init; } = [];

    /// <summary>Warnings about input that may be misread, such as decimal commas.</summary>
    internal IReadOnlyList<string> CommaNotes { get; init; } = [];

    /// <summary>Constraints that disqualify sets.</summary>
    public required IReadOnlyList<WrittenBound> Limits { get; init; }

    /// <summary>Conditions under which every set also runs, one at a time.</summary>
    public required IReadOnlyList<ModelVariant> Conditions { get; init; }

    /// <summary>The model variants under <c>challenge</c>, in which the comparison of the sets is repeated.</summary>
    public required IReadOnlyList<YamlScalar> Challenge { get; init; }

    /// <summary>Whether a permanent halt is an acceptable result.</summary>
    public required bool MayHalt { get; init; }

    /// <summary>The same, for the runs with which a sweep inside conditions looks for a threshold.</summary>
    public bool MayHaltAtThreshold { get; init; }

    /// <summary>Whether <c>seeds</c> is a single number, which may have been meant as a count.</summary>
    public required bool HasBareSeed { get; init; }

    /// <summary>The <c>tune</c> parameter search; null for none.</summary>
    public WrittenTune? Tune { get; init; }

    /// <summary>The <c>upgrade-study</c>; null if absent or already expanded.</summary>
    internal WrittenStudy? Study { get; init; }

    /// <summary>Whether the file writes <c>upgrade</c> keys directly beside the study. Unlike <see cref="Source"/>, it
    /// stays the same under a varied input.</summary>
    internal bool HasOwnOverlay { get; init; }

    /// <summary>The conditions and assumption variants that override the study.</summary>
    internal IEnumerable<ModelVariant> StudyOverrides =>
        Conditions.Concat(Assumed.SelectMany(assumption => assumption.Instead))
            .Where(variant => variant.Study is not null);

    /// <summary>The profile after planning has turned the pasted flags of other roles (<see cref="RoleFlag"/>) into
    /// keys of the scenario or the profile; null before that.</summary>
    internal Profile? ProfileWithFlags { get; init; }

    /// <summary>The time compression already applied; null for none.</summary>
    internal TimeCompression? Compression { get; init; }

    /// <summary>The study that this scenario was printed from by <c>plan --expand</c>; null for none.</summary>
    internal WrittenExpansion? ExpandedFrom { get; init; }

    /// <summary>The scenario's source YAML.</summary>
    internal YamlMapping? Source { get; init; }

    /// <summary>The expanded <c>upgrade-study</c> that produced this scenario; null without one.</summary>
    internal ExpandedStudy? Expanded { get; init; }

    internal IReadOnlyList<string> Tags { get; init; } = [];

    /// <summary>The scenario's <c>set-config</c>, which applies to each set without its own
    /// <c>set-config</c>.</summary>
    internal IReadOnlyList<WrittenLiveChange> LiveChanges { get; init; } = [];

    /// <summary>For a scripted upgrade without a <c>duration</c>, the divergence window that sets its length; otherwise
    /// null.</summary>
    internal DivergenceWindow? ScriptWindow { get; init; }

    public WrittenMap? Map { get; init; }

    public WrittenGrid? Grid { get; init; }

    /// <summary>The observation window for divergence; null to derive it from the planned upgrade.</summary>
    public DivergenceWindow? DivergenceWindow { get; init; }
}
