using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Builds the table of assumptions that a report shows: a row of sentences for each topic, such as the load or
/// the operators, and a row for what each condition changes. A sentence is "stated" if it only repeats keys that the
/// user wrote, and so is no news.</summary>
internal static class ScenarioAssumptions
{
    private const string RatePath = "pipeline.workload.rate";

    /// <summary>The topics, in the order of their rows.</summary>
    private static readonly string[] TopicLabels =
    [
        "release", "bug", "nodes", "operators", "hcu", "spork", "recovery", "faults", "changes", "sealing", "load",
        "schedule", "period", "network",
    ];

    /// <summary>The keys whose values some sentence already states, each with that sentence's topic.</summary>
    private static readonly (string Key, string Label)[] WordedKeys =
    [
        ("change.chunks-affected", "release"), ("change.bug", "bug"), ("restarts.every", "nodes"),
        ("restarts.for", "nodes"), ("restarts.of", "nodes"), ("restores.every", "nodes"),
        ("operators.downtime", "operators"), ("operators.swap-delay", "operators"), ("early.execution", "hcu"),
        ("early.verification", "hcu"), (RatePath, "load"), ("pipeline.workload.steps", "load"),
        ("epoch.behind-schedule", "schedule"), ("pipeline.without-approvals", "sealing"),
    ];

    /// <param name="conditions">The scenario under each condition that the answer covers.</param>
    /// <param name="release">The sentences on the images of a scripted upgrade.</param>
    public static IReadOnlyList<AssumptionRow> List(Scenario scenario,
        Scenario[] conditions, IEnumerable<string> release)
    {
        AssumptionRow[] baseRows = Sentences(scenario);
        bool mayHaveBug = conditions.Any(variant => !variant.StudyAssumptionRows.Contains(StudyAssumptions.NoBug));
        // An empty list of keys marks the sentences that are always stated.
        IEnumerable<AssumptionRow> sentences =
            [.. release.WithLabel("release"), .. FaultAssumptions.DescribeTimedFaults(scenario)
                .WithLabel("faults", keys: ""), .. baseRows];
        List<AssumptionRow> rows =
        [
            .. from sentence in sentences
               group TextOf(sentence) by (sentence.Label, IsStated: IsStated(scenario, sentence)) into sameTopic
               orderby Array.IndexOf(TopicLabels, sameTopic.Key.Label)
               select new AssumptionRow(sameTopic.Key.Label,
                   string.Join(' ', sameTopic)) { IsStatedInFile = sameTopic.Key.IsStated },
        ];
        if (DescribeOtherKeys(scenario.VariantLayers.Above, baseRows) is { } variantKeysSentence)
            InsertVariantRow(scenario, variantKeysSentence);
        foreach (Scenario variant in conditions)
            InsertVariantRow(variant, string.Join(' ', DescribeChanges(scenario, baseRows, variant)));
        return rows;

        string TextOf(AssumptionRow sentence) =>
            mayHaveBug && sentence == StudyAssumptions.NoBug ? "The base case has no bug." : sentence.Text;

        // The network's rows stay the last. A model variant may come from the profile, and a condition never does.
        void InsertVariantRow(Scenario variant, string text)
        {
            string name = variant.Variant!;
            bool isStated = scenario.Conditions.Contains(name)
                && Sentences(variant).Except(baseRows).All(assumption => IsStated(variant, assumption));
            string label = rows.Exists(row => Suggestions.IsSame(row.Label, name)) ? $"under {name}" : name;
            rows.Insert(rows.FindIndex(row => row.Label is "network"), new(label, text) { IsStatedInFile = isStated });
        }
    }

    /// <summary>A study with the list of its assumptions: its premises by topic, and then its details.</summary>
    public static Scenario WithStudyAssumptions(Scenario study, IReadOnlyList<string> details)
    {
        PerSet<ParameterSet> sets = SetsOf(study);
        AssumptionRow[] all =
            [.. DescribeLoad(study, sets).WithLabel("load"), new("network", DescribeNetwork(study, sets).Text),
                .. study.StudyAssumptionRows];
        string[] summary = [.. all.GroupBy(assumption => assumption.Label, assumption => assumption.Text)
            .OrderBy(sameTopic => Array.IndexOf(TopicLabels, sameTopic.Key))
            .Select(sameTopic => string.Join(' ', sameTopic))];
        return study with { StudySummary = summary, StudyAssumptions = [.. summary, .. details] };
    }

