using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Planning;

/// <summary>Plans the control of a scenario with only one set: the same seeds without the mishaps (faults, bugs and
/// operators' mistakes), to show what those changed.</summary>
/// <remarks>A control is derived from the planned run, and not from the file. So it keeps the run's schedule, length
/// and compression, and a study has the same control as its expansion.</remarks>
internal static class Controls
{
    /// <summary>The controls of those runs whose scenario has one. Each has the key of its run.</summary>
    public static PlannedRun[] Derive(IEnumerable<PlannedRun> runs) =>
    [
        .. from scenarioRuns in runs.Where(run => AsksWhatHappens(run.Scenario)).GroupBy(run => run.Scenario)
           let controls = scenarioRuns.Select(Derive).ToArray()
           where controls.Any(control => control.RemovedMishaps is not [])
           from control in controls
           select control,
    ];

    /// <summary>A run without its faults and mishaps. If its seed drew none, that is the same run.</summary>
    public static PlannedRun Derive(PlannedRun run)
    {
        RunSpec spec = WithoutTwins(run);
        SortedSet<Mishap> removed = HasTwins(run.Spec) ? [Mishap.ByzantineNodes] : [];
        removed.UnionWith(Mishaps.FindIn(run.Spec));
        bool dependsOnEnd = removed.Count > 0 && (EndsItself(run.Spec) || !MayHaveMishap(run, run.End));
        return new PlannedRun(
            run.Scenario, run.Set, Mishaps.Remove(spec), run.ChecksInvariants, dependsOnEnd ? run : null)
        {
            RepresentedRuns = run.RepresentedRuns,
            RemovedMishaps = [.. removed],
        };
    }

    /// <summary>Whether a mishap can have happened in a run that ended at this time. If not, the run is its own
    /// control.</summary>
    public static bool MayHaveMishap(PlannedRun run, SimTime end) =>
        HasTwins(run.Spec) || Mishaps.MayHappenBy(run.Spec, end);

    /// <summary>The inputs of a control whose run ended at this time.</summary>
    public static RunSpec EndAt(RunSpec control, SimTime end) =>
        EndsItself(control) ? control with { Stop = control.Stop with { FixedEnd = end } } : control;

    private static bool EndsItself(RunSpec spec) => spec.Stop is not { Open: null, Awaited: null }
        || (spec.Upgrade is { } upgrade
            && (upgrade.Runbook is not null || upgrade.Rollouts.Any(rollout => rollout.Procedure is not null)));

    private static bool HasTwins(RunSpec spec) => spec.Nodes.Any(node => node.TwinOf is not null);

    /// <summary>Whether a scenario has one set, and neither compares it with anything nor judges it.</summary>
    private static bool AsksWhatHappens(Scenario scenario) => scenario is
    {
        Variant: null, Sets.Count: 1, Conditions: [], Decides: [], Limits: [], Expectations: [],
        Map: null, Tune: null, HasOrderings: false, Study: null or { Strata: null },
    };

    /// <summary>A run without twins, the second processes of Byzantine nodes. Selectors may have drawn them, so the run
    /// is resolved again.</summary>
    private static RunSpec WithoutTwins(PlannedRun run)
    {
        if (!HasTwins(run.Spec)) return run.Spec;
        Scenario honest = run.EffectiveScenario with { Liars = [], Faults = [] };
        return Plan.CreateSpec(honest, run.Set, run.Spec.Seed, ResolvedScenario.ForSeed(honest, run.Spec.Seed));
    }
}
