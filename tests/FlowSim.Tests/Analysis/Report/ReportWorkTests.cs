namespace FlowSim.Tests.Analysis;

/// <summary>A report computes nothing twice, and what it keeps for that never shows.</summary>
public sealed class ReportWorkTests
{
    [Test]
    public void A_table_of_estimates_evaluates_its_query_once()
    {
        int evaluations = 0;
        using StringWriter text = new();

        CsvFormat.WriteQualified(text, [new Column<string>("set", "", set => set)], Sets(),
            set => new Estimated(set, null, null, null));

        Assert.That((evaluations, text.ToString()), Is.EqualTo((1, "set,qualifiers\nshort,\nlong,\n")));

        IEnumerable<string> Sets()
        {
            evaluations++;
            yield return "short";
            yield return "long";
        }
    }

    [Test]
    public void A_searched_run_equals_one_that_was_not_searched()
    {
        Measurement searched = Run();
        Measurement other = new(searched.Key, searched.Values, searched.Finality, searched.Views);

        Assert.That((searched["views"], searched == other), Is.EqualTo((1.0, true)));
    }

    [Test]
    public void A_copy_with_other_values_finds_its_own()
    {
        Measurement run = Run();
        double? before = run["views"];

        Measurement copy = run with { Values = [new MetricValue("views", 2)] };

        Assert.That((before, copy["views"], run["views"]), Is.EqualTo((1.0, 2.0, 1.0)));
    }

    private static Measurement Run() => new(new RunKey("scenario", "set", 1),
        [new MetricValue("views", 1)], new DurationHistogram(), new ViewSeries(1, []));
}
