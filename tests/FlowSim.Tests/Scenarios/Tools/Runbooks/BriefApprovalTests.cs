using System.Text.RegularExpressions;

namespace FlowSim.Tests.Scenarios;

/// <summary>A runbook takes the approvals from its profile. Where some consensus nodes require none, it has no drain,
/// and does not say that verifiers halt sealing.</summary>
public sealed class BriefApprovalTests
{
    private const string WithApprovals = "mainnet-2025", WithoutApprovals = "mainnet-2026";

    private static readonly int[] Counts = [4, 1, 3, 5, 1];

    /// <summary>What is true only if every consensus node requires approvals.</summary>
    private static readonly Regex Claims = new("[Dd]rain|[Ss]eal without approvals|[Ss]ealing halts within"
        + "|Sealing can halt if|such a chunk, sealing halts|can (halt|stall) sealing|sealing stalls until one is back"
        + "|Sealing has stalled, no execution node upgraded early|After a stall: re-verify|all three verifiers"
        + "|verification nodes? offline at a time, or the network may stall");

    [Test]
    public void Only_with_approvals_everywhere_do_verifiers_halt_sealing(
        [Values("hcu", "rolling", "protocol-version")] string strategy, [Values(0, 1, 3, 5)] int earlyVerifiers)
    {
        using RunbookFleet fleet = new(strategy, 10, Counts, edit: row =>
            Regex.IsMatch(row, $"^verification-[^{earlyVerifiers}-9]") ? row.Replace("0.49.0", "0.50.0") : row);
        Assert.That(ClaimsIn(fleet.Sheet), Is.Not.Empty);
        fleet.Order = fleet.Order with { Profile = WithoutApprovals };
        Assert.That(ClaimsIn(fleet.Sheet), Is.Empty);
        Assert.That(fleet.Order.Plan.NodesIn(StepKind.Revert), Is.Empty);
        Assert.That(fleet.Order.Strategy.Rehearsals(fleet.Order).Select(one => one.Upgrade.Drain), Has.All.Null);
    }

    [TestCase(WithApprovals, "spread together at-height drain", true)]
    [TestCase(WithoutApprovals, "spread", false)]
    public void Procedures_are_compared_only_with_approvals_everywhere(string profile, string sets, bool hasCases)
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
        Assert.That(EmergencyCases.Rehearsals(request).Any(), Is.EqualTo(hasCases));
    }

    [TestCase(WithApprovals, "the network may stall.")]
    [TestCase(WithoutApprovals, "some chunks go unchecked.")]
    public void An_operator_with_many_verifiers_learns_what_its_limit_prevents(string profile, string effect)
    {
        using RunbookFleet fleet = new("hcu", 10, [4, 1, 3, 20, 1]);
        Assert.That(new Preparations(fleet.Order with { Profile = profile }, clusters: 1).Warnings
            .Where(warning => warning.Name is "Restart in batches").Select(warning => warning.Text),
            Is.Not.Empty.And.All.EndWith(effect));
    }

    [Test]
    public void A_drain_that_the_user_prescribes_is_called_needless()
    {
        using RunbookFleet fleet = new("hcu", 10, Counts);
        fleet.Order = fleet.Order with { Profile = WithoutApprovals, ChosenTiming = VerifierTiming.Drain };
        Assert.That(fleet.Sheet.Summary.Select(line => line.Name), Does.Contain("Needless drain"));
        Assert.That(ClaimsIn(fleet.Sheet), Has.All.EqualTo("drain"));
    }

    [Test, Long]
    public void Verifiers_that_reject_every_chunk_are_no_cause_of_a_halt()
    {
        using RunbookFleet fleet = new("hcu", 2, Counts);
        fleet.Order = fleet.Order.WithChangedShare("", "100%") with { Profile = WithoutApprovals };
        Measurement run = fleet.Run(fleet.Scenario()).Outcome.Runs[0];
        Assert.That(run[MissingApproval.Kind.Name], Is.Positive);
        Assert.That((RunbookResult.IsStuck(run), Cause.Of(run)), Is.EqualTo((false, (Cause?)null)));
    }

    [Test, Long]
    public void The_command_writes_a_plan_without_a_drain()
    {
        using Written files = new Written().With("nodes.csv", "id,role,operator,version\n" + string.Concat(
            from role in NodesFormat.Roles
            from owner in role.Role is Role.Collection or Role.Access ? "a" : "abc"
            select $"{role.Name}-{owner},{role.Name},{owner},0.49.0\n"));
        using StringWriter output = new();
        int code = CommandLine.Run(["brief", files.PathOf("nodes.csv"), "--to", "0.50.0", "--strategy", "hcu",
            "--profile", WithoutApprovals, "--window", "1m", "--chunks-affected", "10%", "--seeds", "1",
            "--workers", "1", "--out", files.PathOf("results")], output, output);
        Assert.That(code, Is.EqualTo(ExitCode.Ok), output.ToString());
        string page = File.ReadAllText(files.PathOf("results/nodes-hcu/brief.md"));
        string evidence = File.ReadAllText(files.PathOf("results/nodes-hcu/brief-evidence.md"));
        Assert.That(Claims.Matches(page + evidence).Select(match => match.Value), Is.Empty);
        Assert.That(page, Does.Contain("Will the network halt? It did not").And.Contain(Headlines.UnverifiedSealing));
        Assert.That(evidence, Does.Contain("11 % of the consensus nodes, and at least one, require no approvals")
            .And.Match(@"\| If 0.50.0 has a bug that all nodes share.*\| 0 of 1 .*\| 1 of 1 \|"));
    }

    private static IEnumerable<string> ClaimsIn(Sheet sheet) => Claims.Matches(string.Join('\n',
    [
        sheet.Lead, .. sheet.Summary.Select(line => line.Text + line.Name),
        .. sheet.Steps().Select(step => step.Text),
        .. sheet.Parts.SelectMany(part => part.Table.SelectMany(row => row)),
        .. sheet.Parts.SelectMany(part => part.Points.Select(point => point.Text)),
    ])).Select(match => match.Value);
}
