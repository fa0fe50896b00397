using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>Formats an upgrade study's values and summarizes its assumptions.</summary>
internal static class StudyText
{
    /// <summary>A duration as users write it: <c>30m</c>, <c>5m24s</c>.</summary>
    public static string Of(SimDuration time) => Scalars.Short(GoDuration.Format(time));

    /// <summary>A time as reports print it: <c>716 s</c>, <c>26.5 h</c>.</summary>
    public static string Span(SimDuration time) => time < CompressionText.HoursFrom
        ? FormattableString.Invariant($"{time.TotalSeconds:0.###} s")
        : CompressionText.Time(SimTime.Zero + time);

    /// <summary>Formats a duration in the largest unit that needs no fraction.</summary>
    public static string Interval(SimDuration time) => time.TotalSeconds switch
    {
        > 86_400 and var seconds when seconds % 86_400 == 0 => FormattableString.Invariant($"{seconds / 86_400} d"),
        > 0 and var seconds when seconds % 3_600 == 0 => FormattableString.Invariant($"{seconds / 3_600} h"),
        > 0 and var seconds when seconds % 60 == 0 => FormattableString.Invariant($"{seconds / 60} min"),
        _ => Span(time),
    };

    /// <summary>A drain's window and hazards, as a clause.</summary>
    public static string Of(Drain drain)
    {
        static string Some(int count, string one, string many) => count > 0 ? $"; {Words.Count(count, one, many)}" : "";
        const string Changed = "if governance changes the boundary";
        string late = $"{Interval(drain.AbsentFor)} late";
        return $"verification nodes restart within {Interval(drain.Window)} of the last old block's seal, and then "
            + "execution nodes upgrade"
            + Some(drain.LostStops, "execution node loses its manual stop", "execution nodes lose their manual stop")
            + Some(drain.AutoUpgrades, "execution node upgrades automatically", "execution nodes upgrade automatically")
            + Some(drain.Absent, $"verification node is {late}", $"verification nodes are {late}")
            + Some(drain.RestartsOnChange, $"execution node restarts {Changed}", $"execution nodes restart {Changed}")
            + Some(drain.MissedChanges, $"operator is unaware {Changed}", $"operators are unaware {Changed}");
    }

    /// <summary>Describes the assumptions of the study's first set, and how the other sets differ.</summary>
    public static IReadOnlyList<string> Assumptions(WrittenScenario text, RealStudy real) =>
        [
            string.Join(' ', Events(real)), string.Join(' ', Timing(real)), .. StudyDifferences.Of(text),
            .. StudyDifferences.OfWorlds(text),
            .. Strategies(real), .. Recovery(real), Counts(real.World), .. Reduction(real.World), .. Clock(real),
        ];

    private static IEnumerable<string> Events(RealStudy real)
    {
        (WrittenStudy study, StudyWorld world) = (real.Study, real.World);
        decimal rate = world.PipelineSpec.Workload.CallsPerThousandSeconds / 1_000m;
        yield return FormattableString.Invariant(
            $"Assumes {rate:0.###} transaction{(rate == 1 ? "" : "s")} per second.");
        yield return $"The {(study.Change.IsPatch ? "patch " : "")}release changes "
            + (study is { ChangesResults: true, Change.ChangesSystemChunk: true }
                ? $"every system chunk and {Share(study.Change.ChunksAffected)} of the others"
                : $"{Share(study.ChangedChunks)} of chunks")
            + DifferenceFormat.Text(study.Change.Difference) + (study.Change.Bug is { } bug
                ? $"; its bug ({bug.Effect}) affects {Share(bug.ChunksAffected)} of chunks"
                    + (real.Period.LastBugHeight is null ? "" : " in the window")
                    + $"{DifferenceFormat.Text(bug.Difference)}{BugText.Conditions(real.Variant.Real)}."
                : " and has no bug.");
        if (study.Change.Rules is { } rules) yield return $"Its consensus rules: {FlowText.Inner(rules)}.";
        foreach (string cost in study.Change.Costs.Assumptions) yield return cost;
        List<string> perNode = [];
        if (OrdinaryRestarts(study) is { } every) perNode.Add($"restarts every {Interval(every)}");
        RestoreRate? restores = study.RestoreRate;
        if (restores is not null) perNode.Add($"is restored every {Interval(restores.MeanBetween)}");
        if (perNode.Count > 0) yield return $"On average a node {Words.List(perNode)}.";
        if (restores is not null) yield return Backups(restores, real);
        foreach (string sentence in StudyOutages.Assumptions(study)) yield return sentence;
        if (world.Joiners.Count > 0)
            yield return $"{Words.Count(world.Joiners.Count, "node joins", "nodes join")}, with a "
                + $"{Share(study.Joiners!.OnOldImage)} chance of the old image.";
        if (study.HasEarlyNodes)
            yield return $"Early under hcu: {Some(study.Procedure.Early!)}, with the new image for the last "
                + $"{Interval(study.Procedure.EarlyBy)} before the height.";
        if (study.Procedure.Outdated is { } outdated)
            yield return $"Outdated: {Some(outdated)}, with an older release that differs as the new one does.";
    }

