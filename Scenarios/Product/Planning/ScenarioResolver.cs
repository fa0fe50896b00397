using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Turns a scenario as written into a validated one. It derives a default length, applies pasted flags,
/// expands an upgrade study, merges the profile, variants and sets, and then runs the validation rules.</summary>
internal sealed class ScenarioResolver(SourceFiles files, int format)
{
    /// <param name="variantName">The condition or model variant; null for the base case.</param>
    public Scenario Resolve(WrittenScenario written, string? variantName)
    {
        written = ScriptLength.WithDefaultLength(written, variantName, Resolve);
        if (written.ProfileWithFlags is { } profile) return Merge(written, profile, variantName);
        // Pasted flags change the profile, so apply them first, and then resolve again.
        return new PastedFlags(written, ReadProfile(written), withFlagKeys => Resolve(withFlagKeys, variantName))
            .Resolve();
    }

    private Profile ReadProfile(WrittenScenario written)
    {
        YamlScalar name = written.Profile;
        bool isUserProfile = ProfileName.IsPath(name.Text) || files.IsPacked(name.Text);
        Profile profile = isUserProfile ? Profile.Read(files.Include(name)) : Profile.Named(name.Text);
        return ProfileMigration.Migrate(profile, isUserProfile, isForStudy: written.Study is not null);
    }

