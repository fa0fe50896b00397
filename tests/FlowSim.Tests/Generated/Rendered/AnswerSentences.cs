using System.Text.Json;
using System.Text.RegularExpressions;
using static FlowSim.Tests.Generated.PrintedNumber;
using static FlowSim.Tests.Generated.TextSearch;

namespace FlowSim.Tests.Generated;

/// <summary>Only the Answer repeats a figure, and does so correctly. It praises no set without its gravest problem.
/// </summary>
internal sealed class AnswerSentences(RenderedStudy study)
{
    private const string Quantity = $@"(?:at least |at most )?(?>{Numeric})(?:%| pp\b|{Time})?";

    /// <summary>A count, and the words after it that name its sets.</summary>
    private const string Count = @"\bin (?:at least )?(?<n>\d+|none)(?: of (?<m>\d+))?(?: runs?|(?= with))"
        + @"(?<sets>.*?)(?=,? (?:and )?in (?:at least |an unknown|\d|none)|$)";

    /// <summary>The words after a value that name its metric.</summary>
    private static readonly (string Words, string Metric)[] Phrases =
    [
        (@"(?:of \d+ )?execution nodes diverged? per upgrade", "diverged-per-upgrade"), ("of runs halt,", "halted"),
        ("of downtime per upgrade", "expected-downtime"), ("of exposed starts diverge", "diverged-per-exposed-start"),
    ];

    private readonly StudyData data = study.Data;

    /// <summary><see cref="AnswerLists"/> checks the other lines.</summary>
    private IEnumerable<string> Unlisted => study.Sentences.Except(study.Items.Select(item => item.Text));

    public IEnumerable<string> Violations() =>
    [
        .. Repetitions(), .. Praised().Distinct().SelectMany(GravestProblem), .. Counts(),
        .. Unlisted.SelectMany(Estimates), .. Unlisted.SelectMany(Changes), .. Unlabelled(),
    ];

    private IEnumerable<string> Repetitions()
    {
        (KeyTable? results, KeyTable problems) = (study.Parts.Results, study.Parts.Problems!);
        string[] others =
        [
            .. results?.Notes ?? [], .. problems.Rows.Select(row => row.Label),
            .. study.Parts.Assumptions.Select(row => row.Text),
        ];

        // A whole number or a round share may equal an input by chance.
        IEnumerable<string> repeated =
            from cell in study.Figures
            from figure in Pattern(@"\d+\.\d+(%| s\b)").Matches(cell.Text).Take(1)
            from text in others
            where text.Names(figure.Value)
            select $"{figure} is repeated in: {text}";
        return repeated.Concat(study.Figures.CountBy(cell => cell).Where(same => same.Value > 1)
            .Select(same => $"Results repeats {same.Key}"));
    }

    /// <summary>The only set, or those that win, lead or never diverge.</summary>
    private IEnumerable<string> Praised()
    {
        if (data.Samples.All(sample => Same(sample.Set, data.Samples[0].Set))) return [data.Samples[0].Set];
        IEnumerable<string> named =
            from sentence in study.Sentences
            from praise in Pattern(@"\S+( \([^)]*\))? (leads|wins|remains|beats|ranks first|is (best|better|ahead))"
                + @"|\S+( \([^)]*\))? (has (the|a|fewer) |\w+ (in )?significantly)|none (of .*?)?with .*"
                + "|^For .*:$|trade-off between .*|.* (share the lead|also beats?|also ahead)"
                + "|^No node diverged with .*")
                .Matches(sentence)
            from sample in data.Samples
            where sample.Words.All(praise.Value.Names)
            select sample.Set;
        return named.Concat(data.Result.Items("decision.winners").Select(set => set.GetString()!))
            .Concat(data.Result.Items("decision.gains").Select(gain => gain.Text("set")!));
    }

    private IEnumerable<string> GravestProblem(string set)
    {
        DataSample[] ownSamples = Array.FindAll(data.Samples, sample => Same(sample.Set, set));

        // Crashes on a diverged state are that divergence.
        bool crashesDiverged = study.Parts.Problems!.Rows.Any(row => row.Label.Says("on their diverged state"));
        KnownHarm? gravest = Array.Find(
            KnownHarm.All, harm => ownSamples.Any(sample => sample.Findings.Contains(harm.Code))
            && !(harm.Code is "crash-loop" && crashesDiverged));
        if (gravest is null) return [];
        bool isTold = study.Sentences.Any(sentence => (sentence.Says(gravest.Words)
                || (gravest.Code is "unsealed-transactions" && sentence.Says("w(as|ere) (refused|lost)")))
            && (ownSamples.Length == data.Samples.Length || sentence.Says(@"every set|\d others")
                || ownSamples[0].Words.All(sentence.Names)));
        return isTold ? [] : [$"{set} is praised without its {gravest.Code}"];
    }

