using System.Diagnostics;
using FlowSim.Access;
using FlowSim.Specs;

namespace FlowSim;

/// <summary>The workload generator: schedules client calls one at a time, and the transactions that governance sends
/// from the service account.</summary>
/// <remarks>A call's time, node and content are drawn by its number, so two parameter sets get the same
/// workload. Each period of the load numbers its own calls, so a step's rate changes no call outside it.</remarks>
internal sealed class Arrivals
{
    private const long Million = 1_000_000;

    /// <summary>Size and computation limit of a service-account transaction: the client defaults.</summary>
    private const long GovernanceBytes = 1_000;
    private const long GovernanceGas = 1_000;

    // Tags that keep the random draws for one client call apart.
    private const ulong GapDraw = 0, IdDraw = 1, ScriptDraw = 2, BytesDraw = 3, GasDraw = 4, NodeDraw = 5;

    private const long NanosecondsPerThousandSeconds = 1_000 * SimDuration.NanosecondsPerSecond;

    /// <summary>How long the service account waits for an access node's answer.</summary>
    private static readonly SimDuration Timeout = SimDuration.FromSeconds(1);

    private readonly EventScheduler scheduler;
    private readonly Workload workload;
    private readonly int[] nodes;
    private readonly KeyedRandom random;
    private readonly Queue<LoadStep> periods;
    private readonly Queue<(SimTime Since, int Node, ClientCall Call)> waiting = new();
    private readonly List<GovernanceAct> governance;
    private readonly KeyedRandom.Purpose transactions;
    private bool isHolding;
    private ulong submitted;
    private ClientCall? newest;
    private long made;
    private SimTime at, periodEnd;
    private Quantiles? gap;
    private KeyedRandom.Purpose draws;

    public Arrivals(EventScheduler scheduler, Workload? workload, IReadOnlyList<NodeSpec> population,
        KeyedRandom random, IReadOnlyList<GovernanceAct>? governance = null)
    {
        this.scheduler = scheduler;
        this.workload = workload ?? new Workload { CallsPerThousandSeconds = 0 };
        this.random = random;
        var access = new List<int>();
        for (int i = 0; i < population.Count; i++)
        {
            if (population[i] is { Role: Role.Access, FirstEpoch: 0 }) access.Add(i);
        }

        nodes = [.. access];
        periods = new(this.workload.Periods().Where(period => period.CallsPerThousandSeconds > 0));
        governance ??= [];
        this.governance = [.. governance.Where(act => !act.AwaitsRollouts)];
        AfterRollouts = [.. governance.Where(act => act.AwaitsRollouts)];
        transactions = random.For("governance");
    }

    /// <summary>The transactions that wait for <see cref="Release"/>.</summary>
    public IReadOnlyList<GovernanceAct> AfterRollouts { get; }

    /// <summary>Schedules governance's transactions, and the first client call.</summary>
    /// <param name="holdsAnnouncement">Whether boundaries and activations wait for <see cref="Announce"/>.</param>
    public void Begin(bool holdsAnnouncement = false)
    {
        isHolding = holdsAnnouncement;
        Govern([.. governance.Where(act => !IsHeld(act))]);
        if (nodes.Length > 0) NextPeriod();
    }

    /// <summary>The service account sends the planned boundaries and activations now.</summary>
    public void Announce(SimTime now)
    {
        isHolding = false;
        Govern([.. governance.Where(Announces).Select(act => act with { At = now })]);
    }

    /// <summary>The service account sends a transaction that has waited for the rollouts.</summary>
    public void Release(SimTime now, GovernanceAct act)
    {
        governance.Add(act with { At = now });
        Govern([governance[^1]]);
    }

    private static bool Announces(GovernanceAct act) =>
        act.Call is ContractCall.SetBoundary or ContractCall.Emit { Event: ServiceEvent.Activation };

    private bool IsHeld(GovernanceAct act) => isHolding && Announces(act);

    private void NextPeriod()
    {
        if (!periods.TryDequeue(out LoadStep? period)) return;
        (at, periodEnd) = period.During;
        (made, gap) = (0, Gap(period.CallsPerThousandSeconds));
        draws = random.For(at == workload.From ? "clients" : FormattableString.Invariant($"clients {at.Nanoseconds}"));
        Next();
    }

