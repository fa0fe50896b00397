using FlowSim.Specs;

namespace FlowSim.Analysis.Timeline;

/// <summary>Describes the notices of an upgrade procedure that a user wrote in C#: its start and end, its notes, and
/// the pauses that it plans.</summary>
internal static class ProcedureText
{
    /// <summary>Formats a procedure's notice as a clause.</summary>
    public static string Describe(Notice notice, RunSpec spec) => notice switch
    {
        Notice.ProcedureReached { Stage: ProcedureStage.Began } reached =>
            $"{ProcedureName(reached.Rollout, spec)} begins its rollout",
        Notice.ProcedureReached { Stage: ProcedureStage.Overran } reached =>
            $"{ProcedureName(reached.Rollout, spec)} has used up the time that 'within' allows",
        Notice.ProcedureReached reached => $"{ProcedureName(reached.Rollout, spec)} ends",
        Notice.ProcedureNote note => $"{ProcedureName(note.Rollout, spec)}: {note.Text}",
        Notice.PausePlanned pause => FormattableString.Invariant(
            $"{ProcedureName(pause.Rollout, spec)} plans a pause of {WorkOf(pause.Role)} for ")
            + FormattableString.Invariant($"{pause.Length.TotalSeconds:0.#} s"),
        _ => throw new ArgumentOutOfRangeException(nameof(notice)),
    };

    private static string ProcedureName(int rollout, RunSpec spec) =>
        spec.Upgrade?.Rollouts.ElementAtOrDefault(rollout)?.Procedure is { Code.Name: var name }
            ? $"procedure '{name}'"
            : "a procedure";

    private static string WorkOf(Role role) => role switch
    {
        Role.Consensus => "finalization",
        Role.Collection => "collection",
        Role.Execution => "execution",
        _ => "sealing",
    };
}
