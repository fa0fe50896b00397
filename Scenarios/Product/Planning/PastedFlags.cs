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
        LeaveOut(open, one => one.Flag.Section is ["protocol"] && !HasProtocol(one.Layer),
            "the scenario has no 'protocol' section");
        unapplied.AddRange(
            from one in open
            where Written(one) is { } key && !one.Flag.AreSame(key, one.Value)
            select (one, $"{string.Join('.', one.Path)} is written as {FlowText.Format(Written(one)!)}"));
        open.RemoveAll(one => Written(one) is not null);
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
        from one in Flags.OfRoles(FlagsIn(layer.Index))
        select new Pasted(layer.Index, one.Flag, one.Flag.ValueOf(one.Value));

    private YamlNode? Written(Pasted one) => one.Path.Aggregate((YamlNode?)layers[one.Layer],
        (node, key) => (node as YamlMapping)?.Find(key)) is { SaysNothing: false } value ? value : null;

    /// <summary>Whether epochs are prepared on chain. Writing a key must not turn that on.</summary>
    private bool HasProtocol(int layer) => text.Study is not null
        || (layers[layer].Find(ModelFormat.Protocol.Key) ?? text.Model.Find(ModelFormat.Protocol.Key)) is not null;

    private void LeaveOut(List<Pasted> open, Predicate<Pasted> isIdle, string why)
    {
        unapplied.AddRange(open.FindAll(isIdle).Where(one => one.Layer != OfProfile).Select(one => (one, why)));
        open.RemoveAll(isIdle);
    }

    /// <summary>Adds flags one by one. A refused flag is tried again, since a later one may widen its range.</summary>
    private Scenario? WithFitting(List<Pasted> open)
    {
        Scenario? best = Tried([], out _);
        if (best is { Pipeline: null } && best.Sets.All(set => set.Pipeline is null))
            LeaveOut(open, one => one.Flag.Section is ["pipeline", ..], "the scenario has no transactions");
        List<Pasted> applied = [];
        List<(Pasted Flag, string Why)> refused = [];
        do
        {
            refused.Clear();
            foreach (Pasted one in open)
            {
                if (Tried([.. applied, one], out string why) is { } better)
                    (best, applied) = (better, [.. applied, one]);
                else refused.Add((one, why));
            }
        }
        while (open.RemoveAll(applied.Contains) > 0);

        foreach ((Pasted one, string why) in refused)
        {
            Pasted? some = InFittingSets(one, applied);
            if (some is not null) best = With(applied = [.. applied, some]);
            unapplied.Add((some ?? one, why));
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
        foreach (Pasted one in flags) made[one.Layer] = made[one.Layer].Put(one.Value, one.Path);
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

    private IEnumerable<string> Warnings() => Unapplied(one =>
        (one.Layer == OfProfile ? $"{one.Value.At.File}, " : "")
        + FormattableString.Invariant($"line {one.Value.At.Line}: "));

    /// <summary>The warnings for reports, which name sets instead of lines.</summary>
    private IEnumerable<string> Sentences() => Unapplied(one => InSet(one.Layer))
        .Concat(layers.SelectMany((_, layer) => Flags.Warnings(FlagsIn(layer)).Select(one => InSet(layer) + one)))
        .Select(one => Analysis.Report.MetricFormatter.Capitalized(one) + (one.EndsWith('?') ? "" : "."));

    private string InSet(int layer) => layer < OfSets ? "" : $"in {FlowText.Format(layers[layer].Find("name")!)}, ";

    private IEnumerable<string> Unapplied(Func<Pasted, string> place) =>
        from one in unapplied
        let sets = one.Flag.Except is [] ? "" : $" to {Words.List(one.Flag.Except)}"
        group $"--{one.Flag.Flag.Name}" by (Place: place(one.Flag), Why: $"{sets}: {one.Why}") into same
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
