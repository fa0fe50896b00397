using System.Text.RegularExpressions;
using FlowSim.Tests.Architecture;

namespace FlowSim.Tests.Documentation;

/// <summary>The generated reference says what the code says.</summary>
public sealed class ReferenceTests
{
    [Test]
    public void It_is_what_the_definitions_say()
    {
        string[] stale =
        [
            .. ReferencePages.All(CommandLine.Verbs)
                .Where(page => !string.Equals(page.Text, Repository.Text($"{ReferencePages.Folder}/{page.File}"),
                    StringComparison.Ordinal))
                .Select(page => page.File),
        ];
        Assert.That(stale, Is.Empty, "regenerate them with: flowsim docs");
    }

    [Test]
    public void The_families_of_metrics_expand_to_exactly_their_members()
    {
        MetricDefinition[] metrics = [.. MetricCatalogue.Nameable];
        string[][] rows = [.. MetricFamilies.Rows(metrics)];
        Assert.That(rows.SelectMany(NamesIn), Is.EquivalentTo(metrics.Select(metric => metric.Name)));
        Assert.That(rows.Select(row => row[0]),
            Has.Member("`CLASS-manifest`").And.Member("`messages-KIND`").And.Some.Match("tx-seal-p10.*tx-seal-p99"));
    }

    [Test]
    public void Percentiles_that_share_a_row_keep_their_own_margins_and_remarks()
    {
        string[] row = MetricFamilies.Rows([FinalityTimes.P50, FinalityTimes.P99]).Single();
        Assert.That(row, Has.One.EndsWith(" For p99: censored at 120 s.")
            .And.One.Match(@"^censored, p50 ±0.02 \(.+\); p99 ±0.05 \(.+\)$"));
    }

    [Test]
    public void A_repeated_remark_is_a_footnote_and_a_definition_is_not()
    {
        const string Definition = "Counts the blocks of a run.", Remark = "It covers the whole run.";
        string rows = string.Concat(Enumerable.Repeat($"| a | {Definition} {Remark} Not always. |\n", 3));
        Assert.That(Footnotes.AddTo(rows), Is.EqualTo(rows.Replace($" {Remark}", "[^1]") + $"[^1]: {Remark}\n"));
    }

    [Test]
    public void A_shared_column_is_defined_once_and_another_meaning_is_not_shared()
    {
        FlowSim.Scenarios.Reference.Page page = new("Title", "Text.");
        SharedRows shared = new(page, "All", minUses: 2);
        shared.AddSharedSection("column", "Text.");
        shared.AddTable("column", [("a", "A."), ("b", "B."), ("c", "C.")]);
        shared.AddTable("column", [("a", "A."), ("c", "Other."), ("b", "B.")]);
        Assert.That(page.ToString(), Does.Contain("| `a` | A. |\n| `b` | B. |\n\n")
            .And.Contain("---|\n| `c` | C. |\n\n[Shared](#all): `a`, `b`.\n")
            .And.Contain("---|\n| `c` | Other. |\n\n[Shared](#all): `a`, `b`.\n"));
    }

    private static IEnumerable<string> NamesIn(string[] row) => Quoted(row[0]).SelectMany(name => name.Split('-') switch
    {
        ["CLASS", var count] =>
            MetricFamilies.ClassRows.SelectMany(one => Quoted(one[0])).Select(of => $"{of}-{count}"),
        ["messages", "KIND"] => Quoted(row[2]).Select(kind => $"messages-{kind}"),
        _ => [name],
    });

    private static IEnumerable<string> Quoted(string text) =>
        Regex.Matches(text, "`([^`]+)`").Select(match => match.Groups[1].Value);
}
