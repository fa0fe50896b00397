using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Turns the flow-go flags that a user pasted from a real node (<see cref="RoleFlag"/>) into scenario keys.
/// Each key is written into the profile, scenario or set that has the flag.</summary>
/// <remarks>A real node's flags need not fit a scaled-down network. So the scenario is first resolved with all flags,
/// and if that fails, they are added one by one. A flag whose key is refused is left out, and the error becomes a
/// warning. A key that the user wrote takes precedence over its flag.</remarks>
internal sealed class PastedFlags(WrittenScenario written, Profile profile, Func<WrittenScenario, Scenario> resolve)
{
    /// <summary>Indexes into <see cref="layers"/>. The sets begin at the third.</summary>
    private const int ProfileLayer = 0, ScenarioLayer = 1, FirstSetLayer = 2;

    /// <summary>The most sets that are tried one by one, since each trial resolves them all.</summary>
    private const int MaxTriedSets = 100;

    private readonly List<(PastedFlag Flag, string Why)> unapplied = [];

    /// <summary>The profile, the scenario and its sets.</summary>
    private readonly YamlMapping[] layers =
        [profile.Model, written.Source!, .. written.Source!.Find("sets")?.ItemsOrSelf.OfType<YamlMapping>() ?? []];

    /// <summary>Resolves the scenario with all flags that fit.</summary>
    /// <exception cref="ScenarioException">The scenario has an error that no flag causes.</exception>
    public Scenario Resolve()
    {
        List<PastedFlag> pending = [.. ListFlags()];
        LeaveOut(pending, _ => OldPlanning.IgnoresRoleFlags, "these runs predate FlowSim 0.5.0");
        LeaveOut(pending, flag => flag.Flag.Section is ["protocol"] && !HasProtocol(flag.Layer),
            "the scenario has no 'protocol' section");
        unapplied.AddRange(
            from flag in pending
            where FindWrittenKey(flag) is { } key && !flag.Flag.AreSame(key, flag.Value)
            select (flag, $"{string.Join('.', flag.Path)} is written as {FlowText.Format(FindWrittenKey(flag)!)}"));
        pending.RemoveAll(flag => FindWrittenKey(flag) is not null);
        Scenario scenario;
        try
        {
            scenario = ResolveWith(pending);
        }
        catch (ScenarioException) when (pending.Count > 0)
        {
            if (ResolveWithFitting(pending) is not { } fitting) throw;
            scenario = fitting;
        }

        string[] remarks = [.. WarningsByLine(), .. scenario.Notes.Remarks];
        return scenario with { Notes = scenario.Notes with { Remarks = remarks, IgnoredFlags = [.. WarningsBySet()] } };
    }

    private YamlNode? FlagsIn(int layer) =>
        layer < FirstSetLayer ? layers[layer].Find(ModelFormat.Parameters.Key) : layers[layer];

    private IEnumerable<PastedFlag> ListFlags() =>
        from layer in layers.Index()
        from entry in Flags.RoleFlags(FlagsIn(layer.Index))
        select new PastedFlag(layer.Index, entry.Flag, entry.Flag.ValueOf(entry.Value));

    /// <summary>The value that a flag's layer already gives the flag's key; null for none.</summary>
    private YamlNode? FindWrittenKey(PastedFlag flag)
    {
        YamlNode? value = layers[flag.Layer];
        foreach (string key in flag.Path) value = (value as YamlMapping)?.Find(key);
        return value is { IsEmpty: false } ? value : null;
    }

    /// <summary>Whether epochs are prepared on chain. Writing a key must not turn that on.</summary>
    private bool HasProtocol(int layer) => written.Study is not null
        || (layers[layer].Find(ModelFormat.Protocol.Key) ?? written.Model.Find(ModelFormat.Protocol.Key)) is not null;

    private void LeaveOut(List<PastedFlag> pending, Predicate<PastedFlag> isLeftOut, string why)
    {
        unapplied.AddRange(pending.FindAll(isLeftOut).Where(flag => flag.Layer != ProfileLayer)
            .Select(flag => (flag, why)));
        pending.RemoveAll(isLeftOut);
    }

    /// <summary>Adds flags one by one. A refused flag is tried again, since a later one may widen its range.</summary>
    private Scenario? ResolveWithFitting(List<PastedFlag> pending)
    {
        Scenario? resolved = TryResolve([], out _);
        if (resolved is { Pipeline: null } && resolved.Sets.All(set => set.Pipeline is null))
            LeaveOut(pending, flag => flag.Flag.Section is ["pipeline", ..], "the scenario has no transactions");
        List<PastedFlag> applied = [];
        List<(PastedFlag Flag, string Why)> refused = [];
        do
        {
            refused.Clear();
            foreach (PastedFlag flag in pending)
            {
                if (TryResolve([.. applied, flag], out string why) is { } better)
                    (resolved, applied) = (better, [.. applied, flag]);
                else refused.Add((flag, why));
            }
        }
        while (pending.RemoveAll(applied.Contains) > 0);

        foreach ((PastedFlag flag, string why) in refused)
        {
            PastedFlag? restricted = RestrictToFittingSets(flag, applied);
            if (restricted is not null) resolved = ResolveWith(applied = [.. applied, restricted]);
            unapplied.Add((restricted ?? flag, why));
        }

        return resolved;
    }

