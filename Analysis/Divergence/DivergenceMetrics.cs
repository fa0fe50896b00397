using System.ComponentModel;
using System.Reflection;
using System.Text.Json;
using FlowSim.Analysis.Measures;
using static FlowSim.Analysis.Measures.Criterion;
using static FlowSim.Analysis.Measures.MarginReasons;

namespace FlowSim.Analysis.Divergence;

/// <summary>What rates of divergence are of.</summary>
/// <param name="Processed">Blocks executed and chunks judged.</param>
/// <param name="Upgrades">Changes of the specified behaviour that became final.</param>
/// <param name="NodeHours">Hours that processes were up.</param>
public readonly record struct Denominators(long Processed, int Upgrades, double NodeHours);

/// <summary>The metrics of upgrades; all count the whole run.</summary>
public static class DivergenceMetrics
{
    private const string NormalGap = "gaps of up to 10 s count as normal";

    public static readonly MetricDefinition DivergedNodes = new("diverged-nodes", "nodes",
        "Distinct nodes of any role whose state or result turned wrong at any time of the run. A node counts once, "
        + "however often it restarts.",
        NoneIsBest, Unfinished.Nothing, 2)
    { IsOccasional = true, Headline = "diverged nodes" };

    public static readonly MetricDefinition Restarts = new("restarts", "starts",
        "Starts of a process on a node that had run before.",
        HowOften, Unfinished.Nothing, 2)
    { IsOccasional = true, Label = "restarts" };

    public static readonly MetricDefinition RejoinStarts = new("rejoins", "starts",
        "Starts of a process that has to catch up: restarts ten heights or more behind the newest final block, and new "
        + "nodes that begin with a snapshot.",
        HowOften, Unfinished.Nothing, 2)
    { IsOccasional = true, Label = "rejoins" };

    public static readonly MetricDefinition Processed = new("blocks-processed", "blocks",
        "Blocks executed and chunks verified, each counted once per node that did it.",
        HowOften, Unfinished.Nothing, 0)
    { IsOccasional = true, Label = "blocks and chunks processed" };

    public static readonly MetricDefinition Upgrades = new("upgrades-passed", "upgrades",
        "Changes of the specified execution rules that took effect: a final block is beyond them. After a spork the "
        + "network must have finalized one itself.",
        HowOften, Unfinished.Nothing, 2)
    { IsOccasional = true, Label = "activated upgrades" };

    public static readonly MetricDefinition NodeHours = new("node-hours", "h",
        "Time that processes were up, summed over all nodes.",
        HowOften, Unfinished.UpToTheEnd, 2)
    { IsOccasional = true, Label = "total node uptime" };

    public static readonly MetricDefinition Exposed = new("exposed-restarts", "starts",
        "Starts of a process that executed or verified a block with other rules than those specified for it, whether "
        + "or not the result was wrong. First starts count as well.",
        NoneIsBest, Unfinished.Nothing, 2)
    { IsOccasional = true, Label = "starts with a version mismatch" };

    public static readonly MetricDefinition Manifest = new("manifest-restarts", "starts",
        "Starts of a process that came to a wrong result: the node had another state than the specified rules give, or "
        + "gave a wrong verdict on a chunk. It does not matter whether the process made the state wrong or began with "
        + "it. First starts count as well.",
        NoneIsBest, Unfinished.Nothing, 2)
    { IsOccasional = true, Label = "starts with incorrect results" };

    public static readonly MetricDefinition Undetected = new("undetected", "starts",
        "Starts of a process that came to a wrong result, as manifest-restarts counts them, which no node noticed "
        + "before the run ended.",
        NoneIsBest, Unfinished.Failed, 2)
    { IsOccasional = true, Label = "starts with undetected incorrect results" };

    public static readonly MetricDefinition NotBack = new("executors-not-back", "nodes",
        "Execution nodes that were not at work at the end of the run: down, without a block executed since their last "
        + "start, still ten heights or more behind the others after a restart, or up with a wrong state that their own "
        + "check had ended them over. Those that never started count as well.",
        NoneIsBest, Unfinished.Nothing, 2)
    { IsOccasional = true, IsTrouble = true, Headline = "unrecovered execution nodes" };

    public static readonly MetricDefinition FinalityLost = new("finality-lost", "s",
        "Time in which no node finalized a new block, less the first 10 s of each gap.",
        Absolute(Good.Lower, 10, NormalGap), Unfinished.UpToTheEnd, 1)
    { IsOccasional = true, IsTrouble = true, Label = "finalization downtime" };

