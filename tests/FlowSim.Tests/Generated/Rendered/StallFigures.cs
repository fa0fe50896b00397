using System.Text.Json;
using System.Text.RegularExpressions;
using static FlowSim.Tests.Generated.PrintedNumber;
using static FlowSim.Tests.Generated.TextSearch;

namespace FlowSim.Tests.Generated;

/// <summary>The start, length, bound and cause of every stall are those of the list in result.json.</summary>
internal sealed class StallFigures(RenderedStudy study)
{
    private const string Event = "^(?<stage>finalization|execution|sealing) (?:(?<stops>stops)|resumes)"
        + $"(?: (?:for|after) (?<bound>at least )?(?<length>{Numeric}{Time}))?" + @"(?:.*?because (?<why>[^\d.]*))?";

    private readonly DataSample[] samples = study.Data.Samples;

    public IEnumerable<string> Violations() =>
        [.. InTimeline(), .. InProblems(), .. samples.SelectMany(InFindings), .. samples.SelectMany(InAllRuns)];

    private static bool IsExact(JsonElement stall) => stall.Text("bound") is "none";

    private static bool IsNear(double? value, double? other) => Math.Abs(value - other ?? 1) <= 0.001;

    private static bool Tells(string time, Match told, JsonElement stall)
    {
        if (!Same(stall.Text("stage"), told.Groups["stage"].Value)) return false;
        if (told.Groups["stops"].Success && !In(time)[0].Is(stall.Number("startSeconds"))) return false;
        if (In(told.Groups["length"].Value) is [var length]
            && (!length.Is(stall.Number("seconds")) || IsExact(stall) == told.Groups["bound"].Success)) return false;

        // A reason goes on with its block, chunk or timeout.
        string reason = Pattern(@"^[^\d.]*").Match(ProblemCounts.CauseOf(stall).Reason ?? "none").Value;

        // result.json has one cause for a missing result and for missing chunk data.
        string why = told.Groups["why"].Value.Replace("supply chunk data", "supply a result");
        return !told.Groups["why"].Success || why.EndsWith(reason, StringComparison.Ordinal);
    }

    private static IEnumerable<string> InFindings(DataSample sample) =>
        from finding in sample.Findings["halt"].Concat(sample.Findings["collection-outage"])
        from start in new[] { finding.Number("evidence.firstSeconds"), finding.Number("evidence.lastSeconds") }
        let printed = In(Pattern($", at {Numeric}( to {Numeric})?{Time}").Match(finding.Text("message")!).Value)
        where start > 0 && !(sample.Stalls.Any(stall => IsNear(stall.Number("startSeconds"), start))
            && printed.Any(time => time.Is(start)))
        select $"no stall begins then: {finding.Text("message")}";

    /// <summary>The metric of the longest stall is the length of a listed one, or bounds a compressed halt.</summary>
    private static IEnumerable<string> InAllRuns(DataSample sample) =>
        from run in sample.Runs
        let longest = run.FindNumber("finalization-stall")
        let isCompressed = run.FindNumber("time-compression") > 1
        let elements =
            sample.Stalls.Where(stall => (stall.Word("seed"), stall.Text("stage")) == (run["seed"], "finalization"))
        where longest > 0 && !elements.Any(json => IsNear(json.Number("seconds"), longest)
            || (isCompressed && json.Text("ending") is "open" && json.Number("seconds") > longest))
        select $"all-runs.csv has an unlisted stall: {sample.Scope}, seed {run["seed"]}";

    private IEnumerable<string> InTimeline() =>
        from cell in ShownCell.In(study.HasTimeline ? study.Parts.Results : null)
        let told = Pattern(Event).Match(cell.Text)
        where told.Success && !samples[0].Stalls.Any(stall => Tells(cell.Row, told, stall))
        select $"no such stall: {cell}";

    /// <summary>Covers the rows of Problems, and the sentences that repeat them.</summary>
    private IEnumerable<string> InProblems() =>
        from text in ProblemCounts.Upright(study.Parts.Problems!).Rows.Select(row => row.Label).Concat(study.Sentences)
        let told = Pattern(
            @"^([a-z, ]+) (?:stalled|lost its quorum)[a-z, ]* for (.*?)(?: in | at \d| with | \(|[,:;] |$)")
            .Match(text)
        let isBound = told.Value.Says("at least|or more|until the end")
        from length in In(told.Groups[2].Value)
        where !samples.SelectMany(sample => sample.Stalls).Any(stall => told.Groups[1].Value.Names(stall.Text("stage")!)
            && length.Is(stall.Number("seconds")) && (isBound || IsExact(stall)))
        select $"no stall has this length and bound: {text}";
}
