using System.Text.Json;
using System.Text.RegularExpressions;
using static FlowSim.Tests.Generated.TextSearch;

namespace FlowSim.Tests.Generated;

/// <summary>Every code in result.json has exactly one row in "What happened", whose cells count its runs and causes.
/// The halts after a study's window have one more.</summary>
internal sealed class ProblemCounts(RenderedStudy study)
{
    private const string Cause = "cause: ", Crashes = " after crashes", Part = "… ";
    private const string Late = "^After the counted period";

    private readonly StudyData data = study.Data;
    private readonly KeyTable table = OfSets(study.Parts.Problems!);

    public static bool IsOutcome(string label) =>
        CodeIn(label) is not "" || label.Says("^(Longest|Median|Planned|Slow|Refused|Lost) ")
        || label.Says("scripts.* failed|rollout of|next epoch");

    public static bool IsSwapped(KeyTable table) => table.Columns.Any(column => IsOutcome(column.Heading));

    public static bool ShowsWorstConditions(KeyTable table) => table.Caption.Says("worst condition");

    /// <summary>The code at the end of a row; empty for none.</summary>
    public static string CodeIn(string label) => Pattern(@"\[([a-z-]+)\]$").Match(label).Groups[1].Value;

    /// <summary>Problems with a row for each finding.</summary>
    public static KeyTable Upright(KeyTable table)
    {
        return !IsSwapped(table) ? table : table with
        {
            Rows = [.. table.Columns.Select(column => new KeyRow(Pattern($"^{Part}").Replace(column.Heading, ""))
                { IsSubRow = column.Heading.Says($"^{Part}") })],
            Columns = [.. table.Rows.Select(row => row.Label is ['+', ..] ? new(row.Group + row.Label) : row)
                .Select((row, i) => new KeyColumn(row.Label, [.. table.Columns.Select(column => column.Cells[i])])
                { Group = row.Group })],
        };
    }

    /// <summary>The table without a control's column, and without the findings that only the control has. No data file
    /// has its runs, so <see cref="ControlPropertyTests"/> checks it.</summary>
    public static KeyTable OfSets(KeyTable table)
    {
        if (table.Columns is not [{ Heading: "as written" } column, _]) return Upright(table);
        int[] rows = [.. Enumerable.Range(0, table.Rows.Count).Where(row =>
            !column.Cells[Enumerable.Range(0, row + 1).Last(above => !table.Rows[above].IsSubRow)].Text.Says("^0 of"))];
        return table with
        {
            Rows = [.. rows.Select(row => table.Rows[row])],
            Columns = [new KeyColumn("", [.. rows.Select(row => column.Cells[row])])],
        };
    }

    /// <summary>The runs that have a code. It is a range only if no file tells how its kinds overlap.</summary>
    public static (int Least, int Most) RunsOf(StudyData data, DataSample sample, string code)
    {
        (int least, int most) = InWholeRuns(data, sample, code);
        return (least - LateRuns(data, sample, code), most - LateRuns(data, sample, code));
    }

    private static int LateRuns(StudyData data, DataSample sample, string code)
    {
        bool isSplit = code is "halt" && data.Result.Number("runs") > 1 && data.Result.At("ruleRollouts") is null;
        return sample.Runs.Count(run => isSplit && run.FindNumber("symptom-halt") > 0 && run.FindNumber("halted") == 0);
    }

    private static (int Least, int Most) InWholeRuns(StudyData data, DataSample sample, string code)
    {
        int[] kinds = [.. sample.Findings[code].Select(RunsIn).DefaultIfEmpty()];
        if (kinds is [var only]) return (only, only);
        int most = Math.Min(kinds.Sum(), sample.Runs.Length);
        if (KnownHarm.Of(code) is not { Columns: [_, ..] columns })
            return (data.IsOfOrderings ? most : kinds.Max(), most);
        int marked = Math.Min(most, sample.RunsWith(columns));
        return (marked, marked);
    }

