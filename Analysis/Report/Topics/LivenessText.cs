using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.Prose;

namespace FlowSim.Analysis.Report;

/// <summary>Whether finalization stalls and the next epoch starts, with late operators or in some phase of the epoch.
/// </summary>
internal static class LivenessText
{
    /// <summary>Whether this is the answer's subject, and some run has its metrics.</summary>
    public static bool Leads(ScenarioResult result) =>
        result.Subject is AnswerSubject.Liveness && LivenessRow.Of(result).Length > 0;

    /// <summary>Whether its sentences tell a finding already.</summary>
    public static bool Tells(ScenarioResult result, Diagnostic finding) => LivenessRow.Of(result).Length > 0
        && (finding.Code is "epoch-fallback" || (finding.Code is RunFindings.Outage && Leads(result)
            && finding.Occurrences.All(one => one.Evidence.Cause is "finalization")));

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
                Details = Epochs(rows),
                Explanations = rows.All(row => row.Finalization is Finalization.Live) ? [] : Stalls(result, rows),
                Provisos = [("operators", Lateness(rows))],
                Tables = [table],
            };
        }

        // A failed epoch comes first, as a first line on finalization alone could sound safe.
        Prose?[] sentences =
        [
            .. Epochs(rows), .. Stalls(result, rows),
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

    private static IEnumerable<Prose> Epochs(LivenessRow[] rows)
    {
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

    /// <summary>A sentence on each series, from its best outcome to its worst. Series that fared alike share one.
    /// </summary>
    private static IEnumerable<Prose> Stalls(ScenarioResult result, LivenessRow[] rows)
    {
        LivenessRow[][] series = [.. rows.GroupBy(row => row.Labels[0].Text, (_, own) => own.ToArray())];
        return series.GroupBy(Outcomes, NameOf).Select(same => result.Sets.Count == 1 || IsUnnamed()
            ? Say($"Finalization {same.Key}.")
            : Say($"Under {Strings.Joined(same, "and")}, finalization {same.Key}."));

        bool IsUnnamed() => series is [_] && result.Sets.All(result.IsInFlowGo);

        string NameOf(LivenessRow[] own) =>
            own[0].Labels[0].Text + (own.Any(row => result.IsInFlowGo(row.Set)) ? "" : ArmLabels.NotInFlowGo);
    }

    private static Prose Outcomes(LivenessRow[] rows)
    {
        Prose[] all = [.. Enum.GetValues<Finalization>().Select(one => Predicate(rows, one)).OfType<Prose>()];
        return all is [var only] ? only : Say($"{Join(", ", all[..^1])}, and {all[^1]}");
    }

    /// <summary>What finalization did in the rows with one outcome; null if there are none.</summary>
    private static Prose? Predicate(LivenessRow[] rows, Finalization outcome)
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
        string where = LivenessCases.Among(some, rows);
        string runs = Among(some, row => row.Runs.Count(run => LivenessRow.FinalizationOf(run) == outcome));
        return outcome switch
        {
            Finalization.LosesQuorum => Say($"lost its quorum for {Longest(stalls)}{runs}{where}"),
            Finalization.Stalls => Say($"stalled for {Longest(stalls)}{runs}{where}"),
            Finalization.NoStallSeen => Say($"showed no stall{where} (compressed runs can miss one)"),
            _ => Say($"never stalled for a minute{where}"),
        };
    }

    /// <summary>The table has only the longest stall of each case, so this gives no range.</summary>
    private static Prose Longest(Bounded[] stalls)
    {
        var longest = Figure.Longest(stalls);
        bool isRange = longest.Bound is not Bound.None && !longest.Plainly.Equals(longest.Alone().Words);
        return isRange ? Say($"{longest.Alone()} in the worst run") : longest.Plainly;
    }

    /// <summary>Counts the affected runs of each row, unless that is all of them.</summary>
    private static string Among(LivenessRow[] rows, Func<LivenessRow, int> affected)
    {
        if (rows.All(row => affected(row) == row.Runs.Length)) return "";
        Prose runs = Notation.WithDecimals(0, "").Range(rows.Min(affected), rows.Max(affected));
        return $" in {runs} of {Strings.Count(rows.Max(row => row.Runs.Length), "run")}"
            + (rows.Length > 1 ? " each" : "");
    }

    private static Prose Under(LivenessRow[] some, LivenessRow[] all, string clause)
    {
        if (LivenessCases.Among(some, all) is not [' ', .. var where]) return $"{MetricFormatter.Capitalized(clause)}.";
        string[] series = [.. all.Select(row => row.Labels[0].Text).Distinct()];
        // After the sentence on the last series, it would seem to be only about that one.
        bool isOfAll = series.Length > 1 && !series.Any(name => where.Contains($"under {name}"))
            && !series.Except(some.Select(row => row.Labels[0].Text)).Any();
        return MetricFormatter.Capitalized($"{where}{(isOfAll ? ", with every set" : "")}, {clause}.");
    }

    private static Prose? Lateness(LivenessRow[] rows)
    {
        static bool HasLateNodes(Measurement run) => run[WindowMetrics.LateNodes.Name] > 0;

        LivenessRow[] late = Array.FindAll(rows, row => row.Runs.Any(HasLateNodes));
        if (late is []) return null;
        Measurement[] runs = [.. late.SelectMany(row => row.Runs).Where(HasLateNodes)];
        return Say($"Late nodes per run{LivenessCases.Among(late, rows)}: {LivenessTable.Nodes(runs)}, with "
            + $"{LivenessTable.Weight(runs)} of the consensus weight.");
    }
}