    private SimDuration GapBefore(ulong number)
    {
        if (workload.Shape == ArrivalShape.Bursts && number % (ulong)workload.BurstSize != 0) return SimDuration.Zero;
        long drawn = gap!.Value(draws.Draw(number, GapDraw));
        // After a whole gap, each period of evenly spaced calls would have one too few.
        bool followsChange = number == 0 && at != workload.From;
        return new SimDuration(followsChange && workload.Shape == ArrivalShape.Constant ? drawn / 2 : drawn);
    }

    private void Next()
    {
        ulong number = (ulong)made++;
        at += GapBefore(number);
        if (at >= periodEnd)
        {
            NextPeriod();
            return;
        }

        ulong id = draws.Draw(number, IdDraw);
        bool isScript = KeyedRandom.Below(draws.Draw(number, ScriptDraw), Million) < workload.ScriptsPerMillion;
        long bytes = workload.Bytes.Value(draws.Draw(number, BytesDraw));
        var call = new ClientCall(id, isScript, bytes, workload.Gas.Value(draws.Draw(number, GasDraw)));
        int node = nodes[KeyedRandom.Below(draws.Draw(number, NodeDraw), nodes.Length)];
        newest = call;
        scheduler.Push(at, EventClass.Call, node, node, call);
    }

    /// <summary>Schedules the next client call when the most recently generated one arrives.</summary>
    public void Came(ClientCall call)
    {
        if (ReferenceEquals(call, newest)) Next();
    }

    /// <summary>A call reached an offline node: a client waits for it, the service account tries the next
    /// node.</summary>
    public void IsDown(SimTime now, int node, ClientCall call)
    {
        if (call.Contract is null)
        {
            waiting.Enqueue((now, node, call));
            return;
        }

        int next = nodes[(Array.IndexOf(nodes, node) + 1) % nodes.Length];
        scheduler.Push(now + Timeout, EventClass.Call, next, next, call);
    }

    /// <summary>A node has started: its waiting clients retry.</summary>
    public void IsBack(SimTime now, int node)
    {
        for (int left = waiting.Count; left > 0; left--)
        {
            (SimTime since, int awaited, ClientCall call) = waiting.Dequeue();
            if (call.IsGivenUp(since, now)) continue;
            if (awaited == node) scheduler.Push(now, EventClass.Call, node, node, call);
            else waiting.Enqueue((since, awaited, call));
        }
    }

    /// <summary>The service account resends an upgrade's announcement transactions, at the original
    /// intervals.</summary>
    public void AnnounceAgain(SimTime now)
    {
        GovernanceAct[] sent = [.. governance.Where(act => act.At < now && !IsHeld(act)
            && (Announces(act) || act.Call is ContractCall.SetFreezePeriod or ContractCall.DeleteBoundary))];
        Govern([.. sent.Select(act => act with { At = now + (act.At - sent.Min(first => first.At)) })]);
    }

    /// <summary>Sends each service-account transaction to a random access node.</summary>
    private void Govern(IReadOnlyList<GovernanceAct> acts)
    {
        foreach (GovernanceAct act in acts)
        {
            ulong number = submitted++;
            ulong id = transactions.Draw(number, 0);
            var call = new ClientCall(id, IsScript: false, GovernanceBytes, GovernanceGas, act.Call);
            int node = nodes[KeyedRandom.Below(transactions.Draw(number, 1), nodes.Length)];
            scheduler.Push(act.At, EventClass.Call, node, node, call);
        }
    }

    private Quantiles Gap(long callsPerThousandSeconds)
    {
        long mean = NanosecondsPerThousandSeconds / callsPerThousandSeconds;
        return workload.Shape switch
        {
            ArrivalShape.Constant => Quantiles.Constant(mean),
            ArrivalShape.Poisson => Quantiles.Exponential(mean),
            ArrivalShape.Bursts => Quantiles.Exponential(mean * workload.BurstSize),
            _ => throw new UnreachableException(),
        };
    }
}
