namespace FlowSim.Tests.Generated;

/// <summary>What the terminal, Markdown, HTML and JSON say about a generated study is what its data files hold.
/// </summary>
/// <remarks>FLOWSIM_RENDERED in the environment selects other seeds: <c>7</c> or <c>24..239</c>.</remarks>
[Long]
public sealed class RenderedTextTests
{
    internal static IEnumerable<int> AllSeeds => Usual.Union(Seeds);

    private static IEnumerable<int> Usual => Enumerable.Range(0, AnyStudy.Kinds);

    private static IEnumerable<int> Seeds => Choices.Numbers("FLOWSIM_RENDERED") ?? Usual;

    [TestCaseSource(nameof(Seeds))]
    public void Every_printed_stall_estimate_and_count_is_the_measured_one(int seed)
    {
        string failures;
        try
        {
            failures = string.Join('\n', Read(seed).Where(one => !one.Holds).Distinct()
                .Select(one => $"Wrong {one.Kind} in {one.Format}: {one.Text}"));
        }
        catch (Exception crash)
        {
            failures = crash.ToString();
        }

        if (failures.Length > 0) Assert.Fail($"{failures}\nSeed {Choices.Text(seed)}: {AnyStudy.Of(seed)}");
    }

    /// <summary>After a change of wording, the readers might find nothing to compare.</summary>
    [Test]
    public void The_usual_seeds_have_every_kind_of_statement_in_every_format()
    {
        string[] kinds =
        [
            PrintedStalls.Start, PrintedStalls.Length, PrintedStalls.Cause, PrintedCounts.Count,
            PrintedEstimates.Estimate,
        ];
        string[] tables = ["terminal", "Markdown", "HTML"];
        (string, string)[] expected =
        [
            .. tables.Append("JSON").SelectMany(_ => kinds, (format, kind) => (format, kind)),
            .. tables.Select(format => (format, PrintedEstimates.Interval)),
            .. tables.Select(format => (format, PrintedEstimates.Difference)), ("terminal", PrintedCounts.HaltedRow),
        ];
        Assert.That(expected.Except(Usual.SelectMany(Read).Select(one => (one.Format, one.Kind))), Is.Empty);
    }

    [Test]
    public void An_estimate_or_a_count_does_not_hold_for_the_other_set()
    {
        RenderedStudy search = Study(7), upgrade = Study(4);
        string estimate = search.Formats.SelectMany(shown => shown.Sentences)
            .First(one => one.Says("of tuned-1: .* vs .* with alpha"));
        string swapped = TextSearch.Pattern("tuned-1|alpha")
            .Replace(estimate, set => set.Value is "alpha" ? "tuned-1" : "alpha");
        Assert.That(new PrintedEstimates(search).InSentence("", swapped).Where(one => !one.Holds).Select(one =>
            one.Kind),
            Is.EqualTo((string[])[PrintedEstimates.Estimate, PrintedEstimates.Difference, PrintedEstimates.Estimate]));

        string count = upgrade.Formats[^1].Sentences.First(one => one.Says("unplanned height"))
            .Replace("rolling", "hcu", StringComparison.Ordinal);
        Assert.That(new PrintedCounts(upgrade).InSentence("", count).Single().Holds, Is.False);
    }

    private static CheckedStatement[] Read(int seed) => Study(seed).Statements;

    private static RenderedStudy Study(int seed) => SimulatedStudy.Of(AnyStudy.Of(seed)).Rendered;
}