    public static SimDuration? OrdinaryRestarts(WrittenStudy study) =>
        study.Restarts is { IsOrdinary: true, Every: var every } ? every : null;

    private static IEnumerable<string> Timing(RealStudy real)
    {
        (WrittenStudy study, StudyWorld world) = (real.Study, real.World);
        (_, StudySchedule schedule, StudyClock clock, _) = real;
        bool hasWaves = real.All.Any(one => one.HasWaves);
        foreach (string sentence in hasWaves ? WaveText.Waves(real) : []) yield return sentence;
        if (hasWaves && clock.KeepsRollout)
            yield return "No divergence depends on its length here, so it is stretched to "
                + $"{Interval(real.Variant.Waves.Length)} of simulated time.";
        foreach (string sentence in Practice(real)) yield return sentence;
        if (study.Rollout.Roles.SparesOthersUnderHcu && study.Strategies.Contains(StrategySetup.Hcu))
            yield return "Under hcu, only execution and verification nodes upgrade.";
        StrategySetup[] strategies = [.. real.All.SelectMany(one => one.Strategies)];
        bool hasActivation = strategies.Any(one => one.HasActivation && one != StrategySetup.WhenReady);
        string activation = hasActivation ? "activation" : "the rollout ends";
        if (hasActivation)
            yield return $"Activation: {(clock.Factor > 1 ? "simulated " : "")}height or view "
                + FormattableString.Invariant($"{schedule.Activation}, planned for ")
                + $"{Span(StudySchedule.Seconds(real.ActivationTime))}.";
        if (real.Period.Window.Overtime is { Until: var followed })
            yield return $"The window ends at {Span(real.WindowUntil)}. Nodes that return from an outage have until "
                + $"{Span(StudySchedule.Seconds(clock.Real(followed - SimTime.Zero)))} to process its blocks.";
        else if (real.Period.LastEvent is { } last)
            yield return $"Nodes go offline until {Span(StudySchedule.Seconds(clock.Real(last)))} at the latest, and "
                + $"the window stays open for their return until {Span(real.WindowUntil)}.";
        else if (schedule.Observe is { } observe && !real.Period.IsWritten)
            yield return $"The window ends {Interval(observe)} after the planned activation.";
        else if (real.All.Any(one => one.Rollout.TestsLiveness) && !real.Period.IsWritten)
            yield return $"The window ends at {Span(real.WindowUntil)}.";
        else if (schedule.CompressibleRollout?.Times(1, 2) is { } half && !real.Period.IsWritten)
            yield return $"The window ends {Interval(SimDuration.Max(half, clock.RestoreTail))} after {activation} ("
                + (clock.RestoreTail > half ? "for restores of older backups)"
                    : schedule.Variants.DistinctBy(one => one.Waves.Length).Count() > 1 ? "half the longest rollout)"
                    : "half the rollout)")
                + (real.All.Any(one => one.IsCapped) ? ", plus two swaps for max-version" : "")
                + (strategies.Contains(StrategySetup.WhenReady) ? ", plus the time to signal readiness." : ".");
        yield return study.Rollout.Staged is { } staged
            ? $"The new image is on all disks {Interval(staged)} before {activation}."
            : "The new image reaches a node's disk only at its upgrade, so no restart starts it early; "
                + "rollout.staged changes that.";
        string TimeOf(string key, SimDuration constant) =>
            study.Operators.Find(key) is YamlMapping distribution ? FlowText.Of(distribution)
            : Span(constant - world.StartUp);
        yield return $"Downtime {TimeOf("downtime", world.Downtime)}, "
            + $"swap delay {TimeOf("swap-delay", world.SwapDelay)}, {StudyDefaults.LedgerOf(world)}.";
    }

