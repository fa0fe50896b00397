using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>An <c>upgrade-study</c> rewritten as an ordinary scenario, with what only such a study has.</summary>
/// <param name="Expansion">The scenario with the study replaced by the keys that it expands to.</param>
/// <param name="Assumptions">What it assumes and its schedule, in paragraphs.</param>
/// <param name="Notes">Where the expansion had to deviate from the study.</param>
/// <param name="Activation">When the new rules are planned to take effect, in simulated time.</param>
internal sealed record ExpandedStudy(
    YamlMapping Expansion, IReadOnlyList<string> Assumptions, IReadOnlyList<string> Notes, SimTime Activation)
{
    /// <summary>The study's arms: one per generated set or grid cell, in order.</summary>
    public IReadOnlyList<Analysis.Result.StudyArm> Arms { get; init; } = [];

    /// <summary>The notes that change what the study's answer means.</summary>
    public IReadOnlyList<Analysis.Result.PlanCaveat> Caveats { get; init; } = [];

    /// <summary>Descriptions for reports, by set, arm or mechanism; null if none has one.</summary>
    public IReadOnlyDictionary<string, string>? Descriptions { get; init; }

    /// <summary>What converts the stalls of each set to real time; null without time compression.</summary>
    public IReadOnlyDictionary<string, Analysis.Measures.RealClock>? Clocks { get; init; }

    /// <summary>Whether it has fewer nodes than the profile in a role with quorums.</summary>
    public bool IsScaledDown { get; init; }

    /// <summary>Whether the release changes consensus rules but no execution result.</summary>
    public bool ChangesOnlyRules { get; init; }

    /// <summary>Whether the rollout has a phase or late operators, in any set or variant.</summary>
    public bool TestsLiveness { get; init; }

    /// <summary>The default primary metrics without a runbook; null for the usual ones.</summary>
    public IReadOnlyList<string>? Decides { get; init; }

    /// <summary>Each arm's strategy, and the options that decide which orders of upgrade events are safe.</summary>
    public IReadOnlyList<OrderingArm> ArmMechanisms { get; init; } = [];

    /// <summary>Indices of the arms whose divergence can be estimated from operator schedules alone.</summary>
    public IReadOnlyList<int> EstimatedArms { get; init; } = [];

    /// <summary>The study before expansion, for planning it again with other inputs; null in model variants.</summary>
    public StudySource? Source { get; init; }

    /// <summary>The distinct shares of joining nodes in the arms.</summary>
    public IReadOnlyList<Analysis.Result.JoinerShare> Joiners { get; init; } = [];

    /// <summary>The activation time, including the delay from restarts of consensus nodes.</summary>
    public SimTime ExpectedActivation { get; init; }

    /// <summary>The strategies of a study that enumerates event <c>orderings</c>; otherwise empty.</summary>
    public IReadOnlyList<OrderingArm> OrderingArms { get; init; } = [];

    /// <summary>The strata of the seeds; null without <c>rare-cause</c>.</summary>
    public SeedStrata? Strata { get; init; }
}

/// <summary>What an <c>upgrade-study</c> was expanded from.</summary>
/// <param name="Text">The scenario.</param>
/// <param name="Profile">Its profile.</param>
/// <param name="Files">The referenced files, in memory.</param>
/// <param name="Sets">The set of each arm.</param>
internal sealed record StudySource(
    WrittenScenario Text, Profile Profile, PackedFiles Files, IReadOnlyList<WrittenSet> Sets);
