using FlowSim.HotStuff;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Merges a scenario's sets, or the cells of its map or grid, with the layers below them.</summary>
internal sealed class SetResolver
{
    private readonly WrittenScenario scenario;
    private readonly Profile profile;
    private readonly ProfileLayers layers;
    private readonly SourceFiles files;

    /// <summary>By how much an open end, a runbook or a user's procedure may lengthen a run, for which it needs spare
    /// epochs.</summary>
    private readonly SimDuration maxRunExtension;

    private readonly Dictionary<string, SetPopulation> populationCache = [];
    private readonly Dictionary<string, (WrittenNetwork Text, RttMatrix Matrix)> networkCache = [];

    public SetResolver(WrittenScenario scenario, Profile profile, ProfileLayers layers, SourceFiles files)
    {
        (this.scenario, this.profile, this.layers, this.files) = (scenario, profile, layers, files);
        bool mayExtend =
            RunbookFormat.MayBeUsedIn(scenario.Source) || OwnProcedureFormat.IsSelectedAnywhere(scenario.Source);
        maxRunExtension = (mayExtend ? Upgrades.Runbook.LongestExtension : SimDuration.Zero)
            + (scenario.Length.Earliest is null ? SimDuration.Zero : Specs.OpenEnd.LongestExtension);
        Nodes = layers.Read(NodesFormat.Shape, ModelFormat.Nodes);
        NodeList = Nodes.List is { } path ? NodeList.Include(files, path, scenario) : null;
        WrittenSets = scenario.Map is { VariesInput: true } map
            ? [.. map.Cells(scenario.Sets).Select(cell => Overrides.OverriddenByVariants(cell, layers.Variants))]
            : scenario.Sets;
    }

    public WrittenNodes Nodes { get; }

    public NodeList? NodeList { get; }

    /// <summary>The sets, or the cells of a map that varies an input.</summary>
    public IReadOnlyList<WrittenSet> WrittenSets { get; }

    /// <summary>The notes on the tables that the sets use.</summary>
    public IEnumerable<string> Notes => WrittenSets.SelectMany(set => NetworkOf(set).Matrix.Notes)
        .Distinct().Concat(NodeList?.Notes ?? []);

    public IReadOnlyList<ParameterSet> ResolveAll(ScenarioGrid? grid)
    {
        if (grid is not null) RejectEditsOfGrid();
        bool nodesDiffer = WrittenSets.Any(set => set.NodeCounts.Entries.Count > 0 || OwnNetwork(set) is not null
            || (InjectedFaults.AreOverriddenIn(set.Environment) && TwinRegions(set).Length > 0));
        ParameterSet[] sets =
            [.. WrittenSets.Select(set => Resolve(set) with { Population = nodesDiffer ? PopulationOf(set) : null })];
        if (scenario.Map is { } map) return new ScenarioMap(map).Cells(sets);
        return grid?.Cells(sets[0], gridLayers => layers.ReadProtocol([scenario.Sets[0].Protocol, .. gridLayers]),
            layers.ReadUpgrade) ?? sets;
    }

    /// <summary>The swept set that has the scenario's own value of every factor; null if there is none.</summary>
    public string? FindSetWithOwnValues(IReadOnlyList<ParameterSet> sets)
    {
        try
        {
            ParameterSet unswept = Resolve(SetFormat.Section.Read(SetFormat.Default(scenario.At)));
            return sets.FirstOrDefault(set => set is { SweptLevels.Count: > 0, Written.Series: null }
                && set.SweptLevels.Select(level => InputList.FindByName(level.Key.Text)!).All(input =>
                    input.TextIn(set) is { } value && value == input.TextIn(unswept)))?.Name;
        }
        catch (ScenarioException)
        {
            // The scenario's own values need not be valid together, as each cell overrides some of them.
            return null;
        }
    }