    /// <summary>Restricts a flag of the profile or scenario to the sets that it fits; null if it fits none.</summary>
    private PastedFlag? RestrictToFittingSets(PastedFlag flag, List<PastedFlag> applied)
    {
        bool isSharedPipelineFlag =
            flag is { Layer: < FirstSetLayer, Flag: { Section: ["pipeline", ..], Field.Default: not null } };
        if (!isSharedPipelineFlag || written.Sets.Count is 1 or > MaxTriedSets) return null;
        flag = flag with { ExemptSets = [.. written.Sets.Select(set => set.Name)] };
        foreach (WrittenSet set in written.Sets)
        {
            PastedFlag wider = flag with { ExemptSets = [.. flag.ExemptSets.Except([set.Name])] };
            if (TryResolve([.. applied, wider], out _) is not null) flag = wider;
        }

        return flag.ExemptSets.Length < written.Sets.Count ? flag : null;
    }

    /// <summary>Gives a set the profile's or default value, if a flag does not fit it.</summary>
    private WrittenSet WithExemption(WrittenSet set, PastedFlag flag)
    {
        if (!flag.ExemptSets.Contains(set.Name)) return set;
        YamlNode value = FindWrittenKey(flag with { Layer = ProfileLayer }) ?? Yaml.Word(flag.Flag.Field.Default!);
        return set.WithSections(Overrides.Merged(Yaml.Mapping().Put(value, flag.Path), set.Sections));
    }

    private Scenario? TryResolve(List<PastedFlag> flags, out string why)
    {
        try
        {
            why = "";
            return ResolveWith(flags);
        }
        catch (ScenarioException error)
        {
            why = RoleFlag.ReasonOf(error);
            return null;
        }
    }

    private Scenario ResolveWith(List<PastedFlag> flags)
    {
        YamlMapping[] edited = [.. layers];
        foreach (PastedFlag flag in flags) edited[flag.Layer] = edited[flag.Layer].Put(flag.Value, flag.Path);
        if (edited.Length > FirstSetLayer)
            edited[ScenarioLayer] =
                edited[ScenarioLayer].With("sets", new YamlList(edited[FirstSetLayer].At, edited[FirstSetLayer..]));
        WrittenScenario reparsed = flags.Count == 0 ? written : ScenarioFormat.Section.Read(edited[ScenarioLayer]);
        Scenario scenario = resolve(written with
        {
            Source = reparsed.Source,
            Model = reparsed.Model,
            Sets = [.. reparsed.Sets.Select(set => flags.Aggregate(set, WithExemption))
                .Select(set => set.RoleFlags is null ? set : set with { RoleFlags = null })],
            ProfileWithFlags = profile with { Model = edited[ProfileLayer] },
        });
        return flags.Count == 0 ? scenario : scenario with { WithFlagKeys = reparsed.Source };
    }

    private IEnumerable<string> WarningsByLine() => DescribeUnapplied(flag =>
        (flag.Layer == ProfileLayer ? $"{flag.Value.At.File}, " : "")
        + FormattableString.Invariant($"line {flag.Value.At.Line}: "));

    /// <summary>The warnings for reports, which name sets instead of lines.</summary>
    private IEnumerable<string> WarningsBySet() => DescribeUnapplied(flag => SetPrefix(flag.Layer))
        .Concat(layers.SelectMany(
            (_, layer) => Flags.Warnings(FlagsIn(layer)).Select(warning => SetPrefix(layer) + warning)))
        .Select(warning => MetricFormatter.Capitalized(warning)
            + (warning.EndsWith('?') ? "" : "."));

    private string SetPrefix(int layer) =>
        layer < FirstSetLayer ? "" : $"in {FlowText.Format(layers[layer].Find("name")!)}, ";

    private IEnumerable<string> DescribeUnapplied(Func<PastedFlag, string> prefixOf) =>
        from entry in unapplied
        let sets = entry.Flag.ExemptSets is [] ? "" : $" to {Words.List(entry.Flag.ExemptSets)}"
        group $"--{entry.Flag.Flag.Name}" by (Place: prefixOf(entry.Flag), Why: $"{sets}: {entry.Why}") into sameReason
        select $"{sameReason.Key.Place}{string.Join(", ", sameReason)} "
            + $"{(sameReason.Skip(1).Any() ? "are" : "is")} not applied"
            + sameReason.Key.Why;

    /// <summary>A flag in one of the layers, with its key's value.</summary>
    private sealed record PastedFlag(int Layer, RoleFlag Flag, YamlScalar Value)
    {
        /// <summary>The sets that it does not fit.</summary>
        public string[] ExemptSets { get; init; } = [];

        /// <summary>The path of the flag's key in its layer. Only a set has <c>sync</c> outside
        /// <c>parameters</c>.</summary>
        public string[] Path => Layer < FirstSetLayer && Flag.Section is ["sync"]
            ? [ModelFormat.Parameters.Key, .. Flag.Section, Flag.Field.Key]
            : [.. Flag.Section, Flag.Field.Key];
    }
}
