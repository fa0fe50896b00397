using System.Text.RegularExpressions;
using static FlowSim.Tests.Generated.PrintedNumber;
using static FlowSim.Tests.Generated.TextSearch;

namespace FlowSim.Tests.Generated;

/// <summary>Each figure of the Answer is in Results, Problems or the details, and no line repeats another's fact.
/// </summary>
/// <remarks>Names, the user's inputs and numbers of seeds are no figures. Bounds counts as a part of Problems.
/// </remarks>
internal sealed class AnswerFigures(RenderedStudy study)
{
    private const string Ratio = @"(?<![\w.])(?<n>\d+(?:,\d{3})*)(?: of |/)(?<m>\d+(?:,\d{3})*)\b";

    private const string Quantity = $@"(?<![\w.=]|[a-z]-)(?<digits>(?>{Numeric}))(?<unit>%| pp\b|{Time})?(?!\w)";

    private const string NoFigure =
        @"[\d,]+ (more )?(seeds?|others?|sets?|metrics?|strategies|conditions|expectations)\b"
        + @"|use at least \d+|or \d+ to show|\d+% CI|\d+ of (?=\d+ expectations)|\S+=\S+| -\d{3}\b(?![.%])"
        + @"|(?<=diverged|per upgrade|nodes|on average) over \S+ \w+|by \d+% in the worst run"
        + $"|{UntabledFigures.FateTime}|{UntabledFigures.CatchUp}|{UntabledFigures.FateNodes}"
        + $"|{UntabledFigures.MeanNodes}";

    private const string LackOfSeeds = @"seeds? (cannot|may not|can tell)|too few seeds|with \d+ seeds?\b";

    private readonly StudyData data = study.Data;

    private string[] Shown => field ??=
    [
        .. TextsOf(study.Parts.Results), .. TextsOf(study.Parts.Problems),
        .. study.Parts.Bounds.Select(row => row.Text),
    ];

    /// <summary>Of the details' sentences, only the findings and a cost in blocks count. Others may just repeat the
    /// Answer.</summary>
    private string[] Detailed => field ??=
    [
        .. study.DetailBlocks.SelectMany(TextsOf), .. study.DetailCells.Select(cell => cell.Text),
        .. Pattern(@"\S+\s+more\s+blocks|Runs with node outages: .*")
            .Matches(study.Details.Split("\nDetails\n")[^1]).Select(match => match.Value),
        .. study.Details.Replace("\n  ", " ").Split('\n').Where(line => line.Says("^(Warning|Note): ")),
    ];

    private Amount[] ShownAmounts => field ??= [.. Shown.SelectMany(AmountsIn)];

    private Amount[] DetailedAmounts => field ??= [.. Detailed.SelectMany(AmountsIn)];

    private int[] NumbersOfRuns =>
        [.. data.Samples.Select(sample => sample.Runs.Length), data.Samples.Sum(sample => sample.Runs.Length)];

    public IEnumerable<string> Violations() =>
        [.. study.Sentences.SelectMany(Missing), .. RepeatedFacts(), .. RepeatedValues()];

    private static IEnumerable<string> TextsOf(KeyTable? table) => table is null ? [] :
    [
        table.Caption, .. table.Sentences, .. table.Notes, .. table.Rows.Select(row => row.Label),
        .. table.Columns.SelectMany(column =>
            column.Cells.Select(cell => cell.Text).Concat([column.Group, column.Heading])),
        .. table.Blocks.SelectMany(TextsOf),
    ];

    private static IEnumerable<string> TextsOf(ResultBlock block) =>
        [block.Title, .. block.Notes, .. block.Rows.SelectMany(row => row.Cells.Prepend(row.Label))];

    private static IEnumerable<Amount> AmountsIn(string text) =>
        from found in Pattern(Quantity).Matches(Pattern(@"\d+% CI").Replace(text, ""))
        let digits = found.Groups["digits"].Value.TrimStart('+', '-')
        select new Amount(found.Value, In(digits)[0], found.Groups["unit"].Value);

    private static string FiguresOf(string sentence) => Pattern(NoFigure).Replace(sentence, "");

    private IEnumerable<string> Missing(string sentence)
    {
        string text = FiguresOf(sentence);
        IEnumerable<string> counts =
            Pattern(Ratio).Matches(text).Where(match => !IsCounted(match) && !IsStallInAllRuns(match, sentence))
                .Select(match => match.Value);
        IEnumerable<string> values = AmountsIn(Pattern(Ratio).Replace(text, ""))
            .Where(amount => !ShownAmounts.Concat(DetailedAmounts).Any(amount.Matches) && !IsInput(amount))
            .Select(amount => amount.Text);
        return counts.Concat(values).Select(figure => $"'{figure}' is in no table: {sentence}");
    }

    /// <summary>The cell of a stall counts its runs only if some lack it.</summary>
    private bool IsStallInAllRuns(Match ratio, string sentence) => RenderedStudy.TellsShortStalls(sentence)
        && ratio.Whole("n") == ratio.Whole("m") && NumbersOfRuns.Contains(ratio.Whole("m"));

