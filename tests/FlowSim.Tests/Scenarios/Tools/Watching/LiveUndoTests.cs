using static FlowSim.Tests.Scenarios.LiveSessionTests;
using static FlowSim.Tests.Scenarios.SavedSessionTests;

namespace FlowSim.Tests.Scenarios;

/// <summary>Undo restores what it names and no more, also in a later session.</summary>
public sealed class LiveUndoTests
{
    private static readonly string Text = With("sets: [ { name: a }, { name: b, KP: 1 } ]");

    [Test]
    public void A_removed_pin_can_be_restored_after_a_stop()
    {
        using Tiny tiny = new(Text);
        using LiveSession first = Start(tiny);
        first.StartAt("b");
        first.Set("KP", "1.5");
        first.Pin();
        string[] before = Runs(first);
        first.Unpin("b+KP=1.5");
        using LiveSession second = Start(tiny);
        second.Resume(second.State.ResumableSessions.Single().Name);
        Undo(second, "the pin b+KP=1.5");
        Assert.That(Runs(second), Is.EqualTo(before));
        Assert.That(second.State.Scenario!.UneditedSetName(Valid(second)), Is.EqualTo("b"));
    }

    [Test]
    public void Restoring_a_pin_keeps_later_moves()
    {
        using LiveSession session = Open(Text);
        session.Set("KI", "0.1");
        session.Pin();
        session.Set("KD", "2");
        session.Unpin("KI=0.1");
        session.Set("KP", "3");
        session.Set("delay", "10ms");
        Undo(session, "the pin KI=0.1");
        Assert.That(Edits(session), Is.EqualTo("KI=0.1|a|KP 3, Latency always added 10ms"));
        Undo(session, "KD 2 instead of KP 3");
        Assert.That(Edits(session), Is.EqualTo("KI=0.1|KI=0.1|Latency always added 10ms, KD 2"));
        Undo(session, "KP 3 instead of KD 2");
        Assert.That(Edits(session), Is.EqualTo("KI=0.1|a|Latency always added 10ms, KP 3"));
    }

    [Test]
    public void Restoring_values_keeps_later_moves_of_other_controls()
    {
        using LiveSession session = Open(Text);
        session.Set("KI", "0.1");
        session.Set("offline", "1");
        session.Reset();
        session.Set("KD", "2");
        session.Set("offline", "2");
        session.Set("seeds", "1");
        Undo(session, "KI 0.1, Nodes always offline 1 instead of Nodes always offline 2");
        Assert.That(Edits(session), Is.EqualTo("|a|KD 2, Seeds 1, KI 0.1, Nodes always offline 1"));
    }

    private static void Undo(LiveSession session, string named)
    {
        Assert.That((string?)LiveComparisonTests.Panel(session)["undo"], Is.EqualTo(named));
        session.Undo();
        Valid(session);
    }

    private static string Edits(LiveSession session) => string.Join('|',
        string.Join(' ', session.State.Edits.Pins.Select(pin => pin.Name)), session.State.Edits.BaseName,
        string.Join(", ", session.State.Edits.Values));
}
