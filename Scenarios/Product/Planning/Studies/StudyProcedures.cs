using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>Validates and describes an upgrade study with a procedure: a user's C# code that upgrades the nodes. Under
/// <c>hcu</c> it starts at the upgrade height (<c>OwnAtHeight</c>); under other strategies it replaces the waves
/// (<c>OwnWaves</c>).</summary>
internal static class StudyProcedures
{
    /// <summary>Rejects the keys that would upgrade the procedure's nodes too, or predict what it does.</summary>
    public static void RejectConflicts(WrittenStudy study)
    {
        if (study.Procedure.UserProcedure is not { At: var at }) return;
        if (study.RareCause is { IsUnsafeOrderings: true })
            throw at.Error("'rare-cause' predicts when each node is upgraded, and cannot with a procedure; remove one "
                + "of the two");
        if (study.UserProcedureAtHeight is null) return;
        if (study.Drain is not null)
            throw at.Error("the procedure and the drain would upgrade the same nodes; write 'drain: none' beside it");
        // A maximum version (IsCapped) stops the verification nodes, as does their own stop at the height.
        if (study.HasMaxVersion || study.Procedure.SelfStopAt is not null)
            throw at.Error("a procedure restarts the verification nodes, but here they stop by themselves; write "
                + (study.HasMaxVersion ? "'max-version: false'" : "'verifiers: by-operator'") + " beside it");
    }

    /// <summary>Rejects a procedure that time compression would reach.</summary>
    /// <param name="factor">The factor that the study asks for; null if it is chosen.</param>
    /// <param name="isLong">Whether the study has waves that are compressed by default.</param>
    public static void ValidateCompression(WrittenStudy study, int? factor, bool isLong)
    {
        bool isCompressed = factor is null ? isLong : factor > 1;
        if (study.UserProcedureForWaves is { } insteadOfWaves && isCompressed)
            throw insteadOfWaves.At
                .Error("a procedure runs in real time, so it cannot replace waves that are compressed; write "
                + "'time-compression: 1', which is slow for a long rollout"
                + (factor is null ? ", or an 'over' of under an hour" : ""));
        if (study is { UserProcedureAtHeight: { } atHeight, IsRealAroundHeight: false } && factor > 1)
            throw atHeight.At.Error("a procedure runs in real time; remove 'real-time' or 'time-compression'");
    }

    /// <summary>A sentence on each procedure of a study.</summary>
    public static IEnumerable<string> DescribeProcedures(IEnumerable<StudyVariant> variants) =>
        variants.SelectMany(DescribeProcedures).Distinct();

    private static IEnumerable<string> DescribeProcedures(StudyVariant variant)
    {
        if (variant.Study.UserProcedureAtHeight is { } procedure)
            yield return $"Under hcu, the procedure '{procedure.Code.Name}' has "
                + $"{StudyText.Interval(procedure.AllowedTime)} "
                + "from the height to upgrade the execution and verification nodes.";
        if (variant.Study.UserProcedureForWaves is { } insteadOfWaves)
            yield return $"The procedure '{insteadOfWaves.Code.Name}' replaces the waves, with their canaries and "
                + $"offline limit, and has {StudyText.Interval(insteadOfWaves.Within ?? variant.Waves.Length)}.";
    }
}
