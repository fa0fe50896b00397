using System.Text.Json.Nodes;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Format;

/// <summary>The network's epoch state at the start of a run, whose view 0 is the network's current view.</summary>
/// <param name="Views">Views left of the current epoch, extensions included.</param>
/// <param name="StakingViews">Views left of its staking phase; null to derive them from a regular epoch.</param>
/// <param name="IsFallback">Whether epoch fallback mode is active.</param>
/// <param name="EndsInSeconds">Time until the epoch's target end; null if on schedule.</param>
internal sealed record WrittenState(ulong Views, ulong? StakingViews, bool IsFallback,
    long? EndsInSeconds, SourcePosition At)
{
    /// <summary>The snapshot that provides the values; null when they are written out.</summary>
    public YamlScalar? File { get; init; }

    /// <summary>Whether the next epoch is committed.</summary>
    internal bool IsCommitted { get; init; }

    internal ProtocolSnapshot? Snapshot { get; init; }

    /// <summary>Fills in the state from its snapshot file, if it names one.</summary>
    public WrittenState LoadSnapshot(SourceFiles files)
    {
        if (File is not { } path) return this;
        ProtocolSnapshot snapshot = SnapshotReader.Read(files.Include(path, SnapshotReader.StateExcerpt));
        return SavedState.Of(snapshot).ToWrittenState(path.At) with { Snapshot = snapshot };
    }

    /// <summary>The target duration of the remaining views, rounded to whole seconds and at least 1.</summary>
    public long RemainingSeconds(EpochPlan epoch)
    {
        Int128 rounded = ((Int128)Views * epoch.TargetSeconds + epoch.Views / 2) / epoch.Views;
        return long.Max(1, (long)rounded);
    }

    /// <summary>The protocol state with which the run begins.</summary>
    /// <exception cref="ScenarioException">The run would start during the DKG.</exception>
    public ProtocolSpec Resolve(ProtocolSpec protocol, EpochPlan epoch)
    {
        if (IsFallback) return protocol with { BeginsInFallback = true, FirstStakingViews = 1 };
        if (IsCommitted)
        {
            return protocol with
            {
                BeginsCommitted = true,
                BeginsInFallback = Snapshot?.IsFallbackTriggered ?? false,
                FirstStakingViews = 1,
            };
        }

        ulong viewsAfterStaking = epoch.Views - ulong.Min(epoch.Views, protocol.StakingViews);
        ulong stakingViewsLeft = StakingViews ?? Views - ulong.Min(Views, viewsAfterStaking);
        if (stakingViewsLeft == 0)
            throw At.Error("the staking phase is over, and a run cannot begin during the DKG; "
                + AdviceForStartInDkg());
        return protocol with { FirstStakingViews = stakingViewsLeft };
    }

    private string AdviceForStartInDkg()
    {
        if (Snapshot is not { Epoch: var epoch })
            return "write an earlier 'view', set 'staking-ends', or write 'phase: committed'";
        (ulong stakingEnd, ulong finalView) = (epoch.StakingEndView, epoch.Timing.FinalView.Value);
        return "save a snapshot once the next epoch is committed, or begin just before the DKG with "
            + FormattableString.Invariant(
                $"'state: {{ view: {stakingEnd}, final-view: {finalView}, staking-ends: {stakingEnd} }}'");
    }
}

/// <summary>The <c>state</c> section: explicit values, or a protocol snapshot.</summary>
internal static class StateFormat
{
    private const long MaxView = 1_000_000_000_000;
    private const string InFallback = "fallback";
    private const string Committed = "committed";

    private static readonly Field<long> View = new("view", Applies.Always, Scalars.WholeNumberIn(0, MaxView),
        "The network's current view. It becomes view 0 of the run.", isRequired: true);

    private static readonly Field<long> FinalView = new("final-view", Applies.Always, Scalars.WholeNumberIn(1, MaxView),
        "The final view of the current epoch, extensions included.", isRequired: true);

    private static readonly Field<string> Phase = new("phase", Applies.Always,
        Scalars.OneOf("a phase", ["staking", Committed, InFallback]),
        "The epoch phase. In epoch fallback mode (EFM), the epoch is extended until governance recovers the network.")
    { DefaultInWords = "staking" };

    private static readonly Field<long> StakingEnds = new("staking-ends", Applies.Always,
        Scalars.WholeNumberIn(1, MaxView),
        "The last view of the staking phase. Default: as in a regular epoch with that final view.");

    private static readonly Field<SimDuration> EndsIn = new("ends-in", Applies.Always,
        Scalars.Duration(SimDuration.FromSeconds(-366 * 86_400), SimDuration.FromSeconds(366 * 86_400)),
        "Time until the epoch's target end, in whole seconds; negative if that has passed. Default: the network is on "
            + "schedule.");

    private static readonly ScalarShape<string> SnapshotPath = new("the path of a protocol snapshot ending in .json",
        text => text.EndsWith(".json", StringComparison.OrdinalIgnoreCase)
            ? text
            : throw new FormatException($"'{text}' is not a state; write the path of a snapshot ending in .json, or "
                + "values such as { view: 100, final-view: 900 }"),
        () => new JsonObject { ["type"] = "string", ["pattern"] = "\\.[jJ][sS][oO][nN]$" });