    /// <summary>Makes rows of sentences, under the label of a topic.</summary>
    public static IEnumerable<AssumptionRow> WithLabel(this IEnumerable<string> sentences,
        string label, string? keys = null) =>
        sentences.Select(text => new AssumptionRow(label, text) { KeyPaths = keys });

    public static IEnumerable<AssumptionRow> WithLabel(this IEnumerable<AssumptionRow> sentences, string label) =>
        sentences.Select(assumption => assumption with { Label = label });

    /// <summary>Marks a sentence that only restates the given keys. It counts as stated by the user if the file has
    /// them all.</summary>
    public static AssumptionRow RestatingKeys(this string sentence, params string[] keys) =>
        new("", sentence) { KeyPaths = string.Join(' ', keys) };

    private static bool IsStated(Scenario scenario, AssumptionRow assumption) =>
        assumption.KeyPaths?.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .All(path => IsWritten(scenario, path)) is true;

    private static bool IsWritten(Scenario scenario, string path)
    {
        if (scenario.Inputs is not { } inputs) return false;
        YamlNode?[] written = [inputs.Text.Source, .. inputs.Sets.Select(set => set.Sections),
            .. scenario.VariantLayers.Above.Select(variant => variant.Model)];
        return written.OfType<YamlNode>().Any(keys => KeyPath.Values(keys, path).Any());
    }

    /// <summary>All sentences but those on timed faults, which a condition adds to or clears.</summary>
    private static AssumptionRow[] Sentences(Scenario scenario)
    {
        PerSet<ParameterSet> sets = SetsOf(scenario);
        return
        [
            .. FaultAssumptions.DescribeProposalSize(scenario, sets).WithLabel("faults"),
            .. FaultAssumptions.DescribeOutagesAndByzantine(scenario).WithLabel("faults", keys: ""),
            .. ApprovalAssumptions.Describe(scenario, sets).WithLabel("sealing"),
            .. DescribeLoad(scenario, sets).WithLabel("load"),
            .. LiveChangeAssumptions.Describe(scenario, sets).WithLabel("changes", keys: ""),
            .. DescribeSchedule(sets).WithLabel("schedule", keys: ""),
            DescribeNetwork(scenario, sets) with { Label = "network" },
            .. scenario.IsStudy ? scenario.StudyAssumptionRows : DescribeScriptedUpgrade(scenario, sets),
        ];
    }

    internal static PerSet<ParameterSet> SetsOf(Scenario scenario) =>
        new(scenario.Sets, set => set.SweptLevels.Count > 0 ? set.Written!.Series ?? "" : set.Name);

    /// <summary>The sentences on what a condition changes: its faults, the sentences that differ from the base case,
    /// its other keys and its chance.</summary>
    private static List<string> DescribeChanges(Scenario scenario, AssumptionRow[] baseRows, Scenario variant)
    {
        ModelVariant[] layers = [.. variant.VariantLayers.Above
            .ExceptBy(scenario.VariantLayers.Above.Select(candidate => candidate.Name.At),
                candidate => candidate.Name.At)];
        List<AssumptionRow> changed = [.. Sentences(variant)];
        foreach (AssumptionRow assumption in baseRows) changed.Remove(assumption);
        List<string> sentences = [.. FaultAssumptions.Describe(variant, layers.SelectMany(layer => layer.Faults))];
        if (sentences.Count > 0 && FaultAssumptions.DescribeTimedFaults(scenario).Any())
            sentences[0] = $"In addition, {MetricFormatter.InLowerCase(sentences[0])}";
        sentences.AddRange(changed.Select(assumption => assumption.Text));
        if (DescribeOtherKeys(layers, changed) is { } settings) sentences.Add(settings);
        if (sentences.Count == 0) sentences.Add("It changes nothing.");
        if (layers is [{ Chance.Share: var chance }])
            sentences.Add($"This happens in {Scalars.Percent.TextOf(chance)} of upgrades.");
        return sentences;
    }

