using System.Text.RegularExpressions;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Looks up the user's description of a set, and the values in which it differs, by any name that tables and
/// charts give it.</summary>
internal sealed class SetDescriptions(ScenarioResult result)
{
    private const string NeedsReleaseText = "needs a flow-go release";

    /// <summary>A legend has room for this many letters of a description.</summary>
    private const int MaxInLegend = 40;

    /// <summary>The users' descriptions, under every name of their sets.</summary>
    public IReadOnlyDictionary<string, string> ByName { get; } = (result.Descriptions?.AsEnumerable() ?? [])
        .SelectMany(description => ListNames(result, description.Key), (description, name) => (name, description.Value))
        .DistinctBy(entry => entry.name).ToDictionary();

    /// <summary>How the sets differ, in a line each: the baseline's values, and what each other set changes. A swept
    /// set's label has them already, and so has a set that is named after its only value.</summary>
    public IReadOnlyDictionary<string, string>? Values => field ??= result.SetValues?
        .Where(set => SweptLabel(set.Key) is null)
        .Where(set => !set.Value.Values.All(value => value.Trim('[', ']') == set.Key))
        .ToDictionary(set => set.Key, set => DescribeChanges(set.Value));

    /// <summary>The descriptions, also by the names that charts give an arm under a condition.</summary>
    public Dictionary<string, string> WithConditions()
    {
        Dictionary<string, string> all = new(ByName);
        foreach (DivergenceArm arm in result.Divergence?.Arms ?? [])
            if (ByName.TryGetValue(arm.NameWithoutCondition, out string? text)) all[arm.Name] = text;
        return all;
    }

    /// <summary>The table of the values in which the sets differ; none without any.</summary>
    public IEnumerable<SummaryTable> Differences() => SetDifferenceTable.Of(result.Sets, result.SetValues);

    /// <summary>The description of the set whose name begins a label; null for none.</summary>
    public string? Find(string label) => ByName.GetValueOrDefault(SetNameIn(label));

    /// <summary>A label with a short description after the set's name: <c>low: gain 0.06 (2 halts)</c>.</summary>
    /// <remarks>A swept set is named by its factors instead.</remarks>
    public string InLegend(string label) => Find(label) is { Length: <= MaxInLegend } text && SweptLabel(label) is null
        ? label.Insert(SetNameIn(label).Length, $": {text}")
        : ByFactors(label);

    /// <summary>A label with the factors of a swept set instead of its name.</summary>
    public string ByFactors(string label) =>
        SweptLabel(label) is { } sweepLabel ? sweepLabel.Whole + label[SetNameIn(label).Length..] : label;

    private SweepLabel? SweptLabel(string label) => SweepLabels.Find(result, SetNameIn(label));

    /// <summary>Lines such as <c>a, b: gain 0.06</c> for the sets that a plot's labels name but do not describe. A set
    /// without a description gets its values instead. A series stands for all its arms.</summary>
    public IEnumerable<string> ListCaptionLines(string labels)
    {
        var undescribed = Values?.Concat(DescribeSeries()).Where(set => !ByName.ContainsKey(set.Key)) ?? [];
        var namesByText =
            ByName.Concat(undescribed).Where(set => ContainsName(labels, set.Key))
                .GroupBy(set => set.Value, set => set.Key);
        foreach (IGrouping<string, string> same in namesByText)
        {
            string[] names = [.. same.Where(name => !IsDescribedInLabels(name) && !ContainsAnotherName(name))];
            if (names is not []) yield return $"{string.Join(", ", names)}: {same.Key}";

            bool IsDescribedInLabels(string name) => ContainsName(labels, $"{name}: {same.Key}");

            bool ContainsAnotherName(string name) => same.Count(other => ContainsName(name, other)) != 1;
        }
    }

