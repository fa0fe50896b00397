namespace FlowSim.Tests.Analysis;

public sealed class ReportTests
{
    [Test]
    public void RunsHaveALineEachAndAColumnPerMetric()
    {
        var text = new StringWriter();
        RunsCsv.Write(text, [StudyTests.Run("a, b", ulong.MaxValue, 0.1) with { Digest = "00ff" }]);
        string[] lines = text.ToString().Split('\n');
        using (Assert.EnterMultipleScope())
        {
            Assert.That(text.ToString(), Does.Not.Contain("\r"));
            Assert.That(lines, Has.Length.EqualTo(3));
            Assert.That(lines[0], Does.StartWith("scenario,set,seed,digest,")
                .And.Contain(",mean-view-time [s],view-time-"));
            Assert.That(lines[0].Split(','),
                Has.Length.EqualTo(4 + MetricCatalogue.All.Count + PeriodMetrics.All.Count));
            Assert.That(lines[1], Does.StartWith("scenario,\"a, b\",18446744073709551615,00ff,")
                .And.Contain(",,0.1,,"));
            Assert.That(lines[2], Is.Empty);
        }
    }

    [Test]
    public void ViewsHaveALineEachAndNothingForWhatWasNotSeen()
    {
        var run = new ObservedRun();
        run.Publish(2, 1.25, 1, delay: 0.25);
        run.EnterAll(2.5, 3);
        run.FinalizeAll(4, 1);
        var text = new StringWriter();
        ViewsCsv.Write(text, [run.End(5)]);
        string[] leaders = ObservedRun.Leaders(1, 3);
        Assert.That(text.ToString(), Is.EqualTo(
            "scenario,set,seed,stride,view,leader,published [s],entered [s],duration [s],"
            + "controller-error [s],target-view-duration [s],publication-delay [s],finality [s],finalized,"
            + "p-term [s],i-term [s],d-term [s],timeouts,offline,ended-by-tc,view-time [s]\n"
            + $"scenario,set,7,1,1,{leaders[0]},1.25,0,2.5,,,0.25,2.75,1,,,,0,0,0,2.5\n"
            + $"scenario,set,7,1,2,{leaders[1]},,,,,,,,0,,,,0,,0,\n"
            + $"scenario,set,7,1,3,{leaders[2]},,2.5,,,,,,0,,,,0,0,0,\n"));
    }

    [Test]
    public void EveryFigureOfTheTableCarriesItsIntervalAndN()
    {
        SummaryTable table = SummaryTable.Of(Study.Of(
        [
            .. Enumerable.Range(1, 5).Select(seed => StudyTests.Run("base", (ulong)seed, 0.8)),
            StudyTests.Run("base", 6, null),
            .. Enumerable.Range(1, 8).Select(seed => StudyTests.Run("new|er", (ulong)seed, 0.9 + 0.1 * seed * seed)),
        ]));
        using (Assert.EnterMultipleScope())
        {
            Assert.That(table.Header, Is.EqualTo(new[] { "metric", "unit", "base", "new|er" }));
            Assert.That(table.Rows, Has.One.EqualTo(new[]
            {
                "mean-view-time", "s", "0.8000 (n=5, identical in all runs) of 6 runs",
                "2.9500 [1.3000, 5.8000] (n=8)",
            }));
            Assert.That(table.Notes, Has.One.StartsWith("identical in all runs")
                .And.One.Contains("under 31% of the runs"));
            Assert.That(table.Rows, Has.One.EqualTo(new[] { "view-time-p50", "s", "-", "-" }));
            Assert.That(table.Rows,
                Has.Count.EqualTo(MetricCatalogue.All.Count(metric => !metric.IsHiddenIfUnmeasured)));
        }
    }

    /// <summary>The middle run hides what is rare, so that the worst one and the number of cases stand beside it.
    /// </summary>
    [Test]
    public void WhatIsRareShows()
    {
        Measurement[] runs = [.. Enumerable.Range(1, 20).Select(seed => StudyTests.Run("base", (ulong)seed, 0.8) with
        {
            Values =
            [
                new MetricValue("wait-to-finality-p99", seed == 7 ? 31.5 : 3 + 0.001 * seed),
                new MetricValue("diverged-nodes", seed == 7 ? 4 : 0), new MetricValue("unrecovered", seed % 2),
                new MetricValue("undetected", 0),
            ],
        })];
        Dictionary<string, string> figures = SummaryTable.Of(Study.Of(runs)).Rows.ToDictionary(
            row => row[0], row => row[2], StringComparer.Ordinal);
        using (Assert.EnterMultipleScope())
        {
            Assert.That(figures["wait-to-finality-p99"],
                Is.EqualTo("3.011 [3.006, 3.016] (n=20), mean 4.435, worst 31.500"));
            Assert.That(figures["diverged-nodes"],
                Is.EqualTo("mean 0.20; runs with any: 1 of 20 (95% CI 0.13 to 25%)"));
            Assert.That(figures["unrecovered"], Is.EqualTo("mean 0.50; runs with any: 10 of 20 (95% CI 27 to 73%)"));
            Assert.That(figures["undetected"], Is.EqualTo("mean 0.00; runs with any: 0 of 20 (95% CI 0 to 17%)"));
        }
    }

