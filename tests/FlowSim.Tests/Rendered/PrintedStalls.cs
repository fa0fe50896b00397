using System.Text.Json;
using System.Text.RegularExpressions;
using static FlowSim.Tests.Generated.PrintedNumber;
using static FlowSim.Tests.Generated.TextSearch;

namespace FlowSim.Tests.Generated;

/// <summary>Compares the start, length and cause that a format gives a stall with the list in result.json.</summary>
internal sealed class PrintedStalls(RenderedStudy study)
{
    public const string Start = "start", Length = "length", Cause = "cause";

    public const string Halts = @"\bhalt(ed|s)\b|(finalization|sealing) stopped|chain stalled|stalled until the end";

    private const string Subject = @"(?:^|^At [^a-z]+[sh]: |^With .*, )"
        + "(?:finalization or sealing|the chain|the network|(?<stage>finalization|execution|sealing|collection)) "
        + "(?:stalled|halted|stopped|stops|paused|lost its quorum)";

    /// <summary>The list has the stalls of collection only from a minute on.</summary>
    private const string Unlisted = @"collection (stops|stalled) for (at least )?[1-5]?\d s";

    private const string Times = $@"\bat (?:(?<first>{Numeric}) to )?(?<last>{Numeric})(?<unit>{Time})";

    private const string Lengths = "(?<bound>up to |at least )?"
        + $"(?:(?<shortest>{Numeric})(?<small>{Time}) to )?(?<longest>{Numeric})(?<unit>{Time})(?<bound> or more)?";

    public IEnumerable<CheckedStatement> Check() =>
    [
        .. study.Formats.SelectMany(shown => InText(shown, StallsOf)), .. study.Stories.SelectMany(InStory),
        .. study.Result.Items("problems").Where(one => one.Text("kind")!.Says("halt|stall")).SelectMany(InProblem),
        .. study.Samples.SelectMany(InAllRuns),
    ];

    private static IEnumerable<ListedStall> Listed(DataSample sample) =>
        sample.Stalls.Select(stall => new ListedStall(sample, stall));

    private static IEnumerable<CheckedStatement> InText(ShownText shown, Func<string, IEnumerable<ListedStall>> scope)
    {
        foreach (string sentence in shown.Sentences.Where(one => one.Says(Subject) && !one.Says(Unlisted)))
        {
            List<ListedStall> told = [];
            foreach (string clause in Regex.Split(sentence, @"; (?=\w+ stalled)"))
            {
                string stage = Pattern(Subject).Match(clause).Groups["stage"].Value;
                ListedStall[] stalls = [.. scope(clause).Where(one => stage is "" || Same(one.Stage, stage))];
                foreach (Match time in Pattern(Times).Matches(clause))
                    yield return new(shown.Format, Start, sentence, HasStarts(time, stalls));
                foreach (bool holds in LengthsIn(clause, stalls, scope))
                    yield return new(shown.Format, Length, sentence, holds);
                told.AddRange(stalls.Where(one => BeginsAsTold(one, clause)));
            }

            if (sentence.Says("cause")) yield return new(shown.Format, Cause, sentence, HasCauses(sentence, told));
        }
    }

    /// <summary>Whether each length holds: that of all counted runs, of a single run, and of each set's runs.</summary>
    private static IEnumerable<bool> LengthsIn(
        string clause, ListedStall[] stalls, Func<string, IEnumerable<ListedStall>> scope)
    {
        MatchCollection counts = Pattern(PrintedCounts.Runs).Matches(clause);
        if (Pattern($@"(?<!\([^)]*)for {Lengths}").Match(clause) is { Success: true } ofAll)
            yield return HasLengths(ofAll, counts.Sum(count => count.Whole("n")), stalls);
        foreach (Match ofOne in Pattern($@"(itself after |\((\S+: )?for ){Lengths}").Matches(clause))
            yield return HasLengths(ofOne, 1, stalls);
        foreach (Match count in counts)
        {
            Match own = Pattern($@"\G \((for )?{Lengths}").Match(clause, count.Index + count.Length);
            if (own.Success) yield return HasLengths(own, count.Whole("n"), [.. stalls.Intersect(scope(count.Value))]);
        }
    }

    private static PrintedNumber[] StartsIn(Match time) =>
        [.. new[] { "first", "last" }.Select(end => Of(time.Groups[end], time.Groups["unit"])).OfType<PrintedNumber>()];

    private static bool HasStarts(Match time, ListedStall[] stalls) =>
        StartsIn(time).All(start => stalls.Any(one => start.Is(one.Begins)));

    private static bool BeginsAsTold(ListedStall stall, string clause)
    {
        PrintedNumber[] starts = [.. Pattern(Times).Matches(clause).SelectMany(StartsIn)];
        return starts is [] || (stall.Begins >= starts[0].Least && stall.Begins <= starts[^1].Most);
    }

