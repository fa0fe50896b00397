using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Reports the transactions that full pools dropped, however few they are.</summary>
internal static class DropFindings
{
    public const string Code = "dropped-transactions";

    /// <summary>The end of a sentence that begins like <c>35% of transactions</c>.</summary>
    public const string Predicate = "were dropped from full pools";

    public static IEnumerable<Occurrence> Detect(ScenarioResult result) =>
        from sample in result.Samples
        let shares = sample.Runs.Select(run => run.Health?.PoolDrops?.Share).OfType<double>().ToArray()
        where shares.Length > 0
        select new Occurrence(sample.Scope, new(shares.Length, sample.Runs.Count) { Value = shares.Max() })
        {
            AffectsRun = run => run.Health?.PoolDrops is not null,
            BlockerIn = run => run.Health?.PoolDrops?.Cause,
            Detail = (shares.Length > 1 ? "up to " : "") + MetricFormatter.Percent(shares.Max()),
        };

    public static RichText Clause(Occurrence[] occurrences) =>
        $"{ProblemLabels.LargestShare(occurrences)} of transactions {Predicate}";

    public static RichText Say(FindingText text) => SymptomFindings.SayShare(text, Predicate);
}