    public static readonly MetricDefinition SealingLost = new("sealing-lost", "s",
        "Time in which no new seal became final at any node, less the first 10 s of each gap.",
        Absolute(Good.Lower, 10, NormalGap), Unfinished.UpToTheEnd, 1)
    { IsOccasional = true, IsTrouble = true, Label = "sealing downtime" };

    public static readonly MetricDefinition ExecutionLost = new("execution-lost", "s",
        "Time in which no new height was executed by a second execution node, less the first 10 s of each gap. "
        + "Sealing needs two of them.",
        Absolute(Good.Lower, 10, NormalGap), Unfinished.UpToTheEnd, 1)
    { IsOccasional = true, IsTrouble = true, Headline = "execution downtime" };

    public static readonly MetricDefinition FinalityNormalAfter = new("finality-normal-after", "s",
        "Time that finality took until it was back to normal, from when it fell out of it: ten blocks take at most "
        + "10 s longer than usual. Several such times are added up.",
        Absolute(Good.Lower, 10, NormalGap), Unfinished.UpToTheEnd, 1)
    { IsOccasional = true, IsTrouble = true, Label = "finalization recovery time" };

    public static readonly MetricDefinition ExecutionNormalAfter = new("execution-normal-after", "s",
        "Time that execution took until it was back to normal, from when it fell out of it: a second execution node "
        + "has executed each final block at most 10 s later than usual. To move again is not enough, it must have "
        + "caught up. Several such times are added up.",
        Absolute(Good.Lower, 10, NormalGap), Unfinished.UpToTheEnd, 1)
    { IsOccasional = true, IsTrouble = true, Label = "execution recovery time" };

    public static readonly MetricDefinition SealingNormalAfter = new("sealing-normal-after", "s",
        "Time that sealing took until it was back to normal, from when it fell out of it: each final block is sealed "
        + "at most 10 s later than usual. To move again is not enough, it must have caught up. Several such times are "
        + "added up.",
        Absolute(Good.Lower, 10, NormalGap), Unfinished.UpToTheEnd, 1)
    { IsOccasional = true, IsTrouble = true, Label = "sealing recovery time" };

    public static readonly MetricDefinition NormalAfter = new("normal-after", "s",
        "Time that the network took until finality, execution and sealing were all back to normal, from when the first "
        + "of them fell out of it. Several such times are added up.",
        Absolute(Good.Lower, 10, NormalGap), Unfinished.UpToTheEnd, 1)
    { IsOccasional = true, IsTrouble = true, Headline = "network recovery time" };

    public static readonly MetricDefinition ScriptsRefused = new("scripts-refused", "scripts",
        "Scripts of clients that no node could answer.",
        NoneIsBest, Unfinished.Nothing, 2)
    { IsOccasional = true, Label = "unanswered scripts" };

    public static readonly MetricDefinition ScriptsWrong = new("scripts-wrong", "scripts",
        "Scripts of clients that were answered from another state than the specified rules give.",
        NoneIsBest, Unfinished.Nothing, 2)
    { IsOccasional = true, Label = "incorrect script results" };

    public static readonly MetricDefinition OutdatedNodes = new("outdated-nodes", "nodes",
        "Nodes of any role that are up at the end of the run with software from before a change of the specified rules "
        + "that took effect at least a minute earlier.",
        NoneIsBest, Unfinished.Nothing, 2)
    { IsOccasional = true, Label = "outdated nodes" };

    public static readonly MetricDefinition VersionAmbiguity = new("version-ambiguity", "share",
        "How often nodes cannot tell afterwards which version of the rules applies to an old block. Every node that is "
        + "up at the end of the run is asked about every sealed block that it has; the figure is the share of these "
        + "questions that have no answer, or one that another node contradicts.",
        Absolute(Good.Lower, 0.01, OneInHundred), Unfinished.Nothing, 3)
    { IsOccasional = true, Label = "version ambiguity" };

    public static readonly MetricDefinition HistoryWrong = new("history-wrong", "share",
        "How much of history comes out wrong if somebody executes it again later with the newest image alone, as a new "
        + "execution node or an indexer does: a share of the sealed blocks, each executed from the sealed state before "
        + "it. Not measured as long as no sealed block is beyond every change of the rules.",
        Absolute(Good.Lower, 0.01, OneInHundred), Unfinished.Nothing, 3)
    { IsOccasional = true, Label = "re-execution errors with newest image" };

