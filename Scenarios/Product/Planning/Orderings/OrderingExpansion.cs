using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.Planning;

/// <summary>Expands an <c>upgrade-study</c> with <c>orderings</c> into a scenario with a grid: a column for each arm (a
/// set under one strategy), and a row for each order of one node's upgrade events.</summary>
internal static class OrderingExpansion
{
    private static readonly string[] AllowedScenarioKeys =
        ["name", "question", "tags", "profile", "seeds", "sets", "upgrade-study", "upgrade", "pipeline"];

    private static readonly string[] ApprovalsPath = ["pipeline", "switches", ApprovalsFormat.RequiredKey];

    /// <summary>
    /// The grid rows simulated for every strategy: the orders of upgrade events, <c>as-planned</c> and
    /// <c>other-roles-old</c>.
    /// </summary>
    public static IReadOnlyList<YamlMapping> Cases => field ??=
    [
        .. OrderingGrid.OtherCases(),
        .. Ordering.All.DistinctBy(ordering => ordering.Name).Select(OrderingGrid.Case),
    ];

    /// <summary>Whether a scenario requests <c>orderings</c>.</summary>
    /// <exception cref="ScenarioException">Only some of its sets request them.</exception>
    public static bool IsRequested(WrittenScenario scenario)
    {
        bool isRequested = scenario.Study?.Orderings is not null;
        foreach (WrittenSet set in scenario.Sets)
        {
            if ((set.Study as YamlMapping)?.Find(OrderingFormat.Key.Key) is { } node
                && OrderingFormat.Key.IsUnsetBy(node) == isRequested)
                throw node.At.Error("sets cannot mix enumerated orderings with sampled upgrades; "
                    + (isRequested ? "move this set to a second scenario"
                        : "remove this, or write a second scenario with 'orderings: all' in its 'upgrade-study'"));
        }

        return isRequested;
    }

    /// <summary>Replaces a scenario's study with the grid of event orderings.</summary>
    /// <exception cref="ScenarioException">The scenario has a key that the orderings would ignore.</exception>
    public static WrittenScenario Expand(WrittenScenario scenario)
    {
        YamlMapping written = scenario.Source!;
        RejectOtherKeys(written, AllowedScenarioKeys);
        // Of the fixed network, only the approvals can be chosen, as they decide which chunks a verifier still checks.
        for (int depth = 1; depth < ApprovalsPath.Length; depth++)
            RejectOtherKeys(ValueAt(written, ApprovalsPath[..depth]), [ApprovalsPath[depth]]);
        foreach (YamlNode set in written.Find("sets")?.ItemsOrSelf ?? [])
            RejectOtherKeys(set, ["name", SetFormat.Description.Key, StudyFormat.InSet.Key, "upgrade"]);
        (string Name, OrderingArm Arm, WrittenSet Set)[] arms =
            [.. scenario.Sets.SelectMany(set => ArmsOf(scenario, set))];
        RunLimits.ValidateArms(arms.Length, hasOrderings: true, scenario.Study!.At);
        RejectUnusedFlips(scenario, arms);
        HashSet<string> usedNames = [];
        arms = [.. arms.Select(arm => arm with { Name = MakeUnique(arm.Name) })];
        YamlMapping keys =
            OrderingGrid.ScenarioKeys(arms.Select(arm => OrderingGrid.Strategy(arm.Name, arm.Arm)), Cases);
        keys = keys.With("grid", ((YamlMapping)keys.Find("grid")!).With("scoreboard", PlanCriteria.Scoreboard));
        if (ValueAt(written, ApprovalsPath) is { } approvals) keys = keys.Put(approvals, ApprovalsPath);
        if (OldPlanning.RestoresWithoutLoading)
            keys = keys.With("processing", ((YamlMapping)keys.Find("processing")!).With("load-state", null));
        YamlMapping expanded = written.With(StudyFormat.Key.Key, null).With("sets", null).With("upgrade", null)
            .With((YamlMapping)At(scenario.Study!.Orderings!.At, keys)!);
        return ScenarioFormat.Section.Read(expanded) with
        {
            Expanded = new ExpandedStudy(
                expanded, [.. DescribeDetails(arms.Select(arm => arm.Arm))], Notes: [], Activation: default)
            {
                Descriptions = SetFormat.Descriptions(arms.Select(arm => (arm.Name, arm.Set))),
                OrderingArms = [.. arms.Select(arm => arm.Arm)],
            },
        };

        // Appends a number to a duplicate name. Sets called a+b and a-b would otherwise get the same name.
        string MakeUnique(string name) => Enumerable.Range(1, arms.Length)
            .Select(number => Scalars.GeneratedName(number == 1 ? name : Invariant($"{name} ({number})")))
            .First(usedNames.Add);
    }

    private static void RejectUnusedFlips(WrittenScenario scenario, (string, OrderingArm Arm, WrittenSet Set)[] arms)
    {
        ILookup<bool, OverlayPart> byUse = arms.SelectMany(
            arm => StudyOverlay.LayersOf(scenario, arm.Set, variants: []).SelectMany(StudyOverlay.PartsOf),
            (arm, part) => (IsUsed: arm.Arm.Strategy == StrategySetup.BeaconFlag, Part: part))
            .ToLookup(use => use.IsUsed, use => use.Part);
        if (byUse[false].Except(byUse[true]).FirstOrDefault() is { } unused)
            throw StudyOverlay.UnusedOptionError(unused);
    }

