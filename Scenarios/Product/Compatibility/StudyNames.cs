using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Upkeep;

/// <summary>Names the runs of upgrade studies that 0.2.0 stored without a report. Their ids cannot be recomputed,
/// because studies are expanded differently now.</summary>
/// <remarks>Each record begins with all runs that fit its <see cref="StudyTraits"/>. The number of its shard, the order
/// in the shard, and the names that other records must have then rule candidates out. A record is named only if exactly
/// one is left.</remarks>
/// <param name="files">The scenario files that the runs may come from.</param>
internal sealed class StudyNames(IReadOnlyList<ScenarioFile> files)
{
    /// <summary>Several workers store runs in the order in which they finish. A shard whose runs all fit the planned
    /// order can hide a swap only between runs that are closer than this, barring a chance of about 1 in 100,000.
    /// </summary>
    private const int LeastDistance = 5;

    private readonly StudySet[] studies =
    [
        .. from file in files
           from scenario in file.Scenarios
           where scenario.StudyAssumptions.Count > 0
           from set in scenario.Sets
           select new StudySet(file, scenario, set.Name,
               new StudyTraits(Plan.BySeed(scenario, set, isWatched: true)(scenario.Seeds[0]).Spec)),
    ];

    /// <summary>The names that are certain, each with the file that gave it.</summary>
    /// <param name="stored">Each stored file with its records, in the order in which they were written.</param>
    public IEnumerable<(RunRecord Record, RunKey Key, ScenarioFile File)> Of(
        IEnumerable<(StoredFile File, RunRecord[] Records)> stored)
    {
        (Shard? Shard, Open[] Runs)[] opened = [.. stored
            .Select(one => (Shard: ShardFile.At(one.File.Path)?.Shard,
                Runs: one.Records.Select(CandidatesOf).Where(run => run.Candidates.Count > 0).ToArray()))
            .Where(one => one.Runs.Length > 0)];
        foreach (IGrouping<int, (Shard Shard, Open[] Runs)> shards in opened.Where(one => one.Shard is not null)
            .Select(one => (Shard: one.Shard!.Value, one.Runs)).GroupBy(one => one.Shard.Count))
            Narrow([.. shards]);
        Open[] all = [.. opened.SelectMany(one => one.Runs)];
        Eliminate(all);
        return all.Where(run => run.Candidates.DistinctBy(one => one.Key).Count() == 1)
            .Select(run => (run.Record, run.Candidates[0].Key, run.Candidates[0].Study.File));
    }

    private Open CandidatesOf(RunRecord record)
    {
        (Role, string, long)[] delays = StudyTraits.DelaysIn(record.Measurement);
        return new Open(record,
        [
            .. from study in studies
               where study.Traits.FitsStrategy(record.Measurement)
               from seed in study.Scenario.Seeds
               where study.Traits.FitsSeed(delays, seed)
               select new Candidate(study, seed),
        ]);
    }

    /// <summary>Keeps the candidates that a shard has under some selection which explains all its records.</summary>
    private void Narrow((Shard Shard, Open[] Runs)[] shards)
    {
        // With --seed, the shards divide the sets; nothing in a record says whether it was given.
        if (shards.SelectMany(one => one.Runs).Select(run => run.Candidates[0].Seed).Distinct().Count() < 2) return;
        Layout[] layouts = [.. Layouts()];
        Layout[] common = [.. layouts.Where(layout => shards.All(one => layout.Explains(one.Shard, one.Runs)))];
        foreach ((Shard shard, Open[] runs) in shards)
        {
            Layout[] possible = common.Length > 0 ? common : [.. layouts.Where(one => one.Explains(shard, runs))];
            if (possible.Length == 0) continue;
            HashSet<(int, Candidate)> kept = [.. possible.SelectMany(layout => layout.Keeps(shard, runs))];
            foreach ((int i, Open run) in runs.Index())
                run.Candidates.RemoveAll(candidate => !kept.Contains((i, candidate)));
        }
    }

