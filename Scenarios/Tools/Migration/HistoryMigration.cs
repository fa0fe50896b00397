using FlowSim.Scenarios.Regression;

namespace FlowSim.Scenarios;

/// <summary>Reads the regression history of every release as today's. <c>check</c> pools the past runs of a set that
/// had the same inputs, which it tells by a hash that older entries lack.</summary>
internal static class HistoryMigration
{
    /// <summary>Gives every set of a history the hashes of its inputs and expectations.</summary>
    /// <param name="stored">The checks in the order in which they ran.</param>
    public static PastCheck[] Migrate(PastCheck[] stored)
    {
        ILookup<string, HistoryEntry.Checked> checksByTextHash = stored.Select(check => check.Stored)
            .Where(HasRunInputs)
            .SelectMany(TextHashes, (check, hash) => (Hash: hash, Check: check))
            .ToLookup(entry => entry.Hash, entry => entry.Check);
        return [.. stored.Select(check => check with { Stored = WithRunInputs(check.Stored, checksByTextHash) })];
    }

    /// <summary>Gives a new check the text hash of an earlier one whose scenario differs only in the order of keys.
    /// Checks of release 0.3.0 have only that hash, and so stay in the pool.</summary>
    public static HistoryEntry.Checked ReuseEarlierTextHash(
        HistoryEntry.Checked check, IEnumerable<HistoryEntry.Checked> earlier) =>
        earlier.FirstOrDefault(other => other.SortedInputs?.Equals(check.SortedInputs) is true) is { } same
            ? check with { Inputs = same.Inputs }
            : check;

    private static bool HasRunInputs(HistoryEntry.Checked check) => check.Sets.All(set => set.RunInputs is not null);

    private static IEnumerable<string> TextHashes(HistoryEntry.Checked check) =>
        check.SortedInputs is { } sorted ? [check.Inputs, sorted] : [check.Inputs];

    /// <summary>Releases before 0.11.0 hashed only a scenario's text. Their checks take the hashes of a later check
    /// with the same text, and so stay in its pools through later edits. Without one, the text stands for the inputs.
    /// </summary>
    private static HistoryEntry.Checked WithRunInputs(
        HistoryEntry.Checked check, ILookup<string, HistoryEntry.Checked> checksByTextHash)
    {
        if (HasRunInputs(check)) return check;
        HistoryEntry.Checked? later = TextHashes(check).SelectMany(hash => checksByTextHash[hash]).FirstOrDefault();
        return check with { Sets = [.. check.Sets.Select(WithHashes)] };

        HistoryEntry.OfSet WithHashes(HistoryEntry.OfSet set) => later?.Find(set.Set) is { } same
            ? set with { RunInputs = same.RunInputs, Expectations = same.Expectations }
            : set with { RunInputs = $"{check.Inputs} {set.Set}" };
    }
}