    /// <summary>Describes the rollout's roles, phase, late operators and waits, where they are set.</summary>
    private static IEnumerable<string> Practice(RealStudy real)
    {
        StudyRollout rollout = real.Study.Rollout;
        if (rollout.Roles.Listed.Count < RolesFormat.All.Count)
            yield return $"Only {Words.List([.. rollout.Roles.Listed.Select(NodesFormat.NameOf)])} nodes upgrade.";
        if (rollout.WaitsForCatchUp) yield return "A node counts as offline until it has caught up.";
        if (rollout.Phase != RolloutPhase.None)
        {
            string name = rollout.Phase switch
            {
                RolloutPhase.Staking => "staking phase",
                RolloutPhase.Dkg => "DKG",
                _ => "committed phase",
            };
            SimDuration switchover = real.Simulated.TimeOf(real.Simulated.TimesOf(real.Variant).FirstEpochViews);
            yield return $"The {name} is stretched to hold the rollout; the switchover is planned for "
                + $"{Span(StudySchedule.Seconds(real.Clock.Real(switchover)))}.";
        }

        if (rollout.Late is not { } late) yield break;
        string who = late.Of is { } selector ? $"The operators of the nodes {FlowText.Inner(selector.Written)}"
            : LateSelection.HasOperators(real.World.Nodes) ? $"{Share(late.Share)} of the operators, rounded down,"
            : $"The operators of {Share(late.Share)} of each role's nodes, rounded down,";
        yield return $"{who} do nothing until {Interval(late.By)} after the activation, or without a planned one, "
            + "after the rollout.";
    }

    private static IEnumerable<string> Recovery(RealStudy real)
    {
        if (real.All.Prepend(real.Study).FirstOrDefault(one => one.Runbook is not null) is not { } study) yield break;
        yield return $"Recovery, in assumed real time: {RunbookFormat.Assumptions(study.Runbook!.Spec, Interval)}. "
            + "The times under 'operators' set the planned pause and the length of each step."
            + (real.World.Joiners.Count > 1
                ? " Joiners need short epochs, so an outage ends in epoch fallback mode more often than on mainnet."
                : "");
    }

    private static IEnumerable<string> Strategies(RealStudy real)
    {
        StrategySetup[] all = [.. real.All.SelectMany(one => one.Strategies)];
        List<string> sentences = [];
        if (real.Study.TimesVerifiers && real.Study.Procedure.Restarts is var (before, after))
            sentences.Add("Under hcu, verification nodes do not stop, as in flow-go. Operators are assumed to restart "
                + $"them from {Interval(before)} before the height to {Interval(after)} after it; "
                + "'verifier-restarts' changes this, and with it the rate of halts.");
        if (real.Study.Drain is { } drain) sentences.Add($"Drain: {Of(drain)}.");
        sentences.AddRange(StudyProcedures.Assumptions(real.Simulated.Variants.Select(one => one.Real)));
        if (real.All.Any(one => one.Strategies.Contains(StrategySetup.Hcu) && !one.SwapsVerifiers))
            sentences.Add((real.All.Any(one => one.SwapsVerifiers) ? "With 'verifiers: like-execution'" : "Under hcu")
                + ", verification nodes also stop at the height, unlike in flow-go.");
        if (real.All.Any(one => one.IsCapped))
            sentences.Add("With max-version, which is not in flow-go, a node that is too new for a block stops; its "
                + "operator runs the old image up to the height and then swaps back.");
        if (real.All.Any(one => one is { IsCapped: true, Cap: VersionCap.Minor }))
            sentences.Add("'max-version: true' does not cover patch releases.");
        if (real.All.Any(one => one is { IsCapped: true, Cap: VersionCap.Exact }))
            sentences.Add($"The price of 'max-version: exact' is that {MaxVersionFormat.Price}.");
        string[] versioned = [.. all.Intersect([StrategySetup.ProtocolVersion, StrategySetup.WhenReady])
            .Select(one => one.Name)];
        if (versioned.Length > 0)
            sentences.Add($"Under {Words.List(versioned)}, the old image stops " + (real.Study.StopsLate
                ? "after the first block of the new version"
                : "before the first block of the new version")
                + (real.All.All(one => one.StopsLate == real.Study.StopsLate) ? "." : " (unless a set changes it)."));
        if (all.Contains(StrategySetup.WhenReady))
            sentences.Add("Under when-ready, the version activates once 90% of the consensus weight has signalled "
                + "readiness, whatever the other roles run.");
        sentences.AddRange(WaveText.Gates(real.All));
        if (real.All.Any(one => one.Rollout.Gate is not null))
            sentences.Add("Staging and a planned activation still take place after a gate has stopped the rollout.");
        if (all.Contains(StrategySetup.Rolling))
            sentences.Add("Under rolling, nodes are compared with the sealed chain, or with the largest group where "
                + "nothing was sealed.");
        if (all.Contains(StrategySetup.RollingOfRelease020))
            sentences.Add("Under rolling, FlowSim 0.2.0 took the old rules for correct until the activation. Later "
                + "releases compare nodes with the sealed chain, so their rates differ.");
        return sentences.Count == 0 ? [] : [string.Join(' ', sentences)];
    }

