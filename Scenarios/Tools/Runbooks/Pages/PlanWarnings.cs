using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>What the coordinator must know of any plan besides its mishaps: until when it can be called off, and how it
/// meets the distributed key generation (DKG).</summary>
internal static class PlanWarnings
{
    /// <summary>The blocks that a transaction of governance may need to reach the chain.</summary>
    public const long TransactionBlocks = 100;

    /// <summary>After its last phase, a DKG's result must still be sealed. ASSUMPTION: this allows for retries.
    /// </summary>
    private static readonly TimeSpan CommitDelay = TimeSpan.FromHours(1);

    public static IEnumerable<(string Name, string Text)> FindAll(BriefResult result)
    {
        if (DescribeDeadline(result.Plan, result.Occasion) is { } deadline) yield return ("Deadline", deadline);

        // A spork begins a new epoch with its own keys.
        if (result.Plan.Upgrade.Strategy.Spork is null) yield return ("DKG", DescribeDkg(result));
        int executors = result.Plan.Nodes.Count(node => node.Role is Role.Execution);
        if (executors == RestartRule.ReceiptsPerSeal)
            yield return ("Two execution nodes", "A seal needs both, so each backup or divergence stops sealing.");
        foreach ((string name, int count) in
            result.Plan.FindUpgrading(Role.Execution).CountBy(node => node.Operator).Where(one => one.Value > 1))
        {
            yield return ("One operator", Invariant($"{name} runs {count} of the {executors} execution nodes. Two on ")
                + "the wrong version can halt the network.");
        }
    }

    private static string? DescribeDeadline(TestedPlan plan, Occasion occasion)
    {
        if (plan.Upgrade.Strategy.Spork is not null)
            return "The spork can be called off until a node starts from the new root, if operators copied their data.";
        if (plan.View is not null)
        {
            return "An activation cannot be cancelled. Governance can postpone it with a later view, at least "
                + Invariant($"{occasion.LeadViews:N0} views ahead, which must be sealed before the first is reached.");
        }

        if (plan.Boundary is null) return null;
        ulong blocks = plan.FreezePeriod + TransactionBlocks;
        string height = occasion.Height is { } real ? Invariant($"block {Math.Max(1, real - (long)blocks)}")
            : Invariant($"{blocks:N0} blocks before the height");
        var lead = SimDuration.FromSeconds((long)occasion.ChainLengths.SecondsOf(blocks));
        string time = occasion is { At: null, Height: null } ? Words.Time(lead)
            : UpgradeSteps.ClockOf(plan, occasion).Phrase(SimDuration.Zero - lead);
        const ulong Usual = Contracts.ContractsSpec.DefaultFreezePeriod;
        return $"Governance can cancel until {height} ({time}), but not in a stall."
            + (plan.FreezePeriod == Usual ? ""
                : Invariant($" The plan's freeze period is not mainnet's {Usual:N0} blocks."));
    }

    private static string DescribeDkg(BriefResult result)
    {
        EpochLengths lengths = result.Occasion.ChainLengths;
        (TimeSpan From, TimeSpan Until)? restarts = FindConsensusRestarts(result);
        string effect = restarts is null ? "A repair during it can cause epoch fallback mode."
            : Invariant($"If {100 * lengths.FatalShareWithoutKeys:0}% of the consensus nodes restart during it, epoch ")
                + "fallback mode follows.";
        if (result.Occasion is not { At: { } at, Epoch: { } epoch })
        {
            return $"Avoid it, from {Words.Time(lengths.SecondsOf(lengths.Views - lengths.StakingViews))} before the "
                + $"epoch ends until the phase is 'committed'. {effect} --epoch-ends checks the date.";
        }

        if (epoch.IsFallback)
            return "None runs in epoch fallback mode. Recover before or after the upgrade, as recovery needs sealing.";

        // A repair may take as long as mainnet's one outage in an HCU.
        DateTime first = at + (restarts?.From ?? TimeSpan.Zero), last = at + (restarts?.Until ?? TimeSpan.Zero);
        TimeSpan repair = TimeSpan.FromSeconds(ProcedureStudy.MainnetHaltLength.TotalSeconds);
        EpochAhead[] near = [.. epoch.EpochsUntil(last + repair, result.Occasion.ProfileLengths)
            .Where(one => one.DkgEnd + CommitDelay > first)];
        if (near.Length == 0) return $"It runs from {Period(epoch)}, which the plan avoids.";

        string periods = $"It runs from {Words.List([.. near.Select(Period)])}, and on until the epoch phase is "
            + "'committed'.";
        return restarts is not null && near[0].DkgStart < last
            ? $"{periods} The plan restarts consensus nodes then. {effect} Reschedule, or pause those restarts."
            : $"{periods} A repair could restart all consensus nodes then, which causes epoch fallback mode. "
                + "Reschedule.";

        static string Period(EpochAhead one) => Invariant($"{one.DkgStart:yyyy-MM-dd HH:mm} to {one.DkgEnd:HH:mm}");
    }

    /// <summary>When consensus nodes restarted in the plan's runs, from its reference; null if they never did.
    /// </summary>
    private static (TimeSpan From, TimeSpan Until)? FindConsensusRestarts(BriefResult result)
    {
        TestedPlan plan = result.Plan;
        WavePeriod[] waves = [.. result.OwnRuns.SelectMany(run => run.Divergence?.Waves ?? [])
            .Where(wave => plan.Upgrade.Rollouts[wave.Rollout] is { Restarts: true } rollout
                && plan.NodesIn(rollout.Nodes).Any(node => node.Role is Role.Consensus))];
        return waves.Length == 0 ? null
            : (Offset(waves.Min(wave => wave.From)), Offset(waves.Max(wave => wave.Until ?? plan.Run.End)));

        TimeSpan Offset(SimTime at) =>
            TimeSpan.FromSeconds((at - UpgradeSteps.ReferenceOf(plan)).TotalSeconds * plan.Compression);
    }
}
