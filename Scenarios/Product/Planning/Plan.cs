using FlowSim.Analysis.Comparison;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Planning;

/// <summary>Expands scenarios into runs, one per set and seed, without side effects.</summary>
public static class Plan
{
    /// <summary><c>Sample</c> plans every run of a file that has at most this many.</summary>
    private const int SampleSize = 2_000;

    /// <summary>All runs of a file: by scenario, then set, then seed.</summary>
    /// <exception cref="ScenarioException">A requested metric cannot be measured in any run.</exception>
    /// <param name="checksInvariants">Whether the invariant oracles are enabled.</param>
    public static IReadOnlyList<PlannedRun> Of(ScenarioFile file, bool checksInvariants = true)
    {
        RunLimits.ValidatePlan(file);
        return Expand(file, checksInvariants, scenario => scenario.Seeds);
    }

    /// <summary>
    /// Plans a sample of a file's runs, to stay fast at any size. A small file yields all its runs. A large file yields
    /// the first few seeds and the last seed of every scenario and parameter set.
    /// </summary>
    /// <param name="seed">The selected seed; null for all.</param>
    /// <param name="checksInvariants">Whether the invariant oracles are enabled.</param>
    /// <exception cref="ScenarioException">The file has too many runs, or an error.</exception>
    internal static IReadOnlyList<PlannedRun> Sample(ScenarioFile file,
        ulong? seed = null, bool checksInvariants = true)
    {
        if (RunLimits.CountAndValidateRuns(file) <= SampleSize) return Of(file, checksInvariants);
        int seedsPerSet = Math.Max(2, SampleSize / file.Scenarios.Sum(scenario => scenario.Sets.Count));
        List<PlannedRun> sample = Expand(file, checksInvariants, SampleSeeds);
        if (seed is not null) return sample;
        return [.. sample.GroupBy(run => run.Scenario).SelectMany(runs => runs.GroupBy(run => run.Set))
            .SelectMany(runs => SpreadWeight([.. runs]))];

        ulong[] SampleSeeds(Scenario scenario) => [.. scenario.Seeds.Take(seedsPerSet - 1)
            .Concat(scenario.Seeds.Where(listed => listed == seed)).Append(scenario.Seeds[^1]).Distinct()];
    }

    /// <summary>Lets the sampled runs of one set represent all its seeds, as evenly as possible.</summary>
    private static IEnumerable<PlannedRun> SpreadWeight(PlannedRun[] runs) =>
        runs.Select((run, i) => run with { RepresentedRuns = (run.Scenario.Seeds.Count + i) / runs.Length });

    /// <summary>Returns a function that plans one set's run for a given seed.</summary>
    internal static Func<ulong, PlannedRun> CreatePlannerForSet(Scenario scenario, ParameterSet set,
        bool checksInvariants)
    {
        Scenario effective = scenario.WithSet(set);
        ResolvedScenario unseeded = ResolvedScenario.OfAnySeed(effective);
        return seed =>
            new(scenario, set, CreateSpec(effective, set, seed, ResolveForSeed(unseeded, seed)), checksInvariants);
    }

    /// <summary>A set's run with all candidates of its random selectors. It is for inspection, not for simulation.
    /// </summary>
    internal static RunSpec CreateSpecForAnySeed(Scenario scenario, ParameterSet set)
    {
        Scenario effective = scenario.WithSet(set);
        return CreateSpec(effective, set, scenario.Seeds[0], ResolvedScenario.OfAnySeed(effective));
    }

    /// <summary>Each set's run with the scenario's first seed.</summary>
    internal static PlannedRun[] OnePerSet(Scenario scenario) =>
        [.. scenario.Sets.Select(set => CreatePlannerForSet(scenario, set, checksInvariants: true)(scenario.Seeds[0]))];

    private static List<PlannedRun> Expand(
        ScenarioFile file, bool checksInvariants, Func<Scenario, IReadOnlyList<ulong>> seedsOf)
    {
        try
        {
            List<PlannedRun> runs =
                [.. file.Scenarios.SelectMany(scenario => PlanScenario(scenario, seedsOf(scenario), checksInvariants))];
            foreach (var variants in runs.GroupBy(run => run.Scenario.NameInFile))
                PlanRules.Validate(new RunsOfVariants([.. variants]));
            return runs;
        }
        catch (ScenarioException error)
        {
            ErrorCollector.AttachTo(error, file.Files);
            throw;
        }
    }