    private static YamlNode? ValueAt(YamlMapping keys, string[] path) =>
        KeyPath.Values(keys, string.Join('.', path)).FirstOrDefault();

    private static IEnumerable<(string, OrderingArm, WrittenSet)> ArmsOf(WrittenScenario scenario, WrittenSet set)
    {
        YamlNode merged = Overrides.MergedStudy(scenario, set);
        RejectOtherKeys(merged, StudyFormat.Key);
        WrittenStudy study = StudyFormat.Key.Read(merged);
        StudySporks.ValidateOrderings(study, scenario.Study!.Orderings!.At);
        if (study.Orderings?.SwapsVerifiers is null) StudyConflicts.RejectByOperatorWithMaxVersion(study);
        if (study is { HasMaxVersion: true, Orderings: { SwapsVerifiers: true } or { ForgetsBeacons: true } })
            throw study.Orderings.At.Error(
                "under a maximum version, verification nodes stop by themselves and joining nodes know the version "
                + $"beacon; in set '{set.Name}', write 'orderings: all' or remove 'max-version'");
        // Replace '+', which separates the parts of a grid cell's name.
        string name = set.Name.Replace('+', '-');
        bool hasSets = scenario.Source!.Find("sets") is { IsEmpty: false };
        YamlMapping[] overlays = StudyOverlay.LayersOf(scenario, set, variants: []);
        return study.Strategies.Select(strategy =>
            (NameOfArm(strategy), StudyOverlay.WithFlips(OrderingArm.Of(study, strategy), overlays), set));

        string NameOfArm(StrategySetup strategy)
        {
            if (!hasSets) return strategy.Name;
            return study.Strategies.Count == 1 ? name : $"{name}-{strategy.Name}";
        }
    }

    private static IEnumerable<string> DescribeDetails(IEnumerable<OrderingArm> arms)
    {
        yield return "An ordering is one event of one node: its time, the image on the disk and the age of the state. "
            + "It is unsafe if the node diverges. Counts are not probabilities.";
        if (arms.Any(arm => arm is { Cap: VersionCap.Minor, IsPatch: false }))
            yield return "'max-version: true' excludes this release only because it raises the minor version.";
        if (arms.Any(arm => arm.Cap == VersionCap.Exact))
            yield return $"With 'max-version: exact', {MaxVersionFormat.CostOfExact}.";
        if (arms.Any(arm => arm.SwapsVerifiers))
            yield return "A verification node that does not stop by itself is swapped while execution pauses.";
        if (arms.Any(arm => !arm.Strategy.HasActivationPoint))
            yield return "Under rolling, activation is the moment at which all other nodes restart together.";
    }

    private static void RejectOtherKeys(YamlNode? section, Field field)
    {
        Field[] allowed =
            [.. field.Shape.Forms.SelectMany(form => form.Fields).Where(candidate => candidate.AppliesToOrderings)];
        RejectOtherKeys(section, [.. allowed.Select(candidate => candidate.Key)]);
        foreach (Field inner in allowed) RejectOtherKeys((section as YamlMapping)?.Find(inner.Key), inner);
    }

    private static void RejectOtherKeys(YamlNode? section, string[] allowed)
    {
        foreach (YamlEntry entry in (section as YamlMapping)?.Entries ?? [])
        {
            bool isUnset = entry.Value.IsEmpty
                || entry.Value is YamlScalar { Text: Field.None or CompressionFormat.Auto };
            if (isUnset || allowed.Any(key => Suggestions.IsSame(key, entry.Key.Text))) continue;
            throw entry.Key.At.Error("'orderings' simulates fixed events on a fixed network, with all chunks affected "
                + $"and no bug, so '{entry.Key.Text}' does not apply; remove it, or edit the output of 'flowsim plan "
                + "FILE --expand'");
        }
    }
}

/// <summary>The pass/fail criteria for the whole network in a grid of event orderings.</summary>
internal static class PlanCriteria
{
    public const string AllRoles = "no role stays outdated", NoStandby = "no node waits for its operator",
        NoDivergence = "the plan itself is safe", NoAmbiguity = "nodes agree on the version of each block";

    public static YamlMapping[] Scoreboard =>
    [
        Criterion(AllRoles, OrderingGrid.OtherRolesOld, ("outdated-nodes", "max", 0), ("upgrades-passed", "min", 1)),
        Criterion(NoStandby, OrderingGrid.AsPlanned, ("outdated-stops", "max", 0), ("execution-lost", "max", 0)),
        Criterion(NoDivergence, OrderingGrid.AsPlanned, ("diverged-nodes", "max", 0), ("upgrades-passed", "min", 1)),
        Criterion(NoAmbiguity, LateJoin.Name, ("version-ambiguity", "max", 0)),
    ];

    /// <summary>
    /// The order of events in which a node joins after the upgrade is announced, and can learn of it only from its
    /// bootstrap snapshot.
    /// </summary>
    public static Ordering LateJoin { get; } = new(
        Role.Execution, OrderingEvent.Join, UpgradePeriod.BeforeActivation, false, UpgradePeriod.BeforeActivation);

    private static YamlMapping Criterion(
        string name, string caseName, params (string Metric, string Key, int Limit)[] limits) =>
        Mapping(("name", name),
            ("all", limits.Select(limit =>
                Mapping(("case", caseName), ("metric", limit.Metric), (limit.Key, limit.Limit)))));
}
