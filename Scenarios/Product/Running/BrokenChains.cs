using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Running;

/// <summary>Tells that chains stopped or broke, before anything else is said of a scenario.</summary>
public static class BrokenChains
{
    /// <summary>A line per set and way to break: since when, and in how many runs.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="runs">Its runs on record.</param>
    /// <param name="broken">Runs that ended as an invariant broke: what broke.</param>
    public static IEnumerable<string> Lines(
        Scenario scenario, IReadOnlyList<Measurement> runs, IReadOnlyList<(string Set, string What)> broken) =>
        ProblemSearch.OfChains(scenario, runs, broken, runs)
            .Select(problem => ProblemText.Line(problem, scenario.Sets.Count > 1));

    /// <summary>Whether that is a miss: a map or a grid asks where chains stop, and a scenario may allow it.</summary>
    public static bool IsMissed(Scenario scenario, IReadOnlyList<Measurement> runs)
    {
        bool mayHalt = scenario.MayHalt || scenario is not { Map: null, Grid: null, Arms.Count: 0 };
        return runs.Any(run => run.ForkedSince is not null
            || (!mayHalt && (run.Halted is not null || run.UnsealedSince is not null)));
    }
}

/// <summary>Tells runs that are not what their scenario asks for: they ended before their time, or before a fault.
/// </summary>
/// <remarks>
/// A run given as time ends early if its epochs are used up. How long views take differs from set to set, so that one
/// set may meet a fault that another never does. A run given as epochs or views that ends because its chain stands
/// still for good is none of these: what it came to is the answer.
/// </remarks>
public static partial class CutShort
{
    /// <summary>Whether a run tells nothing of the cell that it is of: it is cut short, or has figures of two chains.
    /// </summary>
    public static bool TellsNothing(PlannedRun run, RunRecord record) =>
        IsCutShort(run, record) || record.Measurement.ForkedSince is not null;

    /// <summary>Whether a run ended before its time or before a fault.</summary>
    public static bool IsCutShort(PlannedRun run, RunRecord record) =>
        UsedUp(run, record) || Missed(run, record).Any();

    /// <summary>The faults of its scenario that a run ended before; none if its chain stopped first.</summary>
    public static IEnumerable<WrittenFault> Missed(PlannedRun run, RunRecord record) =>
        record.Measurement.Halted is not null
            ? []
            : run.Met.Faults.Where(fault => !Met(fault, record));

    /// <summary>Whether a fault began while the chain of a run was alive.</summary>
    public static bool Met(WrittenFault fault, RunRecord record) =>
        fault.During.From.Nanoseconds < record.EndedAtNanoseconds
        && !(record.Measurement.Halted?.Since <= fault.During.From);

    internal static bool UsedUp(PlannedRun run, RunRecord record) =>
        run.Scenario.Length.Time is not null && record.HighestView >= run.Spec.Stop.View.Value;
}
