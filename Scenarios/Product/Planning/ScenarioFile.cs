using System.Text;
using FlowSim.Analysis.Comparison;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>A parsed and validated scenario file with its includes.</summary>
/// <param name="Name">The path as the user gave it.</param>
/// <param name="Files">The contents of the file and its includes.</param>
/// <param name="Scenarios">The scenarios, in the order of the file.</param>
/// <param name="LeastSeeds">The minimum seed count; shorter lists are extended after their largest seed.</param>
/// <param name="Others">Additional model variants to load, as <c>NAME@WORLD</c>.</param>
/// <param name="MoreSeeds">Additional seeds for all scenarios.</param>
public sealed record ScenarioFile(string Name, Closure Files, IReadOnlyList<Scenario> Scenarios, int LeastSeeds,
    IReadOnlyList<string> Others, IReadOnlyList<ulong> MoreSeeds)
{
    /// <summary>The number of seeds that every scenario has, whatever it lists; null unless <c>--seeds</c> gave one.
    /// A longer list is cut, so that the runs of a smaller count are always part of a larger one.</summary>
    internal int? SeedCount { get; private init; }

    /// <summary>The variant that takes the place of its scenario's base case; null for none.</summary>
    private string? Selected { get; init; }

    /// <summary>Reads a file from disk.</summary>
    /// <param name="asked">The selection, which may add a model variant or seeds that the file does not list; null for
    /// none.</param>
    /// <exception cref="ScenarioException">The first error found.</exception>
    public static ScenarioFile Load(string path, Selection? asked = null) => Load(path, asked, isReported: false);

    /// <inheritdoc cref="Load(string, Selection?)"/>
    /// <param name="isReported">Whether all runs will be planned and the selected ones reported, so that a file is
    /// refused before it is expanded if they cannot fit in memory.</param>
    internal static ScenarioFile Load(string path, Selection? selection, bool isReported)
    {
        ScenarioFile file = Parse(new Closure(path), new SeedChoice(0, [], selection?.Seeds),
            selection?.Scenario is { } scenario ? [scenario] : [],
            selection is { IsAlone: true } ? selection.Scenario : null, isReported ? selection : null);
        if (selection is { JudgesBaseCase: false }) file = file.MoveExpectationsTo(selection.Scenario);
        return selection?.Seed is { } seed && !file.Scenarios.Any(scenario => selection.IsOf(scenario) && scenario.Seeds.Contains(seed))
            ? file.With(seed)
            : file;
    }

    /// <summary>Parses a scenario file that FlowSim generated.</summary>
    /// <param name="name">The file name for messages.</param>
    /// <exception cref="ScenarioException">The first error found.</exception>
    public static ScenarioFile Of(string name, string text) =>
        Of(new Closure(new InputFile(name, Encoding.UTF8.GetBytes(text), text)));

    /// <summary>Reloads the file with at least this many seeds per scenario.</summary>
    public ScenarioFile WithSeeds(int least) =>
        Parse(Files, new SeedChoice(least, [], SeedCount), Others, alone: null).MoveExpectationsTo(Selected);

    public ScenarioFile With(params IReadOnlyList<ulong> seeds) =>
        Parse(Files, new SeedChoice(LeastSeeds, seeds, SeedCount), Others, alone: null).MoveExpectationsTo(Selected);

    /// <summary>Reloads the file with additional variants of a scenario.</summary>
    public ScenarioFile With(Scenario scenario, IEnumerable<string> worlds) =>
        Parse(Files, new SeedChoice(LeastSeeds, [], SeedCount),
            [.. worlds.Select(variant => OtherWorlds.NameIn(scenario.Name, variant))], alone: null);

    /// <summary>Parses files that are already in memory.</summary>
    /// <exception cref="ScenarioException">The first error found.</exception>
    public static ScenarioFile Of(Closure files, int leastSeeds = 0, IReadOnlyList<string>? others = null,
        IReadOnlyList<ulong>? moreSeeds = null) =>
        Parse(files, new SeedChoice(leastSeeds, moreSeeds ?? []), others, alone: null);

    /// <summary>Moves the expectations without <c>in</c> to a selected condition. Otherwise a command that selects it
    /// would judge none of them, and always pass.</summary>
    private ScenarioFile MoveExpectationsTo(string? name)
    {
        Scenario? chosen = Scenarios.FirstOrDefault(scenario => scenario.Name == name);
        if (chosen is null or { Condition: JudgedThere.Calm }) return this;
        Scenario selected = chosen with
        {
            Expectations = [.. chosen.Expectations.Select(expectation => expectation.Selecting(chosen.Condition))],
        };
        Scenario warned = selected with { BoundWarnings = new(() => MisleadingBound.In(selected, [])) };
        return this with { Selected = name, Scenarios = [.. Scenarios.Select(scenario => scenario.Name == name ? warned : scenario)] };
    }

    private static ScenarioFile Parse(
        Closure files, SeedChoice seeds, IReadOnlyList<string>? variantNames, string? alone, Selection? reported = null)
    {
        YamlNode root = YamlText.Parse(files.Root);
        FileFormat format = FileFormat.Of(root);
        root = SetTable.Applied(root, files);
        // Check the size outside the try block: searching for further errors would plan the oversized file.
        WrittenSize.Refuse(root, seeds.Least, variantNames ?? [], reported, seedCount: seeds.Count);
        try
        {
            return ResolveAll(files, format, ReadScenarios(root, files), seeds, variantNames, name => name == (alone ?? name));
        }
        catch (ScenarioException error)
        {
            Diagnosis.Offer(error, files);
            throw;
        }
    }

    /// <summary>
    /// Loads a file without the <c>rare-cause</c> seed screening, which workers do not need because they are given each
    /// seed.
    /// </summary>
    internal static ScenarioFile ParseUnscreened(Closure files, IReadOnlyList<string> variantNames, string? only = null)
    {
        YamlNode root = YamlText.Parse(files.Root);
        return ResolveAll(files, FileFormat.Of(root), [.. ReadScenarios(root, files).Where(written =>
            only?.Equals(written.NameAt.Text) ?? true)], SeedChoice.None, variantNames, _ => false);
    }

    /// <summary>Loads a file with its upgrade studies planned as in release 0.2.0.</summary>
    internal static ScenarioFile ParseAsRelease020(Closure files, IReadOnlyList<string> variantNames)
    {
        YamlNode root = YamlText.Parse(files.Root);
        return ResolveAll(files, FileFormat.Of(root),
            [.. ReadScenarios(root, files).Select(written => written with { IsOfRelease020 = true })], SeedChoice.None, variantNames);
    }

    /// <summary>Loads one scenario from its YAML, skipping the named validation rules.</summary>
    internal static ScenarioFile ParseDraft(
        Closure files, FileFormat format, YamlMapping scenario, IReadOnlyList<string> skipped) =>
        ResolveAll(files, format,
            [ScenarioFormat.Section.Read(ReplayLog.Applied(scenario, files)) with { Unchecked = skipped }],
            SeedChoice.None, null);

    private static ScenarioFile ResolveAll(Closure files, FileFormat format, IReadOnlyList<WrittenScenario> writtenScenarios,
        SeedChoice choice, IReadOnlyList<string>? variantNames, Predicate<string>? screens = null)
    {
        ILookup<string, string?> requested = (variantNames ?? []).Select(OtherWorlds.Parts)
            .ToLookup(parts => parts.Scenario, parts => parts.World);
        List<Scenario> scenarios = [];
        IdleKeySearch search = new(files, format);
        foreach (WrittenScenario written in writtenScenarios)
        {
            IReadOnlyList<ulong> seeds = choice.Of(written.Seeds);
            WrittenScenario extended = written with
            {
                Seeds = [.. seeds.Union(choice.More)],
                HasBareSeed = written.HasBareSeed && choice.Count is null,
                CommaNotes = [.. DecimalCommas.Notes(written.Source!), .. JoinedValues.Notes(written.Source!),
                    .. SetTable.Notes(written.Source!)],
            };
            List<Scenario> variants = [];
            var idle = search.Add(variants);
            string?[] usual = ScriptLength.UsualVariants(written), wanted = [.. usual, .. requested[written.NameAt.Text]];
            WrittenScenario timed =
                ScriptLength.Applied(extended, null, (trial, variant) => ResolveWithHints(trial, format, files, variant));
            foreach (string? variant in wanted.Union(wanted.SelectMany(Chances.Of(written.Conditions).VariantsUnder)))
            {
                Scenario resolved = ResolveWithHints(usual.Contains(variant) ? timed : extended, format, files, variant);
                variants.Add(SeedScreening.Of(resolved,
                    screens?.Invoke(written.NameAt.Text) == false ? null : written.Study?.RareCause, seeds, choice.More) with
                {
                    HasAddedSeeds = seeds.Count > written.Seeds.Count,
                    IdleKeys = idle,
                    BoundWarnings = new(() => MisleadingBound.In(resolved, variants)),
                    Subject = new(new PlannedSubject(resolved, variants).Decide),
                });
            }

            scenarios.AddRange(variants);
        }

        return new ScenarioFile(files.Root.Name, files, scenarios, choice.Least, variantNames ?? [], choice.More)
        {
            SeedCount = choice.Count,
        };
    }

    private static IReadOnlyList<WrittenScenario> ReadScenarios(YamlNode root, Closure files)
    {
        try
        {
            YamlNode whole = OldNames.Replaced(SetTable.Applied(root, files));
            return ScenarioFormat.File.Read(ReplayLog.Applied(whole, files));
        }
        catch (ScenarioException error) when (error.Unknown is not null)
        {
            throw KeyHints.WithHome(error, root);
        }
        catch (ScenarioException error) when (AddDecimalCommaHint(error, files) is { } hinted)
        {
            throw hinted;
        }
    }

    /// <summary>Adds a hint if the error points at a number with a decimal comma; otherwise null.</summary>
    private static ScenarioException? AddDecimalCommaHint(ScenarioException error, Closure files) =>
        YamlMistake.PairAt(files.Root, error.At) is var (whole, decimals)
            ? error.Reworded($"{error.Message}; if '{whole},{decimals}' has a decimal comma, write {whole}.{decimals}")
            : null;

    private static Scenario ResolveWithHints(WrittenScenario written, FileFormat format, Closure files, string? variantName)
    {
        try
        {
            return Resolve(written, format, files, variantName);
        }
        catch (ScenarioException error) when (AddDecimalCommaHint(error, files) is { } hinted)
        {
            throw hinted;
        }
    }

    internal static Scenario Resolve(WrittenScenario written, FileFormat format, Closure files, string? variantName)
    {
        written = ScriptLength.Applied(written, variantName, (trial, variant) => Resolve(trial, format, files, variant));
        if (written.ProfileWithFlags is not { } profile)
        {
            profile = ProfileName.IsPath(written.Profile.Text) || files.IsPacked(written.Profile.Text)
                ? Profile.Read(files.Include(written.Profile))
                : Profile.Named(written.Profile.Text);
            return new PastedFlags(written, profile, applied => Resolve(applied, format, files, variantName)).Resolved();
        }

        (IReadOnlyList<string> skipped, IReadOnlyList<string> commaNotes) = (written.Unchecked, written.CommaNotes);
        written = written with { State = written.State?.Read(files.Include) };
        SnapshotLayer? snapshotLayer = written.State is { Snapshot: { } snapshot, At: var named }
            ? new SnapshotLayer(snapshot, profile, named, written.World)
            : null;
        profile = snapshotLayer?.Profile ?? profile;
        WrittenScenario unexpanded = written;
        if (OrderingExpansion.IsAsked(written)) written = OrderingExpansion.Of(written) with { Seeds = written.Seeds };
        OtherWorlds variants = new(written, profile) { Files = files };
        (IReadOnlyList<OtherWorld> below, IReadOnlyList<OtherWorld> above) = variants.LayersOf(variantName);
        if (written.Study is not null) written = StudyExpansion.Of(written, profile, files, above) with { Seeds = written.Seeds };
        IReadOnlyList<WrittenSet> writtenSets = written.Expanded is { Source: { } source, Arms: var arms }
            ? [.. source.Sets.Zip(arms, (set, arm) => set with { Name = arm.Set })]
            : written.Sets;
        written = written with { Sets = [.. written.Sets.Select(set => Overrides.Under(set, above))] };
        ProfileLayers layers = new(written, profile, [.. below.Select(layer => layer.World), written.World,
            .. above.Select(layer => layer.World)])
        { Variants = [.. below, .. above] };
        SetResolver resolver = new(written, profile, layers, files);
        CommitteeSize[] committees = written.Map is null ? CommitteeFormat.Of(written.Sets, resolver.Nodes) : [];
        CommitteeFormat.Check(written with { Sets = resolver.Written }, format, committees, resolver.Nodes);
        SetPopulation population = resolver.PopulationOf(resolver.Written[0]);
        IReadOnlyList<NodeSpec> nodes = population.Nodes;
        var troubles = Troubles.Of(written, profile, set: null, layers.Variants);
        ScenarioGrid? grid = written.Grid is null ? null : ScenarioGrid.Of(written.Grid, layers.Upgrade);
        IReadOnlyList<ParameterSet> sets = resolver.All(grid);
        WrittenProtocol? protocol = written.Grid is null ? layers.Protocol() : null;
        // The scenario's upgrade may be incomplete if every set overrides it, so read it only if used.
        WrittenUpgrade? upgrade = sets.Any(set => set.Upgrade is null) ? layers.Upgrade() : null;
        WrittenPipeline? pipeline = layers.PipelineFor(nodes.Concat(sets.SelectMany(set => set.Population?.Nodes ?? [])),
            isNeeded: protocol is not null || grid is not null);
        var scenario = new Scenario
        {
            Name = OtherWorlds.NameIn(written.NameAt.Text, variantName),
            World = variantName,
            Question = written.Question,
            Tags = written.Tags,
            Descriptions =
                written.Expanded?.Descriptions ?? SetFormat.Descriptions(written.Sets.Select(set => (set.Name, set))),
            DifferingValues = new(() => SetValues.Of(written, writtenSets, sets, layers)),
            Profile = profile.Name,
            ProfileHasSchedule = profile.HasSchedule,
            Nodes = nodes,
            IsResized = resolver.Written.Any(set => set.Counts.Entries.Count > 0),
            NodesAt = layers.PlaceOf(WorldFormat.Nodes),
            Notes =
            [
                .. YamlMistake.CutAt(files.Root, written.QuestionAt), .. resolver.Notes,
                .. written.Expanded?.Notes ?? [], .. snapshotLayer?.Notes ?? [],
                .. Flags.Notes(written.World.Find(WorldFormat.Parameters.Key)), .. written.Sets.SelectMany(set => set.Notes),
                .. AmbiguousNumbers.Notes(written.Source), .. commaNotes,
                .. written.Sets.Select(set => set.Description?.At).OfType<Place>().Distinct()
                    .SelectMany(at => YamlMistake.CutAt(files.Root, at)),
            ],
            CommaNotes = commaNotes,
            Inputs = new WrittenInputs(unexpanded, written.Expanded?.Source?.Sets ?? unexpanded.Sets,
                usesPlacement: resolver.List?.Nodes.Any(node => node.Region is null) ?? true),
            IsStudy = written.Expanded is not null,
            Caveats = written.Expanded?.Caveats ?? [],
            StudyPremises = written.Expanded?.Premises ?? [],
            Expansion = written.Expanded?.Scenario,
            VariantLayers = (below, above),
            StudyActivation = written.Expanded?.Activation,
            ExpectedActivation = written.Expanded?.ExpectedActivation,
            Arms = written.Expanded?.Arms ?? [],
            ChangesOnlyRules = written.Expanded?.ChangesOnlyRules ?? false,
            TestsLiveness = written.Expanded?.TestsLiveness ?? false,
            StudyDecides = written.Expanded?.Decides,
            ArmMechanisms = written.Expanded?.ArmMechanisms ?? [],
            EstimatedArms = written.Expanded?.EstimatedArms ?? [],
            StudySource = variantName is null ? written.Expanded?.Source : null,
            Joiners = written.Expanded?.Joiners ?? [],
            OrderingArms = written.Expanded?.OrderingArms ?? [],
            Network = population.Network,
            RegionsAt = population.RegionsAt,
            Written = layers.Written,
            Inherited = layers.Inherited,
            OfProfile = profile.World,
            Processing = layers.Processing(),
            Pipeline = pipeline,
            Protocol = protocol,
            Calibrations = layers.Calibrations,
            Assumed = variants.Assumed,
            Cancelled = [.. (variantName is null ? variants.Written : [variantName])
                .SelectMany(variant => variants.CancelledIn(variant, writtenSets)).Distinct()],
            Conditions = [.. written.Conditions.Select(condition => condition.Name.Text)],
            Chances = Chances.Of(written.Conditions),
            Challenge = [.. written.Challenge.Select(name => name.Text)],
            Troubles = troubles,
            Faults = troubles.Faults,
            Outages = troubles.Outages,
            Liars = troubles.Liars,
            OwnCell = new(() => resolver.OwnCell(sets)),
            Upgrade = CompressionFormat.Raised(upgrade, written.Compression),
            Sets = [.. sets.Select(set => written.Compression is null ? set
                : set with { Upgrade = CompressionFormat.Raised(set.Upgrade, written.Compression) })],
            Compression = written.Compression is not { } compression ? null : compression with
            {
                ShortensLateness = sets.Any(set => WaitRules.ScaledWait(set.Upgrade ?? upgrade) is not null),
            },
            Clocks = written.Expanded?.Clocks,
            Map = written.Map is { } map ? new ScenarioMap(map) : null,
            Grid = grid,
            DivergenceWindow = written.DivergenceWindow,
            ScriptWindow = written.ScriptWindow,
            Seeds = written.Seeds,
            HasBareSeed = written.HasBareSeed,
            Length = written.Length,
            WarmupViews = written.WarmupViews ?? UsualWarmup.Of(written, upgrade, protocol, sets, pipeline),
            Expectations = written.Expectations,
            Format = format,
            MayHalt = written.MayHalt ?? format.MayHalt,
            Decides = written.Decides,
            Limits = written.Limits,
            Criteria = written.Criteria with
            {
                Committees = committees,
                IsScripted = written.Expanded is null,
                Choices = SetChoices.Of(sets),
                Timings = sets.DistinctBy(set => set.Name).ToDictionary(
                    set => set.Name, set => new SetTiming(set.Epoch.TargetView, set.Parameters)),
            },
            Tune = written.Tune,
            Unchecked = skipped,
        };
        PlanRules.Refuse(scenario);
        if (written.DivergenceWindow?.LastHeight is { } last
            && written.Source?.Find(DivergenceWindowFormat.Key.Key) is { } window)
            PlannedLength.Of(scenario).Refuse(window.At, "last height", last);
        bool IsAlike(ParameterSet set) => !NodeGroups.AreIn(scenario.In(set))
            && set is { Protocol: null, Upgrade: null, Population: null, Pipeline: null, Troubles: null };
        ParameterSet[] alike = [.. scenario.Sets.Where(IsAlike)];
        if (alike.Length > 0) CheckSharedNetwork(scenario with { Sets = alike });
        foreach (ParameterSet set in scenario.Sets)
        {
            Scenario effective = scenario.In(set);
            PlanRules.Refuse((effective, set));
            if (IsAlike(set)) ResolvedScenario.OfAnySeed(effective);
            else CheckSharedNetwork(effective with { Sets = [set] });
        }

        return written.Expanded is { } study ? ScenarioPremises.Described(scenario, study.Details) : scenario;
    }

    private static void CheckSharedNetwork(Scenario scenario)
    {
        PlanRules.Refuse(new SetsSharingNetwork(scenario));
        ResolvedScenario.OfAnySeed(scenario);
        if (scenario.Protocol is not { Members.Count: > 0 }) return;
        // Check the first 1,000 seeds now; the others are checked when their runs are planned.
        foreach (ulong seed in scenario.Seeds.Take(1_000)) ResolvedScenario.Under(scenario, seed);
    }
}
