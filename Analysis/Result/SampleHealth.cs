using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>The health of one set's runs under one condition, as result.json has it: their symptoms, stalls and
/// overloads, and what became of their transactions and nodes.</summary>
/// <param name="Condition">Null for the base case.</param>
/// <param name="NotStored">The indicators that the records of some runs lack.</param>
/// <param name="PlannedPauseSeconds">The longest planned pause.</param>
/// <param name="MayHideBackOff">Whether time compression may have hidden stalls of finalization.</param>
internal sealed record SampleHealth(string? Set, string? Condition, int Runs, IReadOnlyList<SymptomResult> Symptoms,
    IReadOnlyList<NotStored> NotStored, double? PlannedPauseSeconds, bool MayHideBackOff)
{
    /// <summary>The stalls of each run.</summary>
    public IReadOnlyList<StallResult> Stalls { get; private init; } = [];

    /// <summary>The largest overload of each stage in each run.</summary>
    public IReadOnlyList<OverloadResult> Overloads { get; private init; } = [];

    /// <summary>What became of the transactions, for each run that has clients and stored that.</summary>
    public IReadOnlyList<FatesResult> Transactions { get; private init; } = [];

    /// <summary>What became of the nodes that the scenario singles out; null unless every run stored that.</summary>
    public IReadOnlyList<NodeFateResult>? Nodes { get; private init; }

    /// <summary>Whether significantly more transactions are refused or lost than with a rival set.</summary>
    public bool LosesMore { get; init; }

    public static SampleHealth Of(ScopedRuns sample)
    {
        IEnumerable<Measurement> unforked = sample.Runs.Where(run => run.ForkedSince is null);
        return new(sample.Scope.Set, sample.Scope.Condition, sample.Runs.Count,
            Symptoms: [.. sample.Symptoms.Select(SymptomResult.Of)],
            // Sorted only to keep the list the same from run to run.
            NotStored: [.. sample.Runs.SelectMany(run => run.NotStoredParts).Where(IsHealthIndicator).Distinct()
                .Order()],
            sample.Runs.Max(Comparison.Symptoms.PlannedPause), sample.Runs.Any(RealLengths.MayHideBackOff))
        {
            Stalls = [.. sample.Runs.SelectMany(RunStalls.FindAll).Select(StallResult.Of)],
            Overloads = [.. unforked.SelectMany(OverloadResult.FindAll)],
            Nodes = NodeFateResult.FindAll(sample.Runs),
            Transactions =
            [
                .. from run in unforked
                   let fates = run.Health?.Fates
                   where fates is not null
                   select new FatesResult(
                       run.Key.Seed, fates.Sealed, fates.Refused, fates.Lost, fates.UnderWay, fates.Losses),
            ],
        };
    }

    /// <summary>Whether a gap in a record is about health. <see cref="Measures.NotStored"/> lists those last.</summary>
    private static bool IsHealthIndicator(NotStored gap) => gap >= Measures.NotStored.CollectionStalls;
}

/// <summary>What became of a run's transactions.</summary>
internal sealed record FatesResult(
    ulong Seed, long Sealed, long Refused, long Lost, long UnderWay, IReadOnlyList<Loss> Losses);

/// <summary>An overload of a run. Times are simulated, and rates are per second.</summary>
internal sealed record OverloadResult(ulong Seed, string? Stage, string? Cause, double StartSeconds,
    double? EndSeconds, double Offered, double Capacity, string? Unit)
{
    public static IEnumerable<OverloadResult> FindAll(Measurement run) =>
        from overload in run.Health?.Overloads ?? []
        select new OverloadResult(run.Key.Seed, StallResult.NameOf(overload.Stage), StallResult.NameOf(overload.Cause),
            overload.During.From.TotalSeconds, overload.During.Until?.TotalSeconds, overload.Offered, overload.Capacity,
            StallResult.NameOf(overload.Unit));
}

/// <summary>A symptom of some runs. Its size, cause and nodes are those of the example, the worst run.</summary>
/// <param name="Code">The code of its finding.</param>
internal sealed record SymptomResult(SymptomKind Kind, string Code, int Runs, double? Size, CensoringKind Bound,
    string? Cause, IReadOnlyList<string> Nodes, bool IsConsequence, bool IsUnderstated, RunKey Example)
{
    public static SymptomResult Of(SharedSymptom symptom)
    {
        RunSymptom worst = symptom.Worst;
        Enum? cause = worst.Kind is SymptomKind.CrashLoop ? CrashLoops.MainCause(worst.Run) : worst.Cause?.Cause;
        return new SymptomResult(symptom.Kind, symptom.Kind.Row().Code, symptom.ByRun.Count, worst.Size?.Value,
            worst.Size?.Censoring ?? CensoringKind.None, StallResult.NameOf(cause),
            worst.Nodes, symptom.IsConsequence, symptom.ByRun.Any(runSymptom => runSymptom.IsUnderstated),
            worst.Run.Key);
    }
}
