namespace FlowSim.Tests.Analysis;

/// <summary>What a terminal shows of several sets.</summary>
public sealed class StackedTableTests
{
    private static readonly MetricDefinition Metric = MetricCatalogue.Named("finality-p50");

    [Test]
    public void SetsStandBelowEachOtherWithIntervalAndVerdict()
    {
        Assert.That(Table(Runs("base", 10, i => 2 + 0.01 * i), Runs("other", 10, i => 3 + 0.02 * i)).Rows,
            Is.EqualTo(new string[][]
            {
                ["finality-p50", "s", "±0.02 s", "lower is better"],
                ["  base", "2.045 [2.010, 2.080]", "", ""],
                ["  other", "3.090 [3.020, 3.160]", "+1.045 [1.010, 1.080]", "worse in 10/10"],
            }));
    }

    [Test]
    public void RunsAreCountedWhereSomeAreMissing()
    {
        SummaryTable table = Table(Runs("base", 10, i => 2 + 0.01 * i), Runs("other", 6, i => 2 + 0.03 * i));
        Assert.That(table.Header[1], Is.EqualTo("median, n=10"));
        Assert.That(table.Rows[2].Skip(1).Take(2), Is.EqualTo(new[]
        {
            "2.075 [2.000, 2.150] (n=6)", "+0.050 [0.000, 0.100] (n=6)",
        }));
        Assert.That(table.Rows[2][3], Does.Match(@"^inconclusive \+\d+$"));
    }

    [Test]
    public void AWorstRunThatLiesFarOutIsMarked()
    {
        SummaryTable table = Table(
            Runs("base", 10, i => i == 9 ? 2.2 : 2 + 0.01 * i), Runs("other", 10, i => i == 9 ? 30 : 2 + 0.01 * i));
        Assert.That(table.Rows[1][1], Does.EndWith("]*"));
        Assert.That(table.Notes, Has.One.StartsWith("*: the worst run"));
        Assert.That(Table(Runs("a", 10, i => 2 + 0.03 * i), Runs("b", 10, i => 2 + 0.03 * i)).Notes,
            Has.None.StartsWith("*"));
    }

    [Test]
    public void WhatShouldNeverHappenIsCountedInRuns()
    {
        Measurement[] runs = [.. ((string[])["base", "other"]).SelectMany(set => Enumerable.Range(0, 20).Select(i =>
            StudyTests.Run(set, (ulong)i, null) with
            {
                Values = [new MetricValue("manifest-restarts", i == 7 ? 4 : 0)],
            }))];
        Assert.That(
            StackedTable.Build(StudyComparison.Of(runs, Criteria.Default), metric => metric.Name is "manifest-restarts")
            .Rows[1][1], Is.EqualTo("mean 0.20; 1/20 runs"));
    }

    /// <summary>Names and figures of the usual size: what the shipped scenarios print.</summary>
    [Test]
    public void ItFits120ColumnsHoweverManySets()
    {
        string[] sets = ["at-publication", "tau0-1250", "ki-shipped", "ki-test", "longest"];
        Measurement[] runs = [.. sets.SelectMany((set, k) => Enumerable.Range(0, 10).Select(i =>
            StudyTests.Run(set, (ulong)i, null) with
            {
                Values = [.. MetricCatalogue.All.Where(metric => metric.IsHeadline).Select(metric =>
                    new MetricValue(metric.Name, (metric.Unit is "s" ? 12 : 0.5) + k + 0.1 * i * (k + 1)))],
            }))];
        SummaryTable table = StackedTable.Build(StudyComparison.Of(runs, Criteria.Default),
            metric => metric.IsHeadline);
        Assert.That(table.Width, Is.LessThanOrEqualTo(120));
    }

    private static SummaryTable Table(params Measurement[][] sets) => StackedTable.Build(
        StudyComparison.Of([.. sets.SelectMany(set => set)], new Criteria([Metric.Name], Criteria.Default.Margins)),
        metric => metric == Metric);

    private static Measurement[] Runs(string set, int count, Func<int, double> figure) =>
        [.. Enumerable.Range(0, count).Select(i => JudgementTests.Run(set, (ulong)i, figure(i), null))];
}
