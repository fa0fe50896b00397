using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Planning;

/// <summary>
/// Overrides a profile with a protocol snapshot's values, and records what was read, assumed or in conflict. A
/// scenario's own keys override both.
/// </summary>
internal sealed class SnapshotLayer
{
    private readonly ProtocolSnapshot snapshot;
    private readonly Profile original;
    private readonly SourcePosition position;
    private readonly YamlMapping scenarioKeys;
    private readonly List<string> readValues = [];
    private readonly List<string> assumedValues = [];
    private readonly List<string> conflicts = [];
    private readonly List<string> overriddenValues = [];

    /// <summary>Applies a snapshot to a profile.</summary>
    /// <param name="position">Where the snapshot is named; errors about its values point there.</param>
    /// <param name="scenario">The scenario's own sections, if there is a scenario.</param>
    /// <param name="takesMembers">False if the command has its own node list.</param>
    public SnapshotLayer(
        ProtocolSnapshot snapshot, Profile profile, SourcePosition position,
        YamlMapping? scenario = null, bool takesMembers = true)
    {
        (this.snapshot, original, Profile, this.position) = (snapshot, profile, profile, position);
        scenarioKeys = scenario ?? new YamlMapping(position, []);
        ApplyLengths();
        if (takesMembers) ApplyMembers();
        assumedValues.Add("latencies, processing times and node flags");
    }

    /// <summary>The profile with the snapshot's values.</summary>
    public Profile Profile { get; private set; }

    /// <summary>The node counts as the value of <c>nodes</c>; null if the profile's nodes stay.</summary>
    public YamlMapping? Nodes { get; private set; }

    /// <summary>The number of clusters to simulate; null if the profile's stays.</summary>
    public int? Clusters { get; private set; }

    /// <summary>Describes the epoch lengths and members read from the snapshot.</summary>
    public IReadOnlyList<string> Read => readValues;

    /// <summary>The values assumed because the snapshot lacks them.</summary>
    public IReadOnlyList<string> Assumed => assumedValues;

    /// <summary>Describes where the snapshot and the profile differ, with the snapshot's value first.</summary>
    public IReadOnlyList<string> Conflicts => conflicts;

    /// <summary>What was read, assumed and overridden, as notes.</summary>
    public IReadOnlyList<string> Notes =>
    [
        .. FormatNote($"read {DescribePosition(snapshot)}", readValues, "; "),
        .. FormatNote($"assumed, with profile {original.Name}", assumedValues, ": "),
        .. FormatNote($"conflicts with profile {original.Name}; the snapshot's values (first) apply", conflicts, ": "),
        .. FormatNote("the scenario's own values (first) override the snapshot's", overriddenValues, ": "),
    ];

    /// <summary>Describes the snapshot's epoch, phase, view and time.</summary>
    public static string DescribePosition(ProtocolSnapshot snapshot)
    {
        string chain = snapshot.ChainId is { } id ? id + ", " : "";
        string fallback = snapshot is { IsFallbackTriggered: true, Phase: not SnapshotPhase.Fallback }
            ? " with epoch fallback mode (EFM) triggered"
            : "";
        DateTime time = DateTime.UnixEpoch.AddSeconds(snapshot.Seconds);
        return FormattableString.Invariant($"{chain}epoch {snapshot.Epoch.Counter} in the {snapshot.PhaseName} phase")
            + FormattableString.Invariant($"{fallback}, view {snapshot.View:N0} at {time:yyyy-MM-dd HH:mm:ss} UTC, ")
            + FormattableString
                .Invariant($"final view {snapshot.Timing.FinalView.Value:N0}, {DescribeLag(snapshot.SecondsBehind)}");
    }

    /// <summary>Formats the schedule lag, as in <c>6 h behind schedule</c>.</summary>
    public static string DescribeLag(double secondsBehind) => Math.Abs(secondsBehind) < 5 ? "on schedule"
        : $"{Words.Time(Math.Abs(secondsBehind))} {(secondsBehind > 0 ? "behind" : "ahead of")} schedule";

