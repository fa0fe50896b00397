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

    private readonly List<(Pasted Flag, string Why)> unapplied = [];

    /// <summary>The profile, the scenario and its sets.</summary>
    private readonly YamlMapping[] layers =
        [profile.World, text.Source!, .. text.Source!.Find("sets")?.Each.OfType<YamlMapping>() ?? []];

    /// <summary>Resolves the scenario with all flags that fit.</summary>
    /// <exception cref="ScenarioException">The scenario has an error that no flag causes.</exception>
    public Scenario Resolved()
    {
        List<Pasted> open = [.. All()];
        LeaveOut(open, _ => StoredReading.Planner <= PlannerVersion.Of040, "these runs predate FlowSim 0.5.0");
        LeaveOut(open, one => one.Flag.Section is ["protocol"] && !HasProtocol(one.Layer),
            "the scenario has no 'protocol' section");
        unapplied.AddRange(
            from one in open
            where Written(one) is { } key && !one.Flag.AreSame(key, one.Value)
            select (one, $"{string.Join('.', one.Path)} is written as {FlowText.Of(Written(one)!)}"));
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

        return unapplied.Count == 0 ? scenario : scenario with { Notes = [.. Warnings(), .. scenario.Notes] };
    }

    private IEnumerable<Pasted> All() =>
        from layer in layers.Index()
        from one in Flags.OfRoles(layer.Index < OfSets ? layer.Item.Find(WorldFormat.Parameters.Key) : layer.Item)
        select new Pasted(layer.Index, one.Flag, one.Flag.ValueOf(one.Value));

    private YamlNode? Written(Pasted one) => one.Path.Aggregate((YamlNode?)layers[one.Layer],
        (node, key) => (node as YamlMapping)?.Find(key)) is { SaysNothing: false } value ? value : null;

    /// <summary>Whether epochs are prepared on chain. Writing a key must not turn that on.</summary>
    private bool HasProtocol(int layer) => text.Study is not null
        || (layers[layer].Find(WorldFormat.Protocol.Key) ?? text.World.Find(WorldFormat.Protocol.Key)) is not null;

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

        unapplied.AddRange(refused);
        return best;
    }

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
        return resolve(text with
        {
            Source = read.Source,
            World = read.World,
            Sets = [.. read.Sets.Select(set => set.RoleFlags is null ? set : set with { RoleFlags = null })],
            ProfileWithFlags = profile with { World = made[OfProfile] },
        });
    }

    private IEnumerable<string> Warnings() =>
        from one in unapplied
        let at = one.Flag.Value.At
        group $"--{one.Flag.Flag.Name}" by (File: one.Flag.Layer == OfProfile ? $"{at.File}, " : "", at.Line, one.Why)
        into same
        select FormattableString.Invariant($"{same.Key.File}line {same.Key.Line}: {string.Join(", ", same)} ")
            + $"{(same.Skip(1).Any() ? "are" : "is")} not applied: {same.Key.Why}";

    /// <summary>A flag in one of the layers, with its key's value.</summary>
    private sealed record Pasted(int Layer, RoleFlag Flag, YamlScalar Value)
    {
        /// <summary>A set has its parameters at the top level.</summary>
        public string[] Path => Layer < OfSets && Flag.Section is ["sync"]
            ? [WorldFormat.Parameters.Key, .. Flag.Section, Flag.Field.Key]
            : [.. Flag.Section, Flag.Field.Key];
    }
}
