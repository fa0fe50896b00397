namespace FlowSim.Analysis.Causes;

/// <summary>Judges execution results in a run without an upgrade, in which the original execution rules always apply,
/// but faulty nodes may deviate from them.</summary>
internal static class OriginalRules
{
    /// <summary>Whether a sealed chunk differs from its execution under the original rules.</summary>
    public static bool IsIncorrect(Seal seal) => seal.Result.Chunks.Any(chunk =>
        !Behaviour.Specified.Outcome(default, chunk.Start, chunk.Content).Matches(chunk.Outcome));
}
