using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Sentences on the keys that planning found to take effect in no run.</summary>
internal static class IneffectiveKeyText
{
    public const string Code = "no-effect";

    /// <summary>One sentence per cause, for commands that have no result.</summary>
    public static IEnumerable<string> Sentences(IEnumerable<IneffectiveKey> keys) => ByCause(keys).Select(Sentence);

    public static IEnumerable<IneffectiveKey[]> ByCause(IEnumerable<IneffectiveKey> keys) =>
        keys.GroupBy(key => (key.Reason, key.Remedy, key.MovesOnlySchedule), (_, same) => same.ToArray());

    private static string Named(IneffectiveKey key) => $"'{key.Path}'" + (key.Value is null ? "" : $" ({key.Value})")
        + (key.Where is null ? "" : $" in {key.Where}");

    public static string Sentence(IneffectiveKey[] same)
    {
        string keys = Joined(same.Select(Named), "and");
        string effect = same[0].MovesOnlySchedule ? "no effect beyond the schedule that all runs share" : "no effect";
        return $"{keys} {(same.Length > 1 ? "have" : "has")} {effect}, as {same[0].Reason}; {same[0].Remedy}.";
    }
}