    /// <summary>The layouts of each file: whole, and as <c>--scenario</c> and <c>--set</c> select from it.</summary>
    /// <remarks>The seeds of a rare cause are screened by the schedule, so their places are unknown.</remarks>
    private IEnumerable<Layout> Layouts() =>
        from own in studies.GroupBy(study => study.File.Name, StringComparer.Ordinal)
        let file = own.First().File
        where file.Scenarios.All(scenario => scenario.Strata is null)
        from scenario in own.Select(study => study.Scenario.NameInFile).Distinct(StringComparer.Ordinal).Prepend(null)
        from set in own.Select(study => study.Set).Distinct(StringComparer.Ordinal).Prepend(null)
        select new Layout(file, scenario, set);

    /// <summary>A name that is the only candidate of one record is no candidate of another.</summary>
    private static void Eliminate(Open[] runs)
    {
        for (int removed = 1; removed > 0;)
        {
            ILookup<Candidate, string> owners = runs.Where(run => run.Candidates.Count == 1)
                .ToLookup(run => run.Candidates[0], run => run.Record.Digest);
            removed = runs.Where(run => run.Candidates.Count > 1).ToArray().Sum(run => run.Candidates.RemoveAll(
                one => owners[one].Any(digest => !digest.Equals(run.Record.Digest, StringComparison.Ordinal))));
        }
    }

    private sealed record StudySet(ScenarioFile File, Scenario Scenario, string Set, StudyTraits Traits)
    {
        public bool Equals(StudySet? other) => ReferenceEquals(this, other);

        public override int GetHashCode() => Traits.GetHashCode();
    }

    private readonly record struct Candidate(StudySet Study, ulong Seed)
    {
        public RunKey Key => new(Study.Scenario.Name, Study.Set, Seed);
    }

    private sealed record Open(RunRecord Record, List<Candidate> Candidates);

    /// <summary>The place of each selected run in the plan, which decides its shard and its order there.</summary>
    private sealed class Layout(ScenarioFile file, string? scenario, string? set)
    {
        private readonly Dictionary<RunKey, int> places = (
            from one in file.Scenarios
            where one.World is null && (scenario is null || scenario.Equals(one.Name, StringComparison.Ordinal))
            from name in one.Sets.Select(own => own.Name)
            where set is null || set.Equals(name, StringComparison.Ordinal)
            from seed in one.Seeds
            select new RunKey(one.Name, name, seed)).Index().ToDictionary(run => run.Item, run => run.Index);

        public bool Explains(Shard shard, Open[] runs) =>
            runs.All(run => run.Candidates.Any(one => PositionOf(one, shard) is not null))
            && runs.SelectMany(run => run.Candidates).Distinct().Count(one => PositionOf(one, shard) is not null)
                >= runs.Length;

        /// <summary>The candidates that remain, each with the index of its record.</summary>
        public IEnumerable<(int, Candidate)> Keeps(Shard shard, Open[] runs)
        {
            (Candidate Run, int Position)[][] inShard = [.. runs.Select(run => (
                from one in run.Candidates
                let position = PositionOf(one, shard)
                where position is not null
                select (one, position.Value)).ToArray())];
            // The file of a resumed shard begins later, so order counts only if no run of the shard is missing.
            int[] positions = [.. inShard.SelectMany(own => own).Select(one => one.Position).Distinct().Order()];
            bool isInOrder = positions.Length == runs.Length
                && inShard.Index().All(run => run.Item.Any(one => one.Position == positions[run.Index]));
            return from run in inShard.Index()
                   from one in run.Item
                   where !isInOrder || Math.Abs(Array.BinarySearch(positions, one.Position) - run.Index) < LeastDistance
                   select (run.Index, one.Run);
        }

        /// <summary>Where a shard has a run; null if it does not. A model variant is where its base case is.</summary>
        private int? PositionOf(Candidate run, Shard shard) =>
            ReferenceEquals(run.Study.File, file)
            && places.TryGetValue(run.Key with { Scenario = run.Study.Scenario.NameInFile }, out int place)
            && Shard.NumberOf(place, shard.Count) == shard.Number
                ? place / shard.Count
                : null;
    }
}
