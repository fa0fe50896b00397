using System.Text.Json.Nodes;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Watching;

/// <summary>Serializes the state of a <c>watch</c> session for live.js, whose JSDoc types describe the
/// fields.</summary>
internal static class LiveJson
{
    /// <param name="drawn">The result revision that the browser already has, which is not resent.</param>
    public static string Serialize(LiveState state, long drawn) => new JsonObject
    {
        ["revision"] = state.Revision,
        ["generation"] = state.Generation,
        ["isPlanning"] = state.IsPlanning,
        ["isValid"] = state.IsValid,
        ["isCurrent"] = state.IsCurrent,
        ["isIdle"] = state.IsIdle,
        ["error"] = state.FileError ?? state.RunError
            ?? (state.Error is { Control: null } error ? error.Message : null),
        ["elsewhere"] = state.Elsewhere,
        ["notices"] = Texts(state.Notices.Concat(Suspended(state)).Append(state.SaveError).OfType<string>()),
        ["offers"] = new JsonArray([.. state.Offers.Select(offer => Named(offer.Name, offer.Summary))]),
        ["savedAs"] = state.SavedAs,
        ["baseline"] = state.Screen?.Baseline,
        ["progress"] = state.Progress.Share,
        ["laterBroken"] = state.Progress.LaterBroken,
        ["seeds"] = state.Screen?.Seeds ?? 0,
        ["ofSeeds"] = state.Screen?.OfSeeds ?? 0,
        ["screen"] = state.ScreenRevision,
        ["data"] = state.ScreenRevision == drawn ? null : state.Screen?.Data,
        ["panel"] = state is { Scenario: { } scenario, Draft: { } draft } ? Panel(state, scenario, draft) : null,
    }.ToJsonString();

    private static JsonObject Panel(LiveState state, LiveScenario scenario, LiveDraft draft) => new()
    {
        ["scenarios"] = Texts(state.Scenarios.Select(liveScenario => liveScenario.Name)),
        ["scenario"] = scenario.Name,
        ["isStudy"] = scenario.IsStudy,
        ["addsSets"] = scenario.AddsSets,
        ["sets"] = Texts(scenario.SetsOf(state.Edits).Select(set => set.Name)),
        ["from"] = scenario.StartOf(state.Edits).Name,
        ["pins"] = new JsonArray([.. state.Edits.Pins.Select(pin =>
            Named(pin.Name, pin.ValuesText + (pin.Problem is null ? "" : " (invalid)")))]),
        ["undo"] = state.Edits.Discarded is [.., var last] ? last.What : null,
        ["canDownload"] = state.Error is null,
        ["canPin"] = state.IsValid && draft.Candidate is not null,
        ["canReset"] = state.Edits is not { Values: [], From: null },
        ["controls"] = new JsonArray([.. scenario.Controls.Select(control => Control(state, draft, control))]),
        ["notes"] = Texts([.. draft.Notes, .. scenario.Remark is { } remark ? [remark] : (string[])[]]),
        ["estimates"] = Texts(StudyEstimates.Of(draft.Scenario).Lines(draft.Plan.Select(run => run.Set.Name))),
        ["tried"] = Math.Max(state.Tried.Count, state.Edits.Pins.Count),
        // The number of the confirmation that is shown, from 1; 0 for none.
        ["confirmation"] = state.Edits.Confirmations.ToList().FindIndex(other => other == draft.Confirmation) + 1,
        ["freshSeeds"] = draft.Confirmation?.Seeds,
        ["flags"] = FlagWarning(state, draft.Now.Set.Name)
            + CopiedFlags.Format(draft.Scenario, draft.Now.Set),
        ["flagsOf"] = draft.Now.Own.Name,
        ["fileName"] = scenario.FileName,
        ["command"] = RunCommandFor(scenario, draft),
        ["needs"] = Texts(draft.Needs),
    };

    /// <summary>The command that simulates the downloaded draft.</summary>
    private static string RunCommandFor(LiveScenario scenario, LiveDraft draft)
    {
        bool needsName = draft.Scenario.Variant is not null
            || draft.File.Scenarios.Count(candidate => candidate.Variant is null) > 1;
        return $"{CommandHint.Executable} run {Quote.Argument(scenario.FileName)}"
            + (needsName ? $" --scenario {Quote.Argument(scenario.Name)}" : "")
            + CommandHint.SeedsOption(draft.File.SeedCount);
    }

    /// <summary>Notices on pinned sets and on a confirmation that the session keeps, but that do not apply at
    /// present.</summary>
    private static IEnumerable<string> Suspended(LiveState state)
    {
        foreach (NamedSet pin in state.Edits.Pins.Where(pin => pin.Problem is not null))
            yield return $"The pin {pin.Name} is left out until the file allows it again: {pin.Problem}.";
        if (state is { Error: null, Draft.Confirmation: null, Edits.Confirmations: [.., var last] })
            yield return $"The confirmation on seeds {last.Seeds} is of other inputs, and returns with them.";
    }

    private static JsonObject Named(string name, string text) => new() { ["name"] = name, ["text"] = text };

    /// <summary>A comment for each symptom of a set, so that its flags are never copied without them.</summary>
    private static string FlagWarning(LiveState state, string set) =>
        state is not { IsCurrent: true, Screen.Result: { } result } ? "" : string.Concat(
            result.SymptomsOf(set).Where(SymptomLabel.IsNamed)
                .Select(symptom => $"# Warning: {SymptomText.InRuns(result, symptom)}\n"));

    private static JsonObject Control(LiveState state, LiveDraft draft, LiveControl control)
    {
        IReadOnlyList<string> stops = control.StopsFrom(draft.Start);
        string? typed = state.Edits.Values.FirstOrDefault(value => ReferenceEquals(value.Control, control))?.Text;
        string effective = control.Read(draft.Now);
        // While an edit is invalid, the last valid draft is stale, so show the typed text.
        string value = state.Error is null ? effective : typed ?? effective;
        return new JsonObject
        {
            ["id"] = control.Id,
            ["label"] = control.Label,
            ["isOfSet"] = control.ChangesCandidate,
            ["value"] = value,
            ["start"] = control.Read(draft.Start),
            ["stops"] = Texts(stops),
            ["position"] = LiveControl.PositionOf(stops.Contains(value) ? value : effective, stops),
            ["choices"] = Texts(control.Choices),
            ["isSwitch"] = control.IsSwitch,
            ["isMenu"] = stops.Count > 0 && !stops.Any(stop => stop.Any(char.IsAsciiDigit)),
            ["isDisabled"] = typed is null && control.Disabled(draft.Start) is not null,
            ["hint"] = control.Disabled(draft.Start) ?? control.Caveat(draft.Start),
            ["error"] = ReferenceEquals(state.Error?.Control, control) ? state.Error!.Message : null,
        };
    }

    private static JsonArray Texts(IEnumerable<string> texts) => new([.. texts.Select(text => (JsonNode)text)]);
}
