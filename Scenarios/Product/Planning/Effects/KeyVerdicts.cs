using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Whether a written key takes effect in any run and, if not, why. The same key in all of a scenario's sets
/// and variants has one verdict.</summary>
internal sealed class KeyVerdict(WrittenKey first)
{
    /// <summary>The first key that is written.</summary>
    public WrittenKey Key => first;

    public bool IsUsed { get; set; }

    /// <summary>Whether it only moves the schedule that all sets and variants of a study share.</summary>
    public bool MovesOnlySchedule { get; set; }

    /// <summary>For each run in which it takes no effect, the requirement that is not met.</summary>
    public List<KeyNeed> UnmetNeeds { get; } = [];

    /// <summary>The position and name of each place that writes it.</summary>
    public HashSet<(SourcePosition, string)> Origins { get; } = [];

    /// <summary>The layers that write it.</summary>
    public List<KeyLayer> Writers { get; } = [];
}

/// <summary>Judges each written key of one scenario over all its sets and variants.</summary>
internal sealed class KeyVerdicts
{
    /// <summary>A key of a set or variant is written to be compared, and is judged apart from the scenario's
    /// own.</summary>
    private readonly Dictionary<(bool IsCompared, string Path), KeyVerdict> verdicts = [];

    private readonly Dictionary<KeyLayer, WrittenKey[]> keysByLayer = [];

    private readonly KeyLayer scenarioLayer;

    private readonly Scenario baseCase;

    /// <summary>The parameters to which a relative duration refers. They take effect through it.</summary>
    private readonly HashSet<string> referencedParameters;

    /// <param name="variants">The scenario as written, and then under each variant that the command plans.</param>
    /// <param name="resolve">Plans the scenario, or a changed one, under a variant; null if it is refused.</param>
    public KeyVerdicts(IReadOnlyList<Scenario> variants, Func<WrittenScenario, string?, Scenario?> resolve)
    {
        baseCase = variants[0];
        WrittenScenario written = baseCase.Inputs!.Text;
        scenarioLayer = KeyLayer.Of(written);
        referencedParameters =
            [.. ScalarsIn(written.Source!).Concat(ScalarsIn(baseCase.ProfileSections)).SelectMany(WithFlagValues)
            .Select(value => RelativeDuration.ParseRelation(value)?.To).OfType<string>()];
        foreach (LayeredRun run in variants.SelectMany(variant => LayeredRun.AllOf(variant, scenarioLayer)))
            Judge(run, run.Layers);

        // A key may be meant for one of the scenario's own assumptions, which only some commands run.
        IEnumerable<string> assumptionVariants = written.Assumed.SelectMany(assumption =>
            assumption.Instead.Select(other => ScenarioVariants.NameOf((assumption.Name.Text, other.Name.Text))));
        foreach (string variantName in assumptionVariants.Except(variants.Select(scenario => scenario.Variant!))
            .TakeWhile(_ => verdicts.Values.Any(verdict => !verdict.IsUsed)))
        {
            foreach (LayeredRun run in resolve(written, variantName) is { } other
                ? LayeredRun.AllOf(other, scenarioLayer) : [])
                Judge(run, run.Layers.Where(layer => layer.Writer is not (KeyWriter.Variant or KeyWriter.Challenge)));
        }

        if (written.Study is null) return;
        // A study's key that is otherwise unused may still move its schedule.
        foreach (KeyVerdict verdict in Ineffective.ToArray())
        {
            if (!SharedSchedule.DependsOn(variants, verdict, changed => resolve(changed, null))) continue;
            verdict.MovesOnlySchedule = true;
            verdict.IsUsed = !SharedSchedule.IsSameInAll(variants, verdict);
        }
    }

    /// <summary>The keys that take effect in no run, without those inside another such key.</summary>
    public IEnumerable<KeyVerdict> Ineffective =>
        verdicts.Where(verdict => !verdict.Value.IsUsed
            && !IsInsideIneffective(verdict.Key.IsCompared, verdict.Value.Key))
            .Select(verdict => verdict.Value);

    /// <summary>Whether a key that may be shared with other scenarios takes effect in this one.</summary>
    public bool Uses(KeyVerdict other) =>
        verdicts.Values.Any(verdict => verdict.IsUsed && verdict.Origins.Overlaps(other.Origins));

    private static IEnumerable<YamlNode> ScalarsIn(YamlNode node) => node switch
    {
        YamlMapping mapping => mapping.Entries.SelectMany(entry => ScalarsIn(entry.Value)),
        YamlList list => list.Items.SelectMany(ScalarsIn),
        _ => [node],
    };

    /// <summary>A value, and if it is a command line, each of its words.</summary>
    private static IEnumerable<YamlNode> WithFlagValues(YamlNode node) =>
        node is YamlScalar line && line.Text.Contains("--")
            ? line.Text.Split(['=', ' ', '\n', '"', '\'']).Select(word => line with { Text = word })
            : [node];

    private bool IsInsideIneffective(bool isCompared, WrittenKey key) => key.Parent is { } parent
        && (verdicts.GetValueOrDefault((isCompared, parent.Path)) is { IsUsed: false } or { MovesOnlySchedule: true }
            || IsInsideIneffective(isCompared, parent));

    private void Judge(LayeredRun run, IEnumerable<KeyLayer> layers)
    {
        foreach (KeyLayer layer in layers)
        {
            if (!keysByLayer.TryGetValue(layer, out WrittenKey[]? keys))
                keysByLayer[layer] = keys = [.. WrittenKey.AllIn(layer.Keys).Where(key => IsJudged(layer, key))];
            foreach (WrittenKey key in keys)
            {
                // The user chose a challenge as a whole, so its keys share one verdict.
                (bool, string) id = (layer.Writer != KeyWriter.Scenario,
                    layer.Writer == KeyWriter.Challenge ? $"@{layer.Name}" : key.Path);
                if (!verdicts.TryGetValue(id, out KeyVerdict? verdict)) verdicts[id] = verdict = new KeyVerdict(key);
                verdict.Origins.Add(key.Origin);
                if (verdict.IsUsed) continue;
                bool isReferenced = key.Field.Shape is RelativeDuration && referencedParameters.Contains(key.Name);
                KeyNeed? unmet = isReferenced ? null : run.FindUnmetNeed(layer, key);
                verdict.IsUsed = unmet is null;
                if (unmet is null) continue;
                verdict.UnmetNeeds.Add(unmet);
                verdict.Writers.Add(layer);
            }
        }
    }

    /// <summary>Whether a key's effect is checked: the user could have left it out, and gave it a value other than the
    /// inherited one.</summary>
    private bool IsJudged(KeyLayer layer, WrittenKey key)
    {
        if (layer.Writer == KeyWriter.Challenge) return !key.HasInnerKeys;
        if (key.Needs.Any(need => need.CoversDefault)) return true;
        YamlNode? inherited = key.IsInList ? null : key.ValueIn(baseCase.ProfileSections);
        if (inherited is not null) return !key.HasValue(inherited);
        if (key.Field.Default is { } defaultText && key.HasValue(Yaml.Word(defaultText))) return false;
        return !key.Field.IsRequired || key.Needs.Count > 0;
    }
}
