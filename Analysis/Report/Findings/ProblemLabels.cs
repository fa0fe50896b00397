using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Prose;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Says in a clause what some occurrences of a finding have in common, with the largest size.</summary>
internal static class ProblemLabels
{
    public static Prose Of(ScenarioResult result, Diagnostic finding, Occurrence[] some)
    {
        if (Sized(finding.Code, some) is { } sized) return MetricFormatter.Capitalized(sized);
        string label = ByKind(finding.Code, some) is [{ Key: { } only }] ? only : finding.Rule.Label!;
        if (finding.Code is "crash-loop") label += CrashText.OnlyReason(some.SelectMany(one => one.Runs));

        // With several sets or conditions, the details have each one's size. A halt that ended keeps its length.
        bool hasDetail = some is [{ Detail: not null, Label: null, IsTrendOnly: false }]
            && (result.Samples.Count == 1 || finding.Code is "halt")
            && finding is { Severity: not FindingSeverity.Error, Code: not "early-end" };
        return label + (hasDetail ? Say($" ({some[0].Detail})") : "");
    }

    /// <summary>The same, but without a size that Problems lacks, which lists only the largest of each kind.</summary>
    public static Prose AsListed(ScenarioResult result, Diagnostic finding, Occurrence[] some)
    {
        Prose label = Of(result, finding, some);
        IEnumerable<string> listed = ProblemRows.Of(result, finding).SelectMany(row => NumbersIn(row.Label));
        if (!NumbersIn(label.Text).Except(listed).Any()) return label;
        return MetricFormatter.Capitalized(finding.Code switch
        {
            "outage" => $"{StalledStages(some)} stalled",
            "unsealed-transactions" => $"transactions {UnsealedText.Predicate(some.SelectMany(one => one.Runs))}",
            _ => finding.Rule.Label!,
        });

        static IEnumerable<string> NumbersIn(string text) => text.Split(' ').Where(word => word.Any(char.IsAsciiDigit));
    }

    public static bool IsOfOneRun(ScenarioResult result) =>
        result is { Runs: 1, Samples.Count: <= 1, Conditions.Count: 1 };

    /// <summary>Adds when a problem began in the only run, if that is known.</summary>
    public static Prose WithOnset(Prose label, IEnumerable<Occurrence> some)
    {
        if (some.Min(one => one.Evidence.FirstSeconds) is not { } onset) return label;
        string word = label.Text.EndsWith("halted", StringComparison.Ordinal) ? " at" : ", from";
        return $"{label}{word} {Notation.ForTime(onset).Text(onset)}";
    }

    /// <summary>Splits a finding into the kinds that a reader must tell apart.</summary>
    public static IGrouping<string?, Occurrence>[] ByKind(string code, IEnumerable<Occurrence> all) =>
        [.. all.GroupBy(one => code switch
        {
            "halt" => HaltEnding(one),
            "outage" or "collection-outage" or "rule-clamped" => one.Evidence.Cause,
            "off-schedule" => one.Evidence.Cause + one.Evidence.Metric,
            "overload" => one.Overload?.Stage.ToString(),
            "early-end" => UnfinishedFindings.LeadOf(one),
            "plan-deviation" => UpgradeFindings.Deviation(one).What,
            _ => one.Label,
        })];

    /// <summary>What follows from a finding, or what to do about it.</summary>
    public static IEnumerable<string> Remarks(Diagnostic finding) => finding.Code switch
    {
        _ when finding.IsLate => ["No rate counts what happened after the counted period."],
        "halt" => HaltRemarks(finding.Occurrences),
        "limit" when finding.Occurrences.DistinctBy(one => one.Scope).Count() == 1 =>
            [finding.Text],
        "early-end" => ByKind(finding.Code, finding.Occurrences).SelectMany(Remedies),
        "outside-window" => ["To count all divergences, write a longer 'divergence-window', or a study's 'observe'."],
        "procedure-overrun" => ["Rates can miss what happened after the procedure's time; write a longer 'within'."],
        "wrong-rules" => ["Only chance kept the nodes with the wrong rules from diverging."],
        UplinkFindings.Code => [UplinkFindings.Consequence],
        LossFindings.Code => [LossFindings.Gate],
        BeaconKeyFindings.Code => ["With flow-go's default flags, a node without a beacon key cannot restart."],
        _ => [],
    };

