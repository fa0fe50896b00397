using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The wording of a stage's stalls. It is about those that share the cause of the longest, so that one run's
/// cause is never told for all.</summary>
internal static class StallText
{
    extension(StageStalls stalls)
    {
        public FormattedValue Size => FormattedValue.Longest(stalls.Main.LongestPerRun.Select(stall => stall.Length));

        public RunCount Count => new(stalls.Main.Runs, stalls.OfRuns, stalls.Longest.Run);
    }

    /// <summary>One label for the stalls of several stages, such as <c>collection or sealing stalled</c>.</summary>
    /// <param name="alike">All planned, or all unplanned.</param>
    public static string Label(StageStalls[] alike) =>
        Strings.Joined(alike.Select(stalls => Strings.NameOf(stalls.Stage)).Distinct().Order(StringComparer.Ordinal),
            "or")
        + (alike[0].IsPlanned ? " paused" : " stalled");

    /// <summary>The <see cref="Cell.Event"/> of a stage's longest stall or pause.</summary>
    public static string NameEvent(StalledStage stage, bool isPlanned) => $"{(isPlanned ? "pause" : "stall")}:{stage}";

    /// <summary>The general cause, after a comma; empty if it is planned or unknown.</summary>
    public static string Because(StageStalls stalls) => stalls.Longest switch
    {
        { IsPlanned: true } => "",
        { Blocker.Cause: StallCause.LostClusterQuorum, ClustersWithoutQuorum: > 1 and var clusters } =>
            $", because {Strings.Count(clusters, "cluster")} lost their quorum",
        var longest => CauseText.BecauseInGeneral(longest.Blocker) ?? "",
    };

    /// <summary>What a reader would ask next: whether they ended, how often they came, or what other runs had.
    /// </summary>
    public static Sequel? SequelOf(StageStalls stalls)
    {
        if (stalls.IsPlanned) return new Sequel(SequelKind.Remark, "as planned");
        StallsOfCause main = stalls.Main;
        if (main.IsRecurring && main.Times > 1)
        {
            var total = FormattedValue.Duration(main.TotalSeconds);
            string open = stalls.IsOpen ? "; it was stalled at the end of a run" : "";
            return Sequel.Aside(Invariant($"{main.Times} times in a run, {total} in all{open}"));
        }

        if (stalls.Longest.Ending is Comparison.StallEnding.Open)
        {
            string these = main.Runs < stalls.OfRuns ? "these " : "";
            return Sequel.Ending(main.OpenRuns == main.Runs ? "did not resume"
                : Invariant($"resumed in {main.Runs - main.OpenRuns} of {these}{main.Runs} runs"));
        }

        if (stalls.IsOpen) return Sequel.Ending("was stalled at the end of a run");
        StallResult[] others = [.. stalls.Causes.SelectMany(cause => cause.LongestPerRun)
            .OrderByDescending(stall => stall.Seconds)
            .ExceptBy(main.LongestPerRun.Select(stall => stall.Run), stall => stall.Run)];
        if (others is []) return null;
        var length = FormattedValue.Longest(others.Select(stall => stall.Length));
        string runs = Strings.Count(others.Length, "more run");
        return Sequel.Ending(RichText.Say($"for {length.WordsWithoutIdleUpTo} in {runs}").Text);
    }
}
