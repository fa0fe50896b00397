using System.CommandLine;
using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Briefing;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Recovering;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Commands;

/// <summary>The verb <c>recover</c>.</summary>
internal static class RecoverVerb
{
    private const long MostViews = 1_000_000_000_000;

    /// <summary>The verb with its options.</summary>
    public static Command Of(TextWriter output, TextWriter error, int? columns)
    {
        Option<string?> snapshot = new("--snapshot")
        {
            Description = "A file from 'flow snapshot save', which provides the protocol state.",
        };
        Option<string?> view = new("--view") { Description = "The network's current view." };
        Option<string?> final = new("--final-view")
        {
            Description = "The last view of the current epoch, extensions included.",
        };
        Option<string?> counter = new("--counter") { Description = "The current epoch's counter." };
        Option<string?> at = new("--at")
        {
            Description = "When the view was read, in UTC, as in \"2026-11-25 20:00\". The runbook then shows clock "
                + "times.",
        };
        Option<string?> targetEnd = new("--target-end")
        {
            Description = "The current epoch's target end time in the protocol state, extensions included, in UNIX "
                + "seconds. Requires --at (default: the network is on schedule).",
        };
        Option<string?> duration = new("--duration")
        {
            Description = "Duration of the recovery epoch (default: that of a regular epoch).",
        };
        Option<string?> end = new("--end")
        {
            Description = "End of the recovery epoch, in UTC, instead of --duration. Requires --at.",
        };
        Option<string?> extensions = new("--extensions")
        {
            Description = "Number of epoch extensions so far (default: 1).",
        };
        Option<string?> rate = new("--rate")
        {
            Description = "Current view rate, in views per second (default: the target rate).",
        };
        Option<string?> after = new("--after-staking")
        {
            Description = "Views of the recovery epoch after its staking phase. Must exceed three DKG phases plus "
                + "twice the safety threshold (default: 1.5 times that).",
        };
        Option<string> profile = new("--profile")
        {
            Description = "The built-in profile that provides epoch lengths, phases and thresholds.",
            DefaultValueFactory = _ => "testnet-2026",
        };
        Option<string?> seeds = new("--seeds")
        {
            Description = "Seeds per simulated minimum view duration (default: 3).",
        };
        MakingOptions making = new();
        Command verb = new("recover", """
            Write a runbook for recovering from epoch fallback mode (EFM).
            Says what to submit, by when, and what applies if that deadline is missed. Also says whether the
            block rate surges afterwards, and how to prevent it. Needs --snapshot, or --view and --final-view.
            """)
        {
            snapshot, view, final, counter, at, targetEnd, duration, end, extensions, rate, after, profile, seeds,
            making.Results, making.Workers,
        };
        verb.SetAction(parsed =>
        {
            string world = parsed.GetRequiredValue(profile);
            EpochLengths lengths = LengthsOf(world);
            SavedState? saved = parsed.GetValue(snapshot) is { } path ? SavedOf(path) : null;
            foreach (Option<string?> needed in (Option<string?>[])[view, final])
            {
                if (saved is null && parsed.GetValue(needed) is null)
                    throw new ScenarioException($"{needed.Name} is missing; write it, or give a --snapshot");
            }

            long? clock = Clock.Read(at.Name, parsed.GetValue(at)) is { } read ? Seconds(read) : saved?.Seconds;
            var started = new FallbackState(lengths, clock ?? Seconds(DateTime.UnixEpoch.AddYears(50)),
                (ulong)Whole(view, 1, (long?)saved?.View),
                (ulong)Whole(final, 1, (long?)saved?.Timing.FinalView.Value),
                ViewTimeOf(parsed.GetValue(rate)) ?? lengths.ViewTime, 0,
                (ulong)Whole(extensions, 0, (long?)saved?.Extensions ?? 1));
            Refuse(started);
            if (clock is null && (parsed.GetValue(targetEnd) ?? parsed.GetValue(end)) is not null)
                throw new ScenarioException("--target-end and --end go with --at; write when the view was read, too");
            FallbackState standing = started with
            {
                TargetEnd = Whole(targetEnd, 1, (long?)saved?.Timing.TargetEndTimeSeconds
                    ?? (started with { ViewTime = lengths.ViewTime }).When(started.FinalView + 1)),
            };
            ulong afterStaking = (ulong)Whole(after, (long)lengths.LeastAfterStaking + 1,
                (long)lengths.UsualAfterStaking);
            if (parsed.GetValue(end) is not null && parsed.GetValue(duration) is not null)
                throw new ScenarioException("--end and --duration say the same; write one of them");
            long wanted = Clock.Read(end.Name, parsed.GetValue(end)) is { } time ? Seconds(time)
                : standing.TargetEnd + (DurationOf(parsed.GetValue(duration)) ?? (long)lengths.Seconds);
            FallbackState open = standing.IsOpen ? standing : standing.Extended;
            RecoveryEpoch recovery = RecoveryEpoch.Ending(standing, wanted, afterStaking) is null
                ? throw new ScenarioException(TooShort(standing, wanted, afterStaking))
                : RecoveryEpoch.EndingFrom(open, wanted, afterStaking);
            RecoverOrder order = new(open, recovery, afterStaking, world,
                (int)CommandLine.Number(seeds.Name, parsed.GetValue(seeds), 1, 1000, 3))
            {
                Asked = started.Now,
                Counter = parsed.GetValue(counter) is null ? saved?.Counter : (ulong)Whole(counter, 0),
                HasClock = clock is not null,
                KnowsTargetEnd = saved is not null || parsed.GetValue(targetEnd) is not null,
                IsMissed = !standing.IsOpen,
            };
            RunOptions options = making.Of(parsed, "recover.yaml", new Selection(null, null, null));
            using Interruption interruption = new();
            string command = $"flowsim {string.Join(' ', parsed.Tokens.Select(word => Quote.Shell(word.Value)))}";
            return new RecoverCommand(order, options, output, error, columns).Run(command, interruption.Token);

            long Whole(Option<string?> option, long least, long? otherwise = null) =>
                CommandLine.Number(option.Name, parsed.GetValue(option), least, MostViews, otherwise ?? 0);
        });
        return verb;
    }

