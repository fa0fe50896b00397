using FlowSim.Scenarios.Planning;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Evidence.Conformance;

/// <summary>
/// Replays recorded networks of flow-go's consensus replicas, one per folder, and compares each view.
/// </summary>
/// <remarks>The layout and the columns are described in tests/vectors/README.md.</remarks>
internal sealed class ConsensusRecordings : IRunRecordings
{
    private const string ScenarioFileName = "scenario.yaml";
    private const string ViewsFileName = "flow-go.csv";

    /// <summary>The tolerance for times, in seconds. Recorded times are rounded to 1 ns.</summary>
    private const decimal Microsecond = 0.000_001m;

    /// <summary>Disk writes per view: on entering it, for the vote and for the proposal.</summary>
    private const int WritesPerView = 3;

    /// <summary>Makes view changes take no disk time: in the recording, only writes of safety data took time.</summary>
    internal static TestHooks RecordingHooks { get; } = TestHooks.Default with { HasFreeViewChanges = true };

    public string Name => "consensus";

    public bool IsIn(string folder) => IsCase(folder) || Directory.GetDirectories(folder).Any(IsCase);

    public void Replay(string folder, Comparison comparison)
    {
        string[] cases = IsCase(folder) ? [folder] : Directory.GetDirectories(folder);
        foreach (string caseFolder in cases.Order(StringComparer.Ordinal))
            comparison.Case(Path.GetFileName(caseFolder), () => ReplayCase(caseFolder, comparison), stepNoun: "view");
    }

    private static bool IsCase(string folder) =>
        File.Exists(Path.Combine(folder, ScenarioFileName)) || File.Exists(Path.Combine(folder, ViewsFileName));

    private static void ReplayCase(string folder, Comparison comparison)
    {
        string scenario = Path.Combine(folder, ScenarioFileName);
        if (!File.Exists(scenario)) throw new RecordingException($"{ScenarioFileName} is missing");
        if (Plan.Of(ScenarioFile.Load(scenario)) is not [var run])
            throw new RecordingException($"{ScenarioFileName} must describe one run: one scenario, set and seed");
        string views = Path.Combine(folder, ViewsFileName);
        if (File.Exists(views)) CompareViews(run.Spec, RecordedRow.Read(views), comparison);
        else if (RecordedStatistics.Find(folder) is { } recorded) RecordedStatistics.Compare(run, recorded, comparison);
        else throw new RecordingException(
            $"{ViewsFileName} is missing, and no table beside the case has its statistics");
    }

    /// <summary>
    /// Simulates a run and compares each view with its recording. A timing deviation of up to one view's disk write
    /// time counts as a known difference from flow-go. All other values must agree.
    /// </summary>
    private static void CompareViews(RunSpec spec, List<RecordedRow> rows, Comparison comparison)
    {
        var log = new ViewLog();
        _ = Simulation.Run(spec, [log], RecordingHooks);
        long slowestWriteNanoseconds = spec.Processing.Persist.Tail[^1];
        decimal diskSecondsPerView = WritesPerView * slowestWriteNanoseconds / 1e9m;
        List<decimal> deviations = [];
        foreach (RecordedRow row in rows)
        {
            ulong view = (ulong)row.RequiredNumber("view");
            ViewLog.Entry actual = log[view];
            comparison.SetStep((int)view);
            if (actual.Block is { } block)
                comparison.ExpectEqual("leader", row.Text("leader"), spec.Nodes[block.Proposer.Index].Name);
            CompareCount("parent", actual.Block?.Qc.View.Value);
            CompareCount("entered_nodes", actual.EntryTimes.Count);
            CompareCount("by_tc", actual.EntriesByTc);
            CompareCount("finalized_nodes", actual.FinalizationTimes.Count);
            CompareCount("timed_out", actual.TimedOutNodes.Count);
            deviations.Add(new[]
            {
                CompareTime("published", actual.PublishedAt), CompareTime("entered", actual.MeanEntry),
                CompareTime("finality", actual.MeanFinality),
            }.Max());

            void CompareCount(string column, decimal? count) =>
                comparison.ExpectNear(column, row.Number(column), count, tolerance: 0);

            // Returns a deviation that disk writes can explain. Any other is reported as a mismatch, and returns 0.
            decimal CompareTime(string column, decimal? seconds)
            {
                decimal? recorded = row.Number(column);
                if (recorded - seconds is { } deviation && Math.Abs(deviation) <= diskSecondsPerView)
                    return Math.Abs(deviation);
                comparison.ExpectNear(column, recorded, seconds, Microsecond);
                return 0;
            }
        }

        int differing = deviations.Count(deviation => deviation > Microsecond);
        if (differing == 0) return;
        comparison.KnownDifference(FormattableString.Invariant(
            $"times differ in {differing} of {rows.Count} views, by up to {1000 * deviations.Max():0.#} ms. ")
            + "Disk writes block flow-go's event loop, but not FlowSim's.");
    }
}
