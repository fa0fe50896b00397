using FlowSim.Execution;
using FlowSim.Network;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>The network of an upgrade study in one parameter set: its nodes, which of them join later, upgrade early or
/// stay outdated, its <c>pipeline</c> section, and the times that the schedule must allow for restarts.</summary>
/// <remarks>It reads the profile and the scenario's overrides itself, as the study is not yet an ordinary scenario. The
/// times are the worst over all conditions and both images.</remarks>
internal sealed class StudyNetwork
{
    /// <summary>The intended collection cluster size: four nodes keep a quorum while one restarts.</summary>
    private const int ClusterSize = 4;

    /// <summary>The transactions per second if the profile has no load. This is an assumption: it gives every second or
    /// third block a chunk besides the system chunk.</summary>
    private const double AssumedTransactionRate = 0.5;

    private readonly WrittenScenario text;
    private readonly Profile profile;
    private readonly List<Note> notes = [];

    /// <summary>The real time that a ledger service needs after a restore; zero without restores.</summary>
    private readonly SimDuration ledgerServiceLoadTime;

    /// <summary>Builds the network for one parameter set.</summary>
    /// <exception cref="ScenarioException">A role has too few nodes.</exception>
    public StudyNetwork(
        WrittenScenario text, WrittenSet set, WrittenStudy study, Profile profile, IReadOnlyList<NodeSpec> nodes)
    {
        (this.text, this.profile, Nodes) = (text, profile, nodes);
        TargetView = Read(EpochFormat.Section, ModelFormat.Epoch, text, profile).TargetView;

        YamlNode? phaseViews = (profile.Model.Find(ModelFormat.Protocol.Key) as YamlMapping)?.Find("dkg-phase-views");
        DkgPhase = TargetView.Times(phaseViews is null ? 0 : Scalars.WholeNumberIn(1, long.MaxValue).Read(phaseViews));

        PipelineSpec oneClusterPipeline = Layers.Read(
            PipelineFormat.Section, text.At, PipelineOfProfile, PipelineWith(study, clusters: 1), set.Pipeline).Spec;
        Joiners = [.. NodesFormat.Roles.SelectMany(role => PickJoiners(role.Role, oneClusterPipeline, study.Joiners))];
        (Early, Outdated) = PickEarlyAndOutdated(study.Procedure);
        long clusters = long.Clamp(FirstEpochMembers(Role.Collection).Length / ClusterSize, 1, ClustersInProfile ?? 1);
        Pipeline = PipelineWith(study, clusters);
        WrittenPipeline merged = PipelineOf(set, condition: null);
        PipelineSpec = merged.Spec;
        HasNodeSwitches = merged.NodeSwitches.SelectMany(entry => entry.Switches.Entries)
            .Any(entry => OwnSwitchesFormat.ReaderOf(entry) is Role.Collection or Role.Execution);
        (PipelineSpec Pipeline, ProcessingSpec Work)[] inBaseCase = CostsIn(condition: null, set, study);
        (PipelineSpec Pipeline, ProcessingSpec Work)[] costs =
        [
            .. text.Conditions.Where(ChangesProcessing)
                .SelectMany(variant => CostsIn(variant, Overrides.OverriddenByVariants(set, variant), study)),
            .. inBaseCase,
        ];
        LoadStateTime = costs.Max(cost => Percentile99(cost.Pipeline.LoadTime(cost.Work)));
        LoadsAtStart = costs.Any(cost => cost.Pipeline.Execution.Ledger is LedgerPlace.InProcess);
        // In runs stored by old releases, a ledger service kept its state through a restore.
        if (study.Restores is not null && !OldPlanning.RestoresWithoutLoading)
            ledgerServiceLoadTime = costs.Max(cost => Percentile99(cost.Work.LoadState));
        ReloadTime = inBaseCase[0].Work.LoadState;
        Ledgers = [.. inBaseCase.Select(entry => entry.Pipeline.Execution.Ledger).Distinct()];
        ExecutionPerView = costs.Max(cost => ExecutionTime(cost.Pipeline.Workload, cost.Work, TargetView));
        StartUp = study.Change.Costs.StartUp is { } startUp ? Percentile99(startUp) : SimDuration.Zero;
        OperatorSpec operators = OperatorFormat.Section.Read(study.Operators).Spec;
        (Downtime, SwapDelay) =
            (Percentile99(operators.Downtime) + StartUp, Percentile99(operators.SwapDelay) + StartUp);
    }

