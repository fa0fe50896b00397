namespace FlowSim.Scenarios.Watching;

/// <summary>Carries the live page's edits over to a changed version of their scenario.</summary>
/// <remarks>The candidate is the parameter set being edited, and its base is the set from which it started. Pins are
/// earlier candidates, kept for comparison.</remarks>
/// <param name="notices">Receives a sentence on each edit that had to change.</param>
internal sealed class EditAdoption(LiveScenario scenario, List<string> notices)
{
    public LiveEdits Adopt(LiveEdits edits)
    {
        edits = MarkInvalidPins(RenameConflictingPins(edits));
        return RebindValues(ResolveBase(edits));
    }

    private LiveEdits RenameConflictingPins(LiveEdits edits)
    {
        LiveEdits renamed = edits with { Pins = [] };
        foreach (NamedSet pin in edits.Pins)
        {
            string name = scenario.UnusedSetName(pin.Name, renamed);
            if (name != pin.Name) notices.Add($"Another set is called {pin.Name}, so the pin is now {name}.");
            // If this pin is the candidate's base, the reference to it must follow its new name.
            bool isBase = pin.HasName(edits.BaseName) && (edits.BaseKeys ?? pin.KeysText) == pin.KeysText;
            renamed = renamed with
            {
                Pins = [.. renamed.Pins, pin with { Name = name }],
                BaseName = isBase ? name : renamed.BaseName,
            };
        }

        return renamed;
    }

    /// <summary>Gives each pin that the file makes invalid its error. Such a pin returns once the file allows
    /// it.</summary>
    private LiveEdits MarkInvalidPins(LiveEdits edits)
    {
        NamedSet[] pins = [.. edits.Pins.Select(pin => pin with { Problem = null })];
        if (pins is [] || ProblemOf(pins) is null) return edits with { Pins = pins };
        return edits with { Pins = [.. pins.Select(pin => pin with { Problem = ProblemOf(pin) })] };

        string? ProblemOf(params NamedSet[] sets) =>
            scenario.AddsSets ? scenario.ErrorOf(new LiveEdits { Pins = sets }) : "the scenario takes no more sets";
    }

    /// <summary>Finds the candidate's base by its keys, or else by its name. Without it, the candidate becomes a pin.
    /// </summary>
    private LiveEdits ResolveBase(LiveEdits edits)
    {
        if (edits.BaseName is not { } name) return edits;
        NamedSet[] sets = [.. scenario.SetsOf(edits)];
        NamedSet[] withSameKeys = Array.FindAll(sets, set => set.KeysText == edits.BaseKeys);
        NamedSet? baseSet = Array.Find(withSameKeys, set => set.HasName(name)) ?? withSameKeys.FirstOrDefault()
            ?? Array.Find(sets, set => set.HasName(name));
        if (baseSet is null && edits.Candidate is not null)
        {
            string pin = scenario.UnusedSetName("former-candidate", edits);
            notices.Add($"The candidate's base {name} is gone or invalid, so the candidate is now the pin {pin}.");
            return ResolveBase(MarkInvalidPins(edits.WithCandidatePinned(pin)));
        }

        if (baseSet is null)
        {
            notices.Add($"{name} is gone or invalid, so the controls show the first set.");
            return edits.StartedAt(set: null);
        }

        if (!baseSet.HasName(name)) notices.Add($"The candidate's base {name} is now called {baseSet.Name}.");
        else if (edits.Candidate is not null && baseSet.KeysText != edits.BaseKeys)
            notices.Add($"The file changed the candidate's base {name}, and so the candidate.");
        return edits with { BaseName = baseSet.Name };
    }

    /// <summary>Moves each entered value to the new scenario's control for the same input. Controls are matched by
    /// anchor, which stays the same if a fault moves within its list; one with the same ID too is preferred.</summary>
    private LiveEdits RebindValues(LiveEdits edits)
    {
        List<ControlValue> values = [];
        foreach (ControlValue value in edits.Values)
        {
            LiveControl? control = scenario.Controls.Where(other => other.Anchor == value.Control.Anchor)
                .MaxBy(other => other.Id == value.Control.Id);
            if (control is not null) values.Add(value with { Control = control });
            else notices.Add($"'{value}' no longer applies, as the file changed or removed that input.");
        }

        return edits with { Values = values };
    }
}
