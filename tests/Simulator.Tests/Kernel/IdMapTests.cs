namespace FlowSim.Tests.Kernel;

/// <summary>The tables and the arithmetic of the hot paths agree with the framework's.</summary>
public sealed class IdMapTests
{
    private static readonly KeyedRandom.Purpose Draws = new KeyedRandom(1).For("test");

    [TestCase(6)]
    [TestCase(40)]
    [TestCase(3_000)]
    public void A_map_holds_what_a_dictionary_holds(int ids)
    {
        var map = new IdMap<string>();
        Dictionary<ulong, string> expected = [];
        for (ulong step = 0; step < 20_000; step++)
        {
            // Id 0 and the largest one are among them.
            ulong id = unchecked((ulong)KeyedRandom.Below(Draws.Draw(step, 0), ids) - 1);
            string value = step.ToString(CultureInfo.InvariantCulture);
            bool agrees = map.Contains(id) == expected.ContainsKey(id)
                && ReferenceEquals(map.Find(id), expected.GetValueOrDefault(id))
                && (KeyedRandom.Below(Draws.Draw(step, 1), 2) == 0
                    ? map.TryAdd(id, value) == expected.TryAdd(id, value)
                    : ReferenceEquals(map.Remove(id), expected.Remove(id, out string? removed) ? removed : null));
            if (!agrees || map.Count != expected.Count) Assert.Fail($"step {step}");
        }

        Assert.That(map.Values(), Is.EquivalentTo(expected.Values));
    }

    [Test]
    public void A_set_of_nodes_grows_and_its_copy_is_independent()
    {
        NodeBits set = default;
        int[] members = [63, 0, 64, 1_000];
        Assert.That(members.Select(index => set.Add(new NodeId(index))).ToArray(), Is.All.True);
        Assert.That(set.Add(new NodeId(64)), Is.False);
        set.Copy().Add(new NodeId(5));
        Assert.That(Enumerable.Range(-1, 2_000).Where(index => set.Contains(new NodeId(index))),
            Is.EquivalentTo(members));
    }

    [Test]
    public void Narrow_multiplications_equal_wide_ones()
    {
        for (ulong i = 0; i < 20_000; i++)
        {
            ulong draw = Draws.Draw(i);
            long count = (long)(Draws.Draw(i, 1) >> (int)(1 + i % 63));
            long factor = (long)(Draws.Draw(i, 2) >> (int)(1 + i % 61));
            if (KeyedRandom.Below(draw, count) != (long)((UInt128)draw * (ulong)count >> 64)
                || new SimDuration(count).Times(factor, 1_000).Nanoseconds
                    != Int128.Min(long.MaxValue, (Int128)count * factor / 1_000)) Assert.Fail($"draw {i}");
        }
    }
}
