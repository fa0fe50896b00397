using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Watching;

/// <summary>Keeps the live page's edits with their scenario when the user renames it in the file. It recognizes a
/// scenario by a hash of its content.</summary>
internal sealed class ScenarioRenaming(ScenarioFile file)
{
    /// <summary>A hash of each scenario's keys, without its name and question.</summary>
    public IReadOnlyDictionary<string, string> ContentHashes { get; } =
        file.Scenarios.ToDictionary(scenario => scenario.Name, scenario => LiveDraft.Hash(
        [
            FlowText.FormatWithBraces(LoneScenario.Read(file.Files.Root, scenario.NameInFile).With("name", null)
                .With("question", null)),
            scenario.Variant ?? "",
        ]));

    /// <summary>The scenarios that the file still has by name, but with other content than their edits were made for.
    /// </summary>
    public IEnumerable<string> FindRewritten(OrderedDictionary<string, LiveEdits> editsByScenario) =>
        from pair in editsByScenario
        where !IsDisplaced(pair.Key, editsByScenario) && ContentHashes[pair.Key] != pair.Value.ScenarioHash
        select pair.Key;

    /// <summary>Moves edits to their scenarios' new names. Edits without a unique match are kept, in case their
    /// scenario returns.</summary>
    /// <param name="knownMissing">The names that were missing before, and need no new notice.</param>
    /// <returns>The new name of the shown scenario.</returns>
    public string? FollowRenames(
        OrderedDictionary<string, LiveEdits> editsByScenario, string? shownName, List<string> notices,
        params string[] knownMissing)
    {
        KeyValuePair<string, LiveEdits>[] displaced =
            [.. editsByScenario.Where(pair => IsDisplaced(pair.Key, editsByScenario))];
        foreach ((string name, _) in displaced) editsByScenario.Remove(name);
        ILookup<string?, string> unclaimedNamesByHash =
            ContentHashes.Keys.Except(editsByScenario.Keys).ToLookup(name => (string?)ContentHashes[name]);
        string? newShownName = shownName;
        foreach ((string name, LiveEdits edits) in displaced)
        {
            if (unclaimedNamesByHash[edits.ScenarioHash].ToArray() is [var newName]
                && displaced.Count(pair => pair.Value.ScenarioHash == edits.ScenarioHash) == 1)
            {
                editsByScenario[newName] = edits;
                if (shownName == name) newShownName = newName;
                if (edits.HasEdits) notices.Add($"The scenario {name} is now called {newName}.");
            }
            else if (edits.HasEdits)
            {
                // Another scenario may have taken the name.
                editsByScenario[ContentHashes.ContainsKey(name) ? $"former-{name}" : name] = edits;
                if (knownMissing.Contains(name)) continue;
                notices.Add($"The file no longer has the scenario {name}, and no other is clearly the same. "
                    + "Its pins and values return with it.");
            }
        }

        foreach ((string name, string contentHash) in ContentHashes)
            editsByScenario[name] = editsByScenario.GetValueOrDefault(name, new()) with { ScenarioHash = contentHash };
        return newShownName;
    }

    /// <summary>Whether edits no longer belong under their name: the file lacks the name, or another scenario was
    /// renamed to it.</summary>
    private bool IsDisplaced(string name, OrderedDictionary<string, LiveEdits> editsByScenario) =>
        !ContentHashes.TryGetValue(name, out string? contentHash) || (contentHash != editsByScenario[name].ScenarioHash
            && editsByScenario.Any(pair => pair.Value.ScenarioHash == contentHash
                && ContentHashes.GetValueOrDefault(pair.Key) != contentHash));
}
