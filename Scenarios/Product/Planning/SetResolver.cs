using FlowSim.HotStuff;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Merges a scenario's sets, or the cells of its map or grid, with the layers below them.</summary>
internal sealed class SetResolver
{
    private readonly WrittenScenario text;
    private readonly Profile profile;
    private readonly ProfileLayers layers;
    private readonly SourceFiles files;

    /// <summary>By how much a runbook or a user's procedure may lengthen a run, for which it needs spare
    /// epochs.</summary>
    private readonly SimDuration extension;

    private readonly Dictionary<string, SetPopulation> populations = [];
    private readonly Dictionary<string, (WrittenNetwork Text, RttMatrix Matrix)> networks = [];

    public SetResolver(WrittenScenario text, Profile profile, ProfileLayers layers, SourceFiles files)
    {
        (this.text, this.profile, this.layers, this.files) = (text, profile, layers, files);
        bool mayExtend = RunbookFormat.MayBeIn(text.Source) || OwnProcedureFormat.MayBeIn(text.Source);
        extension = mayExtend ? Upgrades.Runbook.LongestExtension : SimDuration.Zero;
        Nodes = layers.Read(NodesFormat.Shape, ModelFormat.Nodes);
        List = Nodes.List is { } path ? NodeList.Include(files, path, text) : null;
        Written = text.Map is { HasInputs: true } map
            ? [.. map.Cells(text.Sets).Select(cell => Overrides.Under(cell, layers.Variants))]
            : text.Sets;
    }

    public WrittenNodes Nodes { get; }

    public NodeList? List { get; }

    /// <summary>The sets, or the cells of a map that varies an input.</summary>
    public IReadOnlyList<WrittenSet> Written { get; }

    /// <summary>The notes on the tables that the sets use.</summary>
    public IEnumerable<string> Notes => Written.SelectMany(set => NetworkOf(set).Matrix.Notes)
        .Distinct().Concat(List?.Notes ?? []);

    public IReadOnlyList<ParameterSet> All(ScenarioGrid? grid)
    {
        if (grid is not null) RejectEditsOfGrid();
        bool nodesDiffer = Written.Any(set => set.Counts.Entries.Count > 0 || OwnNetwork(set) is not null
            || (InjectedFaults.AreIn(set.Environment) && TwinRegions(set).Length > 0));
        ParameterSet[] sets =
            [.. Written.Select(set => Resolve(set) with { Population = nodesDiffer ? PopulationOf(set) : null })];
        if (text.Map is { } map) return new ScenarioMap(map).Cells(sets);
        return grid?.Cells(sets[0], over => layers.Protocol([text.Sets[0].Protocol, .. over]), layers.Upgrade) ?? sets;
    }

    /// <summary>The swept set that has the scenario's own value of every factor; null if there is none.</summary>
    public string? OwnCell(IReadOnlyList<ParameterSet> sets)
    {
        try
        {
            ParameterSet unswept = Resolve(SetFormat.Section.Read(SetFormat.Default(text.At)));
            return sets.FirstOrDefault(set => set is { Swept.Count: > 0, Written.Series: null }
                && set.Swept.Select(level => InputList.FindByName(level.Key.Text)!).All(input =>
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
        YamlScalar[] twins = TwinRegions(set);
        string key = FlowText.Format(Yaml.List(set.Counts, OwnNetwork(set), twins));
        if (populations.TryGetValue(key, out SetPopulation? cached)) return cached;
        (WrittenNetwork network, RttMatrix matrix) = NetworkOf(set);
        IReadOnlyList<NodeSpec> nodes =
            Population.Build(CommitteeFormat.Resized(Nodes, set), List, network, matrix, files);
        // The built-in matrix is cut after the last region in use.
        RttMatrix used = MatrixName.IsPath(network.Rtt.Text) ? matrix
            : matrix.UpTo(twins.Select(matrix.IndexOf).Concat(nodes.Select(node => node.Region)).Max());
        return populations[key] = new SetPopulation(nodes, network.Over(used), set.Counts, matrix.Places);
    }

    private void RejectEditsOfGrid()
    {
        foreach ((EntryKey key, YamlNode value) in
            layers.Variants.Select(variant => variant.Model).Append(Written[0].Environment).SelectMany(ListEdits.In))
        {
            if (key.Root == OverrideLayer.Upgrade || key.Root == ModelFormat.Protocol)
                throw value.At.Error($"each cell of a grid has its own '{key.Root.Key}'; write the value there");
        }
    }

    private static YamlNode? OwnNetwork(WrittenSet set) => set.Environment.Find(ModelFormat.Network.Key);

    private YamlScalar[] TwinRegions(WrittenSet set) => [.. text.Liars
        .Concat(InjectedFaults.Of(text, profile, set, layers.Variants).Liars)
        .Select(byzantine => byzantine.TwinRegion).OfType<YamlScalar>()];

    private (WrittenNetwork Text, RttMatrix Matrix) NetworkOf(WrittenSet set)
    {
        string key = FlowText.Format(Yaml.List(OwnNetwork(set)));
        if (networks.TryGetValue(key, out var cached)) return cached;
        WrittenNetwork network = layers.Read(NetworkFormat.Section, ModelFormat.Network, OwnNetwork(set));
        return networks[key] = (network, Population.MatrixOf(network, files));
    }

    private ParameterSet Resolve(WrittenSet written)
    {
        YamlMapping lists = new ListEdits(written, layers.Variants).InSections(layers.Inherited);
        WrittenSet set = lists.Entries is [] ? written : written.Overridden(lists);
        EpochPlan epoch = layers.Read(EpochFormat.Section, ModelFormat.Epoch, set.Epoch) with
        {
            State = set.State is { } node ? StateFormat.Shape.Read(node) : text.State,
        };
        Parameters parameters = layers.Parameters(set.Parameters, epoch.TargetView);
        IReadOnlyList<WrittenLiveChange> ownChanges = set.LiveChangesIn(text, layers.Variants);
        WrittenLiveChange[] live = [.. layers.Variants.Aggregate(ownChanges, (lower, variant) => variant.Over(lower))];
        Timeline timeline = Timeline.Of(epoch, text.Length, Timeline.Fastest(parameters, live), text.At, extension);
        ParameterSet resolved = new(set.Name, set.NameAt.At, parameters, epoch, timeline) { LiveChanges = live };
        PlanRules.Validate((text, resolved));
        return resolved with
        {
            Protocol = set.Protocol is null ? null : layers.Protocol(set.Protocol),
            Processing = set.Processing is null ? null : layers.Processing(set.Processing),
            Upgrade = set.Upgrade is null ? null : layers.Upgrade(set.Upgrade),
            Pipeline = set.Pipeline is null ? null
                : layers.Read(PipelineFormat.Section, ModelFormat.Pipeline, set.Pipeline),
            InjectedFaults = InjectedFaults.AreIn(set.Environment)
                ? InjectedFaults.Of(text, profile, set, layers.Variants) : null,
            Written = written,
            EditedLists = lists,
            Inherited = layers.Inherited,
        };
    }
}
