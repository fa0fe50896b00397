using System.Text.Json.Serialization;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Page;

/// <summary>A scenario's data in the HTML report.</summary>
/// <param name="Answer">The conclusion's sentences, the main one first.</param>
/// <param name="Against">The first two drawbacks; null for none.</param>
/// <param name="Sets">The compared sets, baseline first; empty for a map or grid.</param>
/// <param name="Repeat">The arguments shared by all replay commands.</param>
/// <param name="Pictures">The selectable charts.</param>
/// <param name="Beside">The tab of all metrics; null for none.</param>
public sealed partial record PageScenario(string Name, string Question, IReadOnlyList<string> Answer,
    string? Against, IReadOnlyList<string> Sets, PageCommand Repeat, IReadOnlyList<Panel> Pictures,
    Panel? Beside)
{
    /// <summary>A line per error and warning. The HTML report falls back on these if <c>Warnings</c> is null.</summary>
    public IReadOnlyList<string> Failures { get; init; } = [];

    /// <summary>The errors and warnings at the top of the scenario's report.</summary>
    [JsonInclude]
    internal PageWarnings? Warnings { get; init; }

    /// <summary>The first of <see cref="Answer"/> without its symptoms; null if it has none.</summary>
    [JsonInclude]
    internal string? Conclusion { get; init; }

    /// <summary>
    /// The set that the headline and the key numbers of a comparison describe; null for the one that the report's
    /// conclusion names.
    /// </summary>
    [JsonIgnore]
    public string? Subject { get; init; }

    /// <summary>What the first screen says of <see cref="Subject"/>; null if the conclusion says it.</summary>
    [JsonInclude, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal SubjectText? OfSubject { get; init; }

    /// <summary>The scenario's urgency rank and labels in the file's overview.</summary>
    [JsonInclude]
    internal Triage? Triage { get; init; }

    [JsonInclude]
    internal bool IsOneRun { get; init; }

    /// <summary>The full summary, shown below the report's conclusion.</summary>
    [JsonInclude]
    internal PageDetails? Details { get; init; }

    /// <summary>The key numbers and the charts at the top of the scenario's report.</summary>
    [JsonInclude]
    internal Overview? Overview { get; init; }

    /// <summary>The divergences behind the rates; null without an upgrade.</summary>
    [JsonInclude]
    internal DivergenceList? Divergences { get; init; }

    /// <inheritdoc cref="SetDescriptions"/>
    [JsonInclude, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IReadOnlyDictionary<string, string>? Descriptions { get; init; }

    /// <inheritdoc cref="SetDescriptions.Values"/>
    [JsonInclude, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IReadOnlyDictionary<string, string>? Values { get; init; }

    /// <summary>The labels of a sweep's sets; null without a sweep.</summary>
    [JsonInclude, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IReadOnlyDictionary<string, SweepLabel>? Labels { get; init; }

    /// <summary>Each set's rank in the decision, best first.</summary>
    [JsonInclude]
    internal IReadOnlyList<SetBadge> Places { get; init; } = [];

    /// <summary>A copy with the result's failures, conclusion, key numbers, charts and tables.</summary>
    public PageScenario With(ScenarioResult result) => With(result, null);

    /// <summary>Adds a result, with individual runs and latency distributions in the charts.</summary>
    /// <param name="judged">The result's runs; null for a map or grid.</param>
    public PageScenario With(ScenarioResult result, JudgedStudy? judged)
    {
        Statement statement = ResultText.Of(result), whole = ResultText.Of(result, isShort: false);
        string[] favoured = [.. statement.Favoured.Select(new ArmLabels(result).SetOf).OfType<string>()];
        IReadOnlyList<string> leading = favoured.Length > 0 ? favoured : result.Sets;
        Overview overview = Budget.AddedTo(Overview.Of(result, judged, Pictures, leading, Subject), result, Subject);
        SubjectText? own = Subject is null || judged is null ? null
            : SubjectText.Of(result, judged, overview, favoured.FirstOrDefault());
        return this with
        {
            OfSubject = own,
            IsOneRun = result.Runs == 1,
            Failures = statement.Failures,
            Warnings = PageWarnings.Of(statement),
            Conclusion = statement.Of(ClaimRank.Symptom).Any() ? statement.Conclusion : null,
            Triage = Triage.Of(result, statement.Diagnostics, leading),
            Answer = [statement.Answer, .. statement.Details],
            Against = statement.Drawbacks.Count == 0 ? null : string.Join(' ', statement.Drawbacks.Take(2)),
            Details = new PageDetails(statement.Size, [.. whole.Diagnostics.Select(one => one.Line)],
                whole.Details, [.. (own?.Drawbacks ?? []).Union(whole.Drawbacks, StringComparer.Ordinal)],
                [.. statement.Notes.Union(whole.Notes, StringComparer.Ordinal)],
                [.. AffectedRuns.Hints(whole.Diagnostics,
                    run => AffectedRuns.Command(Repeat.File, run) + Repeat.Options)],
                [.. whole.Tables, .. result.Divergence is null ? [] : DivergenceTable.Details(result.Divergence)]),
            Overview = overview with { More = [] },
            Pictures =
            [
                .. Pictures.Where(one => one is not (Map or Trades or Lanes or Journey or Overlay)
                    || !overview.Charts.Concat(overview.More).Any(chart => chart.GetType() == one.GetType()))
                    .Select(one => one is Sliders sweep && judged is not null ? sweep.With(result, judged) : one),
                .. ChanceSliders.Of(result) is { } chances ? [chances] : (Panel[])[],
                .. overview.More,
            ],
            Divergences = (result.Divergence ?? RiskOverview.WithCause(result.RareCause)) is { } divergence
                ? DivergenceList.Of(divergence)
                : null,
            Descriptions = result.Descriptions is null ? null : new SetDescriptions(result).ByName,
            Values = new SetDescriptions(result).Values,
            Labels = SweepLabels.All(result),
            Places = Sets.Count == 0 ? [] : [.. SetBadge.All(result)],
        };
    }

    /// <summary>The charts of a scenario with parameter sets.</summary>
    /// <param name="runs">The runs, baseline first.</param>
    /// <param name="costs">The chart of conditions; null without any.</param>
    public static IReadOnlyList<Panel> PicturesOf(JudgedStudy judged, IReadOnlyList<Measurement> runs, Costs? costs) =>
        [.. ((Panel?[])[Software.Of(runs, ["set"], set => [set]), costs, Lanes.Of(runs), Journey.Of(judged.Study)])
            .OfType<Panel>()];
}

/// <summary>A result's full summary, except its conclusion.</summary>
internal sealed record PageDetails(string Size, IReadOnlyList<string> Failures, IReadOnlyList<string> Sentences,
    IReadOnlyList<string> Drawbacks, IReadOnlyList<string> Notes, IReadOnlyList<string> Commands,
    IReadOnlyList<SummaryTable> Tables);

/// <summary>The errors and warnings around the report's conclusion.</summary>
/// <param name="Errors">Shown before the conclusion.</param>
/// <param name="First">Shown after the conclusion.</param>
/// <param name="More">How many further warnings the details list.</param>
internal sealed record PageWarnings(IReadOnlyList<string> Errors, IReadOnlyList<string> First, int More)
{
    /// <summary>The symptoms of the only or leading set, shown between the errors and the conclusion.</summary>
    public IReadOnlyList<string> Symptoms { get; private init; } = [];

    /// <summary>The worst run behind each error, symptom and warning; null if it is not about single runs.</summary>
    public IReadOnlyList<RunKey?> Runs { get; private init; } = [];

    public static PageWarnings Of(Statement statement)
    {
        IEnumerable<Diagnostic> all = statement.Diagnostics;
        return new([], [.. all.Select(one => one.Text)], 0)
        {
            Runs = [.. all.Select(one => one.Occurrences.SelectMany(found => found.Runs)
                .MaxBy(Comparison.Symptoms.Gravity)?.Key)],
        };
    }
}