    /// <summary>Formats node counts, as in <c>7 consensus, 2 access</c>.</summary>
    public static string DescribeCounts(Func<Role, int> count) => string.Join(", ", NodesFormat.Roles
        .Where(role => count(role.Role) > 0)
        .Select(role => FormattableString.Invariant($"{count(role.Role)} {role.Name}")));

    private string[] FormatNote(string heading, List<string> items, string separator) =>
        items.Count == 0 ? [] : [$"{snapshot.File}: {heading}{separator}{string.Join("; ", items)}"];

    private void ApplyLengths()
    {
        SnapshotEpoch epoch = snapshot.Epoch;
        (string Name, string Unit, ulong? Value)[] lengths =
        [
            ("epoch length", "views", epoch.Timing.Views), ("target duration", "s", epoch.Timing.TargetDurationSeconds),
            ("staking phase", "views", epoch.StakingViews), ("DKG phase", "views", epoch.DkgPhaseViews),
            ("safety threshold", "views", snapshot.SafetyThreshold),
            ("extension length", "views", snapshot.ExtensionViews),
        ];
        ulong?[] inProfileLengths = LengthsOf(original.Model);
        Override(ModelFormat.Epoch, Yaml.Mapping(("views", epoch.Timing.Views),
            ("target-duration", FormattableString.Invariant($"{epoch.Timing.TargetDurationSeconds}s"))));
        Override(ModelFormat.Protocol, Yaml.Mapping(
            ("staking-views", epoch.StakingViews), ("dkg-phase-views", epoch.DkgPhaseViews),
            ("safety-threshold", snapshot.SafetyThreshold), ("extension-views", snapshot.ExtensionViews)));
        ulong?[] effectiveLengths = LengthsOf(Profile.Model, scenarioKeys);
        for (int i = 0; i < lengths.Length; i++)
        {
            (string name, string unit, ulong? value) = lengths[i];
            if (value is null)
            {
                assumedValues.Add(FormattableString
                    .Invariant($"{name} {effectiveLengths[i] ?? inProfileLengths[i]:N0} {unit} (not in the file)"));
                continue;
            }

            readValues.Add(FormattableString.Invariant(
                $"{name} {value:N0} {(value == 1 && unit is "views" ? "view" : unit)}"));
            if (effectiveLengths[i] is { } written && written != value)
                overriddenValues.Add(FormattableString.Invariant($"{name} {written:N0} vs {value:N0} {unit}"));
            else if (inProfileLengths[i] is { } inProfile && inProfile != value)
                conflicts.Add(FormattableString.Invariant($"{name} {value:N0} vs {inProfile:N0} {unit}"));
        }

        assumedValues.Add(snapshot.Next is { } next && next.Timing.Views != epoch.Timing.Views
            ? FormattableString.Invariant(
                $"regular epochs are like the current one (the committed next epoch has {next.Timing.Views:N0} views)")
            : "regular epochs are like the current one");
    }

