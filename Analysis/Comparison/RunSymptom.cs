using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>A sign that the network did not work in a run, whatever the cause.</summary>
/// <param name="Size">
/// Real seconds for a stall, a halt or epoch fallback mode; blocks for seals and for the largest lag; the share of
/// transactions; the load as a multiple of capacity; the number of crashes; the schedule's error as a share, positive
/// if late. Null if the kind has none, or it is unknown.
/// </param>
internal sealed record RunSymptom(SymptomKind Kind, Measurement Run, CensoredValue? Size = null)
{
    /// <summary>What halted; null for other kinds.</summary>
    public StalledStage? HaltedStage { get; init; }

    /// <summary>The seconds by which a run without a drift is off schedule, positive if late; otherwise null.</summary>
    public double? ErrorSeconds { get; init; }

    /// <summary>What held the network up; null if nothing was identified or stored.</summary>
    public Blocker? Cause { get; init; }

    /// <summary>The nodes that crash, or are stuck or behind.</summary>
    public IReadOnlyList<string> Nodes { get; init; } = [];

    /// <summary>Whether its size is that of several short stalls within two minutes.</summary>
    public bool IsRecurring { get; init; }

    /// <summary>Whether a more severe symptom explains it, as a halt explains unsealed transactions.</summary>
    public bool IsConsequence { get; init; }

    /// <summary>Whether a divergence caused the symptom. Answers report divergences, though not as symptoms.</summary>
    public bool FollowsDivergence { get; init; }

    /// <summary>Whether time compression may have shortened it by an unknown amount.</summary>
    public bool IsUnderstated { get; init; }
}

/// <summary>The runs of a sample that have one kind of symptom.</summary>
/// <param name="ByRun">The symptom of each affected run; at least one.</param>
/// <param name="SampleSize">The size of the sample.</param>
internal sealed record SharedSymptom(SymptomKind Kind, IReadOnlyList<RunSymptom> ByRun, int SampleSize)
{
    public IEnumerable<Measurement> Runs => ByRun.Select(symptom => symptom.Run);

    public int Count => ByRun.Count;

    /// <summary>The symptom with the largest size.</summary>
    public RunSymptom Worst => ByRun.MaxBy(symptom => Math.Abs(symptom.Size?.Value ?? 0))!;

    /// <summary>Whether more severe symptoms explain it in every affected run.</summary>
    public bool IsConsequence => ByRun.All(symptom => symptom.IsConsequence);

    /// <summary>Whether the worst run has it for many short stalls, and not for one long one.</summary>
    public bool IsRecurring => Worst.IsRecurring;

    public bool FollowsDivergence => ByRun.All(symptom => symptom.FollowsDivergence);

    /// <summary>Whether a table can leave it out as a consequence. Unsealed transactions are implied only by a halt, as
    /// a stall that ends says little about how many it cost.</summary>
    public bool IsImplied => IsConsequence
        && (Kind is not SymptomKind.UnsealedTransactions || ByRun.All(symptom => Harm.Halt.IsIn(symptom.Run)));
}
