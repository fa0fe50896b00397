using System.Text.RegularExpressions;

namespace FlowSim.Tests.Scenarios;

/// <summary>A runbook takes the approvals from its profile. Where some consensus nodes require none, verifiers cannot
/// halt sealing, so it has no drain.</summary>
public sealed class BriefApprovalTests
{
    private const string WithApprovals = "mainnet-2025", WithoutApprovals = "mainnet-2026";

    private static readonly int[] Counts = [4, 1, 3, 5, 1];

    [TestCase(WithApprovals, 2, 0), TestCase(WithApprovals, 3, 3), TestCase(WithoutApprovals, 5, 0)]
    public void Early_verifiers_revert_only_if_they_can_halt_sealing(string profile, int early, int reverting)
    {
        using RunbookFleet fleet = new("hcu", 10, Counts, edit: row =>
            Regex.IsMatch(row, $"^verification-[^{early}-9]") ? row.Replace("0.49.0", "0.50.0") : row);
        fleet.Order = fleet.Order with { Profile = profile };
        Assert.That(fleet.Order.Plan.NodesIn(StepKind.Revert).Count(), Is.EqualTo(reverting));
    }

    [TestCase(WithApprovals, "spread together at-height drain")]
    [TestCase(WithoutApprovals, "spread")]
    public void Procedures_are_compared_only_with_approvals_everywhere(string profile, string sets)
    {
        using RunbookFleet fleet = new("hcu", 10, Counts);
        RunbookRequest request = fleet.Order with { Profile = profile };
        string text = "";
        new ProcedureStudy(request).Run(scenarios =>
        {
            text = BlockText.FormatGeneratedFile("flowsim brief", "", scenarios.Take(1));
            return null;
        });
        Assert.That(Plan.Of(Written.Load(text)).Select(run => run.Key.Set).Distinct(), Is.EqualTo(sets.Split(' ')));
    }

    [TestCase(WithApprovals, 0), TestCase(WithoutApprovals, 1)]
    public void A_drain_that_prevents_no_halt_is_called_needless(string profile, int notes)
    {
        using RunbookFleet fleet = new("hcu", 10, Counts);
        fleet.Order = fleet.Order with { Profile = profile, ChosenTiming = VerifierTiming.Drain };
        Assert.That(fleet.Sheet.Notes("Needless drain").Count(), Is.EqualTo(notes));
    }

    [Test, Long]
    public void Verifiers_that_reject_every_chunk_are_no_cause_of_a_halt()
    {
        using RunbookFleet fleet = new("hcu", 2, Counts);
        fleet.Order = fleet.Order.WithChangedShare("", "100%") with { Profile = WithoutApprovals };
        Measurement run = fleet.Run(fleet.Scenario).Run;
        Assert.That(run[MissingApproval.Kind.Name], Is.Positive);
        Assert.That((fleet.Scenario.Upgrade.Drain, Harm.EndsHalted(run)), Is.EqualTo(((YamlMapping?)null, false)));
    }
}
