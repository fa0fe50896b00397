using System.Text.Json.Serialization;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Records;

/// <summary>The planner's decisions for one variant of a scenario, such as its seeds and its divergence window. They
/// are stored with the plan, since a later build may decide differently. The members are part of a stored format.
/// </summary>
/// <param name="Seeds">Null for those in the scenario file.</param>
/// <param name="Window">The divergence window that the file or its study sets.</param>
/// <param name="Derived">If <c>Window</c> is null and there is an upgrade, the two
/// <see cref="Scenario.StoredWindows"/>: this variant's own window, and the window that it shares with its conditions
/// and challenges.</param>
/// <param name="Activation">A study's planned activation, in nanoseconds.</param>
/// <param name="Strata">The stratified seeds of a study of a rare cause; null for other scenarios.</param>
internal sealed record StoredDesign(ulong[]? Seeds, StoredDesign.Period? Window, StoredDesign.Period[] Derived,
    long? Activation, StoredDesign.Clock? Compression, string[] Assumptions, StoredDesign.Sample? Strata)
{
    public static StoredDesign Of(ScenarioFile file, Scenario scenario)
    {
        PlannedRun[] runs = scenario.DivergenceWindow is null ? Plan.OnePerSet(scenario) : [];
        IEnumerable<Scenario> variants = file.Scenarios.Where(candidate => scenario.Variant is null
            && candidate.NameInFile == scenario.Name
            && scenario.Conditions.Concat(scenario.Challenge).Contains(candidate.Variant));
        return new StoredDesign(
            Seeds: ChooseSeeds(file, scenario),
            Window: scenario.DivergenceWindow is { } window ? Period.Of(window) : null,
            Derived: runs.All(run => run.Spec.Upgrade is null) ? [] :
            [
                Period.Of(PlannedWindow.Compute(runs)),
                Period.Of(PlannedWindow.Compute([.. runs, .. variants.SelectMany(Plan.OnePerSet)])),
            ],
            Activation: scenario.Study?.Activation.Nanoseconds,
            Compression: scenario.Compression is { } compression
                ? new Clock(compression.Factor, compression.ShortensDowntimes, compression.ExceedsRule) : null,
            Assumptions: [.. scenario.Study?.Assumptions ?? []],
            Strata: scenario.Study?.Strata is { } strata ? Sample.Of(strata) : null);
    }

    /// <summary>The seeds that the planner chose; null if it took those in the file.</summary>
    private static ulong[]? ChooseSeeds(ScenarioFile file, Scenario scenario)
    {
        if (scenario.Study?.Strata is { BySeed: var screened }) return [.. scenario.Seeds.Where(screened.ContainsKey)];
        return scenario.HasAddedSeeds ? [.. scenario.Seeds.Except(file.MoreSeeds)] : null;
    }

    /// <summary>Replaces this build's decisions with the stored ones.</summary>
    public Scenario ApplyTo(Scenario scenario) => scenario with
    {
        Seeds = Seeds ?? scenario.Seeds,
        HasBareSeed = Seeds is null && scenario.HasBareSeed,
        DivergenceWindow = Window?.Read(),
        StoredWindows = Derived is [var ownWindow, var sharedWindow] ? (ownWindow.Read(), sharedWindow.Read()) : null,
        Compression = Compression is var (factor, shortensDowntimes, exceedsRule)
            ? new TimeCompression(factor)
            {
                ShortensDowntimes = shortensDowntimes,
                ShortensLateness = scenario.Compression?.ShortensLateness is true,
                RealDowntime = scenario.Compression?.RealDowntime,
                ExceedsRule = exceedsRule,
                KeepsBiasedValues = OldPlanning.MeasuresUnderCompression,
            }
            : null,
        Study = scenario.Study is not { } study ? null : study with
        {
            Activation = Activation is { } at ? new SimTime(at) : study.Activation,
            Clocks = Compression?.Factor == scenario.Compression?.Factor ? study.Clocks : null,
            Assumptions = Assumptions,
            Strata = Strata?.Read(scenario),
        },
    };

    /// <summary>A divergence window, in simulated nanoseconds.</summary>
    internal sealed record Period(long From, long Until, ulong? LastHeight)
    {
        /// <summary>The longer window that also waits for offline nodes to return; null for none.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public Period? Overtime { get; init; }

        /// <summary>The blocks that were added to the window, so that a bug is observed after the last process
        /// start.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public ulong BugMemory { get; init; }

        /// <summary>The time that was added to the window for a spork's preparation.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public long Pause { get; init; }

        public static Period Of(DivergenceWindow window) =>
            new(window.From.Nanoseconds, window.Until.Nanoseconds, window.LastHeight)
            {
                Overtime = window.Overtime is { } longer ? Of(longer) : null,
                BugMemory = window.BugMemory,
                Pause = window.Pause.Nanoseconds,
            };

        public DivergenceWindow Read() => new(new SimTime(From), new SimTime(Until))
        {
            LastHeight = LastHeight,
            Overtime = Overtime?.Read(),
            BugMemory = BugMemory,
            Pause = new SimDuration(Pause),
        };
    }

    /// <summary>The stored form of <see cref="TimeCompression"/>.</summary>
    internal sealed record Clock(int Factor, bool ShortensDowntimes, bool ExceedsRule);

    /// <summary>A stratum and its seeds. Its weight is stored as the number of screened operator schedules that fall
    /// into it, which is equal on all platforms.</summary>
    internal sealed record Part(Stratum Stratum, NodeRange? LostNodes, int Schedules, ulong[] Seeds);

    /// <summary>The stored form of <see cref="SeedStrata"/>: the seeds of a study of a rare cause, grouped into strata
    /// that are weighted by their probabilities. <c>Ordinary</c> has those that are also a plain random sample.
    /// </summary>
    internal sealed record Sample(CaseKind Event, Role Role, double Probability, string? Strategy,
        StrategyWithoutGain[] WithoutGain, ulong[] Ordinary, Part[] Parts)
    {
        public static Sample Of(SeedStrata strata)
        {
            IEnumerable<Part> parts =
                from entry in strata.All
                where entry.Stratum is not null
                let schedules = strata.Screening?.Find(entry.LostNodes!).Schedules ?? 0
                let seeds = SeedsIn(entry.Stratum, entry.LostNodes)
                select new Part(entry.Stratum!.Value, entry.LostNodes, schedules, seeds);
            return new(strata.Cause.Event, strata.Cause.Role, strata.Probability, strata.Screening?.Strategy,
                [.. strata.Screening?.WithoutGain ?? []], [.. strata.UnscreenedSeeds.Order()], [.. parts]);

            ulong[] SeedsIn(Stratum? stratum, NodeRange? lostNodes) => [.. strata.BySeed.Keys.Order()
                .Where(seed => strata.Find(seed) == stratum && strata.LostNodes.GetValueOrDefault(seed) == lostNodes)];
        }

        /// <summary>Whether both have the same seeds with the same weights.</summary>
        public bool HasSameSeedsAndWeights(Sample other) => Probability.Equals(other.Probability)
            && Parts.Length == other.Parts.Length
            && Parts.Zip(other.Parts).All(pair =>
                pair.First.Schedules == pair.Second.Schedules && pair.First.Seeds.SequenceEqual(pair.Second.Seeds));

        public SeedStrata Read(Scenario scenario)
        {
            (ulong Seed, Part Part)[] seeds = [.. Parts.SelectMany(part => part.Seeds, (part, seed) => (seed, part))];
            WrittenRareCause cause = new(scenario.NodesAt, Event, Role, SeedsWithout: null);
            SeedStrata strata =
                new(cause, Probability, seeds.ToDictionary(entry => entry.Seed, seed => seed.Part.Stratum));
            int totalSchedules = Parts.Sum(part => part.Schedules);
            // Only strata by the predicted number of diverged or stuck nodes have a screening.
            if (!cause.IsUnsafeOrderings) return strata;
            return strata with
            {
                Screening = new OrderingScreening(Strategy, totalSchedules,
                    [.. Parts.Select(part => ScreenedStratum.Of(part.LostNodes!, part.Schedules, totalSchedules))],
                    WithoutGain),
                LostNodes = seeds.ToDictionary(entry => entry.Seed, seed => seed.Part.LostNodes!),
                UnscreenedSeeds = Ordinary.ToHashSet(),
            };
        }
    }
}
