namespace FlowSim.Tests.Kernel;

/// <summary>The collections that save memory accesses agree with the standard ones.</summary>
public sealed class SmallCollectionTests
{
    [Test]
    public void Few_keeps_the_order_of_addition()
    {
        SmallList<string> few = default;
        List<string> list = [];
        for (int i = 0; i < 20; i++)
        {
            Assert.That(few.Items.ToArray(), Is.EqualTo(list));
            list.Add(new string('x', i));
            few.Add(list[^1]);
        }
    }

    [Test]
    public void A_height_queue_sorts_by_height_and_then_by_insertion()
    {
        var chance = new Random(1);
        var queue = new HeightQueue<int>();
        var heap = new PriorityQueue<int, (int Height, int Order)>();
        for (int i = 0; i < 2_000; i++)
        {
            int height = (i / 3) + chance.Next(40);
            queue.Add(new Height((ulong)height), i);
            heap.Enqueue(i, (height, i));
            if (chance.Next(50) > 0) continue;
            while (heap.TryPeek(out _, out (int Height, int) lowest) && lowest.Height < height)
                Assert.That(queue.TryTakeBelow(new Height((ulong)height), out int item) && item == heap.Dequeue());
            Assert.That(queue.TryTakeBelow(new Height((ulong)height), out _), Is.False);
        }
    }

    [Test]
    public void Node_bits_are_a_set_and_a_copy_is_independent([Range(1, 5)] int seed)
    {
        var chance = new Random(seed);
        NodeBits bits = default;
        HashSet<int> set = [];
        for (int i = 0; i < 100; i++)
        {
            int node = chance.Next(400);
            bits.Copy().Add(new NodeId(chance.Next(400)));
            Assert.That(bits.Add(new NodeId(node)), Is.EqualTo(set.Add(node)));
        }

        Assert.That(Enumerable.Range(0, 500).Where(node => bits.Contains(new NodeId(node))), Is.EquivalentTo(set));
    }

    [Test]
    public void Node_bits_unite_and_compare_like_sets([Values(3, 70, 400)] int nodes)
    {
        var chance = new Random(nodes);
        for (int i = 0; i < 200; i++)
        {
            NodeId[] first = Draw(), second = Draw();
            (NodeBits union, NodeBits other) = (NodeBits.Of(first), NodeBits.Of(second));
            Assert.That(union.IsSupersetOf(other), Is.EqualTo(first.ToHashSet().IsSupersetOf(second)));
            union.UnionWith(other);
            Assert.That(union.IsSupersetOf(other) && union.IsSupersetOf(NodeBits.Of(first)));
            Assert.That(Enumerable.Range(0, 700).Select(index => new NodeId(index)).Where(union.Contains),
                Is.EquivalentTo(first.Union(second)));
        }

        // The indices start just below a word's boundary.
        NodeId[] Draw() => [.. Enumerable.Range(0, chance.Next(6)).Select(_ => new NodeId(62 + chance.Next(nodes)))];
    }

    [Test]
    public void A_block_table_holds_forks_and_forgets_only_low_heights()
    {
        var chance = new Random(1);
        var table = new BlockTable<int>();
        Dictionary<(Height Height, BlockId Id), int> all = [];
        for (int i = 0; i < 600; i++)
        {
            var key = (new Height((ulong)((i / 2) + chance.Next(10))), new BlockId((ulong)chance.Next(3)));
            table.GetOrAdd(key.Item1, key.Item2) = all[key] = i;
            table.PruneTo(50);
        }

        Assert.That(table.KeptFrom.Value, Is.InRange(200, 260));
        BlockTable<int> copy = table.Copy();
        foreach (((Height height, BlockId id), int value) in all)
            Assert.That(copy.Find(height, id), Is.EqualTo(height >= table.KeptFrom ? value : null));
    }
}
