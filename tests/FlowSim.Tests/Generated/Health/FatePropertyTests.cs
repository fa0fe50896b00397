using static System.FormattableString;
using static FlowSim.Tests.Generated.LoadedNetwork;

namespace FlowSim.Tests.Generated;

/// <summary>After restarts and faults of every role, the fates agree with the chain at any run length.</summary>
[Long]
public sealed class FatePropertyTests
{
    /// <summary>No lost transaction has expired by then, but each has after twice the time.</summary>
    private const int Seconds = 320;

    private static readonly (string Name, int Nodes)[] Roles =
        [("consensus", 4), ("collection", 4), ("access", 2), ("execution", 2), ("verification", 3)];

    private static IEnumerable<int> Seeds => GeneratedCases.Selected ?? Enumerable.Range(0, Sizes.Of(10, full: 60));

    [TestCaseSource(nameof(Seeds))]
    public void The_fates_agree_with_the_chain_and_do_not_move_with_the_length(int seed)
    {
        (TransactionFates once, TransactionFates twice) = (Recounted(seed, Seconds), Recounted(seed, 2 * Seconds));
        Assert.That(twice.Losses, Is.EqualTo(once.Losses), Text(Keys(seed, Seconds)));
    }

    private static TransactionFates Recounted(int seed, int seconds)
    {
        PlannedRun run = Planned(Keys(seed, seconds))[0];
        RunObserver observer = new(run.Key, run.Spec, run.Scenario.WarmupViews);
        Recount chain = new(run.Spec);
        TransactionFates fates = observer.Measure(Simulation.Run(run.Spec, [observer, chain])).Health!.Fates!;

        // The network is healthy in the last minute, so what is older and in no block will never be in one.
        TransactionId[] missing = [.. chain.Calls.Where(call => call.Value.TotalSeconds < seconds - 60)
            .Select(call => call.Key).Except(chain.Heights.Keys)];
        long refused = missing.Count(chain.Errors.Contains), all = chain.Calls.Count;
        long inSealed =
            chain.Heights.Count(height => height.Value <= chain.Sealed && chain.Calls.ContainsKey(height.Key));
        Assert.That((fates.Sealed, fates.Refused, fates.Lost, fates.UnderWay),
            Is.EqualTo((inSealed, refused, missing.Length - refused, all - inSealed - missing.Length)),
            Text(Keys(seed, seconds)));
        return fates;
    }

    private static string[] Keys(int seed, int seconds)
    {
        Random random = new(seed);
        IEnumerable<string> faults = Roles.Index()
            .Where(role => role.Index == seed % Roles.Length || random.Next(3) == 0)
            .Select(role => Fault(random, role.Item.Name, role.Item.Nodes));
        return
        [
            $"nodes: {{ {string.Join(", ", Roles.Select(role => Invariant($"{role.Name}: {role.Nodes}")))} }}",
            Load("rate: 3", "ledger: service"), "processing: { execute-transaction: 1ms }",
            Invariant($"seeds: [{seed + 1}]"), Invariant($"duration: {seconds}s"),
            $"faults: [ {string.Join(", ", faults)} ]",
        ];
    }

    private static string Fault(Random random, string role, int nodes)
    {
        int count = random.Next(2) == 0 ? nodes : random.Next(1, nodes), from = random.Next(20, 40);
        string some = Invariant($"{{ role: {role}, count: {count} }}");
        string what = random.Next(4) switch
        {
            0 => $"pause: {some}",
            1 => $"partition: [ {some}, rest ]",
            _ => $"crash: {some}",
        };
        return Invariant($"{{ {what}, during: {from}s..{from + random.Next(1, 30)}s }}");
    }

    /// <summary>Reads only the clients' calls and errors, and the finalized blocks.</summary>
    private sealed class Recount(RunSpec spec) : IProbe
    {
        public Dictionary<TransactionId, SimTime> Calls { get; } = [];

        public HashSet<TransactionId> Errors { get; } = [];

        public Dictionary<TransactionId, Height> Heights { get; } = [];

        public Height Sealed { get; private set; }

        public void On(in TraceEvent entry)
        {
            switch (entry.Notice)
            {
                case Notice.Submitted submitted:
                    Calls.TryAdd(submitted.Transaction.Id, entry.At);
                    break;
                case Notice.Unanswered { Call: { IsScript: false } call }:
                    Calls.TryAdd(new TransactionId(call.Id), entry.At);
                    break;
                case Notice.StatusChanged { Status: TransactionStatus.Refused } changed:
                    Errors.Add(changed.TransactionId);
                    break;
                case Notice.Finalized { Block: { Payload: Payload.Main payload } block }
                    when spec.Nodes[entry.Node.Index].Role is Role.Consensus:
                    if (payload.LastSeal.Height > Sealed) Sealed = payload.LastSeal.Height;
                    foreach (Transaction transaction in
                        payload.Guarantees.SelectMany(each => each.Collection.Transactions))
                        Heights.TryAdd(transaction.Id, block.Height);
                    break;
            }
        }
    }
}