    private static IEnumerable<string> HaltRemarks(IReadOnlyList<Occurrence> all)
    {
        if (all.Any(one => one.Evidence.OfRuns > 1)) yield return "A halt can hide later problems.";
        if (all.Select(one => one.Proviso).Distinct().ToArray() is [{ } shared])
            yield return $"{MetricFormatter.Capitalized(shared)}.";
    }

    private static IEnumerable<string> Remedies(IGrouping<string?, Occurrence> same) =>
        UnfinishedFindings.Advice([.. same]) is { } advice ? [$"Some nodes were not back at the end; {advice}."]
        : same.DistinctBy(one => one.Evidence.Cause)
            .Select(one => $"{same.Key}: {one.Detail}.");

    private static string? HaltEnding(Occurrence one) => one.Evidence.Cause switch
    {
        "finalization-may-resume" => "Finalization stalled until the end",
        "resumed" => "The chain stalled beyond the observed period",
        "recovered" => "The chain halted until repaired",
        _ => null,
    };

    private static Prose? Sized(string code, Occurrence[] some) => code switch
    {
        "halt" when some.Any(one => HaltEnding(one) is not null) => null,
        "halt" => Stages(some, cause => cause is "sealing" ? cause : "finalization") + " halted",
        "outage" => StalledStages(some) + Stalled(some),
        "collection-outage" => "collection" + Stalled(some)
            + (some.All(one => one.Evidence.Cause is "to-the-end") ? " (still at the end of a run)" : ""),
        "unsealed-transactions" =>
            Say($"{Largest(some)} of transactions {UnsealedText.Predicate(some.SelectMany(one => one.Runs))}"),
        LossFindings.Code => LossText.Clause(some.SelectMany(one => one.Runs)),
        UplinkFindings.Code => UplinkFindings.Sized(some),
        DropFindings.Code => Say($"{Largest(some)} of transactions {DropFindings.Predicate}"),
        "off-schedule" when some.All(one => one.Size is not null) =>
            Say($"the epoch ran {Figure.Largest(some.Select(one => one.Size!))} {Stages(some, side => side)}"),
        "off-schedule" when some.Any(one => one.Evidence.Value is null || one.Size is not null) =>
            "the epoch ran off schedule",
        "off-schedule" =>
            Say($"the epoch ran at a mean rate that ends it {Largest(some)} {Stages(some, side => side)}"),
        "rule-clamped" => Say($"your {Stages(some, rule => rule)} rule was clamped in {Largest(some)} of its calls"),
        "overload" when some.All(one => one.Overload is not null) =>
            OverloadText.Clause(some.Select(one => one.Overload!))
            + (some.Select(one => OverloadText.Capacity(one.Overload!)).Distinct().ToArray() is [var only]
                ? Say($" (capacity {only})") : ""),
        _ => null,
    };

    private static string StalledStages(Occurrence[] some) => Stages(some, cause => cause.Split('-')[0]);

    private static string Stages(Occurrence[] some, Func<string, string> ofCause) => Joined(
        some.Select(one => ofCause(one.Evidence.Cause!)).Distinct().Order(StringComparer.Ordinal),
        some.GroupBy(one => ofCause(one.Evidence.Cause!)).All(same => Runs(same) == Runs(some))
            ? "and" : "or");

    private static int Runs(IEnumerable<Occurrence> some) => some.SelectMany(one => one.Affected).Distinct().Count();

    private static Prose Stalled(Occurrence[] some)
    {
        bool isOpen = some.All(one => one.Evidence.Cause!.EndsWith(HaltFindings.Open, StringComparison.Ordinal));
        return $" stalled {(isOpen ? "until the end, " : "")}for {Figure.Largest(some.Select(one => one.Size!))}";
    }

    /// <summary>The largest share. That of one run, or the pooled drift of one set, is exact.</summary>
    private static Prose Largest(Occurrence[] some) =>
        (some is [{ Evidence: { Runs: 1 } or { Metric: not null } }] ? "" : "up to ")
        + MetricFormatter.Percent(some.Max(one => Math.Abs(one.Evidence.Value!.Value)));
}
