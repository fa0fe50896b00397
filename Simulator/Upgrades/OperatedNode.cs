using SimEvent = SimSharp.Event;

namespace FlowSim.Upgrades;

/// <summary>What an operator can see of a node's process.</summary>
public enum NodeState : byte
{
    /// <summary>The process does not run.</summary>
    Down,

    /// <summary>The process runs, but has yet to bootstrap or to load its execution state.</summary>
    Loading,

    /// <summary>The process works, though it may lag.</summary>
    Up,
}

/// <summary>Why a node's process exited by itself.</summary>
public enum NodeExit : byte
{
    /// <summary>Its image is too old or too new for the next block.</summary>
    Version,

    /// <summary>It met an error, such as a state that differs from the seal, or refused to start.</summary>
    Failure,
}

/// <summary>One of the nodes that a procedure upgrades, as its operator sees it.</summary>
public sealed class OperatedNode
{
    /// <summary>More restarts of one node are taken for an endless loop.</summary>
    private const int MaxRestarts = 50;

    private readonly ProcedureRun run;
    private readonly OperatorContext context;
    private readonly OpenActions.Entry action;

    /// <summary>The image before the first upgrade; null until then.</summary>
    private int? imageBeforeUpgrade;

    /// <summary>When the procedure last stopped the node; never while that waits for a late operator.</summary>
    private SimTime stoppedAt;

    private int restartCount;

    internal OperatedNode(ProcedureRun run, int index, OpenActions.Entry action) =>
        (this.run, context, Index, this.action) = (run, run.Context, index, action);

    /// <summary>The node's name in the scenario.</summary>
    public string Name => context.Nodes[Index].Name;

    /// <summary>The node's role.</summary>
    public Role Role => context.Nodes[Index].Role;

    /// <summary>The operator in the node list. A generated node has one of its own.</summary>
    public string Operator => context.Nodes[Index].Operator;

    /// <summary>Whether the operator is late. Restarts of the node then wait for the operator's return.</summary>
    public bool IsOperatorAbsent => context.Late.IsAbsent(Index);

    /// <summary>Whether the process runs, and works.</summary>
    public NodeState State
    {
        get
        {
            if (!context.Restarts.IsUp(Index)) return NodeState.Down;
            return context.Status.IsWorking(Index) ? NodeState.Up : NodeState.Loading;
        }
    }

    /// <summary>Whether the node works and has caught up, as <c>wait-for: caught-up</c> defines it.</summary>
    public bool HasCaughtUp => context.HasCaughtUp(Index);

    /// <summary>The version of the image that the node runs, or last ran; null if the image has no version.</summary>
    public string? Version => context.Installations.ImageOf(Index).Version?.ToString();

    /// <summary>The highest finalized height that an execution node has executed; 0 for other roles.</summary>
    public long Executed => (long)(Database?.LastExecuted.Value ?? 0);

    /// <summary>The highest height at which an execution node's result is the sealed one; 0 for other roles.</summary>
    public long Matched => (long)(Database?.LastMatching.Value ?? 0);

    /// <summary>Whether an execution node has a result that differs from the sealed one.</summary>
    public bool ContradictsSeal => Database?.ContradictsSeal ?? false;

    /// <summary>Why the process last exited by itself; null if it has not since the procedure restarted it.</summary>
    public NodeExit? Exit { get; internal set; }

    /// <summary>Whether the node is restarted or upgraded as usual after an exit. If false, it stays down until the
    /// procedure restarts it.</summary>
    public bool AutoRestart { get; set; } = true;

    /// <summary>This node's draw of the scenario's <c>swap-delay</c>, which all sets of a seed share.</summary>
    public TimeSpan SwapDelay => Operators.SpanOf(context.Delays.SwapDelay(Index, run.Rollout.Image));

    internal int Index { get; }

    /// <summary>Whether the node starts with <c>--pause-execution</c>.</summary>
    internal bool IsPaused { get; private set; }

    /// <summary>Whether a restart has neither brought the node up nor ended in an exit.</summary>
    internal bool IsRestarting { get; private set; }

    /// <summary>Whether the node is up, or its start is due, so that its restart will end by itself.</summary>
    internal bool IsComingBack => IsRestarting && stoppedAt != SimTime.Never && context.Chain.HasRoot(Index)
        && (context.Restarts.IsUp(Index) || run.CanExtendTo(context.Restarts.DueAt(Index)))
        && !context.Restarts.IsStuck(Index, SimTime.Max(run.Now, context.Restarts.DueAt(Index)));

    /// <summary>Whether the node has, or is about to get, the rollout's image or one that superseded it.</summary>
    internal bool IsUpgraded => IsUpgradeOrdered ?? context.Installations.Running(Index) == run.Rollout.Image;

    /// <summary>True if the procedure last ordered the upgrade, false if its rollback, and null if neither.</summary>
    private bool? IsUpgradeOrdered { get; set; }

    private IExecutionDatabase? Database => run.DatabaseOf(Index);

