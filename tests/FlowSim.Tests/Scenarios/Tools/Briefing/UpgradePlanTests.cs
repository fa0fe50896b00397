using System.Text.RegularExpressions;
using FlowSim.Tests.Tidy;

namespace FlowSim.Tests.Scenarios;

/// <summary>Studies and briefs build their scenarios as trees, from one upgrade plan.</summary>
public sealed class UpgradePlanTests
{
    private const string Fleet = """
        id,role,weight,region,operator,version
        null,consensus,100,us-east-1,a,0.49.0
        n2,consensus,100,us-east-1,b,0.49.0
        n3,consensus,100,us-east-1,c,0.49.0
        c1,collection,100,us-east-1,a,0.49.0
        e1,execution,100,us-east-1,a,0.49.0
        e2,execution,100,us-east-1,b,0.50.0
        v1,verification,100,us-east-1,a,0.49.0
        v2,verification,100,us-east-1,b,0.49.0
        v3,verification,100,us-east-1,c,0.48.2
        a1,access,100,us-east-1,a,0.49.0
        """;

    [TestCase("Planning/Studies/")]
    [TestCase("Planning/SnapshotLayer")]
    [TestCase("Tools/Briefing/")]
    [TestCase("Tools/Recovering/")]
    [TestCase("Format/Model/UpgradePlan")]
    [TestCase("Format/Model/StrategySetup")]
    public void No_YAML_text_is_spliced_or_parsed(string source)
    {
        string[] files = [.. Repository.Files(".cs").Where(path =>
            path.StartsWith($"Scenarios/Product/{source}", StringComparison.Ordinal))];
        Assert.That(files, Is.Not.Empty);
        Assert.That(Repository.Offences(files, new Regex(@"\bYamlText\.|\bQuote\.Yaml\b").IsMatch), Is.Empty);
    }

    /// <summary>Playbooks that were written against 0.2.0 give their rehearsals as fragments of text.</summary>
    [Test]
    public void A_rehearsal_copied_through_its_released_members_writes_the_same_file(
        [Values("hcu", "protocol-version", "rolling", "spork")] string strategy)
    {
        using Written files = new();
        files.With("nodes.csv", Fleet);
        BriefOrder order = new(Inventory.Read(files.PathOf("nodes.csv"), "0.50.0"),
            Playbook.All.Single(one => one.Name == strategy),
            SimDuration.FromSeconds(600), null, null, "mainnet-2025", 1);
        IReadOnlyList<Rehearsal> typed = order.Playbook.Rehearsals(order);
        Rehearsal[] copies = [.. typed.Select(one => new Rehearsal(one.Name, one.If)
        {
            Governance = one.Governance, Old = one.Old, New = one.New, Strategy = one.Strategy,
            Rollouts = one.Rollouts, Operators = one.Operators, Mistakes = one.Mistakes, Processing = one.Processing,
            Recovery = one.Recovery, Length = one.Length,
        }).Zip(typed, (copy, one) => copy with
        {
            Upgrade = copy.Upgrade with { ReleaseAt = one.Upgrade.ReleaseAt, Drain = one.Upgrade.Drain },
            Faults = one.Faults, HasLedgerService = one.HasLedgerService,
        })];
        Assert.That(Rehearsal.FileOf(order, "flowsim brief", "nodes.csv", copies),
            Is.EqualTo(Rehearsal.FileOf(order, "flowsim brief", "nodes.csv", typed)));
    }

    [Test]
    public void Released_fragments_can_be_extended_as_text()
    {
        Rehearsal plain = new("mine", "") { Strategy = "name: rolling", Length = SimDuration.Zero };
        Rehearsal more = plain with
        {
            New = plain.New + ", bugs: [ { name: slip, chance: 0.002 } ]",
            Recovery = "{ act: roll-back }, { act: verify-again }",
        };
        Assert.That((plain.Governance, plain.Old, plain.Operators, plain.Recovery, plain.Rollouts.Count),
            Is.EqualTo(("", "", (string?)null, (string?)null, 0)));
        Assert.That((more.Strategy, more.New, more.Recovery), Is.EqualTo(("name: rolling",
            ", bugs: [ { name: slip, chance: 0.002 } ]", "{ act: roll-back }, { act: verify-again }")));
    }
}
