using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Format;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Planning;

/// <summary>Chooses the periods in which a paired latency does not depend on the length of its runs.</summary>
internal sealed class BoundPeriods(Scenario scenario)
{
    /// <summary>What disturbs a set's runs, as far as the plan can tell.</summary>
    [Flags]
    private enum Course : byte
    {
        Undisturbed = 0,

        /// <summary>A change that lasts. Alone, it leaves no period <c>during</c>.</summary>
        Changed = 1,
        Interrupted = 2,
    }

    public Scenario Scenario => scenario;

    private Dictionary<string, Course> Courses =>
        field ??= Plan.OnePerSet(scenario).ToDictionary(run => run.Set.Name, CourseOf);

    /// <summary>The periods for a bound with <c>than</c>; none if no set that it pairs is disturbed.</summary>
    public Period[] Of(SetLimit bound)
    {
        string[] judged = [.. Courses.Keys.Where(bound.AppliesTo)];
        Course[] own = [.. judged.Select(set => Courses[set])];
        Course[] all = [.. own, .. judged.Select(set => Courses.GetValueOrDefault(bound.ReferenceOf(set)!))];
        if (Array.TrueForAll(all, course => course is Course.Undisturbed)) return [];
        bool hasDuring = own.Any(course => course.HasFlag(Course.Interrupted)) && !all.Contains(Course.Changed);
        if (!hasDuring) return [Period.After];
        return all.Any(course => course.HasFlag(Course.Changed)) ? [Period.During, Period.After] : [Period.During];
    }

    private static Course CourseOf(PlannedRun run)
    {
        RunSpec spec = run.Spec;
        Disturbance[] planned = [.. PlannedDisturbances.Of(spec)
            .Where(one => one.From < run.End && (one.From > SimTime.Zero || one.Until < run.End))];
        Course course = Course.Undisturbed;
        if (Array.Exists(planned, one => one.IsTemporary) || PlannedDisturbances.RestartsNodes(spec))
            course |= Course.Interrupted;
        if (Array.Exists(planned, one => !one.IsTemporary) || PlannedDisturbances.MayActivate(spec))
            course |= Course.Changed;
        return course;
    }
}