    public static readonly YamlShape<WrittenState> Shape = new EitherShape<WrittenState>(
        "a mapping with a view and a final view, or the path of a protocol snapshot",
        scalar: new MappedShape<string, WrittenState>(SnapshotPath, (_, node) => UnloadedState((YamlScalar)node)),
        list: null,
        mapping: new Section<WrittenState>("state", [View, FinalView, Phase, StakingEnds, EndsIn], Build));

    /// <summary>A placeholder, until <see cref="WrittenState.LoadSnapshot"/> loads the snapshot.</summary>
    private static WrittenState UnloadedState(YamlScalar file) =>
        new(Views: 0, StakingViews: null, IsFallback: false, EndsInSeconds: null, file.At) { File = file };

    private static WrittenState Build(SectionReader section)
    {
        (long view, long final) = (section.Get(View), section.Get(FinalView));
        if (final <= view) throw section.Error("the final view must be after 'view'", FinalView);
        bool isFallback = section.GetOrDefault(Phase, "") is InFallback;
        bool isCommitted = section.GetOrDefault(Phase, "") is Committed;
        if ((isFallback || isCommitted) && section.Has(StakingEnds))
            throw section.Error("'staking-ends' applies only to the staking phase; remove it", StakingEnds);
        if (section.Has(StakingEnds) && (section.Get(StakingEnds) < view || section.Get(StakingEnds) >= final))
            throw section.Error("staking must end between 'view' and 'final-view'", StakingEnds);
        SimDuration timeToEnd = section.GetOrDefault(EndsIn, SimDuration.Zero);
        if (timeToEnd.Nanoseconds % SimDuration.NanosecondsPerSecond != 0)
            throw section.Error("'ends-in' must be whole seconds", EndsIn);
        ulong? stakingViews = section.Has(StakingEnds) ? (ulong)(section.Get(StakingEnds) - view + 1) : null;
        long? endsInSeconds = section.Has(EndsIn) ? timeToEnd.Nanoseconds / SimDuration.NanosecondsPerSecond : null;
        return new WrittenState(Views: (ulong)(final - view + 1), stakingViews, isFallback, endsInSeconds, section.At)
        {
            IsCommitted = isCommitted,
        };
    }
}

/// <summary>The epoch state in a snapshot from <c>flow snapshot save</c>.</summary>
/// <param name="View">The view of its newest block.</param>
/// <param name="Seconds">That block's UNIX timestamp.</param>
/// <param name="Counter">The current epoch's counter.</param>
/// <param name="StakingEndView">The last view of its staking phase.</param>
/// <param name="Extensions">The number of epoch fallback extensions.</param>
/// <param name="Timing">The epoch's views and target end, extensions included.</param>
/// <param name="IsFallback">Whether epoch fallback mode is active, with no committed next epoch.</param>
internal sealed record SavedState(ulong View, long Seconds, ulong Counter, ulong StakingEndView, ulong Extensions,
    EpochTiming Timing, bool IsFallback)
{
    /// <summary>The epoch's timing without extensions.</summary>
    public EpochTiming Planned { get; init; } = Timing;

    /// <summary>Views in each of the three DKG phases.</summary>
    public ulong DkgPhaseViews { get; init; }

    /// <summary>The next epoch extension's length in views; null if the snapshot lacks it.</summary>
    public ulong? ExtensionViews { get; init; }

    /// <summary>The finalization safety threshold in views; null if the file does not say.</summary>
    public ulong? SafetyThreshold { get; init; }

    /// <summary>Whether the next epoch is committed.</summary>
    internal bool IsCommitted { get; init; }

    /// <summary>
    /// Whether epoch fallback mode is triggered but postponed: the next epoch is already committed, so it begins first
    /// and holds no DKG.
    /// </summary>
    internal bool IsFallbackTriggered { get; init; }

    /// <summary>The committed next epoch.</summary>
    internal SnapshotEpoch? Next { get; init; }

    /// <summary>The initial state of a run that continues from this snapshot.</summary>
    public WrittenState ToWrittenState(SourcePosition position)
    {
        ulong stakingViewsLeft = StakingEndView >= View ? StakingEndView - View + 1 : 0;
        return new(Views: Timing.FinalView.Value - View + 1, StakingViews: IsFallback ? null : stakingViewsLeft,
            IsFallback, EndsInSeconds: Timing.TargetEnd - Seconds, position)
        {
            IsCommitted = IsCommitted,
        };
    }

    internal static SavedState Of(ProtocolSnapshot snapshot) => new(snapshot.View, snapshot.Seconds,
        snapshot.Epoch.Counter, snapshot.Epoch.StakingEndView, (ulong)snapshot.ExtensionFinalViews.Count,
        snapshot.Timing,
        snapshot.Phase == SnapshotPhase.Fallback)
    {
        Planned = snapshot.Epoch.Timing,
        DkgPhaseViews = snapshot.Epoch.DkgPhaseViews,
        ExtensionViews = snapshot.ExtensionViews,
        SafetyThreshold = snapshot.SafetyThreshold,
        IsCommitted = snapshot.Phase == SnapshotPhase.Committed,
        IsFallbackTriggered = snapshot is { IsFallbackTriggered: true, Phase: not SnapshotPhase.Fallback },
        Next = snapshot.Next,
    };
}
