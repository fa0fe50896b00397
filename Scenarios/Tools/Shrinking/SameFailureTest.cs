using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Planning;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Shrinking;

/// <summary>
/// Tests whether a shrunk run fails like an earlier run, and not merely because its scenario became infeasible.
/// </summary>
/// <param name="first">The earlier run.</param>
internal sealed class SameFailureTest(Attempt first)
{
    /// <summary>The smallest committee that tolerates a fault.</summary>
    private const int MinCommittee = 4;

    private readonly FailureSignature? signature = first.Signature;
    private readonly double minStalledShare = StalledShareOf(first) / 2;
    private readonly int minCommittee = int.Min(CommitteeSizeOf(first), MinCommittee);
    private readonly (long Nodes, long Total)[] faultyCounts = [.. CountFaultyByRole(first)];
    private readonly bool wasUninformative = IsUninformative(first);
    private readonly IReadOnlySet<(Role Role, bool IsOutdated)> exits = first.Outcome.Exits;
    private readonly IReadOnlySet<string> noteTopics = PlanNotes.Topics(first.Run);
    private readonly HashSet<DivergenceCause> causes = [.. CausesOf(first)];

    /// <summary>The divergence cause that shrinking must preserve; null if the run has none.</summary>
    public DivergenceCause? Cause { get; init; } = CausesOf(first).FirstOrDefault();

    /// <summary>Whether a shrunk run fails in the same way as the earlier run.</summary>
    public bool FailsAlike(Attempt attempt) => attempt.Signature == signature
        && StalledShareOf(attempt) >= minStalledShare
        && IsFeasible(attempt) && AddsNoExitOrNote(attempt) && DivergesAlike(attempt);

    private bool IsFeasible(Attempt attempt) => CommitteeSizeOf(attempt) >= minCommittee
        && (wasUninformative || !IsUninformative(attempt))
        && CountFaultyByRole(attempt).Zip(faultyCounts).All(role => IsAtMost(role.First, role.Second));

    /// <summary>Whether no new kind of node exits, and the planner has no new warning. Either suggests another
    /// cause.</summary>
    private bool AddsNoExitOrNote(Attempt attempt) =>
        exits.IsSupersetOf(attempt.Outcome.Exits) && noteTopics.IsSupersetOf(PlanNotes.Topics(attempt.Run));

    /// <summary>Whether a run keeps <see cref="Cause"/> and adds no new divergence cause. Always true if the run no
    /// longer has an upgrade.</summary>
    private bool DivergesAlike(Attempt attempt) => Cause is null || attempt.Run.Spec.Upgrade is null
        || (CausesOf(attempt).Contains(Cause) && causes.IsSupersetOf(CausesOf(attempt)));

    private static IEnumerable<DivergenceCause> CausesOf(Attempt attempt) =>
        DivergenceCause.DivergedCasesOf(attempt).Select(DivergenceCause.Of);

    /// <summary>
    /// The fraction of the run spent in its final stall of finalization or sealing. A shrunk run must keep at least
    /// half of this fraction, because a short stall may occur by chance.
    /// </summary>
    private static double StalledShareOf(Attempt attempt)
    {
        if (attempt.Outcome.Record is not { } record) return 0;
        SimTime? stalledSince = record.Measurement.Halted?.Since ?? record.Measurement.UnsealedSince;
        return stalledSince is { } since ? 1 - (double)since.Nanoseconds / record.EndedAtNanoseconds : 0;
    }

    /// <summary>
    /// For each role, the number of faulty or Byzantine nodes and the number of all nodes. Shrinking must not raise the
    /// faulty fraction, or a scenario could fail merely for lack of healthy nodes.
    /// </summary>
    private static IEnumerable<(long Nodes, long Total)> CountFaultyByRole(Attempt attempt)
    {
        RunSpec spec = attempt.Run.Spec;
        HashSet<string?> twins = [.. spec.Nodes.Select(node => node.TwinOf)];
        bool IsFaulty(int node) => spec.NodeFaults.Any(fault => fault.Nodes.Contains(node))
            || spec.Liars.Any(behaviour => behaviour.Nodes.Contains(node)) || twins.Contains(spec.Nodes[node].Name);
        foreach (Role role in Enum.GetValues<Role>())
        {
            int[] members = [.. spec.Nodes.Index().Where(node => node.Item.Role == role && node.Item.TwinOf is null)
                .Select(node => node.Index)];
            yield return (members.Count(IsFaulty), members.Length);
        }
    }

    /// <summary>Whether a share of nodes is at most a reference share, which is rounded up to whole nodes.</summary>
    private static bool IsAtMost((long Nodes, long Total) share, (long Nodes, long Total) reference) =>
        share.Nodes == 0 || share.Nodes * reference.Total < reference.Nodes * share.Total + reference.Total;

    private static int CommitteeSizeOf(Attempt attempt) =>
        attempt.Run.Spec.Nodes.Count(node => node is { Role: Role.Consensus, Weight: > 0, TwinOf: null });

    private static bool IsUninformative(Attempt attempt) =>
        attempt.Outcome.Record is { } record && CutShort.IsUninformative(attempt.Run, record);
}
