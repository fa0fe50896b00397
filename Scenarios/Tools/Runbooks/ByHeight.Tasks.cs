using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <content>The operators' tasks on the day of an HCU.</content>
internal sealed partial class ByHeight
{
    public override IReadOnlyList<OperatorTask> Day(RunbookRequest request)
    {
        const string Pending = "To be determined by the simulation";
        IReadOnlyList<PlanStep> steps = PlanFor(request).Steps;
        string height =
            request.Height is { } givenHeight ? FormattableString.Invariant($"height {givenHeight}") : "the height";
        int revertBatches = steps.Count(step => step is { Kind: StepKind.Revert, Roles: [Role.Execution] });
        string old = revertBatches > 0 ? "the old version" : "the current version";
        return [.. steps.Select((step, index) => step.Kind switch
        {
            StepKind.Revert => RevertTask(step, step.Roles[0], index),
            StepKind.AtHeight when request.Timing.Drains => OperatorTask.Of(step, "Execution nodes",
                $"Keep the node up with {old}, also after it stops executing. Then restart it with {step.Version}.",
                $"On the coordinator's signal, after {height}{Expected(step)}", NodeScripts.HealthyCondition),
            StepKind.AtHeight => OperatorTask.Of(step, "Execution nodes",
                $"Keep {old}, also across restarts, until the node stops at the height. Then start {step.Version}.",
                request.IsTimingUndecided ? Pending : $"At {height}{Expected(step)}", NodeScripts.HealthyCondition),
            _ => OperatorTask.Of(step, $"{Capitalize(NodesFormat.NameOf(step.Roles[0]))} nodes",
                "Restart with "
                + $"{step.Version}{(step.IsScripted ? ", by script" : "")}.{RestartText.DescribeLimits(step)}",
                RestartTime(step), NodeScripts.HealthyCondition),
        })];

        // The execution nodes' batches are the plan's first steps.
        OperatorTask RevertTask(PlanStep step, Role role, int index)
        {
            bool isExecutionBatch = index < revertBatches;
            string batch = isExecutionBatch && revertBatches > 1 ? $", batch {index + 1}" : "";
            string start = "Now";
            if (isExecutionBatch)
                start = index == 0 ? "Now, after the comparison" : "Once the previous batch has caught up";
            string deadline = request.Timing.Drains && role == Role.Execution ? ", and before you set the stop"
                : $", at the latest {request.Clock.Phrase(step.From)}";
            return OperatorTask.Of(step, $"{Capitalize(NodesFormat.NameOf(role))} nodes to revert{batch}",
                $"Restart with {step.Version}.{RestartText.DescribeLimits(step)}", start
                    + deadline, NodeScripts.HealthyCondition);
        }

        string RestartTime(PlanStep step)
        {
            if (step.Roles[0] == Role.Verification && request.IsTimingUndecided) return Pending;
            if (!step.IsScripted) return Capitalize(request.Clock.Phrase(step.From, step.Until));
            string trigger = request.Timing.Drains ? $"the block before {height} is sealed"
                : $"the node finalizes {DescribeTriggerHeight(request)}";
            return $"Within {Words.Time(step.Until - step.From)} after {trigger}{Expected(step)}";
        }

        string Expected(PlanStep step) => request.At is null ? "" : $", expected {request.Clock.Phrase(step.From)}";
    }

    /// <summary>The height at which a scripted restart begins, as text for the runbook.</summary>
    private static string DescribeTriggerHeight(RunbookRequest request)
    {
        long lead = VerifierLeadBlocks(request);
        if (request.Height is { } givenHeight)
            return FormattableString.Invariant($"height {Math.Max(1, givenHeight - lead)}");
        return lead == 0 ? "the height" : FormattableString.Invariant($"the height minus {lead}");
    }
}