    private static List<PlannedRun> PlanScenario(Scenario scenario, IReadOnlyList<ulong> seeds, bool checksInvariants)
    {
        List<PlannedRun> runs = [];
        Scenario? previous = null;
        List<ResolvedScenario> bySeed = [];
        foreach (ParameterSet set in scenario.Sets)
        {
            Scenario effective = scenario.WithSet(set);
            // Sets that change only parameters have the same effective scenario, so resolve it only once.
            if (!ReferenceEquals(effective, previous)) bySeed = ResolveSelectors(effective, seeds);
            previous = effective;
            for (int i = 0; i < seeds.Count; i++)
                runs.Add(
                    new PlannedRun(scenario, set, CreateSpec(effective, set, seeds[i], bySeed[i]), checksInvariants));
        }

        PlanRules.Validate<PlannedRun[]>([.. runs]);
        return runs;
    }

    /// <summary>Resolves the scenario's node selectors for each seed.</summary>
    private static List<ResolvedScenario> ResolveSelectors(Scenario effective, IReadOnlyList<ulong> seeds)
    {
        ResolvedScenario unseeded = ResolvedScenario.OfAnySeed(effective);
        return [.. seeds.Select(seed => ResolveForSeed(unseeded, seed))];
    }

    private static ResolvedScenario ResolveForSeed(ResolvedScenario unseeded, ulong seed) =>
        unseeded.DependsOnSeed ? ResolvedScenario.ForSeed(unseeded.Scenario, seed) : unseeded;

    internal static RunSpec CreateSpec(Scenario scenario, ParameterSet set, ulong seed, ResolvedScenario resolved) =>
        WithoutUnusedFailover(scenario, OpenEnds.AddTo(new RunSpec
        {
            Seed = seed,
            Nodes = resolved.Nodes,
            Network = scenario.Network,
            Processing = scenario.Processing,
            Pipeline = resolved.Pipeline,
            Protocol = scenario.Protocol is { Spec: var protocol }
                ? set.Epoch.ProtocolAtStart(protocol) with { Governance = resolved.Governance }
                : null,
            Upgrade = resolved.Upgrade,
            Epochs = set.Timeline.Epochs,
            LeadersInTurn = RoundRobinLeaders.Resolve(set.Epoch.Leaders, resolved.Nodes, seed),
            Parameters = set.Parameters,
            Sync = set.Parameters.Sync ?? Sync.SyncConfig.FlowGo,
            ImageParameters = SettingParameters.OfImages(scenario.Upgrade, set.Parameters),
            ImageProcessing = ImageCosts.PerImage(scenario.Upgrade, scenario.Processing),
            AgreedParameters = SettingParameters.OfGovernance(scenario.Protocol, set.Parameters),
            Stop = StopOf(scenario, set),
            LinkFaults = resolved.LinkFaults,
            NodeFaults = resolved.NodeFaults,
            Outages = resolved.Outages,
            Liars = resolved.Liars,
            LiveChanges = resolved.LiveChanges,
            RequestedPeriods = scenario.RequestedPeriods,
        }, scenario, set));

    /// <summary>A set's stop condition. With a last height in the divergence window, the run also awaits that
    /// block.</summary>
    private static StopCondition StopOf(Scenario scenario, ParameterSet set)
    {
        DivergenceWindow? window = scenario.DivergenceWindow?.Overtime ?? scenario.DivergenceWindow;
        if (window?.LastHeight is not { } lastHeight) return set.Timeline.Stop;
        return set.Timeline.Stop with
        {
            Awaited = new AwaitedBlocks(new Height(lastHeight), DivergenceWindow.FollowUp),
        };
    }

