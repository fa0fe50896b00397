using FlowSim.Analysis.Comparison;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Chooses the compression where a time offline or a backup's age calls for it, and not the rollout.</summary>
internal sealed partial class StudyClock
{
    /// <summary>The limit if the longest time offline calls for compression, and whether the rollout is kept.</summary>
    /// <exception cref="ScenarioException">Other keys would leave over an hour offline to simulate.</exception>
    private (CompressionLimit, bool) ChooseForLongOutages(CompressionLimit[] limits)
    {
        SimDuration longest = StudyOutages.LongestTimeOffline(variants);
        CompressionLimit outageLimit = CompressionLimit.Of(
            ("the longest time offline", longest), Separation, ("detection", DivergenceWindow.FollowUp));
        CompressionLimit[] oneBlockLimits =
            [.. variants.Select(StudyOutages.LimitToOneBlock).OfType<CompressionLimit>()];
        bool isRolloutIrrelevant = variants.All(StudyOutages.IsRolloutIncidental);
        CompressionLimit[] binding = [.. limits.Where(candidate => !(isRolloutIrrelevant && candidate.LimitsRollout))];
        int wanted = oneBlockLimits.Append(outageLimit).Min(block => block.Factor);
        // The factor that brings the longest outage down to an hour suffices, though `wanted` is preferred.
        long needed = long.Min(wanted, (longest.Nanoseconds - 1) / ShortestCompressedTime.Nanoseconds + 1);
        if (writtenFactor is null && binding.Where(candidate => candidate.Factor < needed)
            .MinBy(candidate => candidate.Factor) is { } strictest)
        {
            IEnumerable<string> remedies =
                CompressionLimit.Remedies([.. binding.Where(candidate => candidate.Factor < wanted)], wanted)
                    .Concat(editsToCompress);
            int allowed = editsToCompress.Any() ? 1 : strictest.Factor;
            throw variants.First(variant => variant.Study.Restarts?.For == longest).Study.Restarts!.At.Error(
                $"{StudyText.Interval(longest)} offline is slow to simulate without time compression, and "
                + $"{strictest.Why}. To compress it, {string.Join(", and ", remedies)}. To wait for long runs "
                + Invariant($"instead, write 'time-compression: {allowed}'"));
        }

        CompressionLimit chosen = binding.Append(outageLimit).MinBy(candidate => candidate.Factor)!;
        CompressionLimit withRolloutLimits = limits.MinBy(candidate => candidate.Factor)!;
        bool keepsRollout = isRolloutIrrelevant
            && limits.Any(candidate => candidate.LimitsRollout
                && candidate.Factor < (writtenFactor?.Factor ?? chosen.Factor));
        return (keepsRollout || !HasLongRollout ? chosen : withRolloutLimits, keepsRollout);
    }

    /// <summary>The limit if old backups need more compression, and whether the rollout is kept; else null.</summary>
    private (CompressionLimit, bool)? ChooseForOldBackups(CompressionLimit[] limits)
    {
        bool isRolloutIrrelevant = variants.All(StudyOutages.IsRolloutIncidental);
        CompressionLimit chosen = limits.Where(candidate => !(isRolloutIrrelevant && candidate.LimitsRollout))
            .MinBy(candidate => candidate.Factor)
            ?? limits[0];
        int withRolloutLimits = limits.Min(candidate => candidate.Factor);
        if (!BackupAges.NeedFactor(chosen.Factor, HasLongRollout ? withRolloutLimits : 1, variants, longestRollout))
            return null;
        return (chosen, isRolloutIrrelevant && withRolloutLimits < (writtenFactor?.Factor ?? chosen.Factor));
    }
}
