using System.Text.Json;
using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Pictures;

/// <summary>The latency of undisturbed runs over time, with their switchovers.</summary>
public sealed class SwitchoverChartTests
{
    private const string Epochs = "epoch: { views: 60, target-view-time: 800ms }, duration: { epochs: 2 }";

    [Test]
    public void A_period_of_undisturbed_runs_is_the_whole_run_and_its_picture_marks_the_switchover()
    {
        using Tiny tiny = new(Text(Epochs, "decides: ['wait-to-finality-p99:during']"));
        (int code, string output, _) = tiny.AsTyped("run");
        JsonElement chart = tiny.Html().GetProperty("main").All("conditions").Single();

        Assert.That(code, Is.Zero);
        Assert.That(output, Does.Contain("No set is disturbed, so wait-to-finality-p99:during has the whole run's")
            .And.Not.Contain("during the disturbance"));
        Assert.That(chart.All("bands")[0].Text("label"), Is.EqualTo("switchover"));
        Assert.That(chart.All("bands")[0].GetProperty("from").GetDouble(), Is.EqualTo(60 * 0.8).Within(4));
        Assert.That(chart.All("lines"), Is.Not.Empty);
    }

    [TestCase(Epochs, true), TestCase("duration: 30s", false)]
    public void Undisturbed_runs_have_the_figure_if_they_have_a_switchover(string keys, bool hasFigure)
    {
        using Tiny tiny = new(Text(keys, "decides: [mean-view-time]"));
        tiny.AsTyped("run");
        Assert.That(tiny.LastResult!.Charts().Latency, Is.Not.Null);
        Assert.That(new FigureFiles(new ScenarioOutcome(tiny.LastResult!, Runs: [])).Change() is not null,
            Is.EqualTo(hasFigure));
    }

    [Test]
    public void Many_sets_are_drawn_in_groups_that_leave_none_out()
    {
        using Tiny tiny = new(Text(Epochs, "sweep: { KP: [1, 1.1, 1.2, 1.3, 1.4, 1.5, 1.6, 1.7, 1.8, 1.9] }"));
        tiny.AsTyped("run");
        IReadOnlyList<TimeChart> charts = tiny.LastResult!.Charts().Latency!.Conditions;

        Assert.That(charts.Select(chart => chart.Name),
            Is.EqualTo(["8 of 10 sets (part 1)", "2 of 10 sets (part 2)"]));
        Assert.That(charts.SelectMany(chart => chart.Lines, (_, line) => line.Name).Distinct(),
            Is.EquivalentTo(tiny.LastResult!.Charts().Table.Columns.Select(column => column.Heading)));
    }
}
