namespace FlowSim.Scenarios.Watching;

/// <summary>Carries the live page's edits over to a changed version of their scenario. The edits include the candidate,
/// which is the set being edited, and pins, which are earlier candidates kept for comparison.</summary>
/// <param name="notices">Receives a sentence on each edit that had to change.</param>
internal sealed class EditAdoption(LiveScenario scenario, List<string> notices)
{
    public LiveEdits Adopt(LiveEdits edits)
    {
        edits = CheckPins(NamePins(edits));
        return BindValues(FindBase(edits));
    }

    /// <summary>Renames the pins whose names are taken.</summary>
    private LiveEdits NamePins(LiveEdits edits)
    {
        LiveEdits named = edits with { Pins = [] };
        foreach (NamedSet pin in edits.Pins)
        {
            string name = scenario.FreeName(pin.Name, named);
            if (name != pin.Name) notices.Add($"Another set is called {pin.Name}, so the pin is now {name}.");
            bool isBase = pin.HasName(edits.From) && (edits.FromKeys ?? pin.KeysText) == pin.KeysText;
            named = named with { Pins = [.. named.Pins, pin with { Name = name }], From = isBase ? name : named.From };
        }

        return named;
    }

    /// <summary>Marks the pins that the file makes invalid. They return once it is mended.</summary>
    private LiveEdits CheckPins(LiveEdits edits)
    {
        NamedSet[] pins = [.. edits.Pins.Select(pin => pin with { Problem = null })];
        if (pins is [] || ProblemOf(pins) is null) return edits with { Pins = pins };
        return edits with { Pins = [.. pins.Select(pin => pin with { Problem = ProblemOf(pin) })] };

        string? ProblemOf(params NamedSet[] sets) =>
            scenario.AddsSets ? scenario.ErrorOf(new LiveEdits { Pins = sets }) : "the scenario takes no more sets";
    }

    /// <summary>Finds the candidate's base by its keys, or else by its name. Without it, the candidate becomes a pin.
    /// </summary>
    private LiveEdits FindBase(LiveEdits edits)
    {
        if (edits.From is not { } name) return edits;
        NamedSet? found = scenario.SetsOf(edits).Where(set => set.HasName(name) || set.KeysText == edits.FromKeys)
            .MaxBy(set => (set.KeysText == edits.FromKeys, set.HasName(name)));
        if (found is null && edits.Candidate is not null)
        {
            string pin = scenario.FreeName("former-candidate", edits);
            notices.Add($"The candidate's base {name} is gone or invalid, so the candidate is now the pin {pin}.");
            return FindBase(CheckPins(edits.Pinning(pin)));
        }

        if (found is null)
        {
            notices.Add($"{name} is gone or invalid, so the controls show the first set.");
            return edits.Remembering(edits.CandidateText).StartingAt(null);
        }

        if (!found.HasName(name)) notices.Add($"The candidate's base {name} is now called {found.Name}.");
        else if (edits.Candidate is not null && found.KeysText != edits.FromKeys)
            notices.Add($"The file changed the candidate's base {name}, and so the candidate.");
        return edits with { From = found.Name };
    }

    /// <summary>Gives each value to the control of its input. That of a fault follows the fault, and not its place.
    /// </summary>
    private LiveEdits BindValues(LiveEdits edits)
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
