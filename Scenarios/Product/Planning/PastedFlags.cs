using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Turns the flow-go flags that a user pasted from a real node (<see cref="RoleFlag"/>) into scenario keys.
/// Each key is written into the profile, scenario or set that has the flag.</summary>
/// <remarks>A real node's flags need not fit a scaled-down network. So the scenario is first resolved with all flags,
/// and if that fails, they are added one by one. A flag whose key is refused is left out, and the error becomes a
/// warning. A key that the user wrote takes precedence over its flag.</remarks>
internal sealed class PastedFlags(WrittenScenario text, Profile profile, Func<WrittenScenario, Scenario> resolve)
{
    /// <summary>Indexes into <see cref="layers"/>. The sets begin at the third.</summary>
    private const int ProfileLayer = 0, ScenarioLayer = 1, FirstSetLayer = 2;

    /// <summary>The most sets that are tried one by one, since each trial resolves them all.</summary>
    private const int MaxTriedSets = 100;

    private readonly List<(Pasted Flag, string Why)> unapplied = [];

    /// <summary>The profile, the scenario and its sets.</summary>
    private readonly YamlMapping[] layers =
        [profile.Model, text.Source!, .. text.Source!.Find("sets")?.Each.OfType<YamlMapping>() ?? []];

    /// <summary>Resolves the scenario with all flags that fit.</summary>
    /// <exception cref="ScenarioException">The scenario has an error that no flag causes.</exception>
    public Scenario Resolved()
    {
        List<Pasted> pending = [.. All()];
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

        return scenario with { Notes = [.. Warnings(), .. scenario.Notes], IgnoredFlags = [.. Sentences()] };
    }

    private YamlNode? FlagsIn(int layer) =>
        layer < FirstSetLayer ? layers[layer].Find(ModelFormat.Parameters.Key) : layers[layer];

    private IEnumerable<Pasted> All() =>
        from layer in layers.Index()
        from entry in Flags.OfRoles(FlagsIn(layer.Index))
        select new Pasted(layer.Index, entry.Flag, entry.Flag.ValueOf(entry.Value));

    /// <summary>The value that a flag's layer already gives the flag's key; null for none.</summary>
    private YamlNode? FindWrittenKey(Pasted flag)
    {
        YamlNode? value = layers[flag.Layer];
        foreach (string key in flag.Path) value = (value as YamlMapping)?.Find(key);
        return value is { SaysNothing: false } ? value : null;
    }

    /// <summary>Whether epochs are prepared on chain. Writing a key must not turn that on.</summary>
    private bool HasProtocol(int layer) => text.Study is not null
        || (layers[layer].Find(ModelFormat.Protocol.Key) ?? text.Model.Find(ModelFormat.Protocol.Key)) is not null;

    private void LeaveOut(List<Pasted> pending, Predicate<Pasted> isIdle, string why)
    {
        unapplied.AddRange(pending.FindAll(isIdle).Where(flag => flag.Layer != ProfileLayer)
            .Select(flag => (flag, why)));
        pending.RemoveAll(isIdle);
    }

    /// <summary>Adds flags one by one. A refused flag is tried again, since a later one may widen its range.</summary>
    private Scenario? ResolveWithFitting(List<Pasted> pending)
    {
        Scenario? best = TryResolve([], out _);
        if (best is { Pipeline: null } && best.Sets.All(set => set.Pipeline is null))
            LeaveOut(pending, flag => flag.Flag.Section is ["pipeline", ..], "the scenario has no transactions");
        List<Pasted> applied = [];
        List<(Pasted Flag, string Why)> refused = [];
        do
        {
            refused.Clear();
            foreach (Pasted flag in pending)
            {
                if (TryResolve([.. applied, flag], out string why) is { } better)
                    (best, applied) = (better, [.. applied, flag]);
                else refused.Add((flag, why));
            }
        }
        while (pending.RemoveAll(applied.Contains) > 0);

        foreach ((Pasted flag, string why) in refused)
        {
            Pasted? restricted = RestrictToFittingSets(flag, applied);
            if (restricted is not null) best = ResolveWith(applied = [.. applied, restricted]);
            unapplied.Add((restricted ?? flag, why));
        }

        return best;
    }

