using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The harms that <c>brief</c> looks for, the gravest first. The network bears those from
/// <see cref="Divergence"/> on.</summary>
internal enum DamageKind : byte
{
    Fork,
    IncorrectSeal,
    Halt,
    EpochFallback,
    Stall,
    UnverifiedSeals,
    ExpiredTransactions,
    LostTransactions,
    FailedScripts,
    Overload,
    Divergence,
    UnfinishedUpgrade,
    StuckNodes,
}

/// <summary>A harm in one run.</summary>
/// <param name="Noun">Its name, which tells it from the run's other harms.</param>
/// <param name="Size">The seconds of a stall, or a number of transactions or nodes.</param>
/// <param name="Margin">By how much a mishap must raise the size for that to count. Without one, the harm counts only
/// if the plan lacks it.</param>
internal sealed record Damage(DamageKind Kind, string Noun, double Size = 0, double? Margin = null)
{
    /// <summary>Whether the chain cannot continue from it without a repair.</summary>
    public bool IsGrave => Kind <= DamageKind.Halt;

    /// <summary>0 if the network bears it, 1 if the network recovers, and more the graver it is.</summary>
    public int Severity
    {
        get
        {
            if (IsGrave) return Kind is DamageKind.Halt ? 2 : 3;
            return Kind < DamageKind.Divergence ? 1 : 0;
        }
    }

    /// <summary>Whether it is a stall that the run's end cut short.</summary>
    public bool IsOpen { get; private init; }

    /// <summary>The cause of a halt; null for other harms, and if none is stored.</summary>
    public StallCause? Cause { get; private init; }

    public string Text => Kind is DamageKind.Stall ? $"{(IsOpen ? "over " : "")}{Words.Time(Size)} {Noun}" : Noun;

    /// <summary>A run's harms, the gravest first. They include planned pauses and short stalls.</summary>
    public static IEnumerable<Damage> FindAll(Measurement run, TestedPlan plan) =>
        Symptoms.Alone(run).Select(OfSymptom).OfType<Damage>().Concat(FindStalls(run)).Concat(FindLosses(run, plan))
            .Concat(FindFailedSteps(run, plan)).Distinct()
            .OrderBy(damage => damage.Kind).ThenByDescending(damage => damage.Size);

    /// <summary>The harms that a mishap adds to a run of the plan with the same seed.</summary>
    public static IEnumerable<Damage> FindAdded(Measurement run, Measurement planned, TestedPlan plan)
    {
        Dictionary<string, double> own = FindAll(planned, plan).ToDictionary(found => found.Noun, found => found.Size);
        return FindAll(run, plan).Where(damage => damage.Margin is { } margin
            ? damage.Size - own.GetValueOrDefault(damage.Noun) >= margin
            : !own.ContainsKey(damage.Noun));
    }

    /// <summary>Null for stalls and lost transactions, whose sizes count below the threshold of a symptom too.
    /// </summary>
    private static Damage? OfSymptom(RunSymptom symptom) => symptom.Kind switch
    {
        SymptomKind.Fork => new(DamageKind.Fork, "fork"),
        SymptomKind.IncorrectSeal => new(DamageKind.IncorrectSeal, "incorrect seal"),
        SymptomKind.Halt => new(DamageKind.Halt, "halt") { Cause = symptom.Cause?.Cause },
        SymptomKind.EpochFallback => new(DamageKind.EpochFallback, "epoch fallback mode"),
        SymptomKind.UnverifiedSeals => new(DamageKind.UnverifiedSeals, "unverified seals"),
        SymptomKind.FailedScripts => new(DamageKind.FailedScripts, "failed scripts"),
        SymptomKind.Overload => new(DamageKind.Overload, "overload"),
        SymptomKind.CrashLoop or SymptomKind.StuckNodes or SymptomKind.NodesBehind =>
            new(DamageKind.StuckNodes, "stuck nodes"),
        _ => null,
    };

    /// <summary>Each stage's longest stall. Clients notice one of execution as one of sealing.</summary>
    private static IEnumerable<Damage> FindStalls(Measurement run) =>
        from stall in RunStalls.FindReportable(run)
        where stall.Stage is not StalledStage.Execution
        group stall by stall.SymptomKindOfStage into stage
        let longest = stage.MaxBy(stall => stall.Length.Seconds.Value)!
        select new Damage(DamageKind.Stall, $"without {stage.Key.Row().Stage}", longest.Length.Seconds.Value,
            Stall.OutageSeconds)
        { IsOpen = longest.IsOpen };

    private static IEnumerable<Damage> FindLosses(Measurement run, TestedPlan plan)
    {
        double expired = run[LossMetrics.Expired.Name] ?? 0, failed = run.Health?.Fates?.Failed ?? 0;
        if (expired > 0) yield return new(DamageKind.ExpiredTransactions, "expired transactions", expired);
        if (failed <= expired) yield break;

        // As with stalls, a mishap must add a minute's worth.
        double perSecond = run.Health!.Fates!.Submitted / (run.Health.End ?? plan.Run.End).TotalSeconds;
        yield return new(DamageKind.LostTransactions, "refused or lost transactions", failed - expired,
            perSecond * Stall.OutageSeconds);
    }

    private static IEnumerable<Damage> FindFailedSteps(Measurement run, TestedPlan plan)
    {
        int diverged = run.Starts.Where(start => start is { HasDiverged: true, Role: Role.Execution })
            .DistinctBy(start => start.Node).Count();
        if (diverged > 0) yield return new(DamageKind.Divergence, "diverged nodes", diverged, Margin: 1);
        if (plan.MissesActivation(run)) yield return new(DamageKind.UnfinishedUpgrade, "no activation");
        else if (WasStopped(run)) yield return new(DamageKind.UnfinishedUpgrade, "stopped rollout");
    }

    private static bool WasStopped(Measurement run) => run.HeldRollouts.Count > 0 || Harm.CalledOff.IsIn(run)
        || RecordedTimeline.Of(run.PackedTimeline)?.Events
            .Exists(entry => entry.Kind is TimelineEventKind.WaveReviewed) is true;
}
