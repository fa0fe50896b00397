namespace FlowSim.Tests.Restarting;

/// <summary>Clients learn what the chain says, whatever becomes of their access node's process and disk.</summary>
public sealed class AccessRestartTests
{
    private const string Images = "images: [{ name: old, version: 0.42.0 }, { name: new, version: 0.43.0 }], "
        + "operators: { downtime: 5s, swap-delay: 5s }";

    private const string First = "{ nodes: [access-001] }";

    private static readonly TransactionStatus[] AllStatuses =
        [TransactionStatus.Pending, TransactionStatus.Finalized, TransactionStatus.Executed, TransactionStatus.Sealed];

    private static IEnumerable<int> Seeds => Enumerable.Range(1, Sizes.Of(2, full: 30));

    [Test]
    public void Each_sealed_transaction_gets_each_status_once(
        [Values("restarts", "lost disk", "backup", "clone", "spork", "collectors down")] string trouble,
        [ValueSource(nameof(Seeds))] int seed)
    {
        RestartedNetwork run = new(RestartedNetwork.Usual, $"seeds: [{seed}], duration: 130s",
            Describe(trouble, 20 + (seed % 10)));
        AssertClientsAgreeWithChain(run, 120);
        Assert.That(Simulation.Run(run.Spec, [], TestHooks.Default with { Queue = () => new SimSharpQueue() }).Digest,
            Is.EqualTo(run.Result.Digest), "the run is the same without deferred receipts");
    }

    [Test, Long]
    public void Clients_outlast_restarts_of_every_role_in_a_long_halt()
    {
        int end = Sizes.Of(1_200, full: 10_800);
        RestartedNetwork run = new(RestartedNetwork.Usual.Replace("rate: 4", "rate: 0.2", StringComparison.Ordinal),
            $"seeds: [1], duration: {end * 2}s",
            $"faults: [{Crash("{ role: verification }", 60, end)}, {Crash("{ role: access }", 65, 800)}, "
            + $"{Crash("{ role: consensus }", 900, 905)}, {Crash("{ role: execution }", 910, 915)}, "
            + $"{Crash("{ role: access }", end - 20, end - 10)}]");
        AssertClientsAgreeWithChain(run, (end * 2) - 10);
    }

    [Test]
    public void A_node_that_missed_the_receipts_finds_them_in_blocks_while_sealing_stalls(
        [Values("", ", loses: everything")] string loss)
    {
        RestartedNetwork run = new(RestartedNetwork.Usual, "seeds: [1], duration: 70s",
            $"faults: [{Crash("{ role: verification }", 15, 69)}, {Crash("{ role: access }" + loss, 20, 35)}]");
        Assert.That(Told(TransactionStatus.Executed, 69), Is.SupersetOf(Told(TransactionStatus.Finalized, 60)));

        IEnumerable<TransactionId> Told(TransactionStatus status, int by) => run.Heard<Notice.StatusChanged>()
            .Where(entry => entry.Notice.Status == status && entry.At < by).Select(entry => entry.Notice.TransactionId);
    }

    [Test]
    public void The_first_transactions_after_a_spork_are_sealed()
    {
        RestartedNetwork run = new(RestartedNetwork.Usual, "seeds: [1], duration: 130s", Describe("spork", 20));

        // The collection nodes are back at 50 s, and sealing resumes 15 s later.
        TransactionId[] first = [.. run.Heard<Notice.Submitted>().Where(entry => entry.At is >= 50 and < 70)
            .Select(entry => entry.Notice.Transaction.Id)];
        Assert.That(first, Is.Not.Empty.And.SubsetOf(run.SealedOnChain(130)));
    }

    [Test]
    public void Scripts_find_their_execution_nodes_right_after_a_restart()
    {
        RestartedNetwork run = new(
            RestartedNetwork.Usual.Replace("rate: 4", "rate: 8, scripts: 90%", StringComparison.Ordinal),
            "seeds: [1], duration: 45s", $"faults: [{Crash("{ role: access }", 30, 32)}]");
        Assert.That(
            run.Heard<Notice.ScriptAnswered>().Where(entry => entry.At > 30).Select(entry => entry.Notice.State),
            Is.Not.Empty.And.All.Not.Null);
    }

    private static void AssertClientsAgreeWithChain(RestartedNetwork run, int seconds)
    {
        ILookup<TransactionId, TransactionStatus> told = run.Heard<Notice.StatusChanged>()
            .ToLookup(entry => entry.Notice.TransactionId, entry => entry.Notice.Status);
        TransactionId[] onChain = run.SealedOnChain(seconds);
        Assert.That(onChain, Has.Length.GreaterThan(100).And.Unique, run.Yaml);
        foreach (TransactionId id in onChain) Assert.That(told[id], Is.EqualTo(AllStatuses), run.Yaml);
        Assert.That(told.Where(group => group.Contains(TransactionStatus.Sealed)).Select(group => group.Key),
            Is.SubsetOf(run.SealedOnChain(double.MaxValue)), run.Yaml);
    }

    private static string Crash(string nodes, int from, int until) =>
        $"{{ crash: {nodes}, during: {from}s..{until}s }}";

    private static string Describe(string trouble, int at) => trouble switch
    {
        "restarts" => $"faults: [{Crash(First, at, at + 2)}, {Crash(First, at + 3, at + 20)}]",
        "lost disk" => $"faults: [{{ crash: {First}, loses: everything, during: {at}s..{at + 2}s }}]",
        "backup" => $"upgrade: {{ {Images}, "
            + $"mistakes: [{{ act: restore-backup, of: {First}, at: {at}s, backup: {at - 7}s }}] }}",
        "clone" => $"faults: [{{ partition: [{First}, {{ role: consensus }}], during: {at}s..{at + 20}s }}], "
            + $"upgrade: {{ {Images}, "
            + $"mistakes: [{{ act: clone-database, of: {First}, at: {at + 19}s, from: access-002 }}] }}",
        "spork" => $"faults: [{Crash(First, at, at + 22)}], protocol: {{ governance: [] }}, "
            + $"upgrade: {{ {Images}, strategy: {{ name: spork, image: new, at: {at + 20}s, preparation: 5s }} }}",
        // The acceptances are under way at the stop, and the repeated submissions fail.
        "collectors down" => $"faults: [{{ pause: {{ role: collection }}, during: {at - 2}s..{at}s }}, "
            + $"{Crash(First, at, at + 12)}, {Crash("{ role: collection }", at + 10, at + 20)}]",
        _ => throw new ArgumentOutOfRangeException(nameof(trouble)),
    };
}
