using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Reports refused and lost transactions, however few they are.</summary>
internal static class LossFindings
{
    public const string Code = "lost-transactions", Label = "Transactions were refused or lost";

    public const string Gate = "A bound on losses needs both tx-refused and tx-lost.";

    public static IEnumerable<Occurrence> Detect(ScenarioResult result)
    {
        ScopedRuns[] losing = [.. result.Samples.Where(sample => sample.Runs.Any(LossText.HasLoss))];
        bool isShared = losing.DistinctBy(sample => sample.Scope.Set).Count() == result.Sets.Count
            && !result.Sets.Any(set => result.LosesMore(set));
        return losing.Select(sample => InSample(sample, isShared));
    }

    public static Prose Say(FindingText text) =>
        text.InRuns($"{MetricFormatter.Capitalized(LossText.Clause(text.All.SelectMany(one => one.Runs)))},")
        + $" {Gate}";

    /// <summary>Whether the count of losses includes a finding. Only older records have their drops alone.</summary>
    public static bool Covers(Diagnostic finding, IEnumerable<Diagnostic> all) =>
        finding.Code is DropFindings.Code && all.Any(one => one.Code is Code);

    private static Occurrence InSample(ScopedRuns sample, bool isShared)
    {
        TransactionFates[] fates = [.. sample.Runs.Where(LossText.HasLoss).Select(run => run.Health!.Fates!)];
        FindingEvidence evidence = new(fates.Length, sample.Runs.Count)
        {
            Count = int.CreateSaturating(fates.Sum(one => one.Failed)),
            Value = fates.Max(one => one.FailedShare),
            Cause = Strings.NameOf(LossText.Reasons(fates)[0]),
        };

        // Problems gives each label a row of its own.
        return new(sample.Scope, evidence) { IsIn = LossText.HasLoss, Label = isShared ? null : evidence.Cause };
    }
}