    public Profile Profile => profile;

    /// <summary>Where execution nodes may keep their state.</summary>
    public IReadOnlyList<LedgerPlace> Ledgers { get; }

    /// <summary>Whether some collection or execution nodes have switches of their own.</summary>
    public bool HasNodeSwitches { get; }

    public IReadOnlyList<NodeSpec> Nodes { get; }

    /// <summary>The nodes that are not members of the first epoch.</summary>
    public IReadOnlyList<NodeSpec> Joiners { get; }

    /// <summary>
    /// The nodes that get the new image before the upgrade height of a height-coordinated upgrade (HCU).
    /// </summary>
    public IReadOnlyList<NodeSpec> Early { get; }

    /// <summary>The nodes that start with an older image, and that no rollout reaches.</summary>
    public IReadOnlyList<NodeSpec> Outdated { get; }

    public SimDuration TargetView { get; }

    /// <summary>The profile's DKG phase length; zero if unspecified.</summary>
    public SimDuration DkgPhase { get; }

    /// <summary>The <c>pipeline</c> section of the expanded scenario, without the set's overrides.</summary>
    public YamlNode Pipeline { get; }

    public PipelineSpec PipelineSpec { get; }

    /// <summary>The new image's start-up time; included in <c>Downtime</c> and <c>SwapDelay</c>.</summary>
    public SimDuration StartUp { get; }

    /// <summary>The downtime that the schedule allows for: the 99th percentile, plus start-up.</summary>
    public SimDuration Downtime { get; }

    /// <summary>The operator's swap delay that the schedule allows for: the 99th percentile, plus start-up.</summary>
    public SimDuration SwapDelay { get; }

    /// <summary>The time that the plan allows for an execution node to load its state.</summary>
    public SimDuration LoadStateTime { get; }

    /// <summary>The time that the plan allows for loading the state after a restore, when a ledger service must load it
    /// too.</summary>
    public SimDuration LoadRestoredTime =>
        SimDuration.Max(LoadStateTime, ledgerServiceLoadTime.Times(1, CompressionFactor));

    /// <summary>Whether some execution nodes have no ledger service, and so load their state at every start.</summary>
    public bool LoadsAtStart { get; }

    /// <summary>The compression factor of the study's times.</summary>
    public int CompressionFactor { private get; init; } = 1;

    /// <summary>The profile's number of clusters; null if the profile does not set <c>clusters</c>.</summary>
    public long? ClustersInProfile =>
        (PipelineOfProfile as YamlMapping)?.Find("clusters") is { } count
            ? Scalars.WholeNumberIn(1, long.MaxValue).Read(count)
            : null;

    /// <summary>The time that the old image needs to load the state after a restore or a rollback.</summary>
    public Quantiles ReloadTime { get; }

    /// <summary>The mean time to execute the block of one view.</summary>
    public SimDuration ExecutionPerView { get; }

    /// <summary>Notes on settings that had to be adjusted to fit the network.</summary>
    public IReadOnlyList<Note> Notes => notes;

    private YamlNode? PipelineOfProfile => profile.Model.Find(ModelFormat.Pipeline.Key);

    /// <summary>The nodes of a scenario, which all its sets share.</summary>
    public static IReadOnlyList<NodeSpec> NodesOf(WrittenScenario text, Profile profile, SourceFiles files)
    {
        WrittenNetwork network = Read(NetworkFormat.Section, ModelFormat.Network, text, profile);
        WrittenNodes written = Read(NodesFormat.Shape, ModelFormat.Nodes, text, profile);
        return Population.Build(written, written.List is { } path ? NodeList.Include(files, path, text) : null,
            network, Population.MatrixOf(network, files), files);
    }

    /// <summary>The members of a role in the first epoch.</summary>
    public NodeSpec[] FirstEpochMembers(Role role) => [.. Nodes.Where(node => node.Role == role).Except(Joiners)];

