namespace FlowSim.Analysis.Text;

/// <summary>The only verdicts that reports give on a comparison.</summary>
internal enum CellVerdict : byte
{
    Better,
    Worse,
    LikelyBetter,
    LikelyWorse,
    Equivalent,
    Inconclusive,
    Unknown,
}

internal static class CellVerdicts
{
    public static string Word(this CellVerdict verdict) => Strings.NameOf(verdict).Replace('-', ' ');
}
