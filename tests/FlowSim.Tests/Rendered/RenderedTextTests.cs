using System.Collections.Concurrent;

namespace FlowSim.Tests.Generated;

/// <summary>What the terminal, Markdown, HTML and JSON say about a generated study is what its data files hold.
/// </summary>
/// <remarks>FLOWSIM_RENDERED in the environment selects other seeds: <c>7</c> or <c>24..239</c>.</remarks>
[Long]
public sealed class RenderedTextTests
{
    private readonly ConcurrentDictionary<int, Lazy<CheckedStatement[]>> statements = [];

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

    private CheckedStatement[] Read(int seed) =>
        statements.GetOrAdd(seed, _ => new(() => AnyStudy.Of(seed).Render().Check())).Value;
}
