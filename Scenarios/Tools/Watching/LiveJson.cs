using System.Text.Json.Nodes;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Watching;

/// <summary>Serializes the state of a <c>watch</c> session for live.js, whose JSDoc types describe the
/// fields.</summary>
internal static class LiveJson
{
    /// <param name="browserRevision">The result revision that the browser already has, which is not resent.</param>
    public static string Serialize(LiveState state, long browserRevision) => new JsonObject
    {
        ["session"] = state.SessionId.ToString(),
        ["revision"] = state.Revision,
        ["generation"] = state.Generation,
        ["isPlanning"] = state.IsPlanning,
        ["isValid"] = state.IsValid,
        ["isCurrent"] = state.HasCurrentResult,
        ["isIdle"] = state.IsIdle,
        ["error"] = state.FileError ?? state.RunError
            ?? (state.ControlError is { Control: null } error ? error.Message : null),
        ["elsewhere"] = state.FileWarning,
        ["notices"] =
            ToJsonArray(state.Notices.Concat(SuspendedNotices(state)).Append(state.SaveError).OfType<string>()),
        ["offers"] = new JsonArray([.. state.ResumableSessions.Select(offer => NamedText(offer.Name, offer.Summary))]),
        ["savedAs"] = state.SavedAs,
        ["baseline"] = state.Screen?.BaselineName,
        ["progress"] = state.Progress.FinishedShare,
        ["laterBroken"] = state.Progress.PendingRunsWithSymptoms,
        ["seeds"] = state.Screen?.Seeds ?? 0,
        ["ofSeeds"] = state.Screen?.TotalSeeds ?? 0,
        ["screen"] = state.ScreenRevision,
        ["data"] = state.ScreenRevision == browserRevision ? null : state.Screen?.Data,
        ["panel"] = state is { Scenario: { } scenario, Draft: { } draft } ? Panel(state, scenario, draft) : null,
    }.ToJsonString();

    private static JsonObject Panel(LiveState state, LiveScenario scenario, LiveDraft draft) => new()
    {
        ["scenarios"] = ToJsonArray(state.Scenarios.Select(liveScenario => liveScenario.Name)),
        ["scenario"] = scenario.Name,
        ["isStudy"] = scenario.IsStudy,
        ["addsSets"] = scenario.AddsSets,
        ["sets"] = ToJsonArray(scenario.SetsOf(state.Edits).Select(set => set.Name)),
        ["from"] = scenario.BaseOf(state.Edits).Name,
        ["pins"] = new JsonArray([.. state.Edits.Pins.Select(pin =>
            NamedText(pin.Name, pin.ValuesText + (pin.Problem is null ? "" : " (invalid)")))]),
        ["undo"] = state.Edits.UndoStack is [.., var last] ? last.DescribeIn(state.Edits) : null,
        ["canDownload"] = state.ControlError is null,
        ["canPin"] = state.IsValid && draft.Candidate is not null,
        // A confirmation counts, so the next must wait for its result.
        ["canConfirm"] = draft.Confirmation is null ? state.IsValid : state.HasFinalResult,
        ["canReset"] = state.Edits is not { Values: [], BaseName: null },
        ["controls"] = new JsonArray([.. scenario.Controls.Select(control => Control(state, draft, control))]),
        ["notes"] = ToJsonArray([.. draft.Notes, .. scenario.Remark is { } remark ? [remark] : (string[])[]]),
        ["estimates"] =
            ToJsonArray(StudyEstimates.Of(draft.Scenario).DescribeEstimates(draft.Plan.Select(run => run.Set.Name))),
        ["tried"] = Math.Max(state.TriedHashes.Count, state.Edits.Pins.Count),
        // The number of the confirmation that is shown, from 1; 0 for none.
        ["confirmation"] = state.Edits.Confirmations.ToList().FindIndex(other => other == draft.Confirmation) + 1,
        ["freshSeeds"] = draft.Confirmation?.SeedRange,
        ["flags"] = FlagWarning(state, draft.CurrentValues.Set.Name)
            + CopiedFlags.Format(WithBaselineFirst(draft.Scenario), draft.CurrentValues.Set),
        ["flagsOf"] = draft.CurrentValues.ShownSet.Name,
        ["fileName"] = scenario.FileName,
        ["command"] = RunCommandFor(scenario, draft),
        ["needs"] = ToJsonArray(draft.ReferencedFiles),
    };