    /// <summary>The words for a cause in result.json.</summary>
    public static CauseRow CauseOf(JsonElement json) =>
        Enum.GetValues<StallCause>().FirstOrDefault(cause => Same(Strings.NameOf(cause), json.Word("cause"))).Row();

    public IEnumerable<string> Violations() =>
    [
        .. Codes(), .. InDetails(), .. data.Samples.SelectMany(InAllRuns),
        .. table.Rows.Index().Where(row => CodeIn(row.Item.Label) is not "").SelectMany(row => Finding(row.Index)),
    ];

    private static int RunsIn(JsonElement finding) => (int)(finding.Number("evidence.runs") ?? 0);

    /// <summary>A run may have a stall or a drift that a graver finding covers, so those need not be counted.</summary>
    private static IEnumerable<string> InAllRuns(DataSample sample) =>
        from harm in KnownHarm.All
        where harm.Columns is [_, ..] && sample.Findings.Contains(harm.Code)
        let kinds = sample.Findings[harm.Code].Select(RunsIn)
        let marked = sample.RunsWith(harm.Columns)
        where kinds.Max() > marked || (kinds.Sum() < marked && harm.Code is not ("outage" or "off-schedule"))
        select $"all-runs.csv has {harm.Code} in other runs than result.json: {sample.Scope}";

    /// <summary>The details' line on a harm has the runs of its sample, and the length of each kind of stall.</summary>
    private IEnumerable<string> InDetails()
    {
        Regex counts = Pattern(@"(?<what>[^;]*?) in (?<runs>\d+) of \d+ runs?(?<where>[^(;]*)");
        string text = study.Details.Replace("\n  ", " ");
        foreach (string line in text.Split('\n')
            .Where(candidate => candidate.Says("^(Warning|Note): ") && !data.IsOfOrderings))
        {
            string code = CodeIn(line);
            if (KnownHarm.Of(code)?.Columns is not [_, ..]) continue;
            foreach (Match count in counts.Matches(line))
            {
                if (!data.NamedBy(count.Groups["where"].Value).Any(sample => IsTrue(count, code, sample)))
                    yield return $"wrong in the details: {line}";
            }
        }
    }

    private bool IsTrue(Match count, string code, DataSample sample)
    {
        JsonElement[] alike = [.. sample.Findings[code].Where(json => RunsIn(json) == count.Whole("runs"))];
        if (code is not "outage")
            return alike is [_, ..] || InWholeRuns(data, sample, code).Least == count.Whole("runs");
        return alike.Any(json => PrintedNumber.In(count.Groups["what"].Value)[^1].Is(json.Number("evidence.value")));
    }

    private IEnumerable<string> Codes()
    {
        JsonElement[] findings = data.Result.Items("findings");
        var isLate = table.Rows.Where(row => !row.IsSubRow).Select(row => row.Label).Concat(table.Sentences)
            .Where(label => CodeIn(label) is not "").ToLookup(label => label.Says(Late), CodeIn);
        if (data.Samples.Any(sample => LateRuns(data, sample, "halt") > 0) && !isLate.Contains(true))
            yield return "no row for the halts after the window";
        string[] counted = [.. isLate[false]];
        string[] shown = [.. isLate[true].Except(counted).Concat(counted).Order(StringComparer.Ordinal)];
        SortedSet<string> found = new(findings.Select(finding => finding.Text("code")!), StringComparer.Ordinal);
        if (!shown.SequenceEqual(found))
            yield return $"the rows are {string.Join(' ', shown)} instead of {string.Join(' ', found)}";
        // The stages' rows have the stalls.
        foreach (string sentence in table.Sentences.Where(text =>
            KnownHarm.Of(CodeIn(text))?.Columns is [_, ..] && !CodeIn(text).Says("outage")))
            yield return $"no cells for: {sentence}";
        foreach (string code in findings.Where(finding => finding.Text("status") is not "ok")
            .Select(finding => finding.Text("code")!))
        {
            if (!table.Notes.Any(note => note.Says("fails") && note.Names(code)))
                yield return $"no note says that {code} fails the scenario";
        }
    }

