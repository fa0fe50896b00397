using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Applies each <see cref="RoleFlag"/> by writing its key into the profile, scenario or set that has it.
/// </summary>
/// <remarks>A real node's flags need not fit a scaled-down network. A flag whose key would be refused is therefore left
/// out, and the error becomes a warning.</remarks>
internal sealed class PastedFlags(WrittenScenario text, Profile profile, Func<WrittenScenario, Scenario> resolve)
{
    private const int OfProfile = 0, OfScenario = 1, OfSets = 2;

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
        List<Pasted> open = [.. All()];
        LeaveOut(open, _ => OldPlanning.IgnoresRoleFlags, "these runs predate FlowSim 0.5.0");
        LeaveOut(open, flags => flags.Flag.Section is ["protocol"] && !HasProtocol(flags.Layer),
            "the scenario has no 'protocol' section");
        unapplied.AddRange(
            from flags in open
            where Written(flags) is { } key && !flags.Flag.AreSame(key, flags.Value)
            select (flags, $"{string.Join('.', flags.Path)} is written as {FlowText.Format(Written(flags)!)}"));
        open.RemoveAll(flags => Written(flags) is not null);
        Scenario scenario;
        try
        {
            scenario = With(open);
        }
        catch (ScenarioException) when (open.Count > 0)
        {
            if (WithFitting(open) is not { } fitting) throw;
            scenario = fitting;
        }

        return scenario with { Notes = [.. Warnings(), .. scenario.Notes], IgnoredFlags = [.. Sentences()] };
    }

    private YamlNode? FlagsIn(int layer) =>
        layer < OfSets ? layers[layer].Find(ModelFormat.Parameters.Key) : layers[layer];

    private IEnumerable<Pasted> All() =>
        from layer in layers.Index()
        from entry in Flags.OfRoles(FlagsIn(layer.Index))
        select new Pasted(layer.Index, entry.Flag, entry.Flag.ValueOf(entry.Value));

    private YamlNode? Written(Pasted flags) => flags.Path.Aggregate((YamlNode?)layers[flags.Layer],
        (node, key) => (node as YamlMapping)?.Find(key)) is { SaysNothing: false } value ? value : null;

    /// <summary>Whether epochs are prepared on chain. Writing a key must not turn that on.</summary>
    private bool HasProtocol(int layer) => text.Study is not null
        || (layers[layer].Find(ModelFormat.Protocol.Key) ?? text.Model.Find(ModelFormat.Protocol.Key)) is not null;

    private void LeaveOut(List<Pasted> open, Predicate<Pasted> isIdle, string why)
    {
        unapplied.AddRange(open.FindAll(isIdle).Where(flags => flags.Layer != OfProfile).Select(flags => (flags, why)));
        open.RemoveAll(isIdle);
    }

    /// <summary>Adds flags one by one. A refused flag is tried again, since a later one may widen its range.</summary>
    private Scenario? WithFitting(List<Pasted> open)
    {
        Scenario? best = Tried([], out _);
        if (best is { Pipeline: null } && best.Sets.All(set => set.Pipeline is null))
            LeaveOut(open, flags => flags.Flag.Section is ["pipeline", ..], "the scenario has no transactions");
        List<Pasted> applied = [];
        List<(Pasted Flag, string Why)> refused = [];
        do
        {
            refused.Clear();
            foreach (Pasted flags in open)
            {
                if (Tried([.. applied, flags], out string why) is { } better)
                    (best, applied) = (better, [.. applied, flags]);
                else refused.Add((flags, why));
            }
        }
        while (open.RemoveAll(applied.Contains) > 0);

        foreach ((Pasted flags, string why) in refused)
        {
            Pasted? knownFlags = InFittingSets(flags, applied);
            if (knownFlags is not null) best = With(applied = [.. applied, knownFlags]);
            unapplied.Add((knownFlags ?? flags, why));
        }

        return best;
    }

    /// <summary>A flag of all sets, without the sets that it does not fit; null if it fits none.</summary>
    private Pasted? InFittingSets(Pasted flag, List<Pasted> applied)
    {
        if (flag is not { Layer: < OfSets, Flag: { Section: ["pipeline", ..], Field.Default: not null } }
            || text.Sets.Count is 1 or > MaxTriedSets) return null;
        flag = flag with { Except = [.. text.Sets.Select(set => set.Name)] };
        foreach (WrittenSet set in text.Sets)
        {
            Pasted wider = flag with { Except = [.. flag.Except.Except([set.Name])] };
            if (Tried([.. applied, wider], out _) is not null) flag = wider;
        }

        return flag.Except.Length < text.Sets.Count ? flag : null;
    }

    /// <summary>A set that keeps the profile's or default value if a flag does not fit it.</summary>
    private WrittenSet Exempted(WrittenSet set, Pasted flag) => !flag.Except.Contains(set.Name)
        ? set
        : set.With(Overrides.Merged(Yaml.Mapping().Put(
            Written(flag with { Layer = OfProfile }) ?? Yaml.Word(flag.Flag.Field.Default!), flag.Path), set.Sections));

    private Scenario? Tried(List<Pasted> flags, out string why)
    {
        try
        {
            why = "";
            return With(flags);
        }
        catch (ScenarioException wrong)
        {
            why = RoleFlag.ReasonOf(wrong);
            return null;
        }
    }

    private Scenario With(List<Pasted> flags)
    {
        YamlMapping[] made = [.. layers];
        foreach (Pasted flag in flags) made[flag.Layer] = made[flag.Layer].Put(flag.Value, flag.Path);
        if (made.Length > OfSets)
            made[OfScenario] = made[OfScenario].With("sets", new YamlList(made[OfSets].At, made[OfSets..]));
        WrittenScenario read = flags.Count == 0 ? text : ScenarioFormat.Section.Read(made[OfScenario]);
        Scenario scenario = resolve(text with
        {
            Source = read.Source,
            Model = read.Model,
            Sets = [.. read.Sets.Select(set => flags.Aggregate(set, Exempted))
                .Select(set => set.RoleFlags is null ? set : set with { RoleFlags = null })],
            ProfileWithFlags = profile with { Model = made[OfProfile] },
        });
        return flags.Count == 0 ? scenario : scenario with { WithFlagKeys = read.Source };
    }

    private IEnumerable<string> Warnings() => Unapplied(flags =>
        (flags.Layer == OfProfile ? $"{flags.Value.At.File}, " : "")
        + FormattableString.Invariant($"line {flags.Value.At.Line}: "));

    /// <summary>The warnings for reports, which name sets instead of lines.</summary>
    private IEnumerable<string> Sentences() => Unapplied(flags => InSet(flags.Layer))
        .Concat(layers.SelectMany(
            (_, layer) => Flags.Warnings(FlagsIn(layer)).Select(candidate => InSet(layer) + candidate)))
        .Select(candidate => Analysis.Report.MetricFormatter.Capitalized(candidate)
            + (candidate.EndsWith('?') ? "" : "."));

    private string InSet(int layer) => layer < OfSets ? "" : $"in {FlowText.Format(layers[layer].Find("name")!)}, ";

    private IEnumerable<string> Unapplied(Func<Pasted, string> place) =>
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

        /// <summary>A set has its parameters at the top level.</summary>
        public string[] Path => Layer < OfSets && Flag.Section is ["sync"]
            ? [ModelFormat.Parameters.Key, .. Flag.Section, Flag.Field.Key]
            : [.. Flag.Section, Flag.Field.Key];
    }
}