    [Test]
    public void ATerminalIsSparedWhatMostWorldsCannotHave()
    {
        var recovery = new MetricValue(Recovery.Time.Name, 30);
        Measurement without = StudyTests.Run("base", 1, 0.8);
        Measurement with = without with { Values = [.. without.Values, recovery] };
        Assert.That(Shown(without), Does.Contain("mean-view-time").And.Not.Contain("recovery-time"));
        Assert.That(Shown(with), Does.Contain("recovery-time"));

        static string[] Shown(Measurement run) =>
        [
            .. SetEvaluation.Evaluate(StudyComparison.Of([run], Criteria.Default)).Estimates.Select(one => one.Metric),
        ];
    }

    /// <summary>Epochs fell back in every run, and the terminal showed nine other figures.</summary>
    [TestCase(90, "fallback-time")]
    [TestCase(0, "diverged-nodes")]
    public void WhatWentWrongComesFirst(double fallback, string first)
    {
        Measurement run = StudyTests.Run("base", 1, 0.8);
        run = run with
        {
            Values =
            [
                .. run.Values, new MetricValue("fallback-time", fallback), new MetricValue("diverged-nodes", 0),
            ],
        };
        IEnumerable<ComparedMetric> shown =
            SetEvaluation.SelectMetricsInOrder(StudyComparison.Of([run], Criteria.Default), new HashSet<string>());
        Assert.That(shown.First().Metric.Name, Is.EqualTo(first));
    }

    [Test]
    public void TheTailOfEpochEndsIsTakenOverRunsWhateverTheirSign()
    {
        SummaryTable table = SummaryTable.Of(Study.Of(
        [
            .. ((double[])[-3, 1, -2, 5]).Select((error, i) => StudyTests.Run("base", (ulong)i, 0.8) with
            {
                Values = [new MetricValue("worst-epoch-end-error", error)],
            }),
        ]));
        Assert.That(table.Notes, Does.Contain(
            "|worst-epoch-end-error| over 4 runs of base: p50 2.000 (no bounds), p95 5.000 (3.000 or more) s"));
    }

    [Test]
    public void TheTextIsAnAlignedMarkdownTable()
    {
        var text = new StringWriter();
        SummaryTable table = new("title", ["a", "b|c"], [["long cell", "x"]], ["note"]);
        table.WriteText(text);
        Assert.That(text.ToString(), Is.EqualTo(
            "title\n\n| a         | b\\|c |\n|-----------|------|\n| long cell | x    |\n\n- note\n"));
    }

    /// <summary>Where some runs ended first, an end of an interval is open, above or below. Pages are packed as JSON,
    /// which has no infinity, and a spreadsheet takes -inf for a formula.</summary>
    [TestCase("base", "[-9.000 or less]", "open", "-9")]
    [TestCase("other", "[9.000 or more]", "9", "inf")]
    public void AnOpenEndIsWrittenAsOne(string unfinished, string text, string low, string high)
    {
        Measurement[] runs = [.. ((string[])["base", "other"]).SelectMany(set => Enumerable.Range(1, 5).Select(seed =>
            StudyTests.Run(set, (ulong)seed, null) with
            {
                Values = [new MetricValue("longest-finality-gap", set == unfinished ? 10 : 1,
                    set == unfinished && seed == 5 ? CensoringKind.AtLeast : CensoringKind.None)],
            }))];
        var judged = StudyComparison.Of(runs, new Criteria(["longest-finality-gap"], Criteria.Default.Margins));
        var csv = new StringWriter();
        CompareCsv.Write(csv, judged);
        string[] cells = csv.ToString().Split('\n').Single(line =>
            line.StartsWith("scenario,longest-finality-gap,s,other,", StringComparison.Ordinal)).Split(',');
        using (Assert.EnterMultipleScope())
        {
            Assert.That(judged.Metrics[0].Others[0].Difference!.ToSignedText(3), Does.Contain(text));
            Assert.That(() => PageBlock.Of(SetEvaluation.Evaluate(judged).Page(), "key"), Throws.Nothing);
            Assert.That(cells[13..15], Is.EqualTo(new[] { low, high }));
        }
    }
}