    private Scenario Merge(WrittenScenario written, Profile profile, string? variantName)
    {
        // The layers, from the lowest: the profile, a snapshot, variants of the profile's assumptions, the scenario,
        // and its own variants.
        written = written with { State = written.State?.LoadSnapshot(files) };
        WrittenScenario unexpanded = written;
        SnapshotLayer? snapshot = written.State is { Snapshot: { } saved, At: var position }
            ? new SnapshotLayer(saved, profile, position, written.Model)
            : null;
        profile = snapshot?.Profile ?? profile;
        if (OrderingExpansion.IsRequested(written))
            written = OrderingExpansion.Expand(written) with { Seeds = written.Seeds };
        ScenarioVariants variants = new(written, profile) { Files = files };
        (IReadOnlyList<ModelVariant> below, IReadOnlyList<ModelVariant> above) = variants.LayersOf(variantName);
        IReadOnlyList<ModelVariant> writtenAbove = above;
        if (written.Study is not null)
        {
            written = StudyExpansion.Expand(written, profile, files, above) with { Seeds = written.Seeds };
            above = StudyOverlay.Without(above);
        }

        // The sets as the user wrote them. In a study, each arm has its set, under the arm's name.
        IReadOnlyList<WrittenSet> writtenSets = written.Expanded is { Source: { } source, Arms: var arms }
            ? [.. source.Sets.Zip(arms, (set, arm) => set with { Name = arm.Set })]
            : written.Sets;
        written = written with { Sets = [.. written.Sets.Select(set => Overrides.OverriddenByVariants(set, above))] };
        ProfileLayers layers = new(written, profile, [.. below.Select(layer => layer.Model), written.Model,
            .. above.Select(layer => layer.Model)])
        { Variants = [.. below, .. above] };

        SetResolver resolver = new(written, profile, layers, files);
        CommitteeSize[] committees = written.Map is null ? CommitteeFormat.ListSizes(written.Sets, resolver.Nodes) : [];
        CommitteeFormat.Check(written with { Sets = resolver.WrittenSets }, committees, resolver.Nodes);
        SetPopulation population = resolver.PopulationOf(resolver.WrittenSets[0]);
        var faults = InjectedFaults.Of(written, profile, set: null, layers.Variants);
        ScenarioGrid? grid = written.Grid is null ? null : ScenarioGrid.Of(written.Grid, layers.ReadUpgrade);
        IReadOnlyList<ParameterSet> sets = resolver.ResolveAll(grid);
        WrittenProtocol? protocol = written.Grid is null ? layers.ReadProtocol() : null;
        // The scenario's upgrade may be incomplete if every set overrides it, so read it only if used.
        WrittenUpgrade? upgrade = sets.Any(set => set.Upgrade is null) ? layers.ReadUpgrade() : null;
        WrittenPipeline? pipeline = layers.PipelineFor(
            population.Nodes.Concat(sets.SelectMany(set => set.Population?.Nodes ?? [])),
            isNeeded: protocol is not null || grid is not null);
        var scenario = new Scenario
        {
            Name = ScenarioVariants.NameIn(written.NameAt.Text, variantName),
            Variant = variantName,
            Question = written.Question,
            Tags = written.Tags,
            Profile = profile.Name,
            ProfileHasSchedule = profile.HasSchedule,
            Nodes = population.Nodes,
            OverridesNodeCounts = resolver.WrittenSets.Any(set => set.NodeCounts.Entries.Count > 0),
            NodesAt = layers.PositionOf(ModelFormat.Nodes),
            Notes = new ScenarioNotes
            {
                Remarks = [.. YamlMistake.WarnIfTruncated(files.Root, written.QuestionAt), .. resolver.Notes,
                    .. written.Expanded?.Notes ?? [], .. snapshot?.Notes ?? [], .. FindNotes(written, unexpanded)],
                AmbiguityWarnings = unexpanded.CommaNotes,
                OverrideTexts = layers.OverrideTexts,
                Calibrations = layers.Calibrations,
                Descriptions = written.Expanded?.Descriptions
                    ?? SetFormat.Descriptions(written.Sets.Select(set => (set.Name, set))),
                DifferingValues = new(() => SetValues.FindDiffering(written, writtenSets, sets, layers)),
            },
            Study = written.Expanded is { } study && variantName is not null
                ? study with { Source = null }
                : written.Expanded,
            Inputs = new WrittenInputs(unexpanded, written.Expanded?.Source?.Sets ?? unexpanded.Sets,
                usesPlacement: resolver.NodeList?.Nodes.Any(node => node.Region is null) ?? true),
            VariantLayers = (below, writtenAbove),
            Network = population.Network,
            RegionsAt = population.RegionsAt,
            Inherited = layers.Inherited,
            ProfileSections = profile.Model,
            Processing = layers.ReadProcessing(),
            Pipeline = pipeline,
            Protocol = protocol,
            Assumed = variants.Assumed,
            CancelledOverrides = [.. (variantName is null ? variants.WrittenNames : [variantName])
                .SelectMany(variant => variants.CancelledIn(variant, writtenSets)).Distinct()],
            Conditions = [.. written.Conditions.Select(condition => condition.Name.Text)],
            Chances = Chances.Of(written.Conditions),
            Challenge = [.. written.Challenge.Select(name => name.Text)],
            InjectedFaults = faults,
            Faults = faults.Faults,
            Outages = faults.Outages,
            Liars = faults.Liars,
            SetWithOwnValues = new(() => resolver.FindSetWithOwnValues(sets)),
            Upgrade = CompressionFormat.ScaledForCompression(upgrade, written.Compression),
            Sets = [.. sets.Select(set => written.Compression is null ? set
                : set with { Upgrade = CompressionFormat.ScaledForCompression(set.Upgrade, written.Compression) })],
            Compression = written.Compression is not { } compression ? null : compression with
            {
                ShortensLateness = sets.Any(set => WaitRules.FindCompressedWait(set.Upgrade ?? upgrade) is not null),
                KeepsBiasedValues = OldPlanning.MeasuresUnderCompression,
            },
            Map = written.Map is { } map ? new ScenarioMap(map) : null,
            Grid = grid,
            ExpandedFrom = grid is null && written is { Map: null, Decides: [_, ..] }
                ? ExpansionFormat.MatchToSets(written.ExpandedFrom, sets)
                : null,
            DivergenceWindow = written.DivergenceWindow,
            ScriptWindow = written.ScriptWindow,
            Seeds = written.Seeds,
            HasBareSeed = written.HasBareSeed,
            Length = written.Length,
            WarmupViews = written.WarmupViews ?? DefaultWarmup.Compute(written, upgrade, protocol, sets, pipeline),
            Expectations = ResolveExpectations(written),
            Format = format,
            MayHalt = written.MayHalt,
            Decides = written.Decides,
            Limits = AmbiguousBound.AddWarnings(written.Limits),
            Criteria = written.Criteria with
            {
                Committees = committees,
                HasScriptedUpgrade = written.Expanded is null,
                ChoicesBySet = SetChoices.Describe(sets),
                Timings = sets.DistinctBy(set => set.Name).ToDictionary(
                    set => set.Name, set => new SetTiming(set.Epoch.TargetView, set.Parameters)),
            },
            Tune = written.Tune,
            SkippedRules = unexpanded.SkippedRules,
        };
        Validate(scenario, written);
        return scenario;
    }

