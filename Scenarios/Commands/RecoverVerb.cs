using System.CommandLine;
using FlowSim.Scenarios.EpochRecovery;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Runbooks;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Commands;

/// <summary>The <c>recover</c> command.</summary>
internal static class RecoverVerb
{
    private const long MaxViews = 1_000_000_000_000;

    public static Command Create(TextWriter output, TextWriter error, int? columns, ProgressOutput? progress)
    {
        Option<string?> snapshot = new("--snapshot")
        {
            Description = "A file from 'flow snapshot save'. Provides the views, times, epoch lengths, thresholds and "
                + "members; other options override it.",
        };
        Option<string?> view = new("--view") { Description = "The network's current view." };
        Option<string?> finalView = new("--final-view")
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
            Description = "Observed view rate, in views per second. Moves the deadlines only if that makes them "
                + "earlier.",
        };
        Option<string?> afterStaking = new("--after-staking")
        {
            Description = "Views of the recovery epoch after its staking phase. Must exceed three DKG phases plus "
                + "twice the safety threshold (default: 1.5 times that).",
        };
        Option<string?> profile = new("--profile")
        {
            Description = "A built-in profile or a profile file (.yaml), for what the snapshot does not provide "
                + "(default: mainnet-2024 for a mainnet snapshot, otherwise testnet-2026).",
        };
        Option<string?> seeds = new("--seeds")
        {
            Description = "Seeds per simulated minimum view duration (default: 3).",
        };
        SimulationOptions simulation = new();
        Command verb = new("recover", """
            Write a runbook for recovering from epoch fallback mode (EFM).
            Says what to submit, by when, and how to retry after a missed deadline or a rejection. Also says
            whether the block rate surges afterwards, and how to prevent it. Needs --snapshot, or --view and
            --final-view.
            """)
        {
            snapshot, view, finalView, counter, at, targetEnd, duration, end, extensions, rate, afterStaking, profile,
            seeds,
            simulation.Results, simulation.Workers,
        };
        verb.SetAction(parsed =>
        {
            RecoveryRequest request = new RecoverInput
            {
                Snapshot = parsed.GetValue(snapshot),
                Profile = parsed.GetValue(profile),
                View = (ulong?)ParseWhole(view, min: 1),
                FinalView = (ulong?)ParseWhole(finalView, min: 1),
                Counter = (ulong?)ParseWhole(counter, min: 0),
                Extensions = (ulong?)ParseWhole(extensions, min: 0),
                At = ParseUnixSeconds(at),
                TargetEnd = ParseWhole(targetEnd, min: 1),
                End = ParseUnixSeconds(end),
                Duration = ParseDurationSeconds(parsed.GetValue(duration)),
                ViewTime = ParseRateAsViewTime(parsed.GetValue(rate)),
                AfterStaking = (ulong?)ParseWhole(afterStaking, min: 1),
                Seeds = (int)CommandLine.ParseInteger(seeds.Name, parsed.GetValue(seeds), min: 1, max: 1000,
                    defaultValue: 3),
            }.ToRequest();
            RunOptions options = simulation.Parse(parsed, "recover.yaml", SelectionOptions.Everything) with
            {
                ProgressOutput = progress ?? new ProgressOutput(TextWriter.Null, IsTerminal: false),
            };
            using Interruption interruption = new();
            string command = CommandLine.AsTyped(parsed);
            return new RecoverCommand(request, options, output, error, columns).Run(command, interruption.Token);

            long? ParseWhole(Option<string?> option, long min) =>
                CommandLine.ParseInteger(option.Name, parsed.GetValue(option), min, MaxViews);

            long? ParseUnixSeconds(Option<string?> option) =>
                (long?)(Clock.Read(option.Name, parsed.GetValue(option)) - DateTime.UnixEpoch)?.TotalSeconds;
        });
        return verb;
    }

    private static SimDuration? ParseRateAsViewTime(string? rate)
    {
        if (rate is null) return null;
        if (!decimal.TryParse(rate, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out decimal views)
            || views is < 0.01m or > 100)
            throw new ScenarioException($"--rate: '{rate}' is not a view rate; write views per second, as in 2.0");
        return new SimDuration((long)(SimDuration.NanosecondsPerSecond / views));
    }

    private static long? ParseDurationSeconds(string? text)
    {
        if (text is null) return null;
        try
        {
            SimDuration duration = GoDuration.Parse(text);
            bool isWithinYear = duration > SimDuration.Zero && duration <= SimDuration.FromSeconds(366 * 86_400);
            bool isWholeSeconds = duration.Nanoseconds % SimDuration.NanosecondsPerSecond == 0;
            return isWithinYear && isWholeSeconds
                ? duration.Nanoseconds / SimDuration.NanosecondsPerSecond
                : throw new FormatException($"{text} is not an epoch duration; write whole seconds, as in 47550s");
        }
        catch (FormatException exception)
        {
            throw new ScenarioException($"--duration: {exception.Message}");
        }
    }
}
