using FlowSim.Analysis.Metrics;
using static FlowSim.Scenarios.Evidence.Validation.RunFigures;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>Compares the rate of failed views (views without a block) with mainnet's epochs.</summary>
internal sealed class EpochLosses : IPublishedFigures
{
    private const string Source = "mainnet's epochs, May 2023 to June 2025, n=99";

    public string Id => "epochs";

    public string Title => "Failed views in mainnet's epochs";

    public ReferenceKind ReferenceKind => ReferenceKind.Measurements;

    public string Setup =>
        "Profile mainnet-2024 with gossip, consensus nodes only: 20 seeds of 3,000 views with `outages: ordinary`, "
        + "otherwise 10 of 1,000. An epoch's failed views follow from the heights at which rewards were paid "
        + "(`Scenarios/Data/epochs-mainnet.csv` in FlowSim's source code); epochs with a spork or in epoch fallback "
        + "mode are excluded. In March 2025 one operator's consensus nodes were misconfigured, and mainnet produced "
        + "1 block per second instead of 1.25. The prediction is that the cruise controller makes up for those "
        + "failed views. The view time from 11 March to 22 April 2025 is derived from two blocks' heights and "
        + "timestamps and the failed views between them; without a controller it would have been 0.803 s, hence the "
        + "margin.";

    public Func<FamilyResult> Prepare(ValidationQueue queue)
    {
        Func<RunFigures[]> healthy = ScheduleRuns(queue, "", views: 1000, seeds: 10);
        Func<RunFigures[]> ordinary = ScheduleRuns(queue, "outages: ordinary", views: 3000, seeds: 20);
        Func<RunFigures[]> tenOffline = ScheduleRuns(queue,
            "faults: [ { crash: { role: consensus, count: 10 }, during: 0s.. } ]", views: 1000, seeds: 10);
        return () => Compare(healthy(), ordinary(), tenOffline());
    }

    private static FamilyResult Compare(RunFigures[] healthy, RunFigures[] ordinary, RunFigures[] tenOffline)
    {
        const string March = "mainnet, March 2025";
        MeasuredQuantity failed = new("mainnet", "failed views");
        return new FamilyResult(
        [
            ValidationResult.Of(
                new Target("lost-views", "views without a block per 1000, epochs' median", Source, Expected: 1.64,
                    Margin: 1.4, Decimals: 2),
                ValuesOf(healthy, FinalizedChain.LostViews))
                .AsUnlike("this run has no outages, which is the default, and a real network always has some")
                .AsValueOf(failed, "without outages"),
            ValidationResult.Of(
                new Target("lost-views-ordinary", "the same with ordinary outages", Source, Expected: 1.64, Margin: 0.3,
                    Decimals: 2),
                ValuesOf(ordinary, FinalizedChain.LostViews)).AsFit("the outage rate is fitted on this value")
                .AsValueOf(failed, "with ordinary outages"),
            ValidationResult.Of(
                new Target("march-2025-blocks", "blocks per second while an operator's nodes were offline",
                March, Expected: 1, Margin: 0.05), ValuesOf(tenOffline, BlockRate.Rate))
                .AsFit("the number of offline nodes is not published; 10 of 94 is fitted on this value")
                .AsValueOf(new MeasuredQuantity(March, "block rate")),
            ValidationResult.Of(
                new Target("march-2025-view-time", "mean view time in that period, s", March, Expected: 0.8,
                    Margin: 0.001, Decimals: 4),
                ValuesOf(tenOffline, ViewTimes.Mean)).AsValueOf(new MeasuredQuantity(March, "view time")),
        ], Table(healthy, ordinary, tenOffline));
    }

    private static string[] Table(RunFigures[] healthy, RunFigures[] ordinary, RunFigures[] tenOffline)
    {
        double failedIfOffline = ValuesOf(tenOffline, FinalizedChain.LostViews).Average();
        // The columns are the epoch, the date of its end, its views and its blocks.
        (string Year, double Lost)[] epochs = [.. EmbeddedFile.Rows("epochs-mainnet.csv")
            .Select(row => (Year: row[1].Text[..4], FailedPerThousand(views: row[2].Text, blocks: row[3].Text)))];
        string share = (epochs.Max(epoch => epoch.Lost) / failedIfOffline).ToString("P0", CultureInfo.InvariantCulture);
        return
        [
            "| failed views per 1,000 | epochs or runs | median | min | max |", "|---|---|---|---|---|",
            .. epochs.GroupBy(epoch => epoch.Year)
                .Select(year => Row($"mainnet, {year.Key}", [.. year.Select(epoch => epoch.Lost)])),
            Row("simulated, no node offline", ValuesOf(healthy, FinalizedChain.LostViews)),
            Row("simulated, ordinary outages", ValuesOf(ordinary, FinalizedChain.LostViews)),
            Row("simulated, 10 nodes offline", ValuesOf(tenOffline, FinalizedChain.LostViews)),
            "",
            "The maximum is the epoch that ended on 19 March 2025. With 10 nodes always offline it would be "
                + FormattableString.Invariant($"{failedIfOffline:F0}, so they were offline for {share} of that week."),
            "",
            "Epochs after June 2025 were not examined. For an ordinary epoch the model predicts the failed views of "
                + "ordinary outages and a mean view time of 0.800 s.",
        ];
    }

    private static double FailedPerThousand(string views, string blocks)
    {
        double viewCount = double.Parse(views, CultureInfo.InvariantCulture);
        return 1000 * (viewCount - double.Parse(blocks, CultureInfo.InvariantCulture)) / viewCount;
    }

    private static string Row(string label, double[] failedPerThousand)
    {
        double[] ascending = [.. failedPerThousand.Order()];
        return FormattableString
            .Invariant($"| {label} | {failedPerThousand.Length} | {RecordedPauses.Median(ascending):F1} ")
            + FormattableString.Invariant($"| {ascending[0]:F1} | {ascending[^1]:F1} |");
    }

    private static Func<RunFigures[]> ScheduleRuns(ValidationQueue queue, string faultKeys, int views, int seeds) =>
        queue.Schedule(WrittenRuns.Build(string.Create(CultureInfo.InvariantCulture, $$"""
            profile: mainnet-2024
            nodes: { consensus: 94, collection: 0, execution: 0, verification: 0, access: 0 }
            {{faultKeys}}
            epoch: { views: {{views}}, target-view-time: 800ms }
            seeds: 1..{{seeds}}
            duration: { epochs: 1 }
            """)), RunFigures.Of, warmupViews: 100);
}