    /// <summary>Leaves <c>access-failover</c> out of the ID of a run in which no call can change its access node.
    /// </summary>
    private static RunSpec WithoutUnusedFailover(Scenario scenario, RunSpec spec)
    {
        if (spec.Protocol is not { } protocol || OldPlanning.FailsOverInOrder) return spec;
        bool mayFailOver = spec.Nodes.Count(node => node.Role is Role.Access) > 1
            && new PlannedFacts(scenario, spec, study: null).MayHaveDkg;
        return mayFailOver ? spec : spec with { Protocol = ProtocolFormat.WithFailover(protocol, alternates: false) };
    }
}

/// <summary>Filters the runs of a plan; a null member matches all.</summary>
internal sealed record Selection(string? Scenario, string? Set, ulong? Seed)
{
    /// <summary>Keeps only the first N seeds of each scenario; null for all.</summary>
    public int? FirstSeeds { get; init; }

    /// <summary>The number of seeds per scenario; null for those that the file lists.</summary>
    /// <seealso cref="ScenarioFile.SeedCount"/>
    internal int? Seeds { get; init; }

    /// <summary>
    /// Whether the other scenarios are only validated, which skips their <c>rare-cause</c> seed screening.
    /// </summary>
    public bool SkipsScreeningOfOthers { get; init; }

    /// <summary>Keeps only the scenarios with this tag; null for all.</summary>
    public string? Tag { get; init; }

    internal bool HasAllScenarios => Scenario is null && Tag is null;

    /// <summary>Whether runs of a scenario may match.</summary>
    public bool MayMatch(Scenario scenario) => IsTagged(scenario) && (Scenario is null || Scenario == scenario.Name);

    internal bool IsTagged(Scenario scenario) => Tag is null || scenario.Tags.Contains(Tag);

    /// <summary>The matching runs in plan order. Variants match only if named explicitly.</summary>
    /// <exception cref="ScenarioException">Nothing matches.</exception>
    public IReadOnlyList<PlannedRun> Filter(IReadOnlyList<PlannedRun> runs)
    {
        IReadOnlyList<PlannedRun> matching = Scenario is null
            ? [.. runs.Where(run => run.Scenario.Variant is null)]
            : KeepMatching(runs, "--scenario", Scenario, run => run.Scenario.Name);
        matching = KeepMatching(KeepTagged(matching), "--set", Set, NameOfSet);
        if (FirstSeeds is { } max)
            matching = [.. matching.Where(run => run.Scenario.Seeds.Take(max).Contains(run.Spec.Seed))];
        string? seed = Seed?.ToString(CultureInfo.InvariantCulture);
        return KeepMatching(matching, "--seed", seed, run => run.Spec.Seed.ToString(CultureInfo.InvariantCulture));
    }

    /// <summary>The name that <c>--set</c> is compared with. A study's arm matches by its set's name or by its
    /// label.</summary>
    private string NameOfSet(PlannedRun run) => run.Set.Name == Set ? Set
        : run.Scenario.Arms.FirstOrDefault(arm => arm.Set == run.Set.Name)?.Label ?? run.Set.Name;

    private IReadOnlyList<PlannedRun> KeepTagged(IReadOnlyList<PlannedRun> runs)
    {
        if (Tag is null) return runs;
        if (runs.Where(run => IsTagged(run.Scenario)).ToArray() is [_, ..] kept) return kept;
        if (Scenario is not null)
            throw new ScenarioException($"--tag {Tag}: scenario {Scenario} does not have this tag");
        string[] knownTags = [.. runs.SelectMany(run => run.Scenario.Tags).Distinct()];
        throw new ScenarioException($"--tag {Tag} matches no scenario; " + (knownTags.Length > 0
            ? Suggestions.ListAllowed(Tag, knownTags)
            : "the file has no 'tags', so add them to its scenarios or leave out --tag"));
    }

    private static IReadOnlyList<PlannedRun> KeepMatching(
        IReadOnlyList<PlannedRun> runs, string option, string? wanted, Func<PlannedRun, string> nameOf)
    {
        if (wanted is null) return runs;
        PlannedRun[] kept = [.. runs.Where(run => nameOf(run) == wanted)];
        return kept.Length > 0
            ? kept
            : throw new ScenarioException($"{option} {wanted} matches no run; "
                + Suggestions.ListAllowed(wanted, [.. runs.Select(nameOf).Distinct()], "flowsim plan"));
    }
}
