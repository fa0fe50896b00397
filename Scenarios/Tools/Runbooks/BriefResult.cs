using FlowSim.Analysis.Measures;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>What <c>brief</c> found out about a plan. The screen and the runbook only show it.</summary>
/// <param name="Conflicts">The plan's conflicts with the user's snapshot.</param>
internal sealed record BriefResult(TestedPlan Plan, Occasion Occasion, IReadOnlyList<ActivationConflict> Conflicts)
{
    /// <summary>What the plan was written from; null if the user wrote it.</summary>
    public RunbookRequest? Request { get; init; }

    /// <summary>The scenario files of the plan's own runs, and of the mishaps.</summary>
    public string File { get; init; } = "";

    public string MishapFile { get; init; } = "";

    public IReadOnlyList<Measurement> OwnRuns { get; init; } = [];

    /// <summary>The runs of a rolling plan with slow restarts; empty for other plans.</summary>
    public IReadOnlyList<Measurement> SlowRuns { get; init; } = [];

    /// <summary>The plan on the fleet on which the mishaps were searched; null if none were.</summary>
    public TestedPlan? Searched { get; init; }

    public IReadOnlyList<MishapTrials> Mishaps { get; init; } = [];

    /// <summary>Whether a conflict means that nobody should begin, so that nothing is simulated.</summary>
    public bool IsBlocked => Conflicts.Any(conflict => conflict.IsBlocking);

    /// <summary>Whether a run of the plan itself halts, seals an incorrect result or never activates.</summary>
    public bool Fails => FailedRun is not null;

    /// <summary>Whether operators get the plan's steps.</summary>
    public bool HasSteps => !IsBlocked && !Fails;

    /// <summary>The run that is most worth explaining, with its file; null for none.</summary>
    public (string File, RunKey Run)? Example
    {
        get
        {
            if (FailedRun is { } failed) return (File, failed.Key);
            RunKey? harmed = Mishaps.SelectMany(trials => trials.WithSequels)
                .Where(trials => trials is { Obstacle: null, Onset: not null })
                .Select(RunKey? (trials) => trials.BySize[trials.Onset!.Value].Gravest.First().Key).FirstOrDefault();
            return harmed is { } run ? (MishapFile, run) : null;
        }
    }

    private Measurement? FailedRun =>
        OwnRuns.FirstOrDefault(run => Plan.MissesActivation(run) || Damage.FindAll(run, Plan).Any(one => one.IsGrave));
}
