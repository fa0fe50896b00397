using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.Prose;

namespace FlowSim.Analysis.Report;

/// <summary>Whether finalization stalls and the next epoch starts, with late operators or in some phase of the epoch.
/// </summary>
internal static class LivenessText
{
    /// <summary>Sets that need more groups than this to describe are only counted.</summary>
    private const int MostGroups = 3;

    /// <summary>Whether this is the answer's subject, and some run has its metrics.</summary>
    public static bool Leads(ScenarioResult result) =>
        result.Subject is AnswerSubject.Liveness && LivenessRow.Of(result).Length > 0;

    /// <summary>Whether its sentences tell a finding already.</summary>
    public static bool Tells(ScenarioResult result, Diagnostic finding) => LivenessRow.Of(result).Length > 0
        && (finding.Code, finding.Occurrences.All(one => one.Evidence.Cause is "finalization"))
            is ("epoch-fallback", _) or (RunFindings.Outage, true);

    /// <summary>The outcome of each set; null unless the runs have these metrics.</summary>
    public static Claims? Of(ScenarioResult result)
    {
        if (LivenessRow.Of(result) is not [_, ..] rows) return null;
        SummaryTable table = new LivenessTable(result, rows).Table;
        if (!Leads(result))
        {
            return new Claims(Topic.Liveness)
            {
                MayLead = false,
                Details = [.. Problems(rows), Sentence(rows, Finalization.NoStallSeen), Lateness(rows)],
                Tables = [table],
            };
        }

        Prose?[] sentences =
        [
            .. Problems(rows), Sentence(rows, Finalization.NoStallSeen), Sentence(rows, Finalization.Live),
            rows.Any(row => row.HasSwitchover) && rows.All(row => row.Missed == 0)
                ? "The next epoch started in every run."
                : null,
        ];
        return new Claims(Topic.Liveness)
        {
            Conclusion = Prose.Join(" ", sentences.OfType<Prose>()),
            Favoured = [.. rows.Where(row => !row.Fails).Select(row => row.Set)],
            Tables = [table],
            Key = table,
            Caveats = rows.Any(row => !row.Fails) ? [ContrastText.Evidence(null, result.Seeds)] : [],
        };
    }

    private static IEnumerable<Prose?> Problems(LivenessRow[] rows)
    {
        yield return Sentence(rows, Finalization.LosesQuorum);
        yield return Sentence(rows, Finalization.Stalls);
        const string Fallback = "the network entered epoch fallback mode (EFM)";
        if (rows.Where(row => row.Missed > 0).ToArray() is [_, ..] missed)
        {
            bool isFallback = rows.All(row => row.Missed == row.Fallbacks);
            yield return Under(missed, rows, (isFallback ? $"{Fallback} and " : "") + "the next epoch did not start"
                + Among(missed, row => row.Missed)
                + (rows.Any(row => row.HasSwitchover && row.Missed == 0) ? "; otherwise it started" : ""));
            if (isFallback) yield break;
        }

        if (rows.Where(row => row.Fallbacks > 0).ToArray() is [_, ..] fallen)
            yield return Under(fallen, rows, Fallback + Among(fallen, row => row.Fallbacks));
    }

    /// <summary>The sentence on the rows with one outcome; null if there are none.</summary>
    private static Prose? Sentence(LivenessRow[] rows, Finalization outcome)
    {
        // A stall that compression may hide in one phase is told with the stalls of the other phases.
        HashSet<string> stalling =
            [.. rows.Where(row => row.Finalization is Finalization.Stalls).Select(row => row.Case)];
        LivenessRow[] some = Array.FindAll(rows, row => outcome ==
            (row.Finalization is Finalization.NoStallSeen && stalling.Contains(row.Case)
                ? Finalization.Stalls
                : row.Finalization));
        if (some is []) return null;
        Bounded[] stalls = [.. some.SelectMany(row => row.Runs)
            .Where(run => LivenessRow.FinalizationOf(run) == outcome).Select(LivenessRow.StallOf)];
        return Under(some, rows, outcome switch
        {
            Finalization.LosesQuorum => Say($"finalization lost its quorum {Longest()}"),
            Finalization.Stalls => Say($"finalization stalled {Longest()}"),
            Finalization.NoStallSeen => "no stall was seen, but compressed runs can miss one",
            _ => "finalization never stalled for a minute",
        });

        Prose Longest() => Say($"for {Figure.Longest(stalls).Plainly}")
            + Among(some, row => row.Runs.Count(run => LivenessRow.FinalizationOf(run) == outcome));
    }

    /// <summary>Counts the affected runs of each row, unless that is all of them.</summary>
    private static string Among(LivenessRow[] rows, Func<LivenessRow, int> affected)
    {
        if (rows.All(row => affected(row) == row.Runs.Length)) return "";
        Prose runs = Notation.WithDecimals(0, "").Range(rows.Min(affected), rows.Max(affected));
        return $" in {runs} of {Strings.Count(rows.Max(row => row.Runs.Length), "run")}"
            + (rows.Length > 1 ? " each" : "");
    }

    /// <summary>A sentence that opens with its rows, named by the fewest labels that no other row has.</summary>
    private static Prose Under(LivenessRow[] some, LivenessRow[] all, Prose clause)
    {
        if (some.Length == all.Length) return $"{Digits.Capitalized(clause)}.";
        int[] columns = [.. Enumerable.Range(0, all.Min(row => row.Labels.Length))];
        List<string> groups = [];
        for (LivenessRow[] left = some; left.Length > 0 && groups.Count <= MostGroups;)
        {
            LivenessRow first = left[0];
            int[] kept = columns;
            foreach (int column in columns)
            {
                int[] fewer = [.. kept.Where(other => other != column)];
                if (all.Where(row => row.Matches(first, fewer)).All(some.Contains)) kept = fewer;
            }

            groups.Add(string.Join(" and ", kept.Select(i => $"{first.Labels[i].Name} {first.Labels[i].Text}".Trim())));
            left = [.. left.Where(row => !row.Matches(first, kept))];
        }

        return groups.Count > MostGroups ? Say($"In {some.Length} of {all.Length} cases, {clause}.")
            : Say($"With {string.Join(", or with ", groups)}, {clause}.");
    }

    private static Prose? Lateness(LivenessRow[] rows) => rows.SelectMany(row => row.Runs)
        .Where(run => run[WindowMetrics.LateNodes.Name] > 0).ToArray() is [_, ..] runs
        ? Say($"Late nodes per run: {LivenessTable.Nodes(runs)}, with {LivenessTable.Weight(runs)} of the "
            + $"consensus weight.")
        : null;
}