    public static readonly MetricDefinition HistoryWrongTold = new("history-wrong-told", "share",
        "The same for somebody who has all images and takes for each block the one that the chain tells a new node, by "
        + "version beacons or by the block's protocol state. Where nothing tells, it is the newest.",
        Absolute(Good.Lower, 0.01, OneInHundred), Unfinished.Nothing, 3)
    { IsOccasional = true, Label = "re-execution errors with version lookup" };

    public static readonly MetricDefinition HistoryUnseen = new("history-wrong-unseen", "share",
        "How much of history the newest image alone gets wrong just as the seals do, so that comparing with seals does "
        + "not tell: a share of the sealed blocks.",
        Absolute(Good.Lower, 0.01, OneInHundred), Unfinished.Nothing, 3)
    { IsOccasional = true, Label = "undetectable re-execution errors" };

    private static readonly IReadOnlyList<ClassMetrics> Classes =
        [.. Enum.GetValues<RejoinClass>()[1..].Select(one => new ClassMetrics(one))];

    /// <summary>All of them, in the order of reports.</summary>
    public static readonly IReadOnlyList<MetricDefinition> All =
    [
        DivergedNodes, Restarts, RejoinStarts, Processed, Upgrades, NodeHours, Exposed, Manifest, Undetected, NotBack,
        FinalityLost, SealingLost, ExecutionLost, FinalityNormalAfter, SealingNormalAfter, ExecutionNormalAfter,
        NormalAfter, ScriptsRefused, ScriptsWrong, OutdatedNodes, VersionAmbiguity, HistoryWrong, HistoryWrongTold,
        HistoryUnseen,
        .. OutcomeCatalogue.All.Select(kind => kind.Metric),
        .. Classes.SelectMany(one => (MetricDefinition[])[one.Starts, one.Exposed, one.Manifest, one.Undetected]),
    ];

    /// <summary>Writes the figures of a run down.</summary>
    public static void Report(MetricSheet sheet, DivergenceObserver run, in Denominators of, SimTime end)
    {
        IReadOnlyList<ProcessStart> starts = run.Starts;
        sheet.Put(DivergedNodes, run.Log.DivergedNodes);
        sheet.Put(Restarts, Count(starts, start => !start.IsNew));
        sheet.Put(RejoinStarts, Count(starts, start => start.IsRejoin));
        sheet.Put(Processed, of.Processed);
        sheet.Put(Upgrades, of.Upgrades);
        sheet.Put(NodeHours, of.NodeHours);
        sheet.Put(Exposed, Count(starts, start => start.IsExposed));
        sheet.Put(Manifest, Count(starts, start => start.IsManifest));
        sheet.Put(Undetected, Count(starts, start => start.IsUndetected));
        sheet.Put(NotBack, run.ExecutorsNotBack);
        Availability network = run.Availability;
        sheet.Put(FinalityLost, network.Finality.Lost(end));
        sheet.Put(SealingLost, network.Sealing.Lost(end));
        sheet.Put(ExecutionLost, network.Execution.Lost(end));
        sheet.Put(FinalityNormalAfter, Outage.Total(network.Finality.Outages(end), end));
        sheet.Put(SealingNormalAfter, Outage.Total(network.Sealing.Outages(end), end));
        sheet.Put(ExecutionNormalAfter, Outage.Total(network.Execution.Outages(end), end));
        sheet.Put(NormalAfter, Outage.Total(network.Outages(end), end));
        sheet.Put(ScriptsRefused, network.Refused);
        sheet.Put(ScriptsWrong, network.Wrong);
        sheet.Put(OutdatedNodes, run.Outdated);
        if (run.Ambiguity is { } share) sheet.Put(VersionAmbiguity, share);
        if (run.History is { } history)
        {
            sheet.Put(HistoryWrong, history.Newest);
            sheet.Put(HistoryWrongTold, history.Told);
            sheet.Put(HistoryUnseen, history.Unseen);
        }

        foreach (OutcomeKind kind in OutcomeCatalogue.All) sheet.Put(kind.Metric, run.CountOf(kind));
        foreach (ClassMetrics one in Classes) one.Report(sheet, starts);
    }

    internal static int Count(IReadOnlyList<ProcessStart> starts, Predicate<ProcessStart> counts)
    {
        int count = 0;
        foreach (ProcessStart start in starts) count += counts(start) ? 1 : 0;
        return count;
    }
}

/// <summary>The figures of one class of starts.</summary>
public sealed class ClassMetrics
{
    private readonly RejoinClass of;

