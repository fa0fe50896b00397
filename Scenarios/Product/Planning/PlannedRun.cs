using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Format;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Planning;

/// <summary>One run to simulate: a scenario, a parameter set and a seed.</summary>
public sealed record PlannedRun
{
    /// <summary>The run's hashes. Lazy, because hashing is slow and a shard needs only some of them.</summary>
    private readonly Lazy<(string Inputs, string Id)> hashes;
    private readonly Lazy<string> thirdReleaseHash;
    private readonly Lazy<string?> hashWithWrittenTimeout;

    internal PlannedRun(
        Scenario scenario, ParameterSet set, RunSpec spec, bool checksInvariants, PlannedRun? endsWith = null)
    {
        (Scenario, Set, Spec, ChecksInvariants, EndsWith) = (scenario, set, spec, checksInvariants, endsWith);
        hashes = new(() =>
        {
            string inputs = RunId.HashInputs(spec, scenario.WarmupViews) + endsWith?.InputHash;
            return (inputs, RunId.CacheKey(inputs, checksInvariants));
        });
        thirdReleaseHash = new(() => RunId.HashAsThirdRelease(spec, scenario.WarmupViews));
        hashWithWrittenTimeout = new(() => RunId.HashWithWrittenTimeout(spec, scenario.WarmupViews));
    }

    /// <summary>The scenario, which also defines the warm-up and expectations.</summary>
    public Scenario Scenario { get; internal init; }

    /// <summary>The simulator's input.</summary>
    public RunSpec Spec { get; init; }

    /// <summary>The parameter set, which also defines the run's epochs.</summary>
    internal ParameterSet Set { get; init; }

    /// <summary>Whether the invariant oracles are enabled.</summary>
    internal bool ChecksInvariants { get; init; }

    /// <summary>The hash of the run's inputs, independent of the build.</summary>
    internal string InputHash => hashes.Value.Inputs;

    /// <summary>The run's cache key. Planned runs with the same id are simulated once.</summary>
    internal string Id => hashes.Value.Id;

    /// <summary>The hash of the run's inputs, and then that hash as older releases computed it, to find their stored
    /// runs.</summary>
    internal IEnumerable<string> InputHashesOfAllReleases
    {
        get
        {
            yield return InputHash;
            if (EndsWith is not null) yield return RunId.HashInputs(Spec, Scenario.WarmupViews);
            if (hashWithWrittenTimeout.Value is { } written) yield return written;
            yield return thirdReleaseHash.Value;
        }
    }

    /// <summary>
    /// The number of runs of the same parameter set that this run represents. It can exceed 1 when only a sample of the
    /// seeds is planned.
    /// </summary>
    internal int RepresentedRuns { get; init; } = 1;

    /// <summary>What was removed to make this run a <see cref="Controls">control</see>; null for any other.</summary>
    internal IReadOnlyList<Analysis.Result.Mishap>? RemovedMishaps { get; init; }

    /// <summary>For a control that depends on when its run ends, that run; otherwise null.</summary>
    internal PlannedRun? EndsWith { get; }

    internal bool IsControl => RemovedMishaps is not null;

    /// <summary>The scenario with this set's overrides applied.</summary>
    internal Scenario EffectiveScenario => Scenario.WithSet(Set);

    /// <summary>The run's planned end time.</summary>
    internal SimTime End => PlannedLength.Of(Set, Scenario.Length).End;

    /// <summary>Whether the epoch is meant to keep its target. That holds even for a set that disables cruise control,
    /// unless its profile does too.</summary>
    internal bool HasSchedule => Scenario.ProfileHasSchedule
        || Spec.ImageParameters.Append(Spec.Parameters).Any(parameters => parameters.CruiseControl.Enabled)
        || Spec.LiveValuesOf(LiveSetting.CruiseEnabled).Contains(1);

    /// <summary>Identifies the run in reports.</summary>
    public RunKey Key => new() { Origin = Scenario.Origin, Set = Set.Name, Seed = Spec.Seed };

    /// <summary>Identifies the run in messages.</summary>
    public string Name => $"{Scenario.Name}, {(IsControl ? "control" : $"set {Set.Name}")}, "
        + FormattableString.Invariant($"seed {Spec.Seed}");
}
