using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Format;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Planning;

/// <summary>Chooses the period in which a paired latency does not depend on the length of its runs.</summary>
internal sealed class BoundPeriods(Scenario scenario)
{
    /// <summary>What disturbs a set's runs, as far as the plan can tell.</summary>
    private enum Course : byte
    {
        Undisturbed,

        /// <summary>Only changes that last, which leave no period <c>during</c>.</summary>
        Changed,
        Interrupted,
    }

    public Scenario Scenario => scenario;

    private Dictionary<string, Course> Courses =>
        field ??= Plan.OnePerSet(scenario).ToDictionary(run => run.Set.Name, CourseOf);

    /// <summary>The period for a bound with <c>than</c>; null if none of the sets that it pairs is disturbed.</summary>
    public Period? Of(SetLimit bound)
    {
        string[] judged = [.. Courses.Keys.Where(bound.AppliesTo)];
        Course[] own = [.. judged.Select(set => Courses[set])];
        Course[] all = [.. own, .. judged.Select(set => Courses.GetValueOrDefault(bound.ReferenceOf(set)!))];
        if (Array.TrueForAll(all, course => course is Course.Undisturbed)) return null;
        return own.Contains(Course.Interrupted) && !all.Contains(Course.Changed) ? Period.During : Period.After;
    }

    private static Course CourseOf(PlannedRun run)
    {
        RunSpec spec = run.Spec;
        Disturbance[] planned = [.. PlannedDisturbances.Of(spec)
            .Where(one => one.From < run.End && (one.From > SimTime.Zero || one.Until < run.End))];
        if (Array.Exists(planned, one => one.IsTemporary) || PlannedDisturbances.RestartsNodes(spec))
            return Course.Interrupted;
        return planned.Length > 0 || PlannedDisturbances.MayActivate(spec) ? Course.Changed : Course.Undisturbed;
    }
}
