using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Text;

/// <summary>Sentences on the keys that planning found to take effect in no run.</summary>
internal static class IneffectiveKeyText
{
    public const string Code = "no-effect";

    /// <summary>One sentence per cause, for commands that have no result.</summary>
    public static IEnumerable<string> Sentences(IEnumerable<IneffectiveKey> keys) =>
        GroupByCause(keys).Select(Sentence);

    public static IEnumerable<IneffectiveKey[]> GroupByCause(IEnumerable<IneffectiveKey> keys) =>
        keys.GroupBy(key => (key.Reason, key.Remedy, key.MovesOnlySchedule), (_, same) => same.ToArray());

    private static string NameKey(IneffectiveKey key) => $"'{key.Path}'" + (key.Value is null ? "" : $" ({key.Value})")
        + (key.WhereText is null ? "" : $" in {key.WhereText}");

    public static string Sentence(IneffectiveKey[] keysOfOneCause)
    {
        string keys = Joined(keysOfOneCause.Select(NameKey), "and");
        string effect =
            keysOfOneCause[0].MovesOnlySchedule ? "no effect beyond the schedule that all runs share" : "no effect";
        return $"{keys} {(keysOfOneCause.Length > 1 ? "have" : "has")} {effect}, as {keysOfOneCause[0].Reason}; "
            + $"{keysOfOneCause[0].Remedy}.";
    }
}
