using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>The parsed <c>operators</c> section.</summary>
/// <param name="RoleKeyPositions">Source positions of the role-specific keys.</param>
/// <param name="AsleepAt">Source position of a nonzero <c>asleep</c>, or null.</param>
/// <param name="MigrationAt">Source position of the first migration, or null.</param>
internal sealed record WrittenOperator(
    OperatorSpec Spec, IReadOnlyList<(Role Role, SourcePosition At)> RoleKeyPositions,
    SourcePosition? AsleepAt, SourcePosition? MigrationAt)
{
    /// <summary>Random restores; null without any.</summary>
    internal WrittenRestores? Restores { get; init; }

    /// <summary>The restarts of selected nodes; null without any.</summary>
    internal WrittenRestarts? Restarts { get; init; }
}

/// <summary>The <c>operators</c> of an upgrade. All defaults are assumptions.</summary>
internal static class OperatorFormat
{
    private static readonly OperatorSpec Assumed = OperatorSpec.Assumed;

    private static readonly Field<Quantiles> Downtime = new("downtime", Applies.WithDowntime,
        Distributions.OfLongDurations,
        "Time from a process's exit to its next start. ASSUMPTION.")
    { DefaultInWords = "lognormal, median 2m, sigma 0.5", Assumption = Assumes.Downtime };

    private static readonly IReadOnlyList<Field<Quantiles>> DowntimeByRole = FieldPerRole<Quantiles>(
        "downtime", Distributions.OfLongDurations, "Downtime for this role.", "the value of 'downtime'",
        Applies.WithDowntimeOf);

    private static readonly IReadOnlyList<Field<Quantiles>> MigrationByRole = FieldPerRole<Quantiles>(
        "migration", Distributions.OfLongDurations,
        "Time to migrate this role's database to a newer `schema`, after the downtime.", "0s");

    private static readonly Field<Quantiles> SwapDelay = new("swap-delay", Applies.WithSwaps,
        Distributions.OfLongDurations,
        "Response time of an available operator: from the exit of an outdated node to its start with the newest "
        + "release, or from the publication of a spork's root snapshot to the start. ASSUMPTION.")
    { DefaultInWords = "lognormal, median 5m, sigma 0.6", Assumption = Assumes.SwapDelay };

    private static readonly Field<long> AsleepChance = new("asleep", Applies.Always, Scalars.Percent,
        "Probability that the operator is unavailable at that time.")
    { DefaultInWords = "0%" };

    private static readonly Field<Quantiles> AsleepDelay = new("asleep-delay", Applies.Always,
        Distributions.OfLongDurations,
        "Additional delay if the operator is unavailable. ASSUMPTION.")
    { DefaultInWords = "lognormal, median 4h, sigma 0.7" };

    private static readonly Field<bool> RestartAfterFailure = new("restart-after-failure", Applies.Always,
        Scalars.Truth,
        "Whether a node that exits with an error restarts with the image on its disk.")
    { DefaultInWords = "true" };

    private static readonly YamlShape<SimDuration> Interval =
        Scalars.Duration(SimDuration.FromSeconds(1), SimDuration.FromSeconds(3_660L * 86_400));

    private static readonly Field<SimDuration> CrashEvery = new("crash-every", Applies.Always, Interval,
        "Mean time between two random crashes of a node of any role.", defaultText: "never");

    private static readonly IReadOnlyList<Field<SimDuration>> CrashEveryByRole = FieldPerRole("crash-every", Interval,
        "Mean time between two random crashes of a node of this role.", "the value of 'crash-every'");

    private static readonly Field<bool> QuietDkg = new("quiet-dkg", Applies.Always, Scalars.Truth,
        "Whether to suppress random crashes and restores of consensus, collection and access nodes around a "
        + "scheduled DKG. Meant for short epochs, whose DKG phases leave no time for retries.")
    { DefaultInWords = "false" };

    private static readonly Field<WrittenRestores> Restores = new("restores", Applies.Always, RestoreFormat.Section,
        "Restores from backups at random times: a Poisson process per node. The node keeps its image. Nodes that are "
        + "offline or have not joined are skipped.", defaultText: "none");

