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
    internal static ScenarioFile Load(string path, Selection? asked, bool isReported)
    {
        ScenarioFile file = Of(new Closure(path), new SeedChoice(0, [], asked?.Seeds),
            asked?.Scenario is { } scenario ? [scenario] : [],
            asked is { IsAlone: true } ? asked.Scenario : null, isReported ? asked : null);
        if (asked is { JudgesBaseCase: false }) file = file.Selecting(asked.Scenario);
        return asked?.Seed is { } seed && !file.Scenarios.Any(one => asked.IsOf(one) && one.Seeds.Contains(seed))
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
        Of(Files, new SeedChoice(least, [], SeedCount), Others, alone: null).Selecting(Selected);

    public ScenarioFile With(params IReadOnlyList<ulong> seeds) =>
        Of(Files, new SeedChoice(LeastSeeds, seeds, SeedCount), Others, alone: null).Selecting(Selected);

    /// <summary>Reloads the file with additional variants of a scenario.</summary>
    public ScenarioFile With(Scenario scenario, IEnumerable<string> worlds) =>
        Of(Files, new SeedChoice(LeastSeeds, [], SeedCount),
            [.. worlds.Select(variant => OtherWorlds.NameIn(scenario.Name, variant))], alone: null);

    /// <summary>Parses files that are already in memory.</summary>
    /// <exception cref="ScenarioException">The first error found.</exception>
    public static ScenarioFile Of(Closure files, int leastSeeds = 0, IReadOnlyList<string>? others = null,
        IReadOnlyList<ulong>? moreSeeds = null) =>
        Of(files, new SeedChoice(leastSeeds, moreSeeds ?? []), others, alone: null);

    /// <summary>Moves the expectations without <c>in</c> to a selected condition. Otherwise a command that selects it
    /// would judge none of them, and always pass.</summary>
    private ScenarioFile Selecting(string? name)
    {
        Scenario? written = Scenarios.FirstOrDefault(one => one.Name == name);
        if (written is null or { Condition: JudgedThere.Calm }) return this;
        Scenario selected = written with
        {
            Expectations = [.. written.Expectations.Select(one => one.Selecting(written.Condition))],
        };
        Scenario warned = selected with { BoundWarnings = new(() => MisleadingBound.In(selected, [])) };
        return this with { Selected = name, Scenarios = [.. Scenarios.Select(one => one.Name == name ? warned : one)] };
    }

    private static ScenarioFile Of(
        Closure files, SeedChoice seeds, IReadOnlyList<string>? others, string? alone, Selection? reported = null)
    {
        YamlNode written = YamlText.Parse(files.Root);
        FileFormat format = FileFormat.Of(written);
        written = SetTable.Applied(written, files);
        // Check the size outside the try block: searching for further errors would plan the oversized file.
        WrittenSize.Refuse(written, seeds.Least, others ?? [], reported, seedCount: seeds.Count);
        try
        {
            return Of(files, format, TextsOf(written, files), seeds, others, name => name == (alone ?? name));
        }
        catch (ScenarioException first)
        {
            Diagnosis.Offer(first, files);
            throw;
        }
    }

    /// <summary>
    /// Loads a file without the <c>rare-cause</c> seed screening, which workers do not need because they are given each
    /// seed.
    /// </summary>
    internal static ScenarioFile Unscreened(Closure files, IReadOnlyList<string> others, string? only = null)
    {
        YamlNode written = YamlText.Parse(files.Root);
        return Of(files, FileFormat.Of(written), [.. TextsOf(written, files).Where(text =>
            only?.Equals(text.NameAt.Text) ?? true)], SeedChoice.None, others, _ => false);
    }

    /// <summary>Loads a file with its upgrade studies planned as in release 0.2.0.</summary>
    internal static ScenarioFile OfRelease020(Closure files, IReadOnlyList<string> others)
    {
        YamlNode written = YamlText.Parse(files.Root);
        return Of(files, FileFormat.Of(written),
            [.. TextsOf(written, files).Select(text => text with { IsOfRelease020 = true })], SeedChoice.None, others);
    }

    /// <summary>Loads one scenario from its YAML, skipping the named validation rules.</summary>
    internal static ScenarioFile Of(
        Closure files, FileFormat format, YamlMapping scenario, IReadOnlyList<string> skipped) =>
        Of(files, format,
            [ScenarioFormat.Section.Read(ReplayLog.Applied(scenario, files)) with { Unchecked = skipped }],
            SeedChoice.None, null);

    private static ScenarioFile Of(Closure files, FileFormat format, IReadOnlyList<WrittenScenario> texts,
        SeedChoice choice, IReadOnlyList<string>? others, Predicate<string>? screens = null)
    {
        ILookup<string, string?> requested = (others ?? []).Select(OtherWorlds.Parts)
            .ToLookup(other => other.Scenario, other => other.World);
        List<Scenario> scenarios = [];
        IdleKeySearch search = new(files, format);
        foreach (WrittenScenario text in texts)
        {
            IReadOnlyList<ulong> seeds = choice.Of(text.Seeds);
            WrittenScenario extended = text with
            {
                Seeds = [.. seeds.Union(choice.More)],
                HasBareSeed = text.HasBareSeed && choice.Count is null,
                CommaNotes = [.. DecimalCommas.Notes(text.Source!), .. JoinedValues.Notes(text.Source!),
                    .. SetTable.Notes(text.Source!)],
            };
            List<Scenario> variants = [];
            var idle = search.Add(variants);
            string?[] usual = ScriptLength.UsualVariants(text), wanted = [.. usual, .. requested[text.NameAt.Text]];
            WrittenScenario timed =
                ScriptLength.Applied(extended, null, (trial, variant) => Resolved(trial, format, files, variant));
            foreach (string? variant in wanted.Union(wanted.SelectMany(Chances.Of(text.Conditions).VariantsUnder)))
            {
                Scenario resolved = Resolved(usual.Contains(variant) ? timed : extended, format, files, variant);
                variants.Add(SeedScreening.Of(resolved,
                    screens?.Invoke(text.NameAt.Text) == false ? null : text.Study?.RareCause, seeds, choice.More) with
                {
                    HasAddedSeeds = seeds.Count > text.Seeds.Count,
                    IdleKeys = idle,
                    BoundWarnings = new(() => MisleadingBound.In(resolved, variants)),
                    Subject = new(new PlannedSubject(resolved, variants).Decide),
                });
            }

            scenarios.AddRange(variants);
        }

        return new ScenarioFile(files.Root.Name, files, scenarios, choice.Least, others ?? [], choice.More)
        {
            SeedCount = choice.Count,
        };
    }

    private static IReadOnlyList<WrittenScenario> TextsOf(YamlNode written, Closure files)
    {
        try
        {
            YamlNode whole = OldNames.Replaced(SetTable.Applied(written, files));
            return ScenarioFormat.File.Read(ReplayLog.Applied(whole, files));
        }
        catch (ScenarioException wrong) when (wrong.Unknown is not null)
        {
            throw KeyHints.WithHome(wrong, written);
        }
        catch (ScenarioException wrong) when (WithDecimalComma(wrong, files) is { } hinted)
        {
            throw hinted;
        }
    }

    /// <summary>Adds a hint if the error points at a number with a decimal comma; otherwise null.</summary>
    private static ScenarioException? WithDecimalComma(ScenarioException wrong, Closure files) =>
        YamlMistake.PairAt(files.Root, wrong.At) is var (whole, decimals)
            ? wrong.Reworded($"{wrong.Message}; if '{whole},{decimals}' has a decimal comma, write {whole}.{decimals}")
            : null;

    private static Scenario Resolved(WrittenScenario text, FileFormat format, Closure files, string? otherwise)
    {
        try
        {
            return Resolve(text, format, files, otherwise);
        }
        catch (ScenarioException wrong) when (WithDecimalComma(wrong, files) is { } hinted)
        {
            throw hinted;
        }
    }

    internal static Scenario Resolve(WrittenScenario text, FileFormat format, Closure files, string? otherwise)
    {
        text = ScriptLength.Applied(text, otherwise, (trial, variant) => Resolve(trial, format, files, variant));
        if (text.ProfileWithFlags is not { } profile)
        {
            profile = ProfileName.IsPath(text.Profile.Text) || files.IsPacked(text.Profile.Text)
                ? Profile.Read(files.Include(text.Profile))
                : Profile.Named(text.Profile.Text);
            return new PastedFlags(text, profile, applied => Resolve(applied, format, files, otherwise)).Resolved();
        }

        (IReadOnlyList<string> skipped, IReadOnlyList<string> commas) = (text.Unchecked, text.CommaNotes);
        text = text with { State = text.State?.Read(files.Include) };
        SnapshotLayer? saved = text.State is { Snapshot: { } snapshot, At: var named }
            ? new SnapshotLayer(snapshot, profile, named, text.World)
            : null;
        profile = saved?.Profile ?? profile;
        WrittenScenario unexpanded = text;
        if (OrderingExpansion.IsAsked(text)) text = OrderingExpansion.Of(text) with { Seeds = text.Seeds };
        OtherWorlds others = new(text, profile) { Files = files };
        (IReadOnlyList<OtherWorld> below, IReadOnlyList<OtherWorld> above) = others.LayersOf(otherwise);
        if (text.Study is not null) text = StudyExpansion.Of(text, profile, files, above) with { Seeds = text.Seeds };
        IReadOnlyList<WrittenSet> written = text.Expanded is { Source: { } source, Arms: var arms }
            ? [.. source.Sets.Zip(arms, (set, arm) => set with { Name = arm.Set })]
            : text.Sets;
        text = text with { Sets = [.. text.Sets.Select(set => Overrides.Under(set, above))] };
        ProfileLayers layers = new(text, profile, [.. below.Select(other => other.World), text.World,
            .. above.Select(other => other.World)])
        { Variants = [.. below, .. above] };
        SetResolver resolver = new(text, profile, layers, files);
        CommitteeSize[] committees = text.Map is null ? CommitteeFormat.Of(text.Sets, resolver.Nodes) : [];
        CommitteeFormat.Check(text with { Sets = resolver.Written }, format, committees, resolver.Nodes);
        SetPopulation first = resolver.PopulationOf(resolver.Written[0]);
        IReadOnlyList<NodeSpec> nodes = first.Nodes;
        var troubles = Troubles.Of(text, profile, set: null, layers.Variants);
        ScenarioGrid? grid = text.Grid is null ? null : ScenarioGrid.Of(text.Grid, layers.Upgrade);
        IReadOnlyList<ParameterSet> sets = resolver.All(grid);
        WrittenProtocol? protocol = text.Grid is null ? layers.Protocol() : null;
        // The scenario's upgrade may be incomplete if every set overrides it, so read it only if used.
        WrittenUpgrade? upgrade = sets.Any(set => set.Upgrade is null) ? layers.Upgrade() : null;
        WrittenPipeline? pipeline = layers.PipelineFor(nodes.Concat(sets.SelectMany(set => set.Population?.Nodes ?? [])),
            isNeeded: protocol is not null || grid is not null);
        var scenario = new Scenario
        {
            Name = OtherWorlds.NameIn(text.NameAt.Text, otherwise),
            World = otherwise,
            Question = text.Question,
            Tags = text.Tags,
            Descriptions =
                text.Expanded?.Descriptions ?? SetFormat.Descriptions(text.Sets.Select(set => (set.Name, set))),
            DifferingValues = new(() => SetValues.Of(text, written, sets, layers)),
            Profile = profile.Name,
            ProfileHasSchedule = profile.HasSchedule,
            Nodes = nodes,
            IsResized = resolver.Written.Any(set => set.Counts.Entries.Count > 0),
            NodesAt = layers.PlaceOf(WorldFormat.Nodes),
            Notes =
            [
                .. YamlMistake.CutAt(files.Root, text.QuestionAt), .. resolver.Notes,
                .. text.Expanded?.Notes ?? [], .. saved?.Notes ?? [],
                .. Flags.Notes(text.World.Find(WorldFormat.Parameters.Key)), .. text.Sets.SelectMany(set => set.Notes),
                .. AmbiguousNumbers.Notes(text.Source), .. commas,
                .. text.Sets.Select(set => set.Description?.At).OfType<Place>().Distinct()
                    .SelectMany(at => YamlMistake.CutAt(files.Root, at)),
            ],
            CommaNotes = commas,
            Inputs = new WrittenInputs(unexpanded, text.Expanded?.Source?.Sets ?? unexpanded.Sets,
                usesPlacement: resolver.List?.Nodes.Any(node => node.Region is null) ?? true),
            IsStudy = text.Expanded is not null,
            Caveats = text.Expanded?.Caveats ?? [],
            StudyPremises = text.Expanded?.Premises ?? [],
            Expansion = text.Expanded?.Scenario,
            VariantLayers = (below, above),
            StudyActivation = text.Expanded?.Activation,
            ExpectedActivation = text.Expanded?.ExpectedActivation,
            Arms = text.Expanded?.Arms ?? [],
            ChangesOnlyRules = text.Expanded?.ChangesOnlyRules ?? false,
            TestsLiveness = text.Expanded?.TestsLiveness ?? false,
            StudyDecides = text.Expanded?.Decides,
            ArmMechanisms = text.Expanded?.ArmMechanisms ?? [],
            EstimatedArms = text.Expanded?.EstimatedArms ?? [],
            StudySource = otherwise is null ? text.Expanded?.Source : null,
            Joiners = text.Expanded?.Joiners ?? [],
            OrderingArms = text.Expanded?.OrderingArms ?? [],
            Network = first.Network,
            RegionsAt = first.RegionsAt,
            Written = layers.Written,
            Inherited = layers.Inherited,
            OfProfile = profile.World,
            Processing = layers.Processing(),
            Pipeline = pipeline,
            Protocol = protocol,
            Calibrations = layers.Calibrations,
            Assumed = others.Assumed,
            Cancelled = [.. (otherwise is null ? others.Written : [otherwise])
                .SelectMany(variant => others.CancelledIn(variant, written)).Distinct()],
            Conditions = [.. text.Conditions.Select(condition => condition.Name.Text)],
            Chances = Chances.Of(text.Conditions),
            Challenge = [.. text.Challenge.Select(name => name.Text)],
            Troubles = troubles,
            Faults = troubles.Faults,
            Outages = troubles.Outages,
            Liars = troubles.Liars,
            OwnCell = new(() => resolver.OwnCell(sets)),
            Upgrade = CompressionFormat.Raised(upgrade, text.Compression),
            Sets = [.. sets.Select(set => text.Compression is null ? set
                : set with { Upgrade = CompressionFormat.Raised(set.Upgrade, text.Compression) })],
            Compression = text.Compression is not { } compression ? null : compression with
            {
                ShortensLateness = sets.Any(set => WaitRules.ScaledWait(set.Upgrade ?? upgrade) is not null),
            },
            Clocks = text.Expanded?.Clocks,
            Map = text.Map is { } map ? new ScenarioMap(map) : null,
            Grid = grid,
            DivergenceWindow = text.DivergenceWindow,
            ScriptWindow = text.ScriptWindow,
            Seeds = text.Seeds,
            HasBareSeed = text.HasBareSeed,
            Length = text.Length,
            WarmupViews = text.WarmupViews ?? UsualWarmup.Of(text, upgrade, protocol, sets, pipeline),
            Expectations = text.Expectations,
            Format = format,
            MayHalt = text.MayHalt ?? format.MayHalt,
            Decides = text.Decides,
            Limits = text.Limits,
            Criteria = text.Criteria with
            {
                Committees = committees,
                IsScripted = text.Expanded is null,
                Choices = SetChoices.Of(sets),
                Timings = sets.DistinctBy(set => set.Name).ToDictionary(
                    set => set.Name, set => new SetTiming(set.Epoch.TargetView, set.Parameters)),
            },
            Tune = text.Tune,
            Unchecked = skipped,
        };
        PlanRules.Refuse(scenario);
        if (text.DivergenceWindow?.LastHeight is { } last
            && text.Source?.Find(DivergenceWindowFormat.Key.Key) is { } window)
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

        return text.Expanded is { } study ? ScenarioPremises.Described(scenario, study.Details) : scenario;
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
