using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Generated;

/// <summary>Small studies whose figures could mislead if shown without the answer.</summary>
[Long]
public sealed class FigureCaseTests
{
    private const string Consensus = "nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }";
    private const string Network = "nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }";
    private const string Epoch = "epoch: { views: 2000, target-view-time: 800ms }";
    private const string Idle = "pipeline: { workload: { rate: 0 } }";
    private const string Latencies = "decides: [wait-to-finality-p50, wait-to-finality-p99]";

    [Test]
    public void Halts_are_marked_under_the_condition_that_has_them()
    {
        var figures = Draw("compare", Network, Idle, Epoch, "duration: 150s", "seeds: 1..2", "may-halt: true",
            Latencies, "sets: [{ name: shipped }, { name: faster, epoch: { target-view-time: 600ms } }]",
            "conditions: [{ name: outage, faults: [{ crash: { role: execution, count: 2 }, during: 20s.. }] }]");

        Assert.That(figures["decides"].Figure.Text, Does.Match("⚠ [^⚠]*halted[^⚠]* 2 of 2").And.Contain("Cross"));
        Assert.That(figures["trade-off"].Figure.Text, Does.Match("⚠ [^⚠]*outage[^⚠]*halted[^⚠]* 2 of 2"));
    }

    [Test]
    public void A_set_that_a_condition_does_not_reach_has_no_mark_there()
    {
        var figures = Draw("run", Consensus, Epoch, "duration: 100s", "warmup-views: 5", "seeds: 1..2", Latencies,
            "sets: [{ name: shipped }, { name: fast-disk, processing: { persist: 1ms } }]",
            "conditions: [{ name: slow-disks, processing: { persist: 400ms } }]");

        Assert.That(figures["decides"].Figure.Text, Does.Contain("not tested"));
        Assert.That(figures["decides"].Figure.Marks, Has.Length.EqualTo(2 * 3));
        Assert.That(figures["trade-off"].Figure.Text, Does.Match("fast-disk: [^:]*not tested"));
        Assert.That(figures["trade-off"].Figure.Marks, Has.Length.EqualTo(3));
    }

    [Test]
    public void Diverged_nodes_have_the_unit_of_the_answer_and_the_problems_of_their_condition()
    {
        ExportedFigure figure = Draw("run", Network, Idle, "seeds: 1..2",
            "upgrade-study: { strategies: [protocol-version], rollout: { over: 1m } }",
            "conditions: [{ name: faulty, upgrade-study: { change: { bug: { chunks-affected: 10% } } } }]")
            ["divergence"].Figure;

        Assert.That(figure.Text, Does.Contain("nodes per upgrade").And.Match(@"⚠ an incorrect .* sealed: \d of 2"));
        Assert.That(figure.Marks.Select(mark => mark.X),
            Is.EqualTo((double[])[figure.TickAt("0"), figure.TickAt("3")]).Within(1));
    }

    [Test]
    public void A_rate_that_decides_is_drawn_instead_of_the_diverged_nodes()
    {
        var figures = Draw("run", Network, Idle, "seeds: 1..2",
            "decides: [diverged-per-rejoin, diverged-per-node-upgrade, halted]",
            "upgrade-study: { strategies: [hcu, protocol-version, rolling], change: { chunks-affected: 30% }, "
                + "rollout: { over: 1m }, verifiers: like-execution, restarts: { every: upgrade, for: 1m, "
                + "of: { role: execution, count: 1 }, returns-with: new-image } }");

        Assert.That(figures["divergence"].Figure.Text,
            Does.Match(@"(?i)rejoin.* \(%\).* 2 of 2 ").And.Not.Contain("per upgrade"));
        Assert.That(figures["trade-off"].Result.Charts().TradeOffs[0].Views[0].Across.Axis, Does.Contain("rejoin"));
    }