    private IEnumerable<string> Finding(int row)
    {
        string code = CodeIn(table.Rows[row].Label);
        int[] parts =
            [.. Enumerable.Range(row + 1, table.Rows.Skip(row + 1).TakeWhile(keyRow => keyRow.IsSubRow).Count())
            .Where(part => !table.Rows[part].Label.Says("in the worst run$|^off its|^load,"))];
        HashSet<DataSample> unshown = [.. data.Samples.Where(sample => sample.Findings.Contains(code))];
        List<string> violations = [];
        if (KnownHarm.Of(code) is { } harm && !table.Rows[row].Label.Split('[')[0].Says(harm.Words))
            violations.Add($"the words do not tell the code: {table.Rows[row].Label}");
        foreach (KeyColumn column in table.Columns)
        {
            DataSample[] named = data.NamedBy(column.Group, column.Heading, table.Caption);
            unshown.ExceptWith(named);
            if (named.Length > 1 && !ShowsWorstConditions(table)) violations.Add($"'{column.Heading}' is ambiguous");
            DataSample worst = named.MaxBy(sample => RunsOf(data, sample, code).Least)!;
            violations.AddRange(Cells(column, row, parts, worst).Select(text => $"{text} in {worst.Scope}"));
        }

        return violations.Concat(unshown.Select(sample => $"no column for {code} in {sample.Scope}"));
    }

    private IEnumerable<string> Cells(KeyColumn column, int row, int[] parts, DataSample sample)
    {
        string code = CodeIn(table.Rows[row].Label);
        JsonElement[] findings = [.. sample.Findings[code]];
        if (column.Cells[row].Text is "unknown" && findings is []) yield break;
        (int runs, int total) = Read(row);
        (int late, bool isLate) = (LateRuns(data, sample, code), table.Rows[row].Label.Says(Late));
        (int least, int most) = isLate ? (late, late) : RunsOf(data, sample, code);
        if (runs < least || runs > most) yield return $"wrong count {column.Cells[row].Text} of {code}";
        double? expected = data.IsOfOrderings
            ? sample.Runs.Length : findings.Max(finding => finding.Number("evidence.ofRuns"));
        if (total != (expected ?? total)) yield return $"wrong total of {code}";

        // result.json has the kinds and causes only of whole runs.
        if (isLate || late > 0) yield break;

        ILookup<bool, int> isCause = parts.ToLookup(part => table.Rows[part].Label.Says($"^{Cause}"));
        foreach (int part in isCause[false].Where(part => Read(part).Runs > findings.Sum(RunsIn)))
            yield return $"wrong count of '{table.Rows[part].Label}'";

        // result.json does not tell whether a cause followed crashes.
        var causes = findings.SelectMany(finding => finding.Items("causes")).ToLookup(
            json => Pattern("^cause ").Replace(CauseOf(json).Name, ""), json => (int)json.Number("runs")!);
        foreach (int part in isCause[true])
        {
            string name = table.Rows[part].Label[Cause.Length..];
            int[] own = [.. causes[Pattern(Crashes).Replace(name, "")].DefaultIfEmpty()];
            if (Read(part).Runs > Math.Min(own.Sum(), runs) || (Read(part).Runs < own.Max() && !name.Says(Crashes)))
                yield return $"wrong count of the cause '{name}'";
        }

        int mostFrequent = causes.SelectMany(cause => cause).DefaultIfEmpty().Max();
        if (code.Says("halt|outage") && isCause[true].Sum(part => Read(part).Runs) < mostFrequent)
            yield return $"{code} lacks its most frequent cause";

        (int Runs, int Total) Read(int at)
        {
            Match cell = Pattern(@"^≥?(?<n>\d+) of (?<m>\d+)$").Match(column.Cells[at].Text switch
            {
                "yes" => "1 of 1",
                var text => text,
            });
            return (cell.Whole("n"), cell.Whole("m"));
        }
    }
}
