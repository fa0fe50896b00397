using System.Text.Json.Serialization;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Html;

/// <summary>A scenario's data in the HTML report, as the script reads it. The constructor takes what is known before
/// the evaluation, and <see cref="WithResult"/> adds the answer, its charts and the details.</summary>
/// <param name="Sets">The compared sets, baseline first; empty for a map or grid.</param>
/// <param name="Repeat">The arguments shared by all replay commands.</param>
/// <param name="Pictures">The selectable charts.</param>
/// <param name="Beside">The tab of all metrics; null for none.</param>
internal sealed record PageScenario(string Name, string Question, IReadOnlyList<string> Sets, PageCommand Repeat,
    IReadOnlyList<Chart> Pictures, Chart? Beside)
{
    /// <summary>The Answer tab.</summary>
    public PageAnswer? Parts { get; init; }

    /// <summary>The text of "Copy answer".</summary>
    public string? Markdown { get; init; }

    /// <summary>The codes of all problems, for the file's overview.</summary>
    public IReadOnlyList<string>? Codes { get; init; }

    /// <summary>The set whose key numbers precede the answer, as in <c>watch</c>; null for none.</summary>
    [JsonIgnore]
    public string? Subject { get; init; }

    /// <summary>The set that <see cref="Subject"/> is an edited copy of; null if it is one of the file's.</summary>
    internal string? Unedited { get; init; }

    /// <summary>The seeds of a confirmation in <c>watch</c>; null for other results.</summary>
    internal string? FreshSeeds { get; init; }

    /// <summary>What the first screen says of <see cref="Subject"/>; null if the conclusion says it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SubjectText? OfSubject { get; init; }

    /// <summary>The scenario's urgency rank and labels in the file's overview.</summary>
    public Triage? Triage { get; init; }

    /// <summary>The Details tab.</summary>
    public AnswerDetails? Details { get; init; }

    /// <summary>The main charts, and the cards of <see cref="Subject"/>.</summary>
    public Overview? Overview { get; init; }

    /// <summary>The picture of the Answer tab and of the file's overview; null if nothing was measured.</summary>
    public Chart? Main { get; init; }

    internal RecordedRuns RecordedRuns { get; init; } = RecordedRuns.None;

    /// <summary>The divergences behind the rates; null without an upgrade.</summary>
    public DivergenceList? Divergences { get; init; }

    /// <summary>The description of each set and condition, by name; null without any.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<string, string>? Descriptions { get; init; }

    /// <summary>How the sets differ, in a line each: the baseline's values, and what each other set changes.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<string, string>? Values { get; init; }

    /// <summary>The labels of a sweep's sets; null without a sweep.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<string, SweepLabel>? Labels { get; init; }

    /// <summary>The <see cref="Series.Colour"/> of each of the <see cref="Sets"/>.</summary>
    public IReadOnlyList<int>? Colours { get; init; }

    /// <summary>Each set's rank in the decision, best first.</summary>
    public IReadOnlyList<SetBadge> Places { get; init; } = [];

    /// <summary>Adds what a reader of an answer from <c>watch</c> cannot find in the scenario file: the edited sets'
    /// values, and the seeds of a confirmation.</summary>
    private AnswerParts WithWatchSession(AnswerParts parts, ScenarioResult result) => parts with
    {
        Sets =
        [
            .. parts.Sets.UnionBy(new SetDescriptions(result).Values?
                .Select(set => new LabelledLine(set.Key, set.Value)) ?? [], line => line.Label),
        ],
        Assumptions = FreshSeeds is null ? parts.Assumptions :
        [
            new("confirmation", $"These results are of fresh seeds ({FreshSeeds}), on which no set was chosen."),
            .. parts.Assumptions,
        ],
    };

    internal PageScenario WithResult(ScenarioResult result, StudyComparison? comparison, AnswerContext context)
    {
        ComposedAnswer answer = ResultText.Of(result, context);
        string[] recommended = [.. answer.Recommended.Select(new ArmLabels(result).SetOf).OfType<string>()];
        IReadOnlyList<string> leading = recommended.Length > 0 ? recommended : result.Sets;
        bool isBaseline = result.Sets.Take(1).Contains(Subject);
        string? setToCompare = isBaseline ? null : Subject;
        Overview charts = Overview.Of(result, comparison, Pictures);
        Overview overview = Budget.AddTo(charts, result, setToCompare);
        SubjectText? subjectText = null;
        if (Subject is not null && comparison is not null)
        {
            EditComparison? edit = Unedited is null ? null : new(result, comparison, Subject, Unedited);
            overview = overview.WithCardsOf(Subject, edit?.Result ?? result, comparison);
            subjectText = SubjectText.Of(result, comparison, overview, recommended.FirstOrDefault(), edit);
        }

        (AnswerParts parts, AnswerDetails details) = (answer.Parts, answer.DetailParts);
        IEnumerable<SummaryTable> byRole = result.Divergence is { } rates ? DivergenceTable.Details(rates) : [];
        return this with
        {
            OfSubject = subjectText,
            Parts = PageAnswer.Of(parts),
            Markdown = MarkdownAnswer.FormatAnswer(Subject is null ? parts : WithWatchSession(parts, result),
                WinnerFlags.List(answer)),
            Codes = [.. ProblemRows.InOrder(answer.Findings).Select(finding => finding.Code)],
            Triage = Triage.Of(result, answer.Findings, leading),
            Details = details with { Tables = [.. details.Tables, .. byRole] },
            Main = MainPicture.Choose(result, charts, RecordedRuns),
            Overview = overview with { More = [] },
            Pictures =
            [
                .. Pictures.Select(WithResultData).Where(picture => !IsInOverview(picture)),
                .. ChanceSliders.Of(result) is { } chances ? [chances] : (Chart[])[],
                .. overview.More,
            ],
            Divergences = (result.Divergence ?? RiskOverview.RiskiestStratumOf(result.RareCause)) is { } divergence
                ? DivergenceList.Of(divergence)
                : null,
            Descriptions = result.Descriptions is null ? null : new SetDescriptions(result).WithConditions(),
            Values = new SetDescriptions(result).Values,
            Colours = [.. Sets.Select(set => Series.OfSet(result, set, set).Colour)],
            Labels = SweepLabels.LabelAll(result),
            Places = Sets.Count == 0 ? [] : [.. SetBadge.ListAll(result)],
        };

        bool IsInOverview(Chart picture) =>
            overview.Charts.Concat(overview.More).Any(chart => ShowsSame(picture, chart));

        static bool ShowsSame(Chart picture, Chart chart) => picture switch
        {
            TimeCharts timeCharts => timeCharts.Name == (chart as TimeCharts)?.Name,
            Map or TimeSeriesChart or StageLatencyChart => chart.GetType() == picture.GetType(),
            _ => false,
        };

        Chart WithResultData(Chart picture) => picture switch
        {
            Sliders sweep when comparison is not null => sweep.WithResults(result, comparison),
            Overlay schedules => new SchedulePicture(result, schedules).BuildCharts(),
            _ => picture,
        };
    }
}
