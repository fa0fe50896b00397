namespace FlowSim.Tests.Sealing;

/// <summary>What keeps a long sealing stall cheap does not change what is sealed, or when.</summary>
public sealed class SealingStallTests
{
    /// <summary>A leader that has never searched before walks all unsealed results.</summary>
    [Test]
    public void A_resumed_receipt_search_finds_what_a_new_one_finds([Range(1, 12)] int seed)
    {
        var chance = new Random(seed);
        SealingSpec spec = SealingSpec.FlowGo with { MaxReceipts = 2 + (seed % 4 * 3), RequiredApprovals = 0 };
        var leader = new Bench(spec);
        List<Action<Bench>> inputs = [];
        void Do(Action<Bench> input)
        {
            inputs.Add(input);
            input(leader);
        }

        List<Block> chain = [Bench.Root];
        List<ExecutionResult> results = [Bench.RootResult];
        HashSet<ResultId> diverged = [];
        int receipts = 0;
        for (int step = 0; step < 70; step++)
        {
            for (int i = chance.Next(6); i > 0; i--)
            {
                ExecutionResult previous = results[chance.Next(2) == 0 ? ^1 : chance.Next(results.Count)];
                if ((int)previous.Height.Value + 1 >= chain.Count) continue;
                ulong salt = chance.Next(6) == 0 ? 1UL : 0;
                ExecutionResult result = Bench.Execute(chain[(int)previous.Height.Value + 1], previous, salt);
                if (salt > 0 || diverged.Contains(previous.Id)) diverged.Add(result.Id);

                // Two receipts for a diverged result would be an execution fork, which stops the leader.
                int executor = diverged.Contains(result.Id) ? 2 : chance.Next(3);
                results.Add(result);
                Do(bench => bench.Tell(executor, result));
            }

            var fresh = new Bench(spec);
            foreach (Action<Bench> input in inputs) input(fresh);
            Payload.Main built = leader.Build(chain[^1])!;
            Assert.That(built.Receipts.Select(receipt => receipt.Key),
                Is.EqualTo(fresh.Build(chain[^1])!.Receipts.Select(receipt => receipt.Key)), $"step {step}");
            receipts += built.Receipts.Count;

            // Some blocks are orphaned, some omit the receipts, and most omit the seals.
            Block block = Bench.On(chain[^1], receipts: chance.Next(4) > 0 ? built.Receipts : null,
                seals: chance.Next(8) == 0 ? built.Seals : null, skip: (ulong)step);
            Do(bench => bench.Join(block));
            if (chance.Next(5) > 0) chain.Add(block);
            Block final = chain[Math.Max(0, chain.Count - 2 - chance.Next(3))];
            Do(bench => bench.Finalize(final));
        }

        Assert.That(receipts, Is.GreaterThan(20));
    }

    [Test]
    public void Approval_requests_grow_linearly_with_the_stall()
    {
        double Growth(bool repeatsAll) => Requests(600, repeatsAll) / (double)Requests(300, repeatsAll);
        long Requests(ulong views, bool repeatsAll) =>
            Stalled(SimTime.Never, views, repeatsAll).Result.Count(MessageKind.ApprovalRequest);

        Assert.That(Growth(repeatsAll: false), Is.LessThan(2.5));
        Assert.That(Growth(repeatsAll: true), Is.GreaterThan(3.5));
    }

    [Test]
    public void A_short_stall_suspends_no_request() => Assert.That(
        Stalled(SimTime.FromSeconds(30), 120, repeatsAll: false).Result.Digest,
        Is.EqualTo(Stalled(SimTime.FromSeconds(30), 120, repeatsAll: true).Result.Digest));

    /// <summary>All approvals were lost, so only repeated requests bring them.</summary>
    [Test]
    public void Sealing_catches_up_as_soon_as_if_every_request_were_repeated([Values(1, 2, 3)] int seed)
    {
        int LaggingBlocks(bool repeatsAll)
        {
            List<ulong> lags = [.. Stalled(SimTime.FromSeconds(240), 420, repeatsAll, (ulong)seed).Lags];
            Assert.That(lags.Max(), Is.GreaterThan(150));
            Assert.That(lags[^1], Is.LessThan(15));
            return lags.Count(lag => lag >= 15);
        }

        // Either waits for the last of some hundred blackouts, which differ by chance.
        Assert.That(LaggingBlocks(repeatsAll: false), Is.EqualTo(LaggingBlocks(repeatsAll: true)).Within(12));
    }

    private static SealingWorld.Heard Stalled(SimTime until, ulong views, bool repeatsAll, ulong seed = 1)
    {
        RunSpec spec = SealingWorld.Of(
            3, 3, views, seed, SealingSpec.FlowGo with { RepeatsAllRequests = repeatsAll });
        return SealingWorld.Run(spec with
        {
            LinkFaults =
            [
                new LinkFault.Cut(new Window(SimTime.Zero, until),
                    SealingWorld.Set(spec, Role.Verification), SealingWorld.Set(spec, Role.Consensus)),
            ],
        });
    }
}
