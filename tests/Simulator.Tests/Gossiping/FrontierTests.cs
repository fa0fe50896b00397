using CsCheck;

namespace FlowSim.Tests.Gossiping;

public sealed class FrontierTests
{
    [TestCase(1_000u)]
    [TestCase(50_000_000u)]
    [TestCase(4_000_000_000u)]
    public void Members_leave_in_the_order_of_a_heap(uint longestEdge)
    {
        PCG chance = PCG.Parse("0N0XIzNsQ0O2");
        var frontier = new Frontier();
        for (int search = 0; search < 3; search++)
        {
            PriorityQueue<int, (long Time, int Member)> heap = new([(0, (0, 0))]);
            frontier.Add(0, 0);
            List<int> expected = [], actual = [];
            int added = 1;
            while (heap.TryDequeue(out int member, out (long Time, int Member) reach))
            {
                expected.Add(member);
                actual.Add(frontier.TryTake(out int taken) ? taken : -1);
                for (int i = 0; i < 3 && added < 1_000; i++, added++)
                {
                    (long time, int next) = (reach.Time + chance.Next(longestEdge), added);
                    heap.Enqueue(next, (time, next));
                    frontier.Add(time, next);
                }
            }

            Assert.That(actual, Is.EqualTo(expected));
            Assert.That(frontier.TryTake(out _), Is.False);
        }
    }
}