    /// <summary>
    /// States the numbers of execution and verification nodes. Divergence rates depend on them, because the verifiers
    /// per chunk and receipts per seal are fixed.
    /// </summary>
    private static string Counts(StudyWorld world)
    {
        Role[] roles = [Role.Execution, Role.Verification];
        int[] own = [.. roles.Select(role => world.Nodes.Count(node => node.Role == role))];
        int[] usual = [.. roles.Select(world.CountInProfile).OfType<int>()];
        string counts = FormattableString.Invariant($"{own[0]} execution and {own[1]} verification nodes ")
            + $"({Words.Count(world.PipelineSpec.Verification.PerChunk, "verifier")} per chunk)";
        if (!own.SequenceEqual(usual))
            return $"Rates hold only for {counts}" + (usual is [var execution, var verification]
                ? FormattableString.Invariant($"; {world.Profile.Name} has {execution} and {verification}.")
                : ".");
        string[] assumed = [.. roles.Zip(own).Where(role => world.Profile.AssumedCounts.Contains(role.First))
            .Select(role => FormattableString.Invariant($"the {role.Second}"))];
        return $"{counts}, as in {world.Profile.Name}" + (assumed.Length == 0 ? "."
            : $"; {Words.List(assumed)} {(assumed.Length == 1 ? "is an assumption" : "are assumptions")}.");
    }

    /// <summary>Warns what a network with fewer consensus or collection nodes cannot show (docs/evidence.md). Access
    /// nodes are in no quorum, so they alone are no reason.</summary>
    public static IEnumerable<string> Reduction(StudyWorld world)
    {
        Role[] roles = [Role.Consensus, Role.Collection, Role.Access];
        int CountOf(Role role) => world.Nodes.Count(node => node.Role == role);
        Role[] reduced = Array.FindAll(roles, role => CountOf(role) < world.CountInProfile(role));
        if (reduced is [] or [Role.Access]) yield break;
        string[] fewer = [.. reduced.Select(role =>
            FormattableString.Invariant($"{CountOf(role)} of {world.CountInProfile(role)} ")
                + NodesFormat.NameOf(role))];
        yield return $"Reduced network ({string.Join(", ", fewer)} nodes): quorum loss, DKG failure and halt times "
            + "need the full one.";
    }

    private static IEnumerable<string> Clock(RealStudy real)
    {
        if (real.Clock.Sentence is not { } sentence) yield break;
        yield return real.Clock.Factor == 1 ? sentence
            : $"{sentence} A run covers {Span(real.WindowUntil)} in "
                + $"{Span(StudySchedule.Seconds(real.Period.Window.Until - SimTime.Zero))}. "
                + $"{real.Clock.Downtimes(real.Variant.Real)} Replays, timelines and runs.csv show simulated time.";
    }

    private static string Backups(RestoreRate rate, RealStudy real) => rate.YoungestBackup >= real.WindowUntil
        ? "Every backup is from the start of the run."
        : "Backups are " + (rate.YoungestBackup == rate.OldestBackup ? "" : $"{Interval(rate.YoungestBackup)} to ")
            + $"{Interval(rate.OldestBackup)} old" + (real.Clock.HasRealDurations && rate.OldestBackup <= real.WavesFrom
                ? "."
                : ", but no older than the run.");

    public static string Some(NodeCounts counts) => Words.List([.. NodeCounts.Roles.Where(role => counts.Of(role) > 0)
        .Select(role => Words.Count(counts.Of(role), $"{NodesFormat.NameOf(role)} node"))]);

    private static string Share(long millionths) => Scalars.Percent.TextOf(millionths);
}
