using System.Text.RegularExpressions;
using static FlowSim.Tests.Generated.TextSearch;

namespace FlowSim.Tests.Generated;

/// <summary>The decision, and each figure under For, Against, Range and the counts of divergence, are in the data.
/// </summary>
internal sealed class AnswerLists(RenderedStudy study)
{
    private const string Count = @"(at least )?\d+ of \d+";

    /// <summary>The words after a count of divergence, and its metric.</summary>
    private static readonly (string Words, string Metric)[] Counted =
    [
        (@"runs?( \((only|execution nodes in) .*)?", "diverged-run"), ("rejoins?", "diverged-per-rejoin"),
        ("node upgrades?", "diverged-per-node-upgrade"), ("restarts?", "diverged-per-restart"),
        ("exposed starts?", "diverged-per-exposed-start"), ("runs? halted", "halted"),
        ("runs? sealed an incorrect result", "incorrect-seal"),
    ];

    private static readonly (string Words, string Outcome)[] Decisions =
    [
        (@"^(?<sets>.*) is best|^only (?<sets>.*) qualifies", "winner"),
        (@"^(?<sets>.*) (share the lead|leads\b)", "leads"),
        ("^it is a trade-off between (?<sets>.*)", "trade-off"), ("^no set qualifies", "none-eligible"),
        ("^(?!.* lead|the values)(?<sets>.*) are equivalent|^the values that qualify are equivalent", "equivalent"),
        ("^no set is shown to beat|^(?<sets>[^;]*) is ahead of [^;]*, but the gain", "inconclusive"),
    ];

    private readonly StudyData data = study.Data;
    private readonly CellData cells = new(study.Data);

    public IEnumerable<string> Violations() =>
    [
        .. study.Items.SelectMany(item => Faults(item.Heading, item.Text), (item, fault) => $"{fault}: {item}"),
        .. study.Sentences.SelectMany(Spared), .. study.Sentences.SelectMany(Decision),
    ];

    private IEnumerable<string> Faults(string heading, string item)
    {
        if (heading.Says("nodes diverged")) return Counts(item);
        if (heading is "Range") return Range(item);
        if (item.Says("^(also|rare runs are)? ?worse in ")) return [];
        return item.Says("more blocks") ? MoreBlocks(heading, item) : Pair(heading, item);
    }

    private IEnumerable<string> Pair(string heading, string item)
    {
        Match told = Pattern("^(?<title>.*?): (?<own>.*), vs (?<other>.*?) with (?<rival>.*)").Match(item);
        if (!told.Success) return ["unknown kind of item"];
        return [.. Value(told, "own", heading), .. Value(told, "other", told.Groups["rival"].Value)];
    }

    private IEnumerable<string> Range(string item)
    {
        Match told = Pattern("^(?<title>.*?): (?<low>.*?) with (?<first>.*?)( to (?<high>.*?) with (?<last>.*))?$")
            .Match(item);
        if (!told.Success) return ["unknown kind of item"];
        return [.. Value(told, "low", told.Groups["first"].Value), .. Value(told, "high", told.Groups["last"].Value)];
    }

    /// <summary>Checks a value as if it stood in a block, in the row of each set that some words name.</summary>
    private IEnumerable<string> Value(Match told, string group, string sets)
    {
        string text = Pattern(@" per \d+").Replace(told.Groups[group].Value, "").Replace("an unknown number", "≥0");
        if (!text.Any(char.IsDigit)) return [];
        return from set in data.NamedBy(sets).Select(sample => sample.Set).Distinct()
               let cell = ShownCell.Of(told.Groups["title"].Value, new BlockRow(set, text))
               where FigureCaveats.Value(cell, cells.OfResults(cell)).Any()
               select $"wrong value '{text}'";
    }

    private IEnumerable<string> MoreBlocks(string heading, string item)
    {
        string[] sets = [.. data.NamedBy(heading).Select(sample => sample.Set)];
        bool isMeasured = data.Contrasts.Where(contrast => contrast.Text("metric") is "block-rate")
            .Where(contrast => sets.Contains(contrast.Text("set")))
            .Any(contrast =>
                PrintedNumber.In(item)[0].Is(contrast.Number("difference.value") / contrast.Number("referenceValue")));
        return isMeasured ? [] : ["wrong share of blocks"];
    }

    private IEnumerable<string> Counts(string item)
    {
        string[] sides = item.Split(": ", 2);
        DataSample sample = data.NamedBy(sides[0])[0];
        foreach (string fact in sides[1].Split("; "))
        {
            Match told = Pattern($@"^(?<count>{Count}) (?<what>.*?)( \(calculated risk: (?<risk>.*)\))?$").Match(fact);
            string metric = Array.Find(Counted, entry => told.Groups["what"].Value.Says($"^{entry.Words}$")).Metric;
            if (!Has(sample, metric, told.Groups["count"].Value)) yield return $"wrong count '{fact}'";
            if (told.Groups["risk"] is { Success: true } risk && !Has(sample, $"{metric}:calculated", risk.Value))
                yield return "wrong calculated risk";
        }
    }

    private bool Has(DataSample sample, string metric, string text) => !FigureCaveats
        .Value(new ShownCell("", "", "", text), data.EstimatesOf(metric, sample).SelectMany(Datum.FormsOf)).Any();

    private IEnumerable<string> Spared(string line) =>
        from told in Pattern(@"^No node diverged with (?<sets>.*), in (?<runs>\d+) run").Matches(line)
        from sample in data.NamedBy(told.Groups["sets"].Value)
        where !Has(sample, "diverged-run", $"0 of {told.Groups["runs"].Value}")
        select $"wrong count for {sample.Scope}: {line}";

    private IEnumerable<string> Decision(string line)
    {
        if (data.Result.Text("kind") is "tune" or "sensitivity" or "robustness") return [];
        string[] clauses = line.Split("In today's flow-go, ");
        if (data.Result.At(clauses is [_] ? "decision" : "bestInFlowGo") is not { } decision) return [];
        string[] behind = [.. decision.Items("ranking")
            .Where(json => json.Text("place") is not ("winner" or "leads" or "unbeaten"))
            .Select(json => json.Text("set")!)];
        return from known in Decisions
               from told in Pattern(known.Words).Matches(clauses[^1])
               let named = told.Groups["sets"] is { Success: true } sets ? data.NamedBy(sets.Value) : []
               where !Same(decision.Text("outcome"), known.Outcome) || named.Any(sample => behind.Contains(sample.Set))
               select $"not the decision: {line}";
    }
}
