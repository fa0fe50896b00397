using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Tuning;

/// <summary>The runs of all phases of a <c>tune</c> search, as rows of <c>all-runs.csv</c>, with a factor column for
/// each tuned parameter.</summary>
internal sealed class SearchLog(TunedScenario tuned)
{
    private const string SearchPhase = "search";

    private readonly List<RunRow> rows = [];

    /// <summary>The candidates' names by their values, as each batch of trials numbers its own sets.</summary>
    private readonly Dictionary<string, string> candidateNames = [];

    /// <summary>Each run once, in the first stage that used it.</summary>
    public IReadOnlyList<RunRow> Rows => [.. rows.DistinctBy(row => row.Key)];

    /// <summary>If all candidates gave identical traces, the number of seeds on which they were compared; otherwise
    /// null.</summary>
    public int? UnchangedSeeds
    {
        get
        {
            IGrouping<(string Scenario, ulong Seed), RunRow>[] compared =
            [
                .. Rows.Where(row => row.Phase is SearchPhase).GroupBy(row => (row.Key.Scenario, row.Key.Seed))
                    .Where(sameSeed => sameSeed.Skip(1).Any()),
            ];
            bool haveSameTraces = compared.All(sameSeed => sameSeed.All(row =>
                row.Run?.Digest is { } digest && digest == sameSeed.First().Run?.Digest));
            return haveSameTraces && compared.Length > 0 ? compared.DistinctBy(sameSeed => sameSeed.Key.Seed).Count()
                : null;
        }
    }

    /// <summary>Adds a run of the search itself.</summary>
    public void AddTrial(PlannedRun run, RunRecord? record) => Add(SearchPhase, run, record);

    /// <summary>Adds a trial's run.</summary>
    /// <param name="record">Null if more nodes were faulty than the protocol tolerates.</param>
    public void Add(string phase, PlannedRun run, RunRecord? record)
    {
        FactorLevel[] levels = LevelsOf(run.Set);
        rows.Add(RunRows.List(run, record) with
        {
            Key = run.Key with { Set = NameOf(run.Set, levels) },
            Factors = levels,
            Phase = phase,
            IsViolation = record is null,
        });
    }

    /// <summary>Adds the runs of a scenario with the proposals.</summary>
    public void Add(string phase, ScenarioRuns runs)
    {
        var levels = runs.Scenario.Sets.ToDictionary(set => set.Name, LevelsOf);
        rows.AddRange(RunRows.List(runs, null, set => levels[set]).Select(row => row with { Phase = phase }));
    }

    /// <summary>A set's value of each tuned parameter.</summary>
    private FactorLevel[] LevelsOf(ParameterSet set) => [.. tuned.Scenario.Tune!.Ranges.Select(range =>
        RunRows.CreateLevel(range.Name, (range with { RelativeTo = null }).ValueIn(set)))];

    /// <summary>The name of one of the file's sets, or else "tried-1", "tried-2" and so on for each distinct
    /// candidate.</summary>
    private string NameOf(ParameterSet set, FactorLevel[] levels)
    {
        if (tuned.Scenario.Sets.Any(parameterSet => parameterSet.Name == set.Name)) return set.Name;
        string values = string.Join(' ', levels.Select(level => level.Text));
        if (!candidateNames.ContainsKey(values))
            candidateNames[values] = tuned.UnusedSetNames("tried").ElementAt(candidateNames.Count);
        return candidateNames[values];
    }
}
