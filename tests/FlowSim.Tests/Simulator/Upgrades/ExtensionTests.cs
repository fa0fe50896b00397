using System.Text;
using FlowSim.Tests.Pipeline;

namespace FlowSim.Tests.Upgrades;

/// <summary>Another pace or kind of wave is a record and a line in a list of the format.</summary>
public sealed class ExtensionTests
{
    [Test]
    public void Another_pace_is_a_record_and_a_line()
    {
        Section<WrittenRollout> format = RolloutFormat.SectionOf([.. PaceFormat.Kinds, PaceKind.Of("nightly",
            Scalars.WholeNumberIn(1, 100), "In one of so many nights.", nights => new Nightly(nights))],
            WaveFormat.Kinds);
        Rollout plan = Read(format, "{ image: new, from: 100s, nightly: 3 }").Plan;
        Assert.That(format.Schema(false).ToJsonString(), Does.Contain("In one of so many nights."));
        Assert.That(() => Read(format, "{ image: new, from: 1s, window: 1s, nightly: 3 }"), Throws.Exception.Message
            .EqualTo("s.yaml:1:46: 'nightly' and 'window' are mutually exclusive; keep one"));

        double[] times = [.. Stops(plan with { Image = 1, Nodes = SomeUpgrade.Everybody }).Select(stop => stop.At)];
        Assert.That(times, Has.Length.EqualTo(SomeChain.Nodes.Length));
        Assert.That(times.Distinct().Order(), Is.EqualTo(new[] { 100.0, 86_500, 172_900 }));
    }

    [Test]
    public void Another_kind_of_wave_is_a_record_and_a_line()
    {
        Section<WrittenRollout> format = RolloutFormat.SectionOf(PaceFormat.Kinds, [.. WaveFormat.Kinds,
            WaveKind.Of("part-of-rest", Scalars.WholeNumberIn(2, 9), "One of so many who are left.",
                (part, soak) => new PartOfRest((int)part, soak))]);
        Rollout plan = Read(format, "{ image: new, from: 100s, waves: [ { part-of-rest: 2, soak: 60s }, "
            + "{ part-of-rest: 2 }, { rest: true } ] }").Plan;
        Assert.That(format.Schema(false).ToJsonString(), Does.Contain("One of so many who are left."));

        var waves = Stops(plan with { Image = 1, Nodes = SomeUpgrade.Everybody })
            .GroupBy(stop => stop.At).Select(wave => (wave.Key, wave.Count()));
        Assert.That(waves, Is.EqualTo(new[] { (100.0, 10), (170.0, 6), (180.0, 4) }),
            "of 4, 4, 4, 6 and 2 nodes of a role first 2, 2, 2, 3, 1, then half of the rest, rounded up");
    }

    private static IEnumerable<(double At, int Node)> Stops(Rollout rollout) =>
        SomeUpgrade.Run(SomeUpgrade.Spec with { Rollouts = [rollout] }, seconds: 1_000_000).Stops
            .Select(stop => (stop.At.TotalSeconds, stop.Node));

    private static T Read<T>(YamlShape<T> format, string text) =>
        format.Read(YamlText.Parse(new InputFile("s.yaml", Encoding.UTF8.GetBytes(text), text)));

    /// <summary>At the same time of one of several days.</summary>
    private sealed record Nightly(long Nights) : Pace
    {
        private static readonly SimDuration Day = SimDuration.FromSeconds(86_400);

        public override SimDuration? Everybody => After(Nights - 1);

        public override SimDuration? After(ulong decider, KeyedRandom.Purpose lots, KeyedRandom.Purpose delays) =>
            After(KeyedRandom.Below(lots.Draw(decider), Nights));

        private static SimDuration After(long night) => new(night * Day.Nanoseconds);
    }

    /// <summary>One of so many of each role who were in no wave before.</summary>
    private sealed record PartOfRest(int Of, SimDuration Soak) : Wave(Soak)
    {
        public override int Until(WaveProgress at) => at.Next + (at.Count - at.Next + Of - 1) / Of;
    }
}
