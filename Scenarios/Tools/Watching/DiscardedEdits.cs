namespace FlowSim.Scenarios.Watching;

/// <summary>An undo point: what one action on the live page discarded. Undo restores that alone, and keeps later edits
/// wherever both can hold.</summary>
/// <param name="Edits">The discarded values, the candidate's base at that time, and any removed pin.</param>
/// <param name="PinIndex">The position that the pin had.</param>
internal sealed record DiscardedEdits(LiveEdits Edits, int PinIndex = 0)
{
    public bool IsEmpty => Edits is { Values: [], Pins: [] };

    /// <summary>What was discarded, in words.</summary>
    public string Description => string.Join(", ",
        Edits.Pins.Select(pin => $"the pin {pin.Name}").Concat(Edits.Values.Select(value => $"{value}")));

    /// <summary>The undo point for discarding some values.</summary>
    public static DiscardedEdits Of(LiveEdits edits, IEnumerable<ControlValue> values) =>
        new(new LiveEdits { Values = [.. values] }.WithBaseOf(edits));

    /// <summary>What <see cref="RestoreIn"/> would do, in words.</summary>
    public string DescribeIn(LiveEdits now)
    {
        DiscardedEdits restored = Split(now).Restored;
        DiscardedEdits replaced = restored.ReplacedIn(now);
        return replaced.IsEmpty ? restored.Description : $"{restored.Description} instead of {replaced.Description}";
    }

    /// <summary>Restores what was discarded. Later values that it replaces can be restored in turn.</summary>
    public LiveEdits RestoreIn(LiveEdits now)
    {
        (DiscardedEdits restored, DiscardedEdits? rest) = Split(now);
        DiscardedEdits replaced = restored.ReplacedIn(now);
        LiveEdits earlier = restored.Edits;
        IEnumerable<NamedSet> pins = earlier.Pins.ExceptBy(now.Pins.Select(pin => pin.KeysText), pin => pin.KeysText);
        return (earlier.HasCandidate || now.ShowsFirstSet ? now.WithBaseOf(earlier) : now) with
        {
            Pins = [.. now.Pins.Take(PinIndex), .. pins, .. now.Pins.Skip(PinIndex)],
            Values = [.. now.Values.Where(value => !restored.Overrides(value, now)), .. earlier.Values],
            // The replaced values come last in turn, or two undo points would swap for ever and hide the others.
            UndoStack = [.. now.UndoStack.Prepend(replaced).Append(rest).OfType<DiscardedEdits>()
                .Where(point => !point.IsEmpty)],
        };
    }

    /// <summary>A pin returns without the candidate that was based on it if there is a later candidate. The earlier one
    /// then remains as an undo point of its own.</summary>
    private (DiscardedEdits Restored, DiscardedEdits? Remainder) Split(LiveEdits now) =>
        Edits.Pins is [] || !now.HasCandidate ? (this, null)
            : (this with { Edits = Edits with { Values = [] } }, new(Edits with { Pins = [] }));

    private DiscardedEdits ReplacedIn(LiveEdits now) => Of(now, now.Values.Where(later => Overrides(later, now)
        && !Edits.Values.Any(value => value.HasControlOf(later) && value.Text == later.Text)));

    /// <summary>Whether a later value must give way: it is of a restored control, or of another base.</summary>
    private bool Overrides(ControlValue later, LiveEdits now) => Edits.Values.Any(later.HasControlOf)
        || (later.Control.ChangesCandidate && Edits.HasCandidate && Edits.BaseName != now.BaseName);
}
