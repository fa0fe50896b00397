namespace FlowSim.Tests.Pipeline;

public sealed class ChunkQueueTests
{
    private static readonly ExecutionResult Result =
        SomeResults.Executed([SomeResults.With(SomeChain.Root, 3)]).Single();

    [Test]
    public void Lookups_agree_with_a_linear_scan_even_if_a_chunk_is_queued_twice([Values(3, int.MaxValue)] int workers)
    {
        ChunkQueue queue = new(workers);
        List<ChunkJob> active = [];
        for (ulong step = 0; step < 2000; step++)
        {
            ResultId id = new(Mix64.Then(step, 1) % 4);
            int chunk = (int)(Mix64.Then(step, 2) % 3);
            ChunkJob? job = active.Find(chunkJob => chunkJob.Result.Id == id && chunkJob.Chunk == chunk);
            Assert.That(queue.Find(id, chunk), Is.SameAs(job));
            switch (Mix64.Then(step, 3) % 5)
            {
                case 0:
                    queue.Add(Result with { Id = id }, chunk);
                    break;
                case 1 or 2 when job is { HasData: false }:
                    queue.MarkFetched(job);
                    break;
                case 3 or 4 when job is not null:
                    queue.Remove(job);
                    active.Remove(job);
                    break;
            }

            while (queue.StartNext() is { } next) active.Add(next);
            Assert.That(queue.Active.ToArray(), Is.EqualTo(active));
            Assert.That(queue.IsFetching, Is.EqualTo(active.Exists(chunkJob => !chunkJob.HasData)));
        }
    }
}
