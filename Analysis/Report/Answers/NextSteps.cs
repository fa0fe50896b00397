using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The commands that follow an answer.</summary>
internal static class NextSteps
{
    public static IEnumerable<LabelledLine> Of(ScenarioResult result, Statement statement)
    {
        AnswerContext context = statement.Context;
        IEnumerable<ScenarioResult> levels =
            result is { Decides: [_, ..], HasDefaultMetric: false, Committees: null, Arms: [], Curve: { } curve }
                ? curve.Levels.Select(level => level.Result)
                : [];
        string? duration = NeededDuration.PrecedesSeeds(result) ? NeededDuration.Of(result) : null;
        if (duration is null && ShortTailText.Advice(result) is { } advice)
            yield return new LabelledLine("lengthen", advice);
        if (duration is not null)
        {
            yield return new LabelledLine("lengthen", $"write {duration} in the scenario");
        }
        else if (levels.Append(result).Max(SeedsToDecide) is { } most)
        {
            string compare = Command("compare", result.Scenario, context.Seeds);
            yield return new LabelledLine("decide", Invariant($"{compare} --until-decided {most}"));
        }
        else if (result is { Kind: StudyKind.Comparison, Decision.Gains: [var gain, ..] }
            && gain is { IsOfMostRuns: true, IsMeanUnknown: false }
            && !InconclusiveText.IsLeaderCensored(result, result.Decision))
        {
            string seeds = Invariant($" --seeds {SequentialTest.FewestForMean}");
            yield return new LabelledLine("compare means", Command("run", result.Scenario, seeds));
        }

        foreach ((RunKey run, _) in AffectedRuns.Examples(ProblemRows.InOrder(statement.Diagnostics)).Take(1))
        {
            string selection = Invariant($" --set {Quote.Argument(run.Set)} --seed {run.Seed}");
            yield return new LabelledLine("see why", Command("explain", run.Scenario, selection));
        }

        string Command(string verb, string scenario, string more) =>
            $"{context.Program} {verb} {context.File} --scenario {Quote.Argument(scenario)}{more}{context.Options}";
    }

    /// <summary>Null if more seeds would not help, or <c>compare</c> does not apply.</summary>
    private static int? SeedsToDecide(ScenarioResult result) =>
        result is { Decision.SeedsNeeded: { } needed, HasDefaultMetric: false }
            and { Kind: StudyKind.Comparison or StudyKind.Divergence } and not { Arms: [{ Factors.Count: > 0 }, ..] }
            and { Subject: AnswerSubject.Metrics or AnswerSubject.Risk or AnswerSubject.Impact }
            && !(result.Arms.Count > 0 && new ArmText(result).IsBeyondSeeds)
            ? Math.Clamp(needed / 100 * 100 + 100, 200, 500)
            : null;
}