    private static Scenario WithBaselineFirst(Scenario scenario)
    {
        string baseline = SweepRules.BaselineOf(scenario);
        return scenario with { Sets = [.. scenario.Sets.OrderByDescending(set => set.Name == baseline)] };
    }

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
    private static IEnumerable<string> SuspendedNotices(LiveState state)
    {
        foreach (NamedSet pin in state.Edits.Pins.Where(pin => pin.Problem is not null))
            yield return $"The pin {pin.Name} is left out until the file allows it again: {pin.Problem}.";
        if (state is { ControlError: null, Draft.Confirmation: null, Edits.Confirmations: [.., var last] })
            yield return $"The confirmation on seeds {last.SeedRange} is of other inputs, and returns with them.";
    }

    private static JsonObject NamedText(string name, string text) => new() { ["name"] = name, ["text"] = text };

    /// <summary>A comment for each symptom of a set, so that its flags are never copied without them.</summary>
    private static string FlagWarning(LiveState state, string set) =>
        state is not { HasCurrentResult: true, Screen.Result: { } result } ? "" : string.Concat(
            result.SymptomsOf(set).Where(SymptomLabel.GetsLabel)
                .Select(symptom => $"# Warning: {SymptomText.ClauseWithRuns(result, symptom)}\n"));

    private static JsonObject Control(LiveState state, LiveDraft draft, LiveControl control)
    {
        string? typed = state.Edits.Values.FirstOrDefault(value => ReferenceEquals(value.Control, control))?.Text;
        string effective = control.Read(draft.CurrentValues);
        // Offline nodes can be typed as a count or a share, and the slider follows.
        bool hasOtherUnit = control.Id is EnvironmentControls.OfflineId
            && effective.EndsWith('%') != control.Read(draft.InitialValues).EndsWith('%');
        IReadOnlyList<string> stops = control.StopsFrom(hasOtherUnit ? draft.CurrentValues : draft.InitialValues);
        bool replacesOwnValues = typed is not null && control.SetsWithOwnValue.Count > 0;
        // While an edit is invalid, the last valid draft is stale, so show the typed text.
        string value = state.ControlError is null ? effective : typed ?? effective;
        return new JsonObject
        {
            ["id"] = control.Id,
            ["label"] = control.Label,
            ["isOfSet"] = control.ChangesCandidate,
            ["isFolded"] = control.IsFolded,
            ["isHeld"] = replacesOwnValues,
            ["meaning"] = control.Meaning,
            ["value"] = value,
            ["start"] = control.Read(draft.InitialValues),
            ["stops"] = ToJsonArray(stops),
            ["position"] = LiveControl.PositionOf(stops.Contains(value) ? value : effective, stops),
            ["choices"] = ToJsonArray(control.Choices),
            ["isSwitch"] = control.IsSwitch,
            ["isMenu"] = stops.Count > 0 && !stops.Any(stop => stop.Any(char.IsAsciiDigit)),
            ["isDisabled"] = typed is null && control.WhyDisabled(draft.InitialValues) is not null,
            ["hint"] = control.WhyDisabled(draft.InitialValues)
                ?? $"{control.Hint(draft.InitialValues)} {OwnValuesHint(control, replacesOwnValues)}".Trim(),
            ["error"] = ReferenceEquals(state.ControlError?.Control, control) ? state.ControlError!.Message : null,
        };
    }

    private static string? OwnValuesHint(LiveControl control, bool isMoved)
    {
        if (control.SetsWithOwnValue.Count == 0) return null;
        string sets = string.Join(", ", control.SetsWithOwnValue);
        return isMoved ? $"Also replaces the value of {sets}, until Reset."
            : $"Applies to {sets} only once you move it.";
    }

    private static JsonArray ToJsonArray(IEnumerable<string> texts) => new([.. texts.Select(text => (JsonNode)text)]);
}