    public ClassMetrics(RejoinClass of)
    {
        this.of = of;
        Starts = Of(of, "starts", "", Criterion.HowOften);
        Exposed = Of(of, "exposed", " Counts those that executed or verified a block with other rules than those "
            + "specified for it.", Criterion.NoneIsBest) with
        { Among = Starts };
        Manifest = Of(of, "manifest", " Counts those that came to a wrong result.", Criterion.NoneIsBest)
            with
        { Among = Starts };
        Undetected = Of(of, "undetected", " Counts those that came to a wrong result which no node noticed before the "
            + "run ended.", Criterion.NoneIsBest) with
        { Among = Starts };
    }

    public MetricDefinition Starts { get; }

    public MetricDefinition Exposed { get; }

    public MetricDefinition Manifest { get; }

    public MetricDefinition Undetected { get; }

    /// <summary>The name of a class everywhere outside the code: <c>upgraded-early</c>.</summary>
    public static string NameOf(RejoinClass of) => JsonNamingPolicy.KebabCaseLower.ConvertName(of.ToString());

    public void Report(MetricSheet sheet, IReadOnlyList<ProcessStart> starts)
    {
        var counts = StartCounts.Of(starts, start => start.Class == of);
        sheet.Put(Starts, counts.Starts);
        sheet.Put(Exposed, counts.Exposed);
        sheet.Put(Manifest, counts.Manifest);
        sheet.Put(Undetected, counts.Undetected);
    }

    private static MetricDefinition Of(RejoinClass of, string figure, string which, Criterion criterion)
    {
        string starts = typeof(RejoinClass).GetField(of.ToString())!.GetCustomAttribute<DescriptionAttribute>()!
            .Description;
        string suffix = figure switch
        {
            "exposed" => " with version mismatch",
            "manifest" => " with incorrect results",
            "undetected" => " with undetected errors",
            _ => "",
        };
        return new MetricDefinition($"{NameOf(of)}-{figure}", "starts", $"{starts}.{which}", criterion,
            Unfinished.Nothing, 2)
        { IsOccasional = true, Label = $"{NameOf(of)} starts{suffix}" };
    }
}

/// <summary>How probable a difference is, given what was exposed.</summary>
/// <remarks>
/// Rare sensitivities are never seen by counting: at one in ten million a whole year of runs shows none. Exposure is
/// common and well counted, and given k exposed chunks the probability of a difference is 1 − (1 − s)^k.
/// </remarks>
public static class Sensitivity
{
    private const double Billion = 1_000_000_000;

    /// <summary>The chance that a chunk comes out otherwise under one behaviour than under the other.</summary>
    public static double Between(Behaviour a, Behaviour b) =>
        a.Key == b.Key ? 0 : 1 - (1 - ChanceOf(a)) * (1 - ChanceOf(b));

    /// <summary>1 − (1 − s)^k, exact also where s is far below the spacing of numbers near 1.</summary>
    /// <param name="perChunk">s.</param>
    /// <param name="chunks">k.</param>
    public static double OfAny(double perChunk, long chunks) =>
        chunks == 0 ? 0 : OfAny(chunks * LogOfNone(perChunk));

    /// <summary>The same from the sum of <see cref="LogOfNone"/> over the chunks.</summary>
    public static double OfAny(double logOfNone)
    {
        if (logOfNone >= 0) return 0;
        // exp(x) - 1 loses what matters of a small x.
        if (logOfNone > -1e-5) return -logOfNone - logOfNone * logOfNone / 2;
        // Below that exp(x) is less than the spacing of numbers near 1.
        return logOfNone < -40 ? 1 : 1 - DeterministicMath.Exp(logOfNone);
    }

    /// <summary>What a chance of any difference would be at another sensitivity, exposure being the same.</summary>
    /// <param name="ofAny">1 − (1 − s)^k.</param>
    /// <param name="from">s, above 0 and below 1.</param>
    /// <param name="to">The other sensitivity.</param>
    public static double Scaled(double ofAny, double from, double to)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(from, 0);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(from, 1);
        if (ofAny <= 0 || to >= 1) return ofAny <= 0 ? 0 : 1;
        return OfAny(LogOfNone(ofAny) / LogOfNone(from) * LogOfNone(to));
    }

    /// <summary>ln(1 − s): adds up over chunks.</summary>
    public static double LogOfNone(double perChunk) => perChunk switch
    {
        < 1e-5 => -perChunk - perChunk * perChunk / 2,
        < 1 => DeterministicMath.Log(1 - perChunk),
        _ => double.NegativeInfinity,
    };

    private static double ChanceOf(Behaviour behaviour) =>
        behaviour.Key == 0 ? 0 : behaviour.SensitivityPerBillion / Billion;
}