    /// <summary>A uniformly distributed time, which depends only on the seed, the purpose and the node.</summary>
    public TimeSpan Draw(string purpose, TimeSpan most)
    {
        ulong draw = run.Random.For(purpose).Draw(Mix64.OfText(Name));
        SimDuration limit = Operators.DurationOf(most, "a draw's limit");
        return Operators.SpanOf(new SimDuration(KeyedRandom.Below(draw, limit.Nanoseconds + 1)));
    }

    /// <summary>Stops the node, and starts it with the rollout's image.</summary>
    /// <param name="downtime">Null to draw the scenario's <c>downtime</c>.</param>
    /// <returns>An event that succeeds once the node is up again, with its state loaded, or has exited.</returns>
    public SimEvent Upgrade(TimeSpan? downtime = null) => RestartWith(downtime, isPaused: false, now =>
    {
        IsUpgradeOrdered = true;
        bool isSuperseded = context.Succession.IsSuperseded(run.Index, Index, now)
            || !context.Announcements.TryFollow(Index, run.Rollout.Image, run.Rollout.From);
        if (isSuperseded)
        {
            action.Skip(now, SkipReason.Superseded);
            return null;
        }

        imageBeforeUpgrade ??= context.Installations.Running(Index);
        return [new NodeCommand.Install(run.Rollout.Image)];
    });

    /// <summary>As <see cref="Upgrade"/>, but with the image on the node's disk.</summary>
    /// <param name="downtime">Null to draw the scenario's <c>downtime</c>.</param>
    /// <param name="pauseExecution">Whether an execution node starts with <c>--pause-execution</c>, so that it serves
    /// chunk data but executes nothing. That lasts until the procedure restarts it again.</param>
    public SimEvent Restart(TimeSpan? downtime = null, bool pauseExecution = false) =>
        RestartWith(downtime, pauseExecution, _ => []);

    /// <summary>Undoes <see cref="Upgrade"/>: the node restarts with its former image. An execution node also drops
    /// its results after the last one that is sealed, and loads its state, even with a ledger service.</summary>
    /// <param name="downtime">Null to draw the scenario's <c>downtime</c>.</param>
    public SimEvent RollBack(TimeSpan? downtime = null) => RestartWith(downtime, isPaused: false, _ =>
    {
        if (imageBeforeUpgrade is not { } image) return null;
        IsUpgradeOrdered = false;
        NodeCommand install = new NodeCommand.Install(image);
        return Role is Role.Execution ? [new NodeCommand.Mend(Remedy.RollBack), install] : [install];
    });

    /// <summary>Sets an execution node's manual stop, at which the process stays up. A restart erases it.</summary>
    /// <param name="height">The first height that the node does not execute.</param>
    /// <returns>False if the node refuses or is down, or its operator is absent.</returns>
    public bool StopAt(long height)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(height);
        if (Role is not Role.Execution) throw new ProcedureMistake($"it set a stop at {Name}, which does not execute");
        Height stop = new((ulong)height);
        if (IsOperatorAbsent || !context.Restarts.IsUp(Index) || context.AdminPorts[Index]?.TryStopAt(stop) is not true)
            return false;
        context.Report(run.Now, Index, new Notice.Draining(DrainStep.StopSet, stop));
        return true;
    }

    /// <summary>Closes the node's step of the rollout: as done if the node is upgraded, or else as skipped.</summary>
    internal void Conclude(SimTime now, SkipReason skipReason)
    {
        if (IsUpgraded) action.Done();
        else action.Skip(now, skipReason);
    }

    /// <summary>Checks whether a restart is over. The stop takes effect only after the procedure has yielded.</summary>
    internal bool CheckRestartOver()
    {
        if (run.Now > stoppedAt && (Exit is not null || State is NodeState.Up)) IsRestarting = false;
        return !IsRestarting;
    }

    /// <summary>Stops the node once its operator is present, applies some commands, and restarts it.</summary>
    /// <param name="commandsAt">Returns the commands, given the time of the stop; or null to leave the node
    /// running.</param>
    private SimEvent RestartWith(TimeSpan? downtime, bool isPaused, Func<SimTime, NodeCommand[]?> commandsAt)
    {
        if (!run.HasBegun)
            throw new ProcedureMistake($"it restarted {Name} too early; first write 'yield return operators.Begin'");
        if (isPaused && Role is not Role.Execution)
            throw new ProcedureMistake($"it paused the execution of {Name}, which does not execute");
        if (++restartCount > MaxRestarts)
            throw new ProcedureMistake(
                FormattableString.Invariant($"it restarted {Name} over {MaxRestarts} times, as in an endless loop"));
        SimDuration? requestedDowntime =
            downtime is { } knownDowntime ? Operators.DurationOf(knownDowntime, "a downtime") : null;
        (IsRestarting, stoppedAt) = (true, SimTime.Never);
        context.Late.WhenPresent(run.Now, Index, now =>
        {
            stoppedAt = now;
            if (commandsAt(now) is not { } commands)
            {
                IsRestarting = false;
                return;
            }

            (Exit, IsPaused) = (null, isPaused);
            context.Restarts.RestartWith(now, Index, commands, requestedDowntime);
        });
        return run.Operators.Until(CheckRestartOver);
    }
}
