using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Planning;

/// <summary>A run that is to be made: who asks for it, and what decides it.</summary>
/// <param name="Scenario">The question; it also has the warm-up and the expectations.</param>
/// <param name="Set">The parameter set; it also has the epochs the run finishes.</param>
/// <param name="Spec">What the simulator is given.</param>
/// <param name="IsWatched">Whether oracles are to watch.</param>
public sealed record PlannedRun(Scenario Scenario, ParameterSet Set, RunSpec Spec, bool IsWatched)
{
    /// <remarks>They take longer than the plan, and who makes a part of a study needs only some.</remarks>
    private readonly Lazy<(string Asked, string Id)> names = new(() =>
    {
        string asked = RunId.Asked(Spec, Scenario.WarmupViews);
        return (asked, RunId.Recorded(asked, IsWatched));
    });

    private readonly Lazy<string> olderAsked = new(() => RunId.AskedByThirdRelease(Spec, Scenario.WarmupViews));

    /// <summary>The hash of what decides the run, whatever program makes it.</summary>
    public string Asked => names.Value.Asked;

    /// <summary>The run's name on record. Two planned runs may have the same: then they are one run.</summary>
    public string Id => names.Value.Id;

    /// <summary><see cref="Asked"/>, and then the same as older releases computed it.</summary>
    internal IEnumerable<string> AskedByAnyRelease
    {
        get
        {
            yield return Asked;
            yield return olderAsked.Value;
        }
    }

    /// <summary>How many runs of its set it stands for: more than one in the sample of a large plan.</summary>
    internal int Weight { get; init; } = 1;

    /// <summary>The scenario as the run's set meets it.</summary>
    internal Scenario Met => Scenario.In(Set);

    /// <summary>When the run is over by its plan.</summary>
    internal SimTime End => PlannedLength.Of(Set, Scenario.Length).End;

    /// <summary>What reports call the run.</summary>
    public RunKey Key => new(Scenario.Name, Set.Name, Spec.Seed);

    /// <summary>What messages call the run.</summary>
    public string Name => FormattableString.Invariant($"{Scenario.Name}, set {Set.Name}, seed {Spec.Seed}");
}

/// <summary>Scenarios to runs: every set under every seed. Pure.</summary>
public static class Plan
{
    /// <summary>Plans up to this many runs are never sampled.</summary>
    private const int SampleSize = 2_000;

    /// <summary>All runs of a file: by scenario, then set, then seed.</summary>
    /// <exception cref="ScenarioException">No run can have a metric that is asked for.</exception>
    /// <param name="file">The file.</param>
    /// <param name="isWatched">Whether oracles are to watch.</param>
    public static IReadOnlyList<PlannedRun> Of(ScenarioFile file, bool isWatched = true)
    {
        RunLimits.RefusePlan(file);
        return Of(file, isWatched, scenario => scenario.Seeds);
    }

    /// <summary>A plan that is quick to make at any size: all runs of a small file; of a large one every scenario and
    /// set under its first seeds and its last.</summary>
    /// <param name="file">The file.</param>
    /// <param name="seed">The only seed that is wanted; null for all.</param>
    /// <param name="isWatched">Whether oracles are to watch.</param>
    /// <exception cref="ScenarioException">The file has too many runs, or an error.</exception>
    public static IReadOnlyList<PlannedRun> Sample(ScenarioFile file, ulong? seed = null, bool isWatched = true)
    {
        if (RunLimits.Checked(file) <= SampleSize) return Of(file, isWatched);
        int each = Math.Max(2, SampleSize / file.Scenarios.Sum(scenario => scenario.Sets.Count));
        IReadOnlyList<PlannedRun> sample = Of(file, isWatched, scenario =>
        [
            .. scenario.Seeds.Take(each - 1).Concat(scenario.Seeds.Where(one => one == seed)).Append(scenario.Seeds[^1])
                .Distinct(),
        ]);
        return seed is not null ? sample :
        [
            .. sample.GroupBy(run => run.Scenario).SelectMany(scenario => scenario.GroupBy(run => run.Set))
                .Select(set => set.ToArray()).SelectMany(set => set.Select((run, i) =>
                    run with { Weight = (run.Scenario.Seeds.Count + i) / set.Length })),
        ];
    }

    /// <summary>Plans the runs of one set one at a time, by seed.</summary>
    internal static Func<ulong, PlannedRun> BySeed(Scenario scenario, ParameterSet set, bool isWatched)
    {
        Scenario met = scenario.In(set);
        ResolvedScenario any = ResolvedScenario.OfAnySeed(met);
        return seed => new PlannedRun(scenario, set, SpecOf(met, set, seed, Under(any, seed)), isWatched);
    }

    private static List<PlannedRun> Of(ScenarioFile file, bool isWatched, Func<Scenario, IReadOnlyList<ulong>> seedsOf)
    {
        try
        {
            return RunsOf(file, isWatched, seedsOf);
        }
        catch (ScenarioException first)
        {
            Diagnosis.Offer(first, file.Files);
            throw;
        }
    }

