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
    private readonly SourcePosition at;
    private readonly YamlMapping scenarioKeys;
    private readonly List<string> read = [];
    private readonly List<string> assumed = [];
    private readonly List<string> conflicts = [];
    private readonly List<string> overridden = [];

    /// <summary>Applies a snapshot to a profile.</summary>
    /// <param name="at">Where the snapshot is named; errors about its values point there.</param>
    /// <param name="scenario">The scenario's own sections, if there is a scenario.</param>
    /// <param name="takesMembers">False if the command has its own node list.</param>
    public SnapshotLayer(
        ProtocolSnapshot snapshot, Profile profile, SourcePosition at,
        YamlMapping? scenario = null, bool takesMembers = true)
    {
        (this.snapshot, original, Profile, this.at) = (snapshot, profile, profile, at);
        scenarioKeys = scenario ?? new YamlMapping(at, []);
        ApplyLengths();
        if (takesMembers) ApplyMembers();
        assumed.Add("latencies, processing times and node flags");
    }

    /// <summary>The profile with the snapshot's values.</summary>
    public Profile Profile { get; private set; }

    /// <summary>The node counts as the value of <c>nodes</c>; null if the profile's nodes stay.</summary>
    public YamlMapping? Nodes { get; private set; }

    /// <summary>The number of clusters to simulate; null if the profile's stays.</summary>
    public int? Clusters { get; private set; }

    /// <summary>Describes the epoch lengths and members read from the snapshot.</summary>
    public IReadOnlyList<string> Read => read;

    /// <summary>The values assumed because the snapshot lacks them.</summary>
    public IReadOnlyList<string> Assumed => assumed;

    /// <summary>Describes where the snapshot and the profile differ, with the snapshot's value first.</summary>
    public IReadOnlyList<string> Conflicts => conflicts;

    /// <summary>What was read, assumed and overridden, as notes.</summary>
    public IReadOnlyList<string> Notes =>
    [
        .. FormatNote($"read {Position(snapshot)}", read, "; "),
        .. FormatNote($"assumed, with profile {original.Name}", assumed, ": "),
        .. FormatNote($"conflicts with profile {original.Name}; the snapshot's values (first) apply", conflicts, ": "),
        .. FormatNote("the scenario's own values (first) override the snapshot's", overridden, ": "),
    ];

    /// <summary>Describes the snapshot's epoch, phase, view and time.</summary>
    public static string Position(ProtocolSnapshot saved)
    {
        string chain = saved.ChainId is { } id ? id + ", " : "";
        string fallback = saved is { IsFallbackTriggered: true, Phase: not SnapshotPhase.Fallback }
            ? " with epoch fallback mode (EFM) triggered"
            : "";
        DateTime time = DateTime.UnixEpoch.AddSeconds(saved.Seconds);
        return FormattableString.Invariant($"{chain}epoch {saved.Epoch.Counter} in the {saved.PhaseName} phase")
            + FormattableString.Invariant($"{fallback}, view {saved.View:N0} at {time:yyyy-MM-dd HH:mm:ss} UTC, ")
            + FormattableString.Invariant($"final view {saved.Timing.FinalView.Value:N0}, {Lag(saved.SecondsBehind)}");
    }

    /// <summary>Formats the schedule lag, as in <c>6 h behind schedule</c>.</summary>
    public static string Lag(double secondsBehind) => Math.Abs(secondsBehind) < 5 ? "on schedule"
        : $"{Words.Time(Math.Abs(secondsBehind))} {(secondsBehind > 0 ? "behind" : "ahead of")} schedule";

    /// <summary>Formats node counts, as in <c>7 consensus, 2 access</c>.</summary>
    public static string ByRole(Func<Role, int> count) => string.Join(", ", NodesFormat.Roles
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
        ulong?[] before = LengthsOf(original.Model);
        Override(ModelFormat.Epoch, Yaml.Mapping(("views", epoch.Timing.Views),
            ("target-duration", FormattableString.Invariant($"{epoch.Timing.TargetDurationSeconds}s"))));
        Override(ModelFormat.Protocol, Yaml.Mapping(
            ("staking-views", epoch.StakingViews), ("dkg-phase-views", epoch.DkgPhaseViews),
            ("safety-threshold", snapshot.SafetyThreshold), ("extension-views", snapshot.ExtensionViews)));
        ulong?[] used = LengthsOf(Profile.Model, scenarioKeys);
        for (int i = 0; i < lengths.Length; i++)
        {
            (string name, string unit, ulong? value) = lengths[i];
            if (value is null)
            {
                assumed.Add(FormattableString.Invariant($"{name} {used[i] ?? before[i]:N0} {unit} (not in the file)"));
                continue;
            }

            read.Add(FormattableString.Invariant(
                $"{name} {value:N0} {(value == 1 && unit is "views" ? "view" : unit)}"));
            if (used[i] is { } written && written != value)
                overridden.Add(FormattableString.Invariant($"{name} {written:N0} vs {value:N0} {unit}"));
            else if (before[i] is { } inProfile && inProfile != value)
                conflicts.Add(FormattableString.Invariant($"{name} {value:N0} vs {inProfile:N0} {unit}"));
        }

        assumed.Add(snapshot.Next is { } next && next.Timing.Views != epoch.Timing.Views
            ? FormattableString.Invariant(
                $"regular epochs are like the current one (the committed next epoch has {next.Timing.Views:N0} views)")
            : "regular epochs are like the current one");
    }

    /// <summary>Copies the snapshot's node and cluster counts, but no node IDs, so that generated names such as
    /// consensus-001 stay valid.</summary>
    private void ApplyMembers()
    {
        if (snapshot.Active(Role.Consensus) == 0)
        {
            assumed.Add("the members (not in the file)");
            return;
        }

        string members = ByRole(snapshot.Active);
        read.Add($"members {members}");
        WrittenNodes? inProfile = ReadSection(NodesFormat.Shape, ModelFormat.Nodes, original.Model);
        if (inProfile?.List is { } list)
        {
            assumed.Add($"the members in {list.Text} instead of the snapshot's");
            return;
        }

        bool hasOwnNodes = scenarioKeys.Find(ModelFormat.Nodes.Key) is not null;
        if (!hasOwnNodes && snapshot.Clusters is { } clusters
            && original.Model.Find(ModelFormat.Pipeline.Key) is not null)
        {
            Clusters = clusters;
            Override(ModelFormat.Pipeline, Yaml.Mapping(("clusters", clusters)));
            read.Add(Words.Count(clusters, "cluster"));
        }

        Dictionary<Role, int> counts =
            NodesFormat.Roles.ToDictionary(role => role.Role, role => snapshot.Active(role.Role));
        PipelineSpec? pipeline =
            ReadSection(PipelineFormat.Section, ModelFormat.Pipeline, Profile.Model, scenarioKeys)?.Spec;
        foreach ((Role role, int min, _) in pipeline is null ? [] : MemberRules.Needs(pipeline))
        {
            if (counts[role] >= min) continue;
            if (!hasOwnNodes)
                assumed.Add($"{Words.Count(min, $"{NodesFormat.NameOf(role)} node")}, the pipeline's minimum");
            counts[role] = min;
        }

        Nodes = Yaml.Mapping([.. NodesFormat.Roles.Select(role => (role.Name, counts[role.Role]))]);
        Override(ModelFormat.Nodes, Nodes);
        if (hasOwnNodes)
            NoteOverriddenMembers(ReadSection(NodesFormat.Shape, ModelFormat.Nodes, Profile.Model, scenarioKeys),
                members);
        else if (inProfile is not null && ByRole(inProfile) != members)
            conflicts.Add($"members {members} vs {ByRole(inProfile)}");
        bool weightsDiffer = snapshot.Members.Where(member => member is { Role: Role.Consensus, IsActive: true })
            .DistinctBy(member => member.Weight).Count() > 1;
        if (!hasOwnNodes && weightsDiffer)
            assumed.Add("equal weights (the file's differ; to simulate them, also give it as 'nodes')");
    }

    private void NoteOverriddenMembers(WrittenNodes? written, string members)
    {
        if (written?.List is { } list)
        {
            if (Path.GetFileName(list.Text) != Path.GetFileName(snapshot.File))
                overridden.Add($"members in {list.Text} vs {members}");
        }
        else if (written is not null && ByRole(written) != members)
        {
            overridden.Add($"members {ByRole(written)} vs {members}");
        }
    }

    private static string ByRole(WrittenNodes nodes) =>
        ByRole(role => nodes.Counts.Where(count => count.Role == role).Sum(entry => entry.Count));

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
            return Layers.Read(shape, at, [.. layers.Select(layer => layer.Find(field.Key))]);
        }
        catch (ScenarioException)
        {
            return null;
        }
    }

    private void Override(Field field, YamlMapping values)
    {
        YamlNode merged = Layers.Merged(field.Shape, at, Profile.Model.Find(field.Key), Yaml.At(at, values));
        Profile = Profile with { Model = Profile.Model.With(field.Key, merged) };
    }
}