    /// <summary>The first epoch's members of a role, excluding outdated nodes.</summary>
    public NodeSpec[] NodesToUpgrade(Role role) => [.. FirstEpochMembers(role).Except(Outdated)];

    public int CountOf(Role role) => Nodes.Count(node => node.Role == role);

    /// <summary>How many nodes of a role the profile has; null if it gives no counts.</summary>
    public int? CountInProfile(Role role) => profile.Model.Find(ModelFormat.Nodes.Key) is { } nodes
        && NodesFormat.Shape.Read(nodes) is { List: null, Counts: var counts }
            ? counts.Where(count => count.Role == role).Sum(entry => entry.Count)
            : null;

    /// <summary>The 99th percentile of a duration, rounded up to milliseconds.</summary>
    public static SimDuration Percentile99(Quantiles time) => SimDuration.FromMilliseconds(
        (time.Value(ulong.MaxValue / 100 * 99) + SimDuration.NanosecondsPerMillisecond - 1)
        / SimDuration.NanosecondsPerMillisecond);

    private static T Read<T>(YamlShape<T> shape, Field field, WrittenScenario text, Profile profile) =>
        Layers.Read(shape, text.At, profile.Model.Find(field.Key), text.Model.Find(field.Key));

    /// <summary>Picks a role's first members by name to upgrade early, and its last to stay outdated.</summary>
    private (NodeSpec[], NodeSpec[]) PickEarlyAndOutdated(StudyProcedure procedure)
    {
        (List<NodeSpec> early, List<NodeSpec> outdated) = ([], []);
        foreach (Role role in NodeCounts.Roles)
        {
            NodeSpec[] members = [.. FirstEpochMembers(role).Where(node => node.Weight > 0)];
            (int earlyCount, int outdatedCount) = (procedure.Early?.Get(role) ?? 0, procedure.Outdated?.Get(role) ?? 0);
            string countText = $"the first epoch has {Words.Count(members.Length, $"{NodesFormat.NameOf(role)} node")}";
            if (outdatedCount > 0 && outdatedCount >= members.Length)
                throw procedure.Outdated!.At.Error($"{countText}, and at least one must follow the plan; write fewer");
            if (earlyCount + outdatedCount > members.Length)
                throw procedure.Early!.At.Error(countText + (outdatedCount > 0 ? ", and no outdated one is early" : "")
                    + FormattableString.Invariant($"; write at most {members.Length - outdatedCount}"));
            early.AddRange(members.Take(earlyCount));
            outdated.AddRange(members.TakeLast(outdatedCount));
        }

        return ([.. early], [.. outdated]);
    }

    private static bool ChangesProcessing(ModelVariant condition) =>
        condition.Model.Find(ModelFormat.Processing.Key) is not null
        || condition.Model.Find(ModelFormat.Pipeline.Key) is not null
        || new ListEdits(null, [condition]).ChangesList(ModelFormat.Pipeline);

    private WrittenPipeline PipelineOf(WrittenSet set, ModelVariant? condition)
    {
        string key = ModelFormat.Pipeline.Key;
        YamlNode lowerLayers = Layers.Merge(
            PipelineFormat.Section, text.At, profile.Model.Find(key), Pipeline, condition?.Model.Find(key));
        YamlMapping lists =
            new ListEdits(set, condition is null ? [] : [condition])
                .EditedListsInSections(Yaml.Mapping((key, lowerLayers)), skipped: OverrideLayer.Upgrade);
        return Layers.Read(PipelineFormat.Section, text.At, lowerLayers, set.Pipeline, lists.Find(key));
    }