    public static readonly Section<WrittenOperator> Section = new("operators",
        [Downtime, .. DowntimeByRole, .. MigrationByRole, SwapDelay, AsleepChance, AsleepDelay, RestartAfterFailure,
            CrashEvery, .. CrashEveryByRole, QuietDkg,
            Restores, RestartFormat.Key], Build);

    private static WrittenOperator Build(SectionReader section)
    {
        long asleepPerMillion = section.GetOrDefault(AsleepChance, Assumed.AsleepPerMillion);
        if (asleepPerMillion == 0 && section.Has(AsleepDelay))
            throw section
                .Error("'asleep-delay' has no effect without 'asleep'; write for instance 'asleep: 5%', or remove "
                + "it", AsleepDelay);
        List<(Role, SourcePosition)> roleKeyPositions = [];
        List<RoleDowntime> downtimes = [];
        List<RoleDowntime> migrations = [];
        SourcePosition? migrationAt = null;
        List<CrashRate> crashes = [];
        for (int i = 0; i < NodesFormat.Roles.Count; i++)
        {
            Role role = NodesFormat.Roles[i].Role;
            if (section.Node(DowntimeByRole[i]) is { } downtime) roleKeyPositions.Add((role, downtime.At));
            if (section.Node(MigrationByRole[i]) is { } migration)
            {
                roleKeyPositions.Add((role, migration.At));
                migrations.Add(new RoleDowntime(role, section.Get(MigrationByRole[i])));
                migrationAt ??= migration.At;
            }

            if (section.Node(CrashEveryByRole[i]) is { } crash) roleKeyPositions.Add((role, crash.At));
            if (section.Has(DowntimeByRole[i])) downtimes.Add(new RoleDowntime(role, section.Get(DowntimeByRole[i])));
            Field<SimDuration> crashKey = section.Has(CrashEveryByRole[i]) ? CrashEveryByRole[i] : CrashEvery;
            if (section.Has(crashKey)) crashes.Add(new CrashRate(role, section.Get(crashKey)));
        }

        OperatorSpec spec = Assumed with
        {
            Downtime = section.GetOrDefault(Downtime, Assumed.Downtime),
            Downtimes = downtimes,
            Migrations = migrations,
            SwapDelay = section.GetOrDefault(SwapDelay, Assumed.SwapDelay),
            AsleepPerMillion = asleepPerMillion,
            Asleep = section.GetOrDefault(AsleepDelay, Assumed.Asleep),
            RestartsAfterFailure = section.GetOrDefault(RestartAfterFailure, Assumed.RestartsAfterFailure),
            Crashes = crashes,
            QuietDkg = section.GetOrDefault(QuietDkg, Assumed.QuietDkg),
        };
        return new WrittenOperator(spec, roleKeyPositions, asleepPerMillion > 0 ? section.Node(AsleepChance)!.At
            : null, migrationAt)
        {
            Restores = section.GetOrDefault(Restores, null!),
            Restarts = section.GetOrDefault(RestartFormat.Key, null!),
        };
    }

    private static List<Field<T>> FieldPerRole<T>(string key, YamlShape<T> shape, string description,
        string defaultInWords, Func<Role, KeyCondition>? applies = null) =>
        [.. NodesFormat.Roles.Select(role =>
            new Field<T>($"{role.Name}-{key}", applies?.Invoke(role.Role) ?? Applies.Always, shape, description)
            { DefaultInWords = defaultInWords })];
}

/// <summary>A parsed <c>recovery</c> entry whose node selectors are not yet resolved.</summary>
/// <param name="Plan">The plan without its steps.</param>
internal sealed record WrittenRecovery(SourcePosition At, RecoveryPlan Plan, IReadOnlyList<WrittenRecoveryStep> Steps);

/// <summary>A step of a recovery.</summary>
/// <param name="Nodes">The target nodes; null for all of the role.</param>
/// <param name="Role">The only role that the step applies to; null for any.</param>
/// <param name="After">Delay after the diagnosis.</param>
/// <param name="Image">The image to install, if any.</param>
/// <param name="Remedy">The repair to apply on disk, if any.</param>
internal sealed record WrittenRecoveryStep(
    SourcePosition At, WrittenSelector? Nodes, Role? Role, SimDuration After, YamlScalar? Image, Remedy? Remedy);