    /// <summary>Whether a stall has each printed length, and as many runs as are counted have a stall in that range.
    /// </summary>
    private static bool HasLengths(Match length, int runs, ListedStall[] stalls)
    {
        PrintedNumber longest = Of(length.Groups["longest"], length.Groups["unit"])!.Value;
        PrintedNumber shortest = Of(length.Groups["shortest"], length.Groups["small"]) ?? longest;
        if (!stalls.Any(one => longest.Is(one.Seconds)) || !stalls.Any(one => shortest.Is(one.Seconds))) return false;

        string bound = length.Groups["bound"].Value.Trim();
        return stalls.Where(Fits).DistinctBy(one => (one.Sample, one.Seed)).Count() >= Math.Max(1, runs);

        bool Fits(ListedStall stall) => bound switch
        {
            "" => longest.Is(stall.Seconds) && stall.IsExact,
            "up to" => stall.Seconds <= longest.Most && stall.IsExact,
            _ => stall.Seconds >= shortest.Least,
        };
    }

    private static bool HasCauses(string sentence, List<ListedStall> stalls)
    {
        if (Pattern(", because (?:a bug crashed nodes and )?(.*)").Match(sentence) is { Success: true } reason)
            return stalls.Any(one => Same(Opening(one.Why.Reason ?? ""), Opening(reason.Groups[1].Value)));
        Match found = Pattern(@"Causes?: (?<names>.*)\.|(?<names>cause not identified)").Match(sentence);
        return Regex.Split(found.Groups["names"].Value, @" \(\d+ runs?\)(?:, )?").Where(name => name.Length > 0)
            .All(name => stalls.Any(one => Same(one.Why.Name, name) || Same($"{one.Why.Name} after crashes", name)));

        // A reason goes on with its block, chunk or timeout.
        static string Opening(string words) => Regex.Match(words, @"^[^\d.]*").Value;
    }

    /// <summary>The metric of the longest stall is the length of a listed one, or bounds a compressed halt.
    /// </summary>
    private static IEnumerable<CheckedStatement> InAllRuns(DataSample sample) =>
        from run in sample.Runs
        let longest = run.FindNumber("finalization-stall")
        where longest > 0
        let own = Listed(sample).Where(one => Same(one.Seed, run["seed"]) && one.Stage is "finalization")
        select new CheckedStatement(AllRunsCsv.File, Length, $"{sample.Set}, seed {run["seed"]}",
            own.Any(one => new PrintedNumber(one.Seconds, 0.001).Is(longest)
                || (one.Json.Text("ending") is "open" && run.FindNumber("time-compression") > 1
                    && one.Seconds > longest)));

    private IEnumerable<ListedStall> StallsOf(string clause) => Pattern(PrintedCounts.Runs).Matches(clause)
        .DefaultIfEmpty(Match.Empty)
        .Select(count => clause.Says(@"\d more") ? "" : PrintedCounts.ScopeOf(clause, count))
        .SelectMany(words => study.NamedBy(words)).Distinct().SelectMany(Listed);

    private IEnumerable<ListedStall> StallsOf(string? set, string? condition) => study.Samples
        .Where(one => (one.Set, one.Condition) == (set ?? one.Set, condition ?? "calm")).SelectMany(Listed);

    private IEnumerable<CheckedStatement> InStory(JsonElement run)
    {
        string? condition = run.At("scenario")?.GetString()!.Split('@').ElementAtOrDefault(1);
        ListedStall[] own = [.. StallsOf(run.Text("set"), condition).Where(one => Same(one.Seed, $"{run.At("seed")}"))];
        return InText(ShownText.OfStory(run.At("played")!.Value), _ => own);
    }

    private IEnumerable<CheckedStatement> InProblem(JsonElement problem) =>
        from member in (string[])["firstSeconds", "lastSeconds"]
        let start = problem.Number(member)
        where start is not null
        let stalls = StallsOf(problem.Text("set"), problem.Text("condition"))
        select new CheckedStatement("JSON", Start, Regex.Replace(problem.ToString(), @"\s+", " "),
            stalls.Any(one => new PrintedNumber(start.Value, 0.001).Is(one.Begins)));

    private sealed record ListedStall(DataSample Sample, JsonElement Json)
    {
        public string Seed => $"{Json.At("seed")}";

        public string? Stage => Json.Text("stage");

        public double? Begins => Json.Number("startSeconds");

        public double Seconds => Json.Number("seconds")!.Value;

        public bool IsExact => Json.Text("bound") is "none";

        public CauseRow Why => Enum.GetValues<StallCause>()
            .FirstOrDefault(cause => Same(Strings.NameOf(cause), Json.At("cause")?.GetString())).Row();
    }
}
