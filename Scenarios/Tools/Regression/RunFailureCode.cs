using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Regression;

/// <summary>Codes for the failures of a single run that make <c>run</c> exit with code 1.</summary>
internal static class RunFailureCode
{
    /// <summary>An invariant was violated because more nodes are faulty than the protocol tolerates.</summary>
    public const string InvariantViolated = "broken";

    internal const string ChainStopped = "chain-stopped";

    internal const string Forked = "forked";

    internal const string IncorrectSeal = "incorrect-seal";

    private const string MissedPrefix = "missed:";

    private const string ComparedSetMark = ":than:";

    /// <summary>The failure codes of a run; usually none.</summary>
    /// <param name="unmet">The expectations that the run does not meet.</param>
    internal static IEnumerable<string> FindAll(PlannedRun run, RunRecord record, IEnumerable<WrittenBound> unmet)
    {
        foreach (string code in FindChainFailures(run, record)) yield return code;
        if (CutShort.IsCutShort(run, record)) yield return "cut-short";
        foreach (string code in unmet.Select(CodeOf).Distinct()) yield return code;
    }

    /// <summary>The expectations that a run fails by itself. Those with <c>than</c> compare two sets, and are left
    /// out.</summary>
    internal static IEnumerable<(WrittenBound Expectation, RunCheck Check)> UnmetExpectations(PlannedRun run,
        RunRecord record) =>
        from expectation in run.Scenario.Expectations
        let check = Expected.Check(run.Scenario, expectation, record.Measurement)
        where check is { Fails: true }
        select (expectation, check);

    /// <summary>The codes of a fork, halt or incorrect seal that the scenario does not allow.</summary>
    public static IEnumerable<string> FindChainFailures(PlannedRun run, RunRecord record)
    {
        Measurement measured = record.Measurement;
        if (measured.ForkedSince is not null) yield return Forked;
        else if (BrokenChains.AnyFailsByHalt(run.Scenario, [measured]))
            yield return measured.Halted is not null ? ChainStopped : "sealing-stopped";
        if (BrokenChains.FailsBySeal(run.Scenario, measured)) yield return IncorrectSeal;
    }

    /// <summary>Whether a code denotes a missed expectation rather than a failure of the chain.</summary>
    public static bool IsMissedExpectation(string code) => code.StartsWith(MissedPrefix, StringComparison.Ordinal);

    /// <summary>The wording of a failure code for users.</summary>
    internal static string Text(string code) => code switch
    {
        InvariantViolated => "a protocol invariant was violated",
        ChainStopped => "finalization halted",
        "sealing-stopped" => "sealing halted",
        "cut-short" => "the simulation ended early or before a fault began",
        _ => JsonText(code),
    };

    /// <summary>The wording of a failure code in <c>check.json</c>. These values are released and must not change.
    /// </summary>
    /// <exception cref="FormatException">The code is unknown.</exception>
    public static string JsonText(string code) => code switch
    {
        InvariantViolated => "the protocol broke",
        Forked => "the chain forked",
        ChainStopped => "the chain stopped",
        "sealing-stopped" => "sealing stopped",
        IncorrectSeal => "an incorrect result was sealed",
        "cut-short" => "the run ended before its time or before a fault",
        _ when IsMissedExpectation(code) =>
            "did not meet the expected " + Uri.UnescapeDataString(code[MissedPrefix.Length..])
            .Replace(ComparedSetMark, " vs ")
            .Replace("≥", " ≥ ").Replace("≤", " ≤ "),
        _ => throw new FormatException($"'{code}' says nothing of a run"),
    };

    /// <summary>An expectation's code, such as "missed:symptoms≤0". It includes the bounds, so editing them yields a
    /// new code.</summary>
    internal static string CodeOf(WrittenBound expectation)
    {
        // A baseline separates its columns by spaces, which a set's name may have.
        string than = expectation.Than is { } set ? ComparedSetMark + Uri.EscapeDataString(set) : "";
        (MetricDefinition metric, double? min, double? max) = expectation.Limit;
        return MissedPrefix + metric.Name + FormatBound("≥", min) + FormatBound("≤", max) + than;

        string FormatBound(string sign, double? bound)
        {
            if (bound is null) return "";
            return expectation.IsRelative
                ? FormattableString.Invariant($"{sign}{100 * bound:0.####}%")
                : FormattableString.Invariant($"{sign}{bound:R}");
        }
    }
}
