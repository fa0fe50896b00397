using System.ComponentModel;
using System.Text;
using System.Text.Json.Serialization;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Regression;

/// <summary>One file of a scenario file's history: the checks of one date. A check has the results of each parameter
/// set, with its runs with new (date-derived) seeds.</summary>
/// <remarks>Runs with new seeds are pooled across dates if their inputs and the simulator are the same, which the
/// stored hashes decide. The descriptions become the manual's reference page.</remarks>
internal sealed record HistoryEntry(
    [property: Description($"`{HistoryEntry.CurrentFormat}`.")] string Format,
    [property: Description("The date of the check.")] DateOnly Night,
    [property: Description("The scenarios that were checked on that date.")]
    IReadOnlyList<HistoryEntry.Checked> Scenarios)
{
    internal const string FormatPrefix = "flowsim-history/";
    internal const string CurrentFormat = FormatPrefix + "1";

    /// <summary>The scenario keys that <see cref="Checked.Inputs"/> leaves out, as in stored histories.</summary>
    private static readonly HashSet<string> UnhashedKeys =
        new(["question", "tags", "seeds", "decides", "margins", "limits", "tune"]);

    private static readonly DurationHistogram EmptyHistogram = new();

    private static readonly string UnjudgedScheduleToken =
        MetricToken.Format(new CensoredValue(0, CensoringKind.AtLeast));

    [Description("Earlier checks of that date with another text, other inputs or another simulator, in the same form. "
        + "Their runs stay in their pools. Absent if there are none.")]
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IReadOnlyList<Checked>? Superseded { get; init; }

    /// <summary>Adds a check. An earlier one of its scenario is merged into it if it is a repetition, and is
    /// otherwise kept as superseded, since the edit between them may be undone.</summary>
    internal HistoryEntry With(Checked check)
    {
        Checked? earlier = Scenarios.FirstOrDefault(entry => entry.Scenario == check.Scenario);
        if (earlier is null) return WithLatest(check);
        if (check.Repeats(earlier)) return WithLatest(check.MergeWith(earlier));
        return WithLatest(check with { Replaces = check.ChangeFrom(earlier) }) with
        {
            Superseded = [.. Superseded ?? [], earlier],
        };

        HistoryEntry WithLatest(Checked latest) => this with
        {
            Scenarios = [.. Scenarios.Where(entry => entry.Scenario != latest.Scenario).Append(latest)
                .OrderBy(entry => entry.Scenario, StringComparer.Ordinal)],
        };
    }

    /// <summary>All checks of the date, including the superseded ones.</summary>
    internal IEnumerable<Checked> AllChecks() => Scenarios.Concat(Superseded ?? []);

    /// <summary>The metrics that the history tracks: the primary ones and those with an expectation.</summary>
    internal static IReadOnlyList<MetricDefinition> TrackedMetrics(PlannedRun run)
    {
        Scenario scenario = run.Scenario;
        bool hasUpgrade = run.Spec.Upgrade is not null;
        List<string> names = [.. scenario.Criteria.Decides];
        if (scenario.Map is { } map) names.Add(map.Map.Outcome.Metric.Name);
        if (hasUpgrade) names.AddRange(WindowMetrics.Primary);
        names.AddRange(scenario.Expectations.Select(expectation => expectation.Limit.Metric.Name));
        if (!hasUpgrade) names.AddRange(scenario.Criteria.WithDefaultPrimary.Decides);
        return [.. names.Distinct().Select(MetricCatalogue.Named)];
    }

    /// <summary>The tracked metrics that have a finite value, formatted as text.</summary>
    internal static IReadOnlyDictionary<string, string> ValuesOf(
        PlannedRun run, Func<MetricDefinition, CensoredValue?> find) => TrackedMetrics(run)
        .Select(metric => (metric.Name, Value: find(metric)))
        .Where(entry => entry.Value is { } value && double.IsFinite(value.Value))
        .ToDictionary(entry => entry.Name, entry => MetricToken.Format(entry.Value));

    /// <summary>A run's tracked metrics, with the counts behind its rates and a mark for an unjudged schedule.
    /// </summary>
    internal static IReadOnlyDictionary<string, string> ValuesOf(PlannedRun run, Measurement measured)
    {
        Dictionary<string, string> values = ValuesOf(run, metric => measured.Find(metric.Name)).Concat(
            from rate in TrackedMetrics(run)
            where RatioOfSums.HasCase(measured, rate.Name)
            select KeyValuePair.Create(rate.Name + CountToken.Suffix, CountToken.Format(measured.Counts![rate.Name])))
            .ToDictionary();
        if (run.HasSchedule && !ScheduleDrift.IsKnown(measured))
            values[ScheduleDrift.OffSchedule.Name] = UnjudgedScheduleToken;
        return values;
    }

    /// <summary>The rate over all cases of some runs; null without a case.</summary>
    internal static CensoredValue? PooledRate(IEnumerable<RateCount?> runs)
    {
        RateCount[] counts = [.. runs.OfType<RateCount>().Where(count => count.Total > 0)];
        return counts.Length == 0 ? null : new CensoredValue(
            (double)counts.Sum(count => count.Events) / counts.Sum(count => count.Total),
            counts.Any(count => count.Censored > 0) ? CensoringKind.AtLeast : CensoringKind.None);
    }

    /// <summary>The median or mean over runs, computed as in other reports; null without runs.</summary>
    internal static CensoredValue? MedianOrMean(MetricDefinition metric, IEnumerable<CensoredValue> runs)
    {
        Estimate? estimate = SetEstimate.Of(new SetSample("", [.. runs.Select(ToMeasurement)]), metric).Estimate;
        return estimate is null ? null : new CensoredValue(estimate.Value, estimate.Censoring);

        Measurement ToMeasurement(CensoredValue value) => new(Key: default,
            [new MetricValue(metric.Name, value.Value, value.Censoring)], EmptyHistogram, new ViewSeries(1, []));
    }

    /// <summary>The check of one scenario on one date.</summary>
    public sealed record Checked(
        [property: Description("The scenario.")] string Scenario,
        [property: Description("A hash of its inputs and expectations, as they were first written. It decides the "
            + "pools of a check that lacks `runInputs`.")]
        string Inputs,
        [property: Description("A hash of the simulator's sources.")] string Simulator,
        [property: Description("Rises with each check, whatever its date.")] long Order,
        [property: Description("`scenario`, `simulator` or `scenario and simulator` if it replaced a check of the same "
            + "date in which these differed; otherwise null.")]
        string? Replaces,
        [property: Description("Its parameter sets.")] IReadOnlyList<OfSet> Sets)
    {
        [Description("The same hash with the keys sorted, so that their order does not matter.")]
        public string? SortedInputs { get; init; }

        [Description("The release of FlowSim that made the check. Absent before 0.13.0.")]
        [JsonInclude]
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        internal string? Release { get; init; }

        internal bool HasNewSeeds => Sets.Any(set => set.HasNewSeeds);

        /// <summary>Builds a scenario's history entry.</summary>
        /// <param name="planned">The runs of one scenario with the file's seeds.</param>
        /// <param name="results">The results of the planned runs; may include other scenarios.</param>
        /// <param name="check">Supplies the runs with new seeds of all scenarios.</param>
        internal static Checked Of(ScenarioFile file, IReadOnlyList<PlannedRun> planned,
            IReadOnlyList<BaselineRun> results, Check check)
        {
            Scenario scenario = planned[0].Scenario;
            PlannedRun[] sets = [.. planned.DistinctBy(run => run.Set)];
            ILookup<RunKey, BaselineRun> fileSeedRuns = results.ToLookup(run => run.Key.WithoutSeed());
            ILookup<RunKey, Run> newSeedRuns =
                check.NewSeedRuns.ToLookup(run => run.Key.WithoutSeed(), run => run.HistoryRecord);
            ILookup<RunKey, ulong> unfinishedSeeds =
                check.UnfinishedNewSeeds.ToLookup(run => run.WithoutSeed(), run => run.Seed);
            string? window = sets.SelectMany(set => fileSeedRuns[set.Key.WithoutSeed()]).Select(CountedWindow.Of)
                .FirstOrDefault(countedWindow => countedWindow is not null)?.Period;
            YamlMapping scenarioYaml = LoneScenario.Read(file.Files.Root, scenario.NameInFile);
            IEnumerable<string> hashesOfSeedOne =
                sets.Select(run => Plan.CreatePlannerForSet(scenario, run.Set, checksInvariants: true)(1).InputHash);
            string[] planHashes = [window ?? "", .. hashesOfSeedOne];
            return new Checked(scenario.Name, HashInputs(file, scenarioYaml, planHashes), Build.ShortOf(Build.Hash),
                Order: 0,
                Replaces: null, [.. sets.Select(ResultsOf)])
            {
                SortedInputs = HashInputs(file, (YamlMapping)SortKeys(scenarioYaml), planHashes),
                Release = Build.Version,
            };

            OfSet ResultsOf(PlannedRun set)
            {
                RunKey key = set.Key.WithoutSeed();
                // The seeds of a rare-cause study are stratified, so a plain summary of them would be biased.
                IReadOnlyDictionary<string, string> values =
                    ValuesOf(set, metric =>
                        scenario.Study?.Strata is null ? Summarize(fileSeedRuns[key], metric) : null);
                return new OfSet(key.Set, values, [.. newSeedRuns[key]])
                {
                    RunInputs = PoolKeys.HashInputs(set),
                    Expectations = PoolKeys.HashExpectations(set, window),
                }.WithUnfinished(unfinishedSeeds[key]);
            }

            static CensoredValue? Summarize(IEnumerable<BaselineRun> runs, MetricDefinition metric) =>
                RateMetrics.IsRate(metric.Name)
                    ? PooledRate(runs.Select(run => run.CountOf(metric.Name)))
                    : MedianOrMean(metric, runs.Where(run => run.MetricValues.ContainsKey(metric.Name))
                        .Select(run => run.MetricValues[metric.Name]));
        }

        /// <summary>The value of <see cref="Replaces"/> after another check of the same date.</summary>
        internal string? ChangeFrom(Checked other) =>
            PastChecks.NameWhatChanged(Inputs != other.Inputs, Simulator != other.Simulator);

        /// <summary>Whether another check has the same text, simulator and sets.</summary>
        internal bool Repeats(Checked other) => ChangeFrom(other) is null
            && Sets.Select(set => (set.Set, set.RunInputs, set.Expectations))
                .SequenceEqual(other.Sets.Select(set => (set.Set, set.RunInputs, set.Expectations)));

        /// <summary>Merges in the new seeds of a check of the same date that this one repeats.</summary>
        internal Checked MergeWith(Checked earlier) => this with
        {
            Replaces = earlier.Replaces,
            Sets = [.. Sets.Zip(earlier.Sets, (set, before) => set.MergeWith(before))],
        };

        internal OfSet? Find(string set) => Sets.FirstOrDefault(candidate => candidate.Set == set);

        /// <summary>
        /// Hashes a scenario's YAML text and each set's planned run with seed 1. This must not change, as some
        /// stored checks have no other hash by which to join a pool.
        /// </summary>
        private static string HashInputs(ScenarioFile file, YamlMapping scenarioYaml, string[] planHashes)
        {
            string text = BlockText.Format(scenarioYaml with
            {
                Entries =
                    [.. scenarioYaml.Entries.Where(entry => !UnhashedKeys.Contains(entry.Key.Text)).Select(entry =>
                    entry.Key.Text is "sets" ? entry with { Value = WithoutDescriptions(entry.Value) } : entry)],
            });
            PackedFiles files = file.Files.Pack();
            return CurrentResults.HashOf(files with
            {
                Root = Encoding.UTF8.GetBytes(string.Join('\n', [text, .. planHashes])),
                Included = files.Included.Where(pair => text.Contains(pair.Key))
                    .ToDictionary(),
            });
        }

        private static YamlNode WithoutDescriptions(YamlNode sets) => sets switch
        {
            YamlList list => list with { Items = [.. list.Items.Select(WithoutDescriptions)] },
            YamlMapping set => set.With(SetFormat.Description.Key, null),
            _ => sets,
        };

        /// <summary>Sorts keys recursively, except a sweep's factors, whose order determines the set names.</summary>
        private static YamlNode SortKeys(YamlNode node) => node switch
        {
            YamlList list => list with { Items = [.. list.Items.Select(SortKeys)] },
            YamlMapping mapping => mapping with
            {
                Entries = [.. mapping.Entries.OrderBy(entry => entry.Key.Text, StringComparer.Ordinal).Select(entry =>
                    entry.Key.Text is "sweep" ? entry : entry with { Value = SortKeys(entry.Value) })],
            },
            _ => node,
        };
    }

    /// <summary>The results of one parameter set on one date.</summary>
    public sealed record OfSet(
        [property: Description("The parameter set.")] string Set,
        [property: Description("By primary or expected metric, the median (for failure counts and window metrics, the "
            + "mean) over the file's seeds, as text. A leading `≥`, `≤` or `~` marks a censored value. Empty if the "
            + "seeds are screened.")]
        IReadOnlyDictionary<string, string> Values,
        [property: Description("Its runs with new seeds.")] IReadOnlyList<Run> NewSeeds)
    {
        [Description("A hash of the inputs of its runs, for every seed. Sets with the same hash and simulator share "
            + "a pool.")]
        [JsonInclude]
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        internal string? RunInputs { get; init; }

        [Description("A hash of the expectations that judge its runs with new seeds. `missed-expectation` is pooled "
            + "only where this is the same too.")]
        [JsonInclude]
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        internal string? Expectations { get; init; }

        [Description("The new seeds whose runs did not finish. Absent if there are none.")]
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public IReadOnlyList<ulong>? Unfinished { get; init; }

        internal bool HasNewSeeds => NewSeeds.Count > 0 || Unfinished is [_, ..];

        /// <summary>Merges in the new seeds of an earlier check of the same date.</summary>
        internal OfSet MergeWith(OfSet earlier) => (this with
        {
            NewSeeds = [.. NewSeeds.UnionBy(earlier.NewSeeds, run => run.Seed).OrderBy(run => run.Seed)],
        }).WithUnfinished([.. Unfinished ?? [], .. earlier.Unfinished ?? []]);

        /// <summary>Marks the given seeds as unfinished, except those that have a result.</summary>
        internal OfSet WithUnfinished(IEnumerable<ulong> seeds)
        {
            ulong[] withoutResult = [.. seeds.Except(NewSeeds.Select(run => run.Seed)).Order()];
            return this with { Unfinished = withoutResult.Length > 0 ? withoutResult : null };
        }
    }

    /// <summary>A run with a new seed.</summary>
    public sealed record Run(
        [property: Description("The seed.")] ulong Seed,
        [property: Description("Any of the [codes](warnings.md) `violation`, `fork`, `halt`, `incorrect-seal`, "
            + "`outage`, `divergence`, `unapproved-seals`, `missed-expectation` and `early-end`.")]
        IReadOnlyList<string> Events,
        [property: Description("The same metrics in this run. For a divergence rate, `RATE-counts` is "
            + "`DIVERGED/CASES`, followed by `+CENSORED?` if there are any. `off-schedule` is `≥0` if the schedule "
            + "could not be judged.")]
        IReadOnlyDictionary<string, string> Values)
    {
        internal bool IsScheduleUnjudged =>
            UnjudgedScheduleToken == Values.GetValueOrDefault(ScheduleDrift.OffSchedule.Name);

        internal bool Has(RunEvent runEvent) => Events.Contains(runEvent.Name);
    }
}
