using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Text.RichText;

namespace FlowSim.Analysis.Text;

/// <summary>Formats the outages and recoveries of an upgrade study, as table rows and sentences.</summary>
internal static class RecoveryText
{
    /// <summary>The table rows on recoveries; none if the study has no recovery runbook.</summary>
    public static IEnumerable<(string Label, Func<DivergenceArm, RichText> Cell)> Rows(
        IEnumerable<DivergenceArm> arms) =>
        ListColumns(arms).Select(column => (column.Heading,
            new Func<DivergenceArm, RichText>(arm => arm.Recovery is { } recovery ? column.Cell(recovery) : "-")));

    /// <summary>The sentence on the downtime of a single-arm study; null without a recovery runbook.</summary>
    public static RichText? Answer(DivergenceResult result)
    {
        if (result.Arms is not [{ Recovery: { } only } arm]) return null;
        string average = arm.Runs > 1 ? $" per {result.CountedPer} on average" : "";
        string condition = arm.Condition is { } variant ? $" under '{variant}'" : "";
        return Say($"Sealing was down for {MeanDowntime(only)}{average}{condition}.") + RemarkOnRepairs(arm);
    }

    /// <summary>The mean downtime as a line of the details, unless the table has it.</summary>
    public static RichText[] Values(ScenarioResult result)
    {
        if (result.Divergence?.Arms is not [{ Recovery: { } only }]) return [];
        bool hasColumn = IsDowntimePrimary(result) && result is { Subject: AnswerSubject.Risk, HaltRisk: null };
        return hasColumn ? [] : [Say($"Mean downtime: {MeanDowntime(only)}.")];
    }

    private static FormattedValue MeanDowntime(ArmRecovery arm) =>
        FormattedValue.Duration(arm.MeanDowntime) with { Notation = Notation.Downtime };

    private static string RemarkOnRepairs(DivergenceArm arm)
    {
        if (arm.HasUnrepairedHalt) return " Operators did not repair every halt.";
        return arm.Recovery!.Outages.Count == 0 ? " No outage needed a recovery." : "";
    }

    private static bool IsDowntimePrimary(ScenarioResult result) =>
        result.PrimaryMetrics.Contains(WindowMetrics.Downtime.Name);

    /// <summary>The table note that defines outage and downtime; empty without a recovery runbook.</summary>
    public static string[] Legend(IEnumerable<DivergenceArm> arms) => arms.Any(arm => arm.Recovery is not null)
        ? ["Outage: a run's stalls of sealing that needed a recovery; the assumed diagnosis is most of their length. "
            + "Downtime: all its stalls of sealing, each less the first 10 s."]
        : [];

    /// <summary>The mean outage, as in <c>down for 52 min on average</c>; null without an outage.</summary>
    public static RichText? Outages(ArmRecovery? recovery)
    {
        if (recovery?.MeanOutage is not { } mean) return null;
        return $"down for {FormattedValue.Duration(mean)}{(recovery.Outages.Count > 1 ? " on average" : "")}";
    }

    /// <summary>The values on recoveries that some arm has, each with a function that formats an arm's cell.</summary>
    public static IEnumerable<(string Heading, Func<ArmRecovery, RichText> Cell)> ListColumns(
        IEnumerable<DivergenceArm> arms)
    {
        ArmRecovery[] all = [.. arms.Select(arm => arm.Recovery).OfType<ArmRecovery>()];
        if (all.Any(recovery => recovery.Outages.Count > 0))
            yield return ("mean outage", recovery => recovery.MeanOutage is { } mean
                ? FormattedValue.Duration(mean).Words : "-");
        if (all.Length > 0)
            yield return ("mean downtime", recovery => FormattedValue.Duration(recovery.MeanDowntime).Words);
        if (all.Any(recovery => recovery.RepairedNodes > 0))
            yield return ("nodes repaired", recovery => Invariant($"{recovery.RepairedNodes}"));
        if (all.Any(recovery => recovery.Outages.Count > 0))
            yield return ("sporked", recovery => OutOfAllRuns(recovery.Sporks, recovery));
        if (all.Any(recovery => recovery.CalledOff > 0))
            yield return ("called off", recovery => OutOfAllRuns(recovery.CalledOff, recovery));

        static string OutOfAllRuns(int runs, ArmRecovery recovery) => Invariant($"{runs}/{recovery.Downtime.Count}");
    }
}