    private IEnumerable<string> Counts() =>
        from sentence in Unlisted
        where sentence.Says(@"of \d+ runs?\b") && !sentence.Says(@"runs at ")
            && !RenderedStudy.TellsShortStalls(sentence)
        let ofLine = Pattern("^[^:;]+(?=: )").Match(sentence).Value
        from clause in sentence.Split("; ")
        where !clause.Says("at best")
        // Each clause of a set's line has its own outcome.
        from harm in KnownHarm.All.Where(knownHarm => (ofLine is "" ? sentence : clause).Says(knownHarm.Words)).Take(1)
        from count in Pattern(Count).Matches(clause)
        where !count.Value.Says("with the others")
        from sample in data.NamedBy(
            count.Groups["sets"].Value, ConditionIn(clause), clause[..count.Index], ofLine, "base case")
        where !IsCounted(count, sample, harm.Code)
        select $"wrong count for {sample.Scope}: {sentence}";

    private static string ConditionIn(string clause) => Pattern("under .*'").Match(clause).Value;

    private bool IsCounted(Match count, DataSample sample, string code)
    {
        int runs = count.Groups["n"].Value is "none" ? 0 : count.Whole("n");
        (int least, int most) = ProblemCounts.RunsOf(data, sample, code);
        if (runs < least || runs > most) return false;
        return !count.Groups["m"].Success || count.Whole("m") == sample.Runs.Length
            || sample.Findings[code].Any(json => json.Number("evidence.ofRuns") == count.Whole("m"));
    }

    /// <summary>Checks a value beside the name of its metric, and those that it is compared with.</summary>
    private IEnumerable<string> Estimates(string sentence)
    {
        var patterns = Phrases.Select(phrase => ($@"(?<![\d.])(?<value>{Quantity}) {phrase.Words}", phrase.Metric))
            .Concat(
            from metric in data.Metrics
            where sentence.Names(metric.DisplayName) && !sentence.Says("as expected|absolute|runs at|every|before|meet")
            let name = Regex.Escape(metric.DisplayName)
            let part = sentence.Says("calculated") ? ":calculated" : ""
            select ($"{name}(?: is| are|:)? (?<value>{Quantity})|(?<value>{Quantity}) {name}",
                PeriodMetrics.IsLatency(metric.Name) ? metric.Name + PeriodIn(sentence) : metric.Name + part));
        foreach ((string pattern, string metric) in patterns)
        {
            Match first = Pattern(pattern).Match(sentence);
            if (!first.Success || !data.Estimates.Contains(metric)) continue;
            string[] rest = Pattern($" (?:vs|and) ({Quantity})")
                .Split(sentence[(first.Index + first.Length)..].Split(';')[0]);
            string[] subject = Pattern(" (?:than|beats|ahead of|vs) ").Split(sentence[..first.Index]);

            // In "46 vs 21%", the second value has the unit of both.
            string values = string.Join(" vs ", rest.Skip(1).Take(1).Prepend(first.Groups["value"].Value));
            bool holds = IsEstimate(values, metric, [rest[0], .. subject, "base case"])
                && rest.Skip(1).Chunk(2).All(other => IsEstimate(other[0], metric, [other[1]]));
            if (!holds) yield return $"wrong {metric}: {sentence}";
        }
    }

    private static string PeriodIn(string sentence)
    {
        if (sentence.Says("^During the")) return ":during";
        if (sentence.Says("^In the recovery")) return ":recovery";
        return sentence.Says("^After the") ? ":after" : "";
    }

    private bool IsEstimate(string text, string metric, string[] names) =>
        data.NamedBy(names).SelectMany(sample => data.EstimatesOf(metric, sample)).Any(row =>
            In(text)[0].Is(row.FindNumber("value")) && (text.Says("^at ") || !row["qualifiers"].Says("-bound")));

    private IEnumerable<string> Changes(string sentence) =>
        from told in Pattern($"(?<verb>lowers|raises) (?<what>.*?) by (?<size>{Quantity})").Matches(sentence)
        let sign = told.Groups["verb"].Value is "lowers" ? -1 : 1
        let samples = data.NamedBy(Pattern(" than ").Split(sentence[..told.Index]))
        where !data.Contrasts.Any(contrast => IsOf(contrast, told.Groups["what"].Value, samples)
            && In(told.Groups["size"].Value)[0].Is(sign * contrast.Number("difference.value")))
        select $"wrong change: {sentence}";

    private bool IsOf(JsonElement contrast, string metric, DataSample[] samples) =>
        metric.Names(MetricCatalogue.Named(contrast.Text("metric")!).DisplayName)
        && samples.Any(sample => sample.Scope == data.ScopeOf(contrast));

    /// <summary>Only a command may name an arm by its set, if it has a label.</summary>
    private IEnumerable<string> Unlabelled() =>
        from arm in data.Result.Items("arms")
        let set = arm.Text("set")!
        where !arm.Text("label")!.Names(set)
        from line in data.Result.Items("claims").Select(claim => claim.Text("sentence")!)
            .Concat(data.Result.Items("findings").Select(finding => finding.Text("message")!))
        where line.Names(set) && !line.Says("--set")
        select $"a set without its label: {line}";
}
