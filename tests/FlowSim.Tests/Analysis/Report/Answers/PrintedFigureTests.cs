using FlowSim.Tests.Architecture;
using FlowSim.Tests.Exporting;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>A figure keeps its unit, its bound and its population in print.</summary>
public sealed class PrintedFigureTests
{
    [TestCase(12.9, 0.3, 148, "13 s (0-148)")]
    [TestCase(0, 0, 192.8, "0 s (0-193)")]
    [TestCase(193, 66, 9_000, "3.2 min (1.1-150)")]
    [TestCase(9_000, 720, 86_400, "2.5 h (0.2-24)")]
    public void An_interval_has_the_unit_of_its_estimate(double mean, double low, double high, string cell)
    {
        IntervalEstimate stall = new(mean, Statistic.Mean, 15) { Low = low, High = high };
        Assert.That(MetricFormatter.FormatForUpgradeStudy(WindowMetrics.FinalizationStall.Name, stall).Compact.Text,
            Is.EqualTo(cell));
    }

    [TestCase(new[] { 360.0 }, new double[0], "6 min")]
    [TestCase(new[] { 89.0, 360 }, new double[0], "up to 6 min")]
    [TestCase(new double[0], new[] { 359.0, 360 }, "at least 6 min")]
    [TestCase(new double[0], new[] { 164.0, 89, 360, 162 }, "89 s to 6 min or more")]
    [TestCase(new[] { 840.0 }, new[] { 86_400.0 }, "14 min to 24 h or more")]
    [TestCase(new[] { 360.0 }, new[] { 89.0 }, "89 s to 6 min or more")]
    public void The_length_of_several_stalls_holds_for_each(double[] ended, double[] censored, string words)
    {
        CensoredValue[] all =
            [.. ended.Select(value => new CensoredValue(value)),
                .. censored.Select(value => new CensoredValue(value, CensoringKind.AtLeast))];
        Assert.That($"{FormattedValue.Longest(all)}", Is.EqualTo(words));
    }

    [Test]
    public void Pooled_sets_keep_their_shortest_stall() => Assert.That(
        FormattedValue.Largest([FormattedValue.Longest([70, 600]),
            FormattedValue.Duration(new CensoredValue(300, CensoringKind.AtLeast))]).Words.Text,
        Is.EqualTo("70 s to 10 min or more"));

    [TestCase(-0.0001, "0 pp")]
    [TestCase(-0.004, "-0.4 pp")]
    [TestCase(0.32, "+32 pp")]
    public void A_difference_has_a_sign_unless_it_rounds_to_zero(double gap, string cell) =>
        Assert.That(new FormattedValue(gap, Notation.Points) { IsDifference = true }.Cell.Text, Is.EqualTo(cell));

    [Test]
    public void A_label_replaces_a_set_in_a_limit_and_no_other_word()
    {
        Bound limit = new(new Limit(WindowMetrics.Halted, null, 0.1), Than: "halt", Conditions: []);
        ScenarioResult result = FindingCatalogue.EmptyResult(["halt", "other"]) with
        {
            Arms = [new StudyArm("halt", "today", "hcu")],
            JudgedBounds = new([new(BoundKey.Limits, 0) { Check = new(limit, "other", "calm", []) }], ["other"]),
        };
        Assert.That(new ArmLabels(result).Labelled().JudgedBounds.Breaches[0].Bound,
            Is.EqualTo("halted − that of today ≤ 10 pp"));
    }

    [Test, Long]
    public void The_longest_censored_stall_is_not_the_minimum_of_all_runs()
    {
        using Tiny tiny = Case("at-least", "uneven-operators.csv");
        string answer = tiny.AsTyped("run", "--workers", "1").Output;
        Assert.That(CsvRow.Read(tiny.Derived, AllRunsCsv.File).Select(run => run.Number("finalization-stall")),
            Is.EqualTo((double[])[89, 360]).Within(0.5));
        Assert.That(answer, Does.Contain("Finalization stalled for 89 s to 6 min or more"));
    }

    [Test, Long]
    public void A_mean_stall_of_seconds_has_its_interval_in_seconds()
    {
        using Tiny tiny = Case("large-operator", "large-operator.csv");
        string answer = tiny.AsTyped("run", "--workers", "1").Output;
        CsvRow mean =
            CsvRow.Read(tiny.Derived, EstimatesCsv.File).Single(row => row.Has("metric", "finalization-stall"));
        Assert.That(mean.Number("high"), Is.GreaterThan(120), "alone, this end would be in minutes");
        Assert.That(answer, Does.Match(FormattableString.Invariant(
            $" {mean.Number("value"):0} s\n +95% CI +{mean.Number("low"):0}-{mean.Number("high"):0}\n")));
    }

    private static Tiny Case(string name, string nodes)
    {
        Tiny tiny = new(AnswerCases.Text(name));
        File.WriteAllText(tiny.PathOf(nodes), Repository.Text($"{AnswerCases.Folder}/{nodes}"));
        return tiny;
    }
}
