using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Watching;

/// <summary>Keeps the live page's edits with their scenario when the user renames it in the file. It recognizes a
/// scenario by a hash of its content.</summary>
internal sealed class ScenarioRenaming(ScenarioFile file)
{
    /// <summary>A hash of each scenario's keys, without its name and question.</summary>
    public IReadOnlyDictionary<string, string> Contents { get; } =
        file.Scenarios.ToDictionary(scenario => scenario.Name, scenario => LiveDraft.Hash(
        [
            FlowText.Inner(LoneScenario.Read(file.Files.Root, scenario.NameInFile).With("name", null)
                .With("question", null)),
            scenario.Variant ?? "",
        ]));

    /// <summary>Moves edits to their scenarios' new names. Edits without a unique match are kept, in case their
    /// scenario returns.</summary>
    /// <param name="known">The names that were missing before, and need no new notice.</param>
    /// <returns>The new name of the shown scenario.</returns>
    public string? Follow(
        OrderedDictionary<string, LiveEdits> all, string? shown, List<string> notices, params string[] known)
    {
        KeyValuePair<string, LiveEdits>[] displaced = [.. all.Where(pair => IsDisplaced(pair.Key, all))];
        foreach ((string name, _) in displaced) all.Remove(name);
        ILookup<string?, string> free = Contents.Keys.Except(all.Keys).ToLookup(name => (string?)Contents[name]);
        string? renamed = shown;
        foreach ((string name, LiveEdits edits) in displaced)
        {
            if (free[edits.Content].ToArray() is [var now]
                && displaced.Count(pair => pair.Value.Content == edits.Content) == 1)
            {
                all[now] = edits;
                if (shown == name) renamed = now;
                if (edits.HasWork) notices.Add($"The scenario {name} is now called {now}.");
            }
            else if (edits.HasWork)
            {
                // Another scenario may have taken the name.
                all[Contents.ContainsKey(name) ? $"former-{name}" : name] = edits;
                if (known.Contains(name)) continue;
                notices.Add($"The file no longer has the scenario {name}, and no other is clearly the same. "
                    + "Its pins and values return with it.");
            }
        }

        foreach ((string name, string content) in Contents)
            all[name] = all.GetValueOrDefault(name, new()) with { Content = content };
        return renamed;
    }

    /// <summary>Whether edits no longer belong under their name: the file lacks the name, or another scenario was
    /// renamed to it.</summary>
    private bool IsDisplaced(string name, OrderedDictionary<string, LiveEdits> all) =>
        !Contents.TryGetValue(name, out string? content) || (content != all[name].Content
            && all.Any(pair => pair.Value.Content == content && Contents.GetValueOrDefault(pair.Key) != content));
}
