namespace FlowSim.Analysis.Causes;

/// <summary>Judges results in a run whose nodes deviate without an upgrade.</summary>
internal static class OriginalRules
{
    /// <summary>Whether a sealed chunk differs from its execution under the original rules.</summary>
    public static bool IsIncorrect(Seal seal) => seal.Result.Chunks.Any(chunk =>
        !Behaviour.Specified.Outcome(default, chunk.Start, chunk.Content).Matches(chunk.Outcome));
}