    private static SavedState SavedOf(string path)
    {
        SavedState saved = SavedState.Read(InputFile.Read(path, path, problem => new ScenarioException(problem)));
        return saved.IsFallback ? saved : throw new ScenarioException(
            $"{path}: this network is not in fallback, or its next epoch is committed; there is nothing to recover");
    }

    private static long Seconds(DateTime at) => (long)(at - DateTime.UnixEpoch).TotalSeconds;

    private static EpochLengths LengthsOf(string world)
    {
        string[] worlds = [.. Profile.BuiltIn.Where(name => Read(name) is not null)];
        return (worlds.Contains(world, StringComparer.Ordinal) ? Read(world) : null) ?? throw new ScenarioException(
            $"--profile: '{world}' is no world with epochs out of the chain; {Nearest.Allowed(world, worlds)}");

        static EpochLengths? Read(string name) =>
            EpochLengths.Of(Profile.Read(InputFile.BuiltIn("Profiles", $"{name}.yaml")));
    }

    /// <exception cref="ScenarioException">No network in fallback stands so.</exception>
    private static void Refuse(FallbackState at)
    {
        string final = FormattableString.Invariant($"--final-view: {at.FinalView}");
        if (at.FinalView < at.Lengths.Views)
            throw new ScenarioException($"{final} is in a network's first epoch, which is not in fallback yet");
        if (at.View > at.FinalView)
            throw new ScenarioException(FormattableString.Invariant($"{final} is before --view {at.View}"));
        if (at.View >= at.NextExtension)
            throw new ScenarioException(FormattableString.Invariant(
                $"{final} is no longer the final view in view {at.View}: fallback has extended the epoch by ")
                + FormattableString.Invariant($"{at.Lengths.ExtensionViews} views; write its final view of now"));
    }

    private static string TooShort(FallbackState at, long end, ulong afterStaking) => FormattableString.Invariant(
        $"the new epoch would last {end - at.TargetEnd} s from the target end of the current one; it needs more than ")
        + FormattableString.Invariant($"{afterStaking} views, which take ")
        + Words.Time(afterStaking * at.Lengths.ViewTime.TotalSeconds);

    private static SimDuration? ViewTimeOf(string? rate)
    {
        if (rate is null) return null;
        return decimal.TryParse(rate, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out decimal views)
            && views is >= 0.01m and <= 100
            ? new SimDuration((long)(SimDuration.NanosecondsPerSecond / views))
            : throw new ScenarioException($"--rate: '{rate}' is no rate; write views a second, for instance 2.0");
    }

    private static long? DurationOf(string? text)
    {
        if (text is null) return null;
        try
        {
            SimDuration duration = GoDuration.Parse(text);
            return duration > SimDuration.Zero && duration <= SimDuration.FromSeconds(366 * 86_400)
                && duration.Nanoseconds % SimDuration.NanosecondsPerSecond == 0
                ? duration.Nanoseconds / SimDuration.NanosecondsPerSecond
                : throw new FormatException($"{text} is no duration of an epoch; write whole seconds, as in 47550s");
        }
        catch (FormatException wrong)
        {
            throw new ScenarioException($"--duration: {wrong.Message}");
        }
    }
}