    /// <summary>A table has both numbers together, or the count in a cell below its total. Problems omits zeros.
    /// </summary>
    private bool IsCounted(Match ratio)
    {
        (string count, string total) = (ratio.Groups["n"].Value, ratio.Groups["m"].Value);
        if (Shown.Concat(Detailed).Any(text => text.Says($@"(?<![\d.]){count}( of |/){total}\b"))) return true;
        if (count is "0" && NumbersOfRuns.Contains(ratio.Whole("m"))) return true;
        if (study.HasTimeline) return Shown.Any(text => text.Names(count));
        return ShownCell.In(study.Parts.Results).Concat(ShownCell.In(ProblemCounts.Upright(study.Parts.Problems!)))
            .Any(cell => cell.Text.Says($@"^≥? ?{count}(\.0)?($|[ /†])")
                && $"{cell.Caption} {cell.Heading} {cell.Text}".Says($@"(of |/){total}\b"));
    }

    /// <summary>Whether the scenario has a value in any unit, or as the length of a period.</summary>
    private bool IsInput(Amount amount)
    {
        if (amount.Unit is "" && NumbersOfRuns.Any(runs => amount.Number.Value == runs)) return true;
        string inUnits = Pattern(@"(?<=\d)(s|m|h)\b")
            .Replace(study.Yaml, unit => unit.Value is "m" ? " min" : $" {unit}")
            .Replace("..", " to ");
        IEnumerable<double> periods = Pattern(@"(?<from>\d+) s to (?<until>\d+) s").Matches(inUnits)
            .Select(period => (double)period.Whole("until") - period.Whole("from"));
        return AmountsIn(inUnits).Where(amount.MayBeWrittenAs)
            .Select(input => In(input.Text)[0].Value).Concat(periods)
            .Any(value => Math.Abs(value - In(amount.Text)[0].Value) < 1e-9);
    }

    private IEnumerable<string> RepeatedFacts() =>
        from same in study.Sentences.SelectMany(sentence => FactsOf(sentence).Distinct(), Tuple.Create)
            .GroupBy(told => told.Item2, told => told.Item1)
        where same.Count() > 1
        select $"'{same.Key}' is repeated: {string.Join(" | ", same)}";

    /// <summary>A sentence's words, a lack of seeds, and each harm that it counts in the runs of a set.</summary>
    private IEnumerable<string> FactsOf(string sentence)
    {
        yield return sentence;
        if (sentence.Says(LackOfSeeds)) yield return "too few seeds";
        if (sentence.Says("expectation.*(not met|missed)|missed the expectation")) yield return "a missed expectation";
        if (study.Items.Any(item => item.Heading.Says("nodes diverged") && Same(item.Text, sentence)))
        {
            DataScope scope = data.NamedBy(sentence)[0].Scope;
            yield return $"divergence in {scope}";
            if (sentence.Says("runs? halted")) yield return $"halt in {scope}";
        }

        if (!sentence.Says(@"in (at least )?\d+ of \d+ (run|upgrade)|% of runs|halted runs")) yield break;
        if (sentence.Says("expectation") || RenderedStudy.TellsShortStalls(sentence)) yield break;
        IEnumerable<KnownHarm> harms = KnownHarm.All.Where(harm => sentence.Says(harm.Words));
        // Crashes on a diverged state are that divergence.
        foreach (KnownHarm harm in sentence.Says("diverged state") ? harms : harms.Take(1))
        {
            foreach (DataSample sample in data.NamedBy(sentence)) yield return $"{harm.Code} in {sample.Scope}";
        }
    }

    /// <summary>Finds the measured values that more sentences quote than the tables have.</summary>
    private IEnumerable<string> RepeatedValues() =>
        from same in study.Sentences.Select(WithoutRival).SelectMany(text => AmountsIn(FiguresOf(text)).Distinct())
            .CountBy(amount => amount)
        where same.Value > 1 && same.Key.Unit is not "" && !IsInput(same.Key)
        where same.Value > Math.Max(ShownAmounts.Count(same.Key.Matches), InDetailBlocks(same.Key))
        select $"'{same.Key.Text}' is repeated";

    /// <summary>Several sets may be compared with one value of the baseline.</summary>
    private static string WithoutRival(string line) => line.Split(", vs ")[0];

    private int InDetailBlocks(Amount amount) => study.DetailBlocks.SelectMany(block => block.Rows)
        .SelectMany(row => AmountsIn(row.Value)).Count(amount.Matches);

    /// <summary>A number without its sign, which a sentence may give in words.</summary>
    /// <param name="Unit">Empty if it has none, or shares that of a neighbour or heading.</param>
    private sealed record Amount(string Text, PrintedNumber Number, string Unit)
    {
        /// <summary>Shares and seconds may be written without a unit.</summary>
        public bool MayBeWrittenAs(Amount input) => Unit switch
        {
            "" => input.Unit is "",
            "%" => input.Unit is "%" || input.Number.Value < 1,
            _ => input.Unit is not "%",
        };

        /// <summary>Whether a table's value is this one, perhaps with more digits.</summary>
        public bool Matches(Amount shown) => Same(Unit, shown.Unit)
            ? Number.Is(shown.Number.Value) && shown.Number.Rounding <= Number.Rounding
            : (Unit is "" || shown.Unit is "") && Number == shown.Number;
    }
}
