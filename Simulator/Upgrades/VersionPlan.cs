namespace FlowSim.Upgrades;

/// <summary>An image's role in the announced upgrade.</summary>
internal enum ImageKind : byte
{
    /// <summary>Older than the version that the upgrade starts from.</summary>
    Outdated,

    /// <summary>The version that the upgrade starts from (image 0), or any later one below the release.</summary>
    Previous,

    Release,

    /// <summary>The image that replaces a faulty release.</summary>
    Fix,
}

/// <summary>Which version operators who follow the runbook are told to run on which block. The activation is the block
/// from which the release's rules apply. Operators may withdraw a faulty release until its fix, or call the upgrade
/// off.</summary>
/// <remarks>The plan follows from the announcement and the operators' decisions, never from an execution
/// result.</remarks>
internal sealed class VersionPlan
{
    private readonly UpgradeSpec upgrade;
    private readonly Runbook runbook;

    /// <summary>The change to the release's rules; null if the upgrade has no activation.</summary>
    private readonly SpecifiedChange? rulesChange;

    /// <summary>The view for which governance schedules the upgrade; null if it schedules none.</summary>
    private readonly View? activationView;

    private Height? firstHeightAfterSpork;
    private Height? activationHeight;
    private bool awaitsRollouts;

    /// <summary>Finds the upgrade's activation point.</summary>
    /// <param name="upgrade">The upgrade, which has a runbook.</param>
    /// <param name="calls">Governance's contract calls.</param>
    public VersionPlan(UpgradeSpec upgrade, IReadOnlyList<ContractCall> calls)
    {
        (this.upgrade, runbook) = (upgrade, upgrade.Runbook!);
        rulesChange = IsRolling ? null
            : upgrade.Strategy.Changes(upgrade.Images, calls)
                .FirstOrDefault(specifiedChange => specifiedChange.Image > 0);
        activationView = calls.OfType<ContractCall.Emit>().Select(call => call.Event).OfType<ServiceEvent.Activation>()
            .FirstOrDefault(candidate => rulesChange?.IsAnnouncedBy(candidate) == true)?.ActiveView;
        IsAnnounced = upgrade.Strategy.Awaits == AwaitedEvent.Nothing;
    }

    /// <summary>Whether the upgrade's service event was emitted; true if it needs none.</summary>
    public bool IsAnnounced { get; private set; }

    /// <summary>Whether no activation is ahead, so that operators can simply abandon the release.</summary>
    public bool IsRolling => upgrade.Strategy is RollingUpgrade || (awaitsRollouts && !IsAnnounced);

    /// <summary>Whether the release may also process the blocks before its activation.</summary>
    public bool ReleaseHasOldRules => upgrade.Strategy is not (HeightCoordinatedUpgrade or SporkUpgrade);

    /// <summary>Whether the activation is compiled in: nothing stops a node that lacks the release by then, so the
    /// rollout must always continue.</summary>
    public bool IsActivationCompiledIn => upgrade.Strategy is CompiledHeightUpgrade or CompiledTimeUpgrade;

    /// <summary>When the fix of a withdrawn release comes out; null while the release is not withdrawn.</summary>
    public SimTime? FixReleasedAt { get; private set; }

    public bool IsCalledOff { get; private set; }

    /// <summary>Whether operators have decided to complete a rolling upgrade although it changes results.</summary>
    public bool IsRolloutForced { get; set; }

    public bool IsWithdrawn => IsCalledOff || FixReleasedAt is not null;

    public void Withdraw(SimTime now) => FixReleasedAt ??= now + runbook.FixAfter;

    public void CallOff() => IsCalledOff = true;

    /// <summary>Records whether governance holds a call back until the rollouts have finished.</summary>
    public void Hold(ContractCall call, bool isHeld)
    {
        if (call is ContractCall.Emit emit && rulesChange?.IsAnnouncedBy(emit.Event) == true) awaitsRollouts = isHeld;
    }