    /// <summary>A sentence that lists the written keys that no other sentence covers; null for none.</summary>
    private static string? DescribeOtherKeys(IEnumerable<ModelVariant> layers, IReadOnlyList<AssumptionRow> existing)
    {
        string[] wordedKeys =
            [.. WordedKeys.Where(entry => existing.Any(sentence => Suggestions.IsSame(sentence.Label, entry.Label)))
                .Select(entry => entry.Key)];
        string[] settings = [.. layers.SelectMany(variant => Leaves(variant.Model, "").Concat(Leaves(variant.Study, ""))
            .Concat(variant.ClearedKeys.Select(key => $"{key} to []")))];
        return settings is [] ? null : $"It sets {Words.List(settings, settings.Length)}.";

        IEnumerable<string> Leaves(YamlNode? node, string path)
        {
            if (node is null || wordedKeys.Contains(path)) return [];
            if (node is YamlMapping keys && (keys.Entries.Count > 0 || path is ""))
                return keys.Entries.SelectMany(entry => Leaves(entry.Value, $"{path}.{entry.Key.Text}".TrimStart('.')));
            return [$"{path} to {ScenarioException.OneLine(FlowText.FormatWithBraces(node))}"];
        }
    }

    private static AssumptionRow DescribeNetwork(Scenario scenario, PerSet<ParameterSet> sets)
    {
        string? count = sets.Number(set => (set.Population?.Nodes ?? scenario.Nodes).Count, all => Invariant($"{all}"));
        string nodes = count is "1" ? "node" : "nodes";
        if (scenario.NodeLists.All(all => all.All(node => node.Role is Role.Consensus)))
            return $"The network has {count} consensus {nodes}, and no other role.".RestatingKeys("nodes");
        bool hasPipeline = scenario.Sets.Any(set => (set.Pipeline ?? scenario.Pipeline) is not null);
        return hasPipeline ? $"The network has {count} {nodes}.".RestatingKeys("nodes")
            : $"The network has {count} {nodes}, but only consensus is simulated.";
    }

    private static IEnumerable<string> DescribeSchedule(PerSet<ParameterSet> sets)
    {
        string? offset = sets.Text(set => set.Epoch.BehindSeconds switch
        {
            0 => null,
            > 0 and var behindSeconds => Invariant($"{behindSeconds} s behind schedule"),
            var early => Invariant($"{-early} s ahead of schedule"),
        });
        if (offset is not null) yield return $"The run starts {offset}.";
    }

    private static IEnumerable<AssumptionRow> DescribeLoad(Scenario scenario, PerSet<ParameterSet> allSets)
    {
        if (scenario.Inputs is null) yield break;
        bool isStudyDefault = scenario.IsStudy && !IsWritten(scenario, RatePath);
        if (!isStudyDefault && !IsWritten(scenario, "pipeline.workload")) yield break;

        WrittenPipeline? PipelineOf(ParameterSet set) => set.Pipeline ?? scenario.Pipeline;
        static string Rate(long calls) => Invariant($"{calls / 1_000m:0.###}");
        if (allSets.Number(set => PipelineOf(set)?.Spec.Workload.CallsPerThousandSeconds, Rate) is not { } rate)
            yield break;
        bool isAssumed = isStudyDefault && !KeyPath.Values(scenario.ProfileSections, RatePath).Any();
        string origin = isAssumed ? ", an assumption, as the profile has no load" : "";
        string requests = rate is "1" ? "request" : "requests";
        string load = rate is "0" ? "no transactions" : $"{rate} {requests} per second{origin}";
        yield return $"Clients send {load}.".RestatingKeys(RatePath);
        string? steps = allSets.Text(set => PipelineOf(set)?.Spec.Workload.Steps.ToArray() is [_, ..] loadSteps
            ? Words.List([.. loadSteps.Select(step =>
                $"{Rate(step.CallsPerThousandSeconds)} per second {FaultAssumptions.DescribePeriod(step.During)}")])
            : null);
        if (steps is not null)
            yield return $"The rate changes to {steps}{FaultAssumptions.SimulatedTimeRemark(scenario)}."
                .RestatingKeys();
    }