    [Test]
    public void A_trade_off_has_the_values_of_results_with_both_intervals_and_the_limit()
    {
        var figures = Draw("run", Consensus, "epoch: { views: 150, target-view-time: 800ms }", "seeds: 1..6",
            "duration: { epochs: 1 }", "warmup-views: 5", "decides: [wait-to-finality-p50, epoch-end-error]",
            "limits: [{ metric: epoch-end-error, within: 2s }]", "sets: [{ name: shipped }, "
                + "{ name: gentle, constants: { KI: 0.06 } }, { name: early, cruise-ctl-max-view-duration: 600ms }]");
        ChartAgreement plot = figures["trade-off"];

        Assert.That((plot.Figure.Marks.Length, plot.Figure.Whiskers.Length), Is.EqualTo((3, 6)));
        Assert.That(plot.Figure.Text, Does.StartWith("What happens? tiny: 4 nodes, 6 runs each")
            .And.Contain("absolute epoch end error (s), log scale")
            .And.Contain("gentle: KI 0.06 early: cruise-ctl-max-view-duration 600ms Shaded: within the bound."));
        Assert.That(figures["decides"].Figure.Text,
            Does.Contain(string.Join(' ', plot.Result.Whole().RowOf("epoch-end-error").Texts())));

        foreach ((string right, string wrong) in new[] { ("gentle", "x"), ("\"2.25", "\"2"), ("\"2.75", "\"2") })
        {
            ExportedFigure damaged = new(plot.Figure.Svg.Replace(right, wrong));
            Assert.That((plot with { Figure = damaged }).Faults(), Is.Not.Empty, right);
        }
    }

    [Test]
    public void The_key_of_numbered_sets_wraps_only_between_entries()
    {
        string[] names = [.. Enumerable.Range(15, 9).Select(tenths => $"timeout-{tenths}00ms-for-operators")];
        string sets =
            string.Join(", ", names.Select(name => $"{{ name: {name}, hotstuff-min-timeout: {name[8..14]} }}"));
        ExportedFigure figure = DrawOnly(["trade-off"], "duration: 40s", "seeds: [1]", Latencies, $"sets: [{sets}]")[0];

        Assert.That(names.Select((name, i) => $"[{i + 1}] {name}"),
            Has.All.Matches<string>(entry => figure.Lines.Any(line => line.Contains(entry!))));
    }

    [Test]
    public void A_distribution_says_that_its_runs_are_too_short_for_p99() => Assert.That(
        DrawOnly(["finality"], "duration: 2m", "seeds: 1..2", "decides: [wait-to-finality-p50]",
            "faults: [{ crash: { role: consensus, count: 1 }, during: 0s.. }]")[0].Text,
        Does.Contain("too short for a latency's high quantiles"));

    [Test]
    public void A_latency_that_falls_on_slower_links_is_called_no_gain() => Assert.That(
        DrawOnly(["answer", "sweep", "finality"], "duration: 2m", "seeds: 1..6",
            "faults: [{ slow-link: { extra: 1ms }, during: 0s.. }]", "sweep: { faults.slow-link.extra: [0ms, 200ms] }")
            .Select(figure => figure.Text),
        Has.All.Contain(NetworkText.SlowerIsNoGain));

    [Test]
    public void The_axis_of_a_share_ends_at_100_percent() => Assert.That(
        DrawOnly(["decides"], "duration: 90s", "seeds: 1..2", "decides: [unrecovered]",
            "faults: [{ crash: { role: consensus, count: 2 }, during: 20s..70s }]")[0].Lines,
        Does.Contain("100").And.No.Member("101"));

    /// <summary>Draws some figures of a study of consensus. A command redraws the figures that exist.</summary>
    private static ExportedFigure[] DrawOnly(string[] names, params string[] keys)
    {
        using Tiny tiny = new(AnyStudy.FileOf([Consensus, Epoch, "warmup-views: 5", .. keys]));
        Directory.CreateDirectory(tiny.Derived);
        foreach (string name in names) File.WriteAllText(Path.Combine(tiny.Derived, $"{name}.svg"), "");
        (int code, _, string error) = tiny.AsTyped("run");
        Assert.That(code, Is.Zero, error);
        return [.. names.Select(name => ExportedFigure.Of(tiny, name))];
    }

    private static Dictionary<string, ChartAgreement> Draw(string command, params string[] keys)
    {
        using Tiny tiny = new(AnyStudy.FileOf(keys));
        ChartAgreement.Request(tiny);
        File.WriteAllText(Path.Combine(tiny.Derived, "compare.svg"), "");
        (int code, _, string error) = tiny.AsTyped(command, "--workers", "1");
        Assert.That(code, Is.Zero, error);

        // Only 'run' hands its result out, and it would rewrite this report.
        using Tiny twin = new(AnyStudy.FileOf(keys));
        if (tiny.LastResult is null) twin.AsTyped("run");
        ChartAgreement[] all = ChartAgreement.Of(tiny, tiny.LastResult ?? twin.LastResult!);
        Assert.That(all.SelectMany(agreement => agreement.Faults(), (agreement, fault) => $"{agreement.Name} {fault}"),
            Is.Empty);
        return all.ToDictionary(agreement => agreement.Name);
    }
}