    /// <summary>Copies the snapshot's node and cluster counts, but no node IDs, so that generated names such as
    /// consensus-001 stay valid.</summary>
    private void ApplyMembers()
    {
        if (snapshot.CountActive(Role.Consensus) == 0)
        {
            assumedValues.Add("the members (not in the file)");
            return;
        }

        string membersText = DescribeCounts(snapshot.CountActive);
        readValues.Add($"members {membersText}");
        WrittenNodes? inProfile = ReadSection(NodesFormat.Shape, ModelFormat.Nodes, original.Model);
        if (inProfile?.List is { } list)
        {
            assumedValues.Add($"the members in {list.Text} instead of the snapshot's");
            return;
        }

        bool hasOwnNodes = scenarioKeys.Find(ModelFormat.Nodes.Key) is not null;
        if (!hasOwnNodes && snapshot.Clusters is { } clusters
            && original.Model.Find(ModelFormat.Pipeline.Key) is not null)
        {
            Clusters = clusters;
            Override(ModelFormat.Pipeline, Yaml.Mapping(("clusters", clusters)));
            readValues.Add(Words.Count(clusters, "cluster"));
        }

        Dictionary<Role, int> counts =
            NodesFormat.Roles.ToDictionary(role => role.Role, role => snapshot.CountActive(role.Role));
        PipelineSpec? pipeline =
            ReadSection(PipelineFormat.Section, ModelFormat.Pipeline, Profile.Model, scenarioKeys)?.Spec;
        foreach ((Role role, int min, _) in pipeline is null ? [] : MemberRules.Needs(pipeline))
        {
            if (counts[role] >= min) continue;
            if (!hasOwnNodes)
                assumedValues.Add($"{Words.Count(min, $"{NodesFormat.NameOf(role)} node")}, the pipeline's minimum");
            counts[role] = min;
        }

        Nodes = Yaml.Mapping([.. NodesFormat.Roles.Select(role => (role.Name, counts[role.Role]))]);
        Override(ModelFormat.Nodes, Nodes);
        if (hasOwnNodes)
            NoteOverriddenMembers(ReadSection(NodesFormat.Shape, ModelFormat.Nodes, Profile.Model, scenarioKeys),
                membersText);
        else if (inProfile is not null && DescribeCounts(inProfile) != membersText)
            conflicts.Add($"members {membersText} vs {DescribeCounts(inProfile)}");
        bool weightsDiffer = snapshot.Members.Where(member => member is { Role: Role.Consensus, IsActive: true })
            .DistinctBy(member => member.Weight).Count() > 1;
        if (!hasOwnNodes && weightsDiffer)
            assumedValues.Add("equal weights (the file's differ; to simulate them, also give it as 'nodes')");
    }

    private void NoteOverriddenMembers(WrittenNodes? written, string membersText)
    {
        if (written?.List is { } list)
        {
            if (Path.GetFileName(list.Text) != Path.GetFileName(snapshot.File))
                overriddenValues.Add($"members in {list.Text} vs {membersText}");
        }
        else if (written is not null && DescribeCounts(written) != membersText)
        {
            overriddenValues.Add($"members {DescribeCounts(written)} vs {membersText}");
        }
    }

    private static string DescribeCounts(WrittenNodes nodes) =>
        DescribeCounts(role => nodes.Counts.Where(count => count.Role == role).Sum(entry => entry.Count));

    /// <summary>The six lengths that some layers give, in the order in which <see cref="ApplyLengths"/> lists
    /// them.</summary>
    private ulong?[] LengthsOf(params YamlMapping[] layers)
    {
        EpochPlan? epoch = ReadSection(EpochFormat.Section, ModelFormat.Epoch, layers);
        ProtocolSpec? protocol = ReadSection(ProtocolFormat.Section, ModelFormat.Protocol, layers)?.Spec;
        return
        [
            epoch?.Views, (ulong?)epoch?.TargetSeconds, protocol?.StakingViews, protocol?.DkgPhaseViews,
            protocol?.SafetyThreshold, protocol?.ExtensionViews,
        ];
    }

    /// <summary>Reads a section from merged layers; null if absent or incomplete. The error is reported later, where
    /// the section is used.</summary>
    private T? ReadSection<T>(YamlShape<T> shape, Field field, params YamlMapping[] layers)
        where T : class
    {
        try
        {
            return Layers.Read(shape, position, [.. layers.Select(layer => layer.Find(field.Key))]);
        }
        catch (ScenarioException)
        {
            return null;
        }
    }

    private void Override(Field field, YamlMapping values)
    {
        YamlNode merged = Layers.Merge(field.Shape, position, Profile.Model.Find(field.Key), Yaml.At(position, values));
        Profile = Profile with { Model = Profile.Model.With(field.Key, merged) };
    }
}