    private static WrittenBound[] ResolveExpectations(WrittenScenario written) =>
    [
        .. AmbiguousBound.AddWarnings(written.Expectations).Select(bound => bound.HasConditions ? bound
            : bound with { ExcludedConditions = [.. ListExemptConditions(bound, written)] }),
    ];

    /// <summary>The conditions in which an expectation without <c>in</c> does not apply. Expected downtime is a
    /// weighted sum over the conditions with a probability, so its bound skips those.</summary>
    private static IEnumerable<string> ListExemptConditions(WrittenBound bound, WrittenScenario written)
    {
        if (OldPlanning.ExpectsOnlyInBaseCase) return written.Conditions.Select(condition => condition.Name.Text);
        if (bound.Limit.Metric != WindowMetrics.Downtime) return [];
        return Chances.Of(written.Conditions).All.Select(chance => chance.Condition);
    }

    /// <summary>Notes on what was probably not meant as it was written.</summary>
    private IEnumerable<string> FindNotes(WrittenScenario written, WrittenScenario unexpanded) =>
    [
        .. Flags.Notes(written.Model.Find(ModelFormat.Parameters.Key)), .. written.Sets.SelectMany(set => set.Notes),
        .. AmbiguousNumbers.Notes(written.Source), .. unexpanded.CommaNotes,
        .. written.Sets.Select(set => set.Description?.At).OfType<SourcePosition>().Distinct()
            .SelectMany(position => YamlMistake.WarnIfTruncated(files.Root, position)),
    ];

    private static void Validate(Scenario scenario, WrittenScenario written)
    {
        PlanRules.Validate(scenario);
        if (written.DivergenceWindow?.LastHeight is { } lastHeight
            && written.Source?.Find(DivergenceWindowFormat.Key.Key) is { } window)
            PlannedLength.Of(scenario).Validate(window.At, "last height", lastHeight);
        ParameterSet[] sharing = [.. scenario.Sets.Where(SharesNetwork)];
        if (sharing.Length > 0) ValidateSharedNetwork(scenario with { Sets = sharing });
        foreach (ParameterSet set in scenario.Sets)
        {
            Scenario effective = scenario.WithSet(set);
            PlanRules.Validate((effective, set));
            // Resolving the node selectors validates them.
            if (SharesNetwork(set)) ResolvedScenario.OfAnySeed(effective);
            else ValidateSharedNetwork(effective with { Sets = [set] });
        }

        // Whether a set has the scenario's nodes, protocol, upgrade and faults, which then are validated only once.
        bool SharesNetwork(ParameterSet set) => !NodeGroups.AreUsedIn(scenario.WithSet(set))
            && set is { Protocol: null, Upgrade: null, Population: null, Pipeline: null, InjectedFaults: null };
    }

    private static void ValidateSharedNetwork(Scenario scenario)
    {
        PlanRules.Validate(new SetsSharingNetwork(scenario));
        ResolvedScenario.OfAnySeed(scenario);
        if (scenario.Protocol is not { Members.Count: > 0 }) return;
        // Check the first 1,000 seeds now; the others are checked when their runs are planned.
        foreach (ulong seed in scenario.Seeds.Take(1_000)) ResolvedScenario.ForSeed(scenario, seed);
    }
}