    /// <summary>A set's own name, and the names of its arms and series.</summary>
    private static IEnumerable<string> ListNames(ScenarioResult result, string set) =>
    [
        set,
        .. result.Arms.Where(arm => arm.Set == set).SelectMany(arm => new[] { arm.Label, arm.Series }),
        .. (result.RareCause?.Samples ?? []).SelectMany(sample => sample.Result.Arms)
            .Where(arm => arm.Set == set).Select(arm => arm.Name),
        .. SeriesOf(result, set),
    ];

    private static IEnumerable<string> SeriesOf(ScenarioResult result, string set) =>
        result.LevelsOf(set).Where(level => level.Kind is FactorKind.Series).Select(level => level.Text);

    /// <summary>The values in which the listed sets of a sweep differ at its first level.</summary>
    private IEnumerable<KeyValuePair<string, string>> DescribeSeries()
    {
        var lines = result.SetValues!.SelectMany(set => SeriesOf(result, set.Key), (set, name) => (name, set.Value))
            .DistinctBy(line => line.name).ToArray();
        return from line in lines
               let differing = line.Value.Where(key => lines.Any(other => other.Value[key.Key] != key.Value))
               where differing.Any()
               select KeyValuePair.Create(line.name, DescribeChanges(differing.ToDictionary()));
    }

    /// <summary>Lists the values that differ from the baseline's, or all values if none does.</summary>
    private string DescribeChanges(IReadOnlyDictionary<string, string> values)
    {
        IReadOnlyDictionary<string, string> baseline = result.SetValues!.GetValueOrDefault(
            result.Sets.FirstOrDefault(""), values);
        string[] changed = [.. values.Keys.Where(key => values[key] != baseline.GetValueOrDefault(key))];
        return string.Join(", ",
            (changed is [] ? values.Keys : changed).Select(key => $"{NameOf(key)} {values[key]}"));

        // A key's last part names it, unless another key ends alike. An upgrade study has many such parts.
        string NameOf(string key)
        {
            const string Study = "upgrade-study.";
            if (key.StartsWith(Study, StringComparison.Ordinal)) return key[Study.Length..];
            return values.Keys.Count(other => LastPart(other) == LastPart(key)) > 1 ? key : LastPart(key);
        }

        static string LastPart(string key) => key[(key.LastIndexOf('.') + 1)..];
    }

    /// <summary>A line for each set with a description, and for each proposal of a search.</summary>
    public IEnumerable<string> ListLines() =>
    [
        .. (result.Descriptions?.AsEnumerable() ?? [])
            .Select(set => $"{result.Arms.FirstOrDefault(arm => arm.Set == set.Key)?.Label ?? set.Key}: {set.Value}"),
        .. (result.Tune?.Proposals ?? []).Select(proposal => $"{proposal.Set}: {ListChanges(proposal)}"),
    ];

    /// <summary>Whether a text has a name as a whole, and not as part of a longer name or number.</summary>
    private static bool ContainsName(string text, string name) =>
        name.Length > 0 && Regex.IsMatch(text, $@"(?<![\w.-]){Regex.Escape(name)}(?!\.?[\w-])");

    /// <summary>The start of a label: <c>hcu (2 halts)</c> and <c>hcu, 2m</c> both give <c>hcu</c>.</summary>
    private static string SetNameIn(string label) => label.Split([" (", ", "], StringSplitOptions.None)[0];

    /// <summary>Lists the changed parameters: <c>KI 0.06 (now 0.6; needs a flow-go release)</c>.</summary>
    public static string ListChanges(ProposedSet set)
    {
        if (set.Changes.Count == 0 || set.HasOtherChanges) return NameProposal(set);
        return string.Join(", ", set.Changes.Select((parameter, i) =>
        {
            string release = set.NeedsRelease && i == set.Changes.Count - 1 ? $"; {NeedsReleaseText}" : "";
            return $"{parameter.Name} {parameter.Value} (now {parameter.Today}{release})";
        }));
    }

    private static string NameProposal(ProposedSet set) =>
        $"the set {set.Set}{(set.NeedsRelease ? $" ({NeedsReleaseText})" : "")}";
}