    private static IEnumerable<AssumptionRow> DescribeScriptedUpgrade(Scenario scenario, PerSet<ParameterSet> allSets)
    {
        WrittenUpgrade? Upgrade(ParameterSet set) => set.Upgrade ?? scenario.Upgrade;
        WrittenOperator OperatorsOf(ParameterSet set) => Upgrade(set)!.WrittenOperator;
        PerSet<ParameterSet> sets = allSets.Where(set => Upgrade(set) is not null);
        if (OperatorAssumptions.DescribeTime(sets, set => OperatorsOf(set).Spec.Downtime) is not { } downtime)
            return [];

        string clock = FaultAssumptions.SimulatedTimeRemark(scenario);
        List<AssumptionRow> nodes = [];
        if (sets.Time(set => OperatorsOf(set).Restarts?.Plan.MeanUptime) is { } restarts)
            nodes.Add($"On average, each selected node restarts every {restarts}{clock}.".RestatingKeys());
        if (sets.Time(set => OperatorsOf(set).Restarts?.Plan.Lasting) is { } offline)
            nodes.Add($"The selected nodes go offline for {offline}{clock}.".RestatingKeys());
        if (sets.Time(set => OperatorsOf(set).Restores?.Rate.MeanBetween) is { } restores)
            nodes.Add($"On average, each selected node is restored from a backup every {restores}{clock}."
                .RestatingKeys());
        nodes.AddRange(OperatorAssumptions.DescribeRestoreLoading(sets.Where(set => MayRestore(Upgrade(set)!)),
            set => (set.Processing ?? scenario.Processing).LoadState));
        if (sets.Text(set => ListOrNull(OperatorsOf(set).Spec.Crashes.Select(DescribeCrashes))) is { } crashes)
            nodes.Add($"On average, {crashes}{clock}.".RestatingKeys());
        string? diagnosis = OperatorAssumptions.DescribeTime(
            sets.Where(set => Upgrade(set)!.Recoveries.Count > 0), set => Upgrade(set)!.Recoveries[0].Plan.Diagnosis);
        List<string> recovery = [.. OperatorAssumptions.DescribeRunbook(sets, set => Upgrade(set)!.Runbook)];
        if (diagnosis is not null) recovery.Add($"The diagnosis for the first scripted repair takes {diagnosis}.");
        recovery.AddRange(OperatorAssumptions.DescribeRollbackLoading(
            sets.Where(set => MayRollBack(Upgrade(set)!)), set => (set.Processing ?? scenario.Processing).LoadState));
        string? swapDelay = OperatorAssumptions.DescribeTime(sets, set => OperatorsOf(set).Spec.SwapDelay);
        List<AssumptionRow> operators =
            [.. OperatorAssumptions.DescribeTimesAndLedger("upgrade", swapDelay, downtime + clock)];
        // A grid's mistakes are its cases, which its results name.
        if (scenario.Grid is null
            && sets.Text(set => ListOrNull(Upgrade(set)!.Acts.Select(DescribeMistake))) is { } mistakes)
            operators.Add($"By mistake, they carry out {mistakes}{clock}.".RestatingKeys());
        return [.. nodes.WithLabel("nodes"), .. operators.WithLabel("operators"), .. recovery.WithLabel("recovery")];
    }

    private static bool MayRestore(WrittenUpgrade upgrade) => upgrade.WrittenOperator.Restores is not null
        || upgrade.Acts.Any(act => act.Kind is ActFormat.Restore or ActFormat.Clone);

    private static bool MayRollBack(WrittenUpgrade upgrade) => upgrade.Runbook is not null
        || upgrade.Recoveries.SelectMany(recovery => recovery.Steps).Any(step => step.Remedy is Remedy.RollBack);

    private static string DescribeCrashes(Upgrades.CrashRate rate) =>
        $"each {NodesFormat.NameOf(rate.Role)} node crashes every {StudyText.Interval(rate.MeanBetween)}";

    private static string DescribeMistake(WrittenAct act) =>
        $"'{act.Kind}' on {SelectorPhrase.Describe(act.Nodes)} at {StudyText.Span(act.At - SimTime.Zero)}"
        + (act.Image is { } image ? $" with image {image.Text}" : "");

    private static string? ListOrNull(IEnumerable<string> all) =>
        all.ToArray() is [_, ..] texts ? Words.List(texts) : null;
}