    private static List<PlannedRun> RunsOf(
        ScenarioFile file, bool isWatched, Func<Scenario, IReadOnlyList<ulong>> seedsOf)
    {
        List<PlannedRun> runs = [];
        foreach (Scenario scenario in file.Scenarios)
        {
            Scenario? world = null;
            int first = runs.Count;
            IReadOnlyList<ulong> seeds = seedsOf(scenario);
            List<ResolvedScenario> bySeed = [];
            foreach (ParameterSet set in scenario.Sets)
            {
                Scenario met = scenario.In(set);
                if (!ReferenceEquals(met, world)) bySeed = Meet(met, seeds);
                world = met;
                for (int i = 0; i < seeds.Count; i++)
                {
                    RunSpec spec = SpecOf(met, set, seeds[i], bySeed[i]);
                    runs.Add(new PlannedRun(scenario, set, spec, isWatched));
                }
            }

            PlanRules.Refuse<PlannedRun[]>([.. runs[first..]]);
        }

        return runs;
    }

    /// <summary>What goes wrong under each seed.</summary>
    private static List<ResolvedScenario> Meet(Scenario world, IReadOnlyList<ulong> seeds)
    {
        ResolvedScenario any = ResolvedScenario.OfAnySeed(world);
        return [.. seeds.Select(seed => Under(any, seed))];
    }

    private static ResolvedScenario Under(ResolvedScenario any, ulong seed) =>
        any.IsDrawn ? ResolvedScenario.Under(any.Scenario, seed) : any;

    private static RunSpec SpecOf(Scenario scenario, ParameterSet set, ulong seed, ResolvedScenario resolved) => new()
    {
        Seed = seed,
        Nodes = resolved.Nodes,
        Network = scenario.Network,
        Processing = scenario.Processing,
        Pipeline = scenario.Pipeline is { Spec: var pipeline }
            ? pipeline with { Deviations = resolved.Deviations, EmergencySealers = resolved.EmergencySealers }
            : null,
        Protocol = scenario.Protocol is { Spec: var protocol }
            ? set.Epoch.Begin(protocol) with { Governance = resolved.Governance }
            : null,
        Upgrade = resolved.Upgrade,
        Epochs = set.Timeline.Epochs,
        LeadersInTurn = Turns.Of(set.Epoch.Leaders, resolved.Nodes, seed),
        Parameters = set.Parameters,
        ImageParameters = SettingParameters.OfImages(scenario.Upgrade, set.Parameters),
        ImageProcessing = ImageCosts.OfImages(scenario.Upgrade, scenario.Processing),
        AgreedParameters = SettingParameters.OfGovernance(scenario.Protocol, set.Parameters),
        Stop = scenario.DivergenceWindow?.LastHeight is { } last
            ? set.Timeline.Stop with { Awaited = new AwaitedBlocks(new Height(last), DivergenceWindow.FollowUp) }
            : set.Timeline.Stop,
        LinkFaults = resolved.LinkFaults,
        NodeFaults = resolved.NodeFaults,
        Outages = resolved.Outages,
        Liars = resolved.Liars,
    };
}

/// <summary>Which runs of a plan are meant; null means all.</summary>
public sealed record Selection(string? Scenario, string? Set, ulong? Seed)
{
    /// <summary>Only so many seeds of each scenario, from the first on; null for all.</summary>
    public int? FirstSeeds { get; init; }

    /// <summary>Whether the file's other scenarios are only checked, so that their seeds need no screening.</summary>
    public bool IsAlone { get; init; }

    /// <summary>Whether runs of a scenario may match.</summary>
    public bool IsOf(Scenario scenario) =>
        Scenario is null || string.Equals(Scenario, scenario.Name, StringComparison.Ordinal);

    /// <summary>The runs that match, in the order of the plan. Those in other worlds have to be named.</summary>
    /// <exception cref="ScenarioException">Nothing matches.</exception>
    public IReadOnlyList<PlannedRun> Of(IReadOnlyList<PlannedRun> runs)
    {
        IReadOnlyList<PlannedRun> left = Scenario is null
            ? [.. runs.Where(run => run.Scenario.World is null)]
            : Keep(runs, "--scenario", Scenario, run => run.Scenario.Name);
        left = Keep(left, "--set", Set, run => run.Scenario.Arms.FirstOrDefault(arm =>
            arm.Set.Equals(run.Set.Name, StringComparison.Ordinal) && !arm.Set.Equals(Set, StringComparison.Ordinal))
            ?.Label ?? run.Set.Name);
        if (FirstSeeds is { } most)
            left = [.. left.Where(run => run.Scenario.Seeds.Take(most).Contains(run.Spec.Seed))];
        string? seed = Seed?.ToString(CultureInfo.InvariantCulture);
        return Keep(left, "--seed", seed, run => run.Spec.Seed.ToString(CultureInfo.InvariantCulture));
    }

    private static IReadOnlyList<PlannedRun> Keep(
        IReadOnlyList<PlannedRun> runs, string option, string? wanted, Func<PlannedRun, string> name)
    {
        if (wanted is null) return runs;
        PlannedRun[] kept = [.. runs.Where(run => string.Equals(name(run), wanted, StringComparison.Ordinal))];
        return kept.Length > 0
            ? kept
            : throw new ScenarioException($"{option} {wanted} matches no run; "
                + Nearest.Allowed(wanted, [.. runs.Select(name).Distinct(StringComparer.Ordinal)], "flowsim plan"));
    }
}
