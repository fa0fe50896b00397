using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Words the levels of a threshold, for the table and the Answer.</summary>
internal static class ThresholdText
{
    /// <summary>Whether the harsher levels have lower numbers.</summary>
    public static bool IsFalling(FactorLevel level) => level.IsHigherMilder != (level.Position < 0);

    /// <summary>A level that fails, with the reason: <c>40% (halt)</c> or <c>20% (14.4 s)</c>.</summary>
    /// <param name="namesLimit">Whether to name the broken limit's metric instead of its value.</param>
    public static string NameFailure(JudgedLevel level, bool namesLimit)
    {
        string? reason = level switch
        {
            { SealsIncorrectly: true } => "incorrect seal",
            { Halts: true } => "halt",
            _ when namesLimit => level.Worst!.Metric,
            _ => BoundText.JudgedValue(level.Worst!) is { } value ? Cell.Of(value).Text : null,
        };
        return reason is null ? level.Simulated.Text : $"{level.Simulated.Text} ({reason})";
    }
}