    /// <summary>Tracks the announcement and activation from trace events.</summary>
    public void On(Notice notice)
    {
        switch (notice)
        {
            case Notice.ServiceEventEmitted emitted:
                IsAnnounced |= rulesChange?.IsAnnouncedBy(emitted.Event) == true;
                break;
            case Notice.Sporked spork when upgrade.Strategy.Spork is not null:
                activationHeight = firstHeightAfterSpork = spork.FirstExecuted;
                break;
            case Notice.Sporked spork when upgrade.Strategy.Awaits != AwaitedEvent.Nothing:
                // The new root has no version beacon and no pending version, so an activation ahead must be announced
                // again.
                IsAnnounced &= IsActive(spork.Root.Height);
                break;
            case Notice.Finalized { Block: var block } when activationHeight is null && IsAnnounced
                && rulesChange is not null:
                activationHeight = rulesChange.First(firstHeightAfterSpork)
                    ?? (rulesChange.Applies(block.Height, block.State, firstHeightAfterSpork, block.Timestamp)
                        ? block.Height : null);
                break;
        }
    }

    /// <summary>Whether the new rules apply at a height, which must be finalized or the next one.</summary>
    public bool IsActive(Height height) => height >= activationHeight;

    /// <summary>Whether the activation may come within some time, at the chain's mean block rate so far. True if it has
    /// no known height or view.</summary>
    public bool MayActivateWithin(SimDuration time, SimTime now, ChainView chain)
    {
        if (IsActive(chain.Final)) return true;
        ulong blocks = (ulong)((Int128)chain.Final.Value * time.Nanoseconds / long.Max(1, now.Nanoseconds));
        if (rulesChange?.First(firstHeightAfterSpork) is { } height) return height.Value <= chain.Final.Value + blocks;
        return activationView is not { } view || view.Value <= chain.FinalView.Value + blocks;
    }

    public ImageKind KindOf(int image)
    {
        if (image == runbook.Fix) return ImageKind.Fix;
        if (image == 0) return ImageKind.Previous;
        if (image == runbook.Release) return ImageKind.Release;
        int orderToFirst = CompareVersions(image, 0);
        if (orderToFirst == 0) return ImageKind.Previous;
        if (CompareVersions(image, runbook.Release) >= 0) return ImageKind.Release;
        return orderToFirst > 0 ? ImageKind.Previous : ImageKind.Outdated;
    }

    /// <summary>Whether the announced upgrade allows this kind of image to execute or verify a result's
    /// block.</summary>
    public bool Allows(ImageKind kind, ExecutionResult result)
    {
        bool isActive = IsAnnounced
            && rulesChange?.Applies(result.Height, result.State, firstHeightAfterSpork, result.Timestamp) == true;
        return kind switch
        {
            ImageKind.Outdated => false,
            ImageKind.Previous => !isActive,
            _ => isActive || ReleaseHasOldRules,
        };
    }

    /// <summary>The image for a node whose next block has the given height.</summary>
    public int ImageFor(Height nextHeight, SimTime now)
    {
        bool keepsPrevious = IsCalledOff || (!IsActive(nextHeight) && (!ReleaseHasOldRules || now < FixReleasedAt));
        return FixedVersionOf(keepsPrevious ? 0 : runbook.Release, now);
    }

    /// <summary>The image that operators actually install instead of the given one: its fix, once that is
    /// out.</summary>
    public int FixedVersionOf(int image, SimTime now)
    {
        bool isFixOut = now >= FixReleasedAt;
        if (!isFixOut) return image;
        if (image == 0 && runbook.PreviousFix is { } previousFix) return previousFix;
        return image == runbook.Release && runbook.Fix is { } fix ? fix : image;
    }

    /// <summary>Compares two images' versions. If either image has no version, the first image counts as
    /// older.</summary>
    private int CompareVersions(int image, int other) =>
        upgrade.Images[image].Version is { } version && upgrade.Images[other].Version is { } otherVersion
            ? version.CompareTo(otherVersion)
            : -1;
}