    /// <summary>Every combination of an execution node's settings and an image's processing times, under a condition.
    /// The first has the default settings and the old image.</summary>
    private (PipelineSpec Spec, ProcessingSpec)[] CostsIn(ModelVariant? condition, WrittenSet set, WrittenStudy study)
    {
        string processingKey = ModelFormat.Processing.Key;
        ProcessingSpec processing = Layers.Read(ProcessingFormat.Section, text.At,
            [
                profile.Model.Find(processingKey), .. profile.Calibrations.Select(calibration => calibration.Layer),
                text.Model.Find(processingKey), condition?.Model.Find(processingKey), set.Processing,
            ]);
        WrittenPipeline written = PipelineOf(set, condition);
        IEnumerable<PipelineSpec> specs = written.NodeSwitches.Select(entry => entry.Switches)
            .Append(study.Change.Costs.Switches ?? Yaml.Mapping())
            .Select(mapping => OwnSwitchesFormat.Apply(written.Spec, mapping, Role.Execution)).Prepend(written.Spec);
        ProcessingSpec[] times = [processing, study.Change.Costs.Processing?.ApplyTo(processing) ?? processing];
        return [.. specs.SelectMany(_ => times, (spec, work) => (spec, work))];
    }

    /// <summary>The mean time for which an execution node works per view.</summary>
    public static SimDuration ExecutionTime(Access.Workload load, ProcessingSpec work, SimDuration view)
    {
        const int Points = 100;
        // Averages the quantiles at the midpoints of 100 equal parts.
        static SimDuration Mean(Quantiles time) => new(Enumerable.Range(0, Points)
            .Sum(point => time.Value(ulong.MaxValue / (2 * Points) * (ulong)(2 * point + 1)) / Points));
        SimDuration perThousandSeconds = Mean(work.ExecuteTransaction).Times(load.CallsPerThousandSeconds);
        return Mean(work.ExecuteBlock)
            + perThousandSeconds.Times(view.Nanoseconds, SimDuration.FromSeconds(1_000).Nanoseconds);
    }

    /// <summary>The study's <c>pipeline</c> section. It adds only what the profile lacks, and fewer clusters for fewer
    /// collection nodes.</summary>
    private YamlNode PipelineWith(WrittenStudy study, long clusters)
    {
        bool keepsClusters = ClustersInProfile is not null
            && (text.Model.Find(ModelFormat.Nodes.Key) is null
                || CountOf(Role.Collection) >= CountInProfile(Role.Collection));
        bool hasLoad = KeyPath.Values(profile.Model, "pipeline.workload.rate").Any();
        YamlNode? generatedKeys = Yaml
            .At(study.At, Yaml.Mapping(("clusters", keepsClusters ? ClustersInProfile : clusters),
            ("workload", hasLoad ? null : Yaml.Mapping(("rate", AssumedTransactionRate)))));
        // Runs stored by old releases have that release's layers instead.
        YamlNode?[] lowerLayers = StudyMigration.OldPipelineLayers(
            study.At, clusters, ProfileName.IsPath(text.Profile.Text) ? PipelineOfProfile : null) ?? [generatedKeys];
        return Layers
            .Merge(PipelineFormat.Section, text.At, [.. lowerLayers, text.Model.Find(ModelFormat.Pipeline.Key)]);
    }

    /// <summary>Picks a role's lowest-weight nodes as joiners; ties go to the last by name.</summary>
    private IEnumerable<NodeSpec> PickJoiners(Role role, PipelineSpec pipeline, StudyJoiners? joiners)
    {
        NodeSpec[] staked = [.. Nodes.Where(node => node.Role == role && node.Weight > 0)];
        (int min, string why) = MemberRules.Needs(pipeline).Where(need => need.Role == role)
            .Select(need => (need.Least, need.Why)).Single();
        string name = NodesFormat.NameOf(role);
        if (staked.Length < min)
            throw (text.Model.Find(ModelFormat.Nodes.Key) ?? text.Profile).At.Error(
                $"an upgrade study needs at least {Words.Count(min, $"{name} node")}, as {why}; "
                + FormattableString.Invariant($"'nodes' has {staked.Length}"));
        if (joiners is null) return [];
        int wanted = int.Max(1,
            (int)((staked.Length * joiners.Share + StudyFormat.OneInMillionths / 2) / StudyFormat.OneInMillionths));
        int count = int.Min(wanted, staked.Length - min);
        if (count < wanted)
            notes.Add(new Note($"joiners {name}",
                FormattableString.Invariant($"{count} of the {name} nodes join instead of {wanted}: the first ")
                + FormattableString.Invariant($"epoch needs {min}; add {name} nodes under 'nodes'")));
        return staked.OrderByDescending(node => node.Weight).TakeLast(count);
    }
}
