using System.Threading;

namespace FlowSim.Tests.Edges;

/// <summary>What becomes of a scenario file: planned, run, measured and judged as the commands do, without files.
/// </summary>
/// <param name="Code">The exit code that a command would end with; null if the runs were too long to finish here.
/// </param>
/// <param name="Says">Why.</param>
internal sealed record Trial(int? Code, string Says)
{
    private const int MostNodes = 60;
    private const int MostRuns = 3;

    /// <summary>Runs that would be longer end here.</summary>
    private static readonly SimTime longest = SimTime.FromSeconds(15);

    /// <summary>Notices after which a run is long enough for a trial.</summary>
    private const int MostNotices = 30_000;

    public static Trial Of(string text)
    {
        try
        {
            IReadOnlyList<PlannedRun> plan = Plan.Of(ScenarioFile.Of("edge.yaml", text));
            PlanText.Write(TextWriter.Null, plan);
            if (plan.Max(run => run.Spec.Nodes.Count) > MostNodes) return new Trial(null, "many nodes");
            List<Measurement> measured = [];
            bool isBroken = false;
            foreach (PlannedRun run in plan.Take(MostRuns))
            {
                try
                {
                    Measurement made = Measure(run);
                    // Runs in other worlds are made, but not judged beside these.
                    if (run.Scenario == plan[0].Scenario) measured.Add(made);
                }
                catch (InvariantViolation broken) when (broken.IsResult)
                {
                    isBroken = true;
                }
            }

            bool isMissed = measured.Count > 0 && IsMissed(plan[0].Scenario, measured);
            return new Trial(isBroken || isMissed ? ExitCode.ExpectationMissed : ExitCode.Ok, "");
        }
        catch (ScenarioException refused)
        {
            return new Trial(ExitCode.BadInput, refused.Message);
        }
        catch (OperationCanceledException)
        {
            return new Trial(null, "long runs");
        }
        catch (Exception broken)
        {
            return new Trial(ExitCode.Inconsistent, broken.ToString());
        }
    }

    private static bool IsMissed(Scenario scenario, IReadOnlyList<Measurement> measured)
    {
        SummaryTable.Of(Study.Of(measured)).WriteText(TextWriter.Null);
        var judged = StudyComparison.Of(measured, scenario.Criteria);
        CompareTable.Build(judged, _ => true).WriteText(TextWriter.Null);
        StackedTable.Build(judged, _ => true).WriteText(TextWriter.Null);
        CompareCsv.Write(TextWriter.Null, judged);
        RunsCsv.Write(TextWriter.Null, measured);
        ViewsCsv.Write(TextWriter.Null, measured);
        return BrokenChains.AnyFailsByHalt(scenario, measured)
            || measured.Any(run => BrokenChains.FailsBySeal(scenario, run))
            || (scenario.Grid is null && Expected.DescribeMisses(scenario, measured).Count > 0);
    }

    private static Measurement Measure(PlannedRun run)
    {
        using CancellationTokenSource enough = new();
        StopCondition stop = run.Spec.Stop;
        PlannedRun shorter = run with
        {
            Spec = run.Spec with { Stop = stop with { Time = SimTime.Min(stop.Time, longest) } },
        };
        RunRecord record = RunWork.Simulate(
            shorter, [.. OracleCatalogue.All(shorter.Spec), new Patience(enough)], TestHooks.Default, enough.Token);
        return RecordText.Read(RecordText.Write(record), run.Key).Measurement;
    }

    private sealed class Patience(CancellationTokenSource enough) : IProbe
    {
        private int heard;

        public void On(in TraceEvent entry)
        {
            if (++heard == MostNotices) enough.Cancel();
        }
    }
}
