using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Says what became of a group of nodes that had the same event and ending, in one run or several.</summary>
internal sealed class FateText
{
    /// <summary>More nodes are counted.</summary>
    private const int MostNamed = 2;

    private readonly (Measurement Run, NodeFate Fate)[] all;
    private readonly int ofRuns;

    private FateText((Measurement Run, NodeFate Fate)[] all, int ofRuns) => (this.all, this.ofRuns) = (all, ofRuns);

    public FateEnding Ending => First.Ending;

    private NodeFate First => all[0].Fate;

    private string[][] NodesByRun => field ??=
        [.. all.GroupBy(own => own.Run.Key, (_, same) => same.Select(own => own.Fate.Node).Distinct().ToArray())];

    private int Most => NodesByRun.Max(nodes => nodes.Length);

    private string Were => Most == 1 ? "was" : "were";

    /// <summary>The groups in one set's runs, the gravest first; none if a run did not store its fates.</summary>
    public static FateText[] Find(IReadOnlyList<Measurement> runs)
    {
        if (runs.Any(run => run.Health?.Nodes is null)) return [];
        return
        [
            .. runs.Where(run => run.ForkedSince is null)
                .SelectMany(run => run.Health!.Nodes!, (run, fate) => (run, fate))
                .GroupBy(own => (own.fate.Ending, own.fate.Kind, own.fate.IsRandom, own.fate.BackAt is null,
                    own.fate.SwitchedAt is null))
                .OrderByDescending(same => same.Key).Select(same => new FateText([.. same], runs.Count)),
        ];
    }

    /// <summary>How long some nodes took to catch up, after a space; empty without a time.</summary>
    public static Prose CatchUp(double[] seconds)
    {
        if (seconds is []) return "";
        if (seconds.Max() < 1) return " at once";
        Figure longest = Figure.Duration(seconds.Max());
        bool areAlike = Figure.Duration(seconds.Min()).Words.Equals(longest.Words);
        return Prose.Say($" {(areAlike ? "in" : "within")} {longest}");
    }

    /// <summary>A clause that begins with the nodes.</summary>
    public Prose Clause()
    {
        Prose[] steps = [.. ((Prose?[])[Return(), End(), Switch()]).OfType<Prose>()];
        string runs = NodesByRun.Length == ofRuns ? "" : Invariant($" in {NodesByRun.Length} of {ofRuns} runs");
        return Subject() + " " + Joined(steps, "and") + runs;
    }

    private string Subject()
    {
        string[] names = [.. all.Select(own => own.Fate.Node).Distinct()];
        bool isFixed = NodesByRun.All(nodes => nodes.Length == Most);
        if (isFixed && names.Length == Most && Most <= MostNamed && !First.IsRandom) return Joined(names, "and");
        string role = all.All(own => own.Fate.Role == First.Role) ? $"{NameOf(First.Role)} " : "";
        string kind = First switch
        {
            { Kind: FateKind.Late } => "late ",
            { IsRandom: true } => First.Kind is FateKind.Restored ? "restored " : "restarted ",
            _ => "",
        };
        return (isFixed ? "" : "up to ") + Count(Most, $"{kind}{role}node");
    }

    /// <summary>Random events have no time to tell, and a node that follows the chain from the start has no return.
    /// </summary>
    private Prose? Return()
    {
        if (First.IsRandom || !(First.BackAt > SimTime.Zero)) return null;
        string verb = First.Kind switch
        {
            FateKind.Joining => "bootstrapped",
            FateKind.Restored => $"{Were} restored",
            FateKind.CutOff => "reconnected",
            _ => $"{Were} back",
        };
        return verb + When(fate => fate.BackAt);
    }

    private Prose? End() => First switch
    {
        { Ending: FateEnding.CaughtUp, Kind: FateKind.Joining } when First.BackAt == SimTime.Zero => null,
        { Ending: FateEnding.CaughtUp } => "caught up" + CatchUp(
            [.. all.Where(own => own.Run.Clock is null).Select(own => own.Fate.CatchUp!.Value.TotalSeconds)]),
        { Ending: FateEnding.Pending, Kind: FateKind.Leaving } => "had not left by the end",
        { Ending: FateEnding.Pending, Kind: FateKind.Late } => "had not been upgraded by the end",
        { Ending: FateEnding.Pending } => "got no snapshot",
        { Ending: FateEnding.Idle } => "had no new block to process",
        { Ending: FateEnding.Offline, BackAt: null } => "stayed offline",
        { Ending: FateEnding.Offline } => $"{Were} offline again at the end",
        { Ending: FateEnding.Behind } => "had not caught up by the end",
        { Ending: FateEnding.Stuck } => "got stuck",
        { Ending: FateEnding.Repaired } => $"diverged{When(fate => fate.EndedAt)} until a repair",
        { Ending: FateEnding.Diverged } => $"diverged{When(fate => fate.EndedAt)}",
        _ => null,
    };

    private Prose? Switch() => First switch
    {
        { Kind: FateKind.Joining, SwitchedAt: null } => "did not join",
        { SwitchedAt: null } => null,
        { Kind: FateKind.Joining, Ending: FateEnding.CaughtUp } => $"joined{When(fate => fate.SwitchedAt)}",
        { Kind: FateKind.Joining } =>
            $"became {(Most == 1 ? "a member" : "members")}{When(fate => fate.SwitchedAt)} all the same",
        { Kind: FateKind.Ejected } => $"{Were} ejected{When(fate => fate.SwitchedAt)}",
        _ => $"left{When(fate => fate.SwitchedAt)}",
    };

    /// <summary>The time that all share, or else the latest.</summary>
    private string When(Func<NodeFate, SimTime?> timeOf)
    {
        if (First.IsRandom) return "";
        string[] times = [.. all.OrderBy(own => RunClock.RealTime(own.Run, timeOf(own.Fate)!.Value))
            .Select(own => StoryWords.Time(timeOf(own.Fate)!.Value, RunClock.Of(own.Run)))];
        return $" {(times[0] == times[^1] ? "at" : "by")} {times[^1]}";
    }
}