    /// <summary>Restricts a flag of the profile or scenario to the sets that it fits; null if it fits none.</summary>
    private Pasted? RestrictToFittingSets(Pasted flag, List<Pasted> applied)
    {
        bool isSharedPipelineFlag =
            flag is { Layer: < FirstSetLayer, Flag: { Section: ["pipeline", ..], Field.Default: not null } };
        if (!isSharedPipelineFlag || text.Sets.Count is 1 or > MaxTriedSets) return null;
        flag = flag with { Except = [.. text.Sets.Select(set => set.Name)] };
        foreach (WrittenSet set in text.Sets)
        {
            Pasted wider = flag with { Except = [.. flag.Except.Except([set.Name])] };
            if (TryResolve([.. applied, wider], out _) is not null) flag = wider;
        }

        return flag.Except.Length < text.Sets.Count ? flag : null;
    }

    /// <summary>Gives a set the profile's or default value, if a flag does not fit it.</summary>
    private WrittenSet Exempt(WrittenSet set, Pasted flag)
    {
        if (!flag.Except.Contains(set.Name)) return set;
        YamlNode value = FindWrittenKey(flag with { Layer = ProfileLayer }) ?? Yaml.Word(flag.Flag.Field.Default!);
        return set.With(Overrides.Merged(Yaml.Mapping().Put(value, flag.Path), set.Sections));
    }

    private Scenario? TryResolve(List<Pasted> flags, out string why)
    {
        try
        {
            why = "";
            return ResolveWith(flags);
        }
        catch (ScenarioException wrong)
        {
            why = RoleFlag.ReasonOf(wrong);
            return null;
        }
    }

    private Scenario ResolveWith(List<Pasted> flags)
    {
        YamlMapping[] edited = [.. layers];
        foreach (Pasted flag in flags) edited[flag.Layer] = edited[flag.Layer].Put(flag.Value, flag.Path);
        if (edited.Length > FirstSetLayer)
            edited[ScenarioLayer] =
                edited[ScenarioLayer].With("sets", new YamlList(edited[FirstSetLayer].At, edited[FirstSetLayer..]));
        WrittenScenario read = flags.Count == 0 ? text : ScenarioFormat.Section.Read(edited[ScenarioLayer]);
        Scenario scenario = resolve(text with
        {
            Source = read.Source,
            Model = read.Model,
            Sets = [.. read.Sets.Select(set => flags.Aggregate(set, Exempt))
                .Select(set => set.RoleFlags is null ? set : set with { RoleFlags = null })],
            ProfileWithFlags = profile with { Model = edited[ProfileLayer] },
        });
        return flags.Count == 0 ? scenario : scenario with { WithFlagKeys = read.Source };
    }

    private IEnumerable<string> Warnings() => DescribeUnapplied(flag =>
        (flag.Layer == ProfileLayer ? $"{flag.Value.At.File}, " : "")
        + FormattableString.Invariant($"line {flag.Value.At.Line}: "));

    /// <summary>The warnings for reports, which name sets instead of lines.</summary>
    private IEnumerable<string> Sentences() => DescribeUnapplied(flag => InSet(flag.Layer))
        .Concat(layers.SelectMany(
            (_, layer) => Flags.Warnings(FlagsIn(layer)).Select(candidate => InSet(layer) + candidate)))
        .Select(candidate => Analysis.Report.MetricFormatter.Capitalized(candidate)
            + (candidate.EndsWith('?') ? "" : "."));

    private string InSet(int layer) =>
        layer < FirstSetLayer ? "" : $"in {FlowText.Format(layers[layer].Find("name")!)}, ";

    private IEnumerable<string> DescribeUnapplied(Func<Pasted, string> place) =>
        from entry in unapplied
        let sets = entry.Flag.Except is [] ? "" : $" to {Words.List(entry.Flag.Except)}"
        group $"--{entry.Flag.Flag.Name}" by (Place: place(entry.Flag), Why: $"{sets}: {entry.Why}") into same
        select $"{same.Key.Place}{string.Join(", ", same)} {(same.Skip(1).Any() ? "are" : "is")} not applied"
            + same.Key.Why;

    /// <summary>A flag in one of the layers, with its key's value.</summary>
    private sealed record Pasted(int Layer, RoleFlag Flag, YamlScalar Value)
    {
        /// <summary>The sets that it does not fit.</summary>
        public string[] Except { get; init; } = [];

        /// <summary>The path of the flag's key in its layer. Only a set has <c>sync</c> outside
        /// <c>parameters</c>.</summary>
        public string[] Path => Layer < FirstSetLayer && Flag.Section is ["sync"]
            ? [ModelFormat.Parameters.Key, .. Flag.Section, Flag.Field.Key]
            : [.. Flag.Section, Flag.Field.Key];
    }
}
