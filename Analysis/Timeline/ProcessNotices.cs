using FlowSim.Oracles;

namespace FlowSim.Analysis.Timeline;

/// <summary>Formats notices about a node's process, image and disk.</summary>
internal static class ProcessNotices
{
    /// <summary>Formats a process notice as a sentence without its subject; null for other notices.</summary>
    public static string? Describe(Notice notice, NodeDirectory directory) => notice switch
    {
        Notice.Started started => started.IsRestart ? "restarts from its database" : "starts",
        Notice.Stopped => "is offline",
        Notice.Runs runs => FormattableString.Invariant(
            $"runs image {ImageName(runs.Image, directory)} from height {runs.Head.Value}"),
        Notice.Installed installed => $"has image {ImageName(installed.Image, directory)} installed for its next start",
        Notice.Ending ending => Describe(ending.Cause),
        Notice.Skipped skipped => SkippedText.Describe(skipped),
        Notice.ConfigSet set => LiveText.Format(set),
        Notice.BackedUp => "is backed up",
        Notice.Restored restored => FormattableString.Invariant(
            $"has its database replaced: finalized height goes from {restored.Lost.Value} to {restored.Head.Value}"),
        Notice.Cloned cloned => $"gets a copy of the database of {directory.Name(cloned.From.Index)}",
        Notice.RefusedToStart { IsBroken: true } failed => $"fails to start image {ImageName(failed.Image, directory)}",
        Notice.RefusedToStart refused =>
            $"cannot start image {ImageName(refused.Image, directory)}: the database schema is too new for it",
        Notice.IncidentNoticed noticed => FormattableString.Invariant(
            $"alerts operators to incident {noticed.Number + 1}; the diagnosis starts"),
        Notice.Diagnosed diagnosed => $"is told the diagnosis: {Describe(diagnosed.Cause)}",
        Notice.OperatorReturned => "has its late operator back",
        Notice.StepTaken => "gets a step of the runbook",
        Notice.CalledOff => "is told that the upgrade is called off",
        Notice.Mended repaired => Describe(repaired.What),
        Notice.StartsUp launch => FormattableString.Invariant(
            $"starts up image {ImageName(launch.Image, directory)}, which takes {launch.Time.TotalSeconds:0.#} s"),
        Notice.Migrates migrates => FormattableString.Invariant(
            $"migrates its database for image {ImageName(migrates.Image, directory)}, which takes ")
            + FormattableString.Invariant($"{migrates.Time.TotalSeconds:0.#} s"),
        Notice.Unreadable unreadable => $"drops {MessageText.Describe(unreadable.Kind)} from "
            + $"{directory.Name(unreadable.From.Index)}: its image cannot decode the format",
        Notice.StoppedAtBoundary stopped => FormattableString.Invariant(
            $"stops at a version boundary: its image is too old for height {stopped.Boundary.Value}"),
        Notice.Draining draining => Describe(draining, isPlannedDrain: directory.Spec.Upgrade?.Drain is not null),
        Notice.ProcedureReached or Notice.ProcedureNote or Notice.PausePlanned =>
            $"is told: {ProcedureText.Describe(notice, directory.Spec)}",
        Notice.OutsideVersionRange { IsTooNew: true, InForce: var range } outside => FormattableString.Invariant(
            $"stops: its image is too new for height {outside.Height.Value}, whose ")
            + $"maximum version is {range.MaxVersion}",
        Notice.OutsideVersionRange { InForce: var range } outside => FormattableString.Invariant(
            $"stops: its image is too old for height {outside.Height.Value}, whose ")
            + $"minimum version is {range.Version}",
        Notice.UnsupportedVersion unsupported => FormattableString.Invariant(
            $"exits: its image does not support version {unsupported.Version} of ")
            + (unsupported.IsOfExecution ? "execution" : "the protocol state"),
        Notice.Sporked { Root: var root } => FormattableString.Invariant(
            $"provides the spork's root block: all nodes restart from height {root.Height.Value}"),
        Notice.WaveReviewed wave => FormattableString.Invariant(
            $"was in wave {wave.Wave + 1} of rollout {wave.Rollout + 1}, which is complete; the rollout ")
            + (wave.GoesOn ? "may continue" : "stops"),
        _ => null,
    };

    private static string Describe(Notice.Draining draining, bool isPlannedDrain) => DrainText.Describe(draining.Step)
        + FormattableString.Invariant($" ({(isPlannedDrain ? "drain " : "")}at height {draining.Boundary.Value})");

    private static string Describe(StopCause cause) => cause switch
    {
        StopCause.Fault => "is stopped by an injected fault",
        StopCause.Plan => "is stopped by its operator",
        StopCause.Crash => "crashes",
        StopCause.Outage => "goes offline",
        StopCause.Failure => "exits on an unrecoverable error",
        StopCause.Outdated => "exits because its image does not support the required version",
        _ => throw new ArgumentOutOfRangeException(nameof(cause)),
    };

    public static string Describe(IncidentCause cause) => cause switch
    {
        IncidentCause.DivergedNode => "an execution node has diverged",
        IncidentCause.WrongVersion => "execution nodes ran the wrong version",
        IncidentCause.FaultyRelease => "the release is faulty",
        IncidentCause.RefusingVerifiers => "verification nodes refuse a result",
        IncidentCause.OfflineNodes => "nodes are offline",
        IncidentCause.Unknown => "no cause is found",
        IncidentCause.RepairFailed => "repairs have failed, so the network sporks",
        _ => throw new ArgumentOutOfRangeException(nameof(cause)),
    };

    private static string Describe(Remedy remedy) => remedy switch
    {
        Remedy.RollBack => "is rolled back to the last sealed block that matches its own state",
        Remedy.VerifyAgain => "is reset to verify the chunks of unsealed results again",
        Remedy.ClearForkEvidence => "has its execution fork evidence removed",
        Remedy.EmergencySealing => "has emergency sealing enabled",
        Remedy.MoreChunkWorkers => "has its limit on chunk workers lifted",
        _ => throw new ArgumentOutOfRangeException(nameof(remedy)),
    };

    private static string ImageName(int image, NodeDirectory directory) =>
        directory.Spec.Upgrade?.Images[image].Name ?? image.ToString(CultureInfo.InvariantCulture);
}