    public SetPopulation PopulationOf(WrittenSet set)
    {
        YamlScalar[] twinRegions = TwinRegions(set);
        string key = FlowText.Format(Yaml.List(set.NodeCounts, OwnNetwork(set), twinRegions));
        if (populationCache.TryGetValue(key, out SetPopulation? cached)) return cached;
        (WrittenNetwork network, RttMatrix matrix) = NetworkOf(set);
        IReadOnlyList<NodeSpec> nodes =
            Population.Build(CommitteeFormat.Resize(Nodes, set), NodeList, network, matrix, files);
        // The built-in matrix is cut after the last region in use.
        RttMatrix usedRegions = MatrixName.IsPath(network.Rtt.Text) ? matrix
            : matrix.TrimAfter(twinRegions.Select(matrix.IndexOf).Concat(nodes.Select(node => node.Region)).Max());
        return populationCache[key] =
            new SetPopulation(nodes, network.ToSpec(usedRegions), set.NodeCounts, matrix.RegionPositions);
    }

    private void RejectEditsOfGrid()
    {
        foreach ((EntryKey key, YamlNode value) in
            layers.Variants.Select(variant => variant.Model).Append(WrittenSets[0].Environment)
                .SelectMany(ListEdits.EditsIn))
        {
            if (key.Root == OverrideLayer.Upgrade || key.Root == ModelFormat.Protocol)
                throw value.At.Error($"each cell of a grid has its own '{key.Root.Key}'; write the value there");
        }
    }

    private static YamlNode? OwnNetwork(WrittenSet set) => set.Environment.Find(ModelFormat.Network.Key);

    private YamlScalar[] TwinRegions(WrittenSet set) => [.. scenario.Liars
        .Concat(InjectedFaults.Of(scenario, profile, set, layers.Variants).Liars)
        .Select(byzantine => byzantine.TwinRegion).OfType<YamlScalar>()];

    private (WrittenNetwork Text, RttMatrix Matrix) NetworkOf(WrittenSet set)
    {
        string key = FlowText.Format(Yaml.List(OwnNetwork(set)));
        if (networkCache.TryGetValue(key, out var cached)) return cached;
        WrittenNetwork network = layers.Read(NetworkFormat.Section, ModelFormat.Network, OwnNetwork(set));
        return networkCache[key] = (network, Population.MatrixOf(network, files));
    }

    private ParameterSet Resolve(WrittenSet written)
    {
        YamlMapping editedLists = new ListEdits(written, layers.Variants).EditedListsInSections(layers.Inherited);
        WrittenSet set = editedLists.Entries is [] ? written : written.OverriddenBy(editedLists);
        EpochPlan epoch = layers.Read(EpochFormat.Section, ModelFormat.Epoch, set.Epoch) with
        {
            State = set.State is { } node ? StateFormat.Shape.Read(node) : scenario.State,
        };
        Parameters parameters = layers.ReadParameters(set.Parameters, epoch.TargetView);
        IReadOnlyList<WrittenLiveChange> ownChanges = set.LiveChangesIn(scenario, layers.Variants);
        WrittenLiveChange[] liveChanges =
            [.. layers.Variants.Aggregate(ownChanges, (lower, variant) => variant.ApplyTo(lower))];
        Timeline timeline = Timeline.Of(epoch, scenario.Length, Timeline.FastestCruiseControl(parameters, liveChanges),
            scenario.At, maxRunExtension);
        ParameterSet resolved =
            new(set.Name, set.WrittenName.At, parameters, epoch, timeline) { LiveChanges = liveChanges };
        PlanRules.Validate((scenario, resolved));
        return resolved with
        {
            Protocol = set.Protocol is null ? null : layers.ReadProtocol(set.Protocol),
            Processing = set.Processing is null ? null : layers.ReadProcessing(set.Processing),
            Upgrade = set.Upgrade is null ? null : layers.ReadUpgrade(set.Upgrade),
            Pipeline = set.Pipeline is null ? null
                : layers.Read(PipelineFormat.Section, ModelFormat.Pipeline, set.Pipeline),
            InjectedFaults = InjectedFaults.AreOverriddenIn(set.Environment)
                ? InjectedFaults.Of(scenario, profile, set, layers.Variants) : null,
            Written = written,
            EditedLists = editedLists,
            Inherited = layers.Inherited,
        };
    }
}
