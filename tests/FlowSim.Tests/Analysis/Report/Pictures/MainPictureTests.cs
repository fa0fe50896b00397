using System.Text.Json;
using System.Text.RegularExpressions;
using FlowSim.Tests.Generated;
using FlowSim.Tests.Scenarios;
using static System.FormattableString;
using static FlowSim.Tests.Pictures.PictureStudies;

namespace FlowSim.Tests.Pictures;

/// <summary>The marks of the main pictures agree with the data files, with <c>explain</c> and with the trace.</summary>
[Long]
public sealed class MainPictureTests
{
    [Test]
    public void A_recovery_is_marked_at_its_median([Values(Gains, EightSets)] string study)
    {
        Tiny tiny = Named(study);
        JsonElement[] marks = Callouts(PictureOf(tiny).All("conditions")[0], isMarked: true);
        Dictionary<string, string>[] medians =
            [.. Rows(tiny, "estimates.csv").Where(row => row["metric"] is "recovery-time")];

        Assert.That(marks.Select(mark => mark.Texts("rows")[0]), Is.EqualTo(medians.Select(row => row["set"])));
        Assert.That(marks.Select(mark => mark.GetProperty("at").GetDouble()),
            Is.EqualTo(medians.Select(row => Number(row["value"]))).Within(1e-6));
        Assert.That(marks.Select(mark =>
            Number(Regex.Match(mark.Texts("rows")[1], @"after ([\d.]+) s").Groups[1].Value)),
            Is.EqualTo(medians.Select(row => Number(row["value"]))).Within(0.5));
    }

    [Test]
    public void An_overshoot_is_labelled_at_its_sets_lowest_point_with_the_value_of_the_answer()
    {
        Tiny tiny = Named(Gains);
        JsonElement chart = PictureOf(tiny).All("conditions")[0];
        JsonElement[] labels = Callouts(chart, isMarked: false);
        Match told = Regex.Match(tiny.Result().Text("answer")!, @"by ([\d.]+ s), vs ([\d.]+ s)\.");

        Assert.That(labels.Select(label => string.Join(' ', label.Texts("rows"))),
            Is.EqualTo([$"defaults overshoots by {told.Groups[2]}", $"low-gain overshoots by {told.Groups[1]}"]));
        Assert.That(labels.Select(label => label.GetProperty("value").GetDouble()),
            Is.EqualTo(chart.All("lines").Select(line => PointsOf(line).Min(point => point[1]))));
    }

    [Test]
    public void A_schedule_line_is_the_mean_of_its_runs()
    {
        Tiny tiny = Named(Gains);
        var views = Rows(tiny, "views.csv")
            .Where(row => row["controller-error [s]"] is not "" && row["finalized"] is "1")
            .ToLookup(row => row["set"]);
        foreach (JsonElement line in PictureOf(tiny).All("conditions")[0].All("lines"))
        {
            TimeLine[] runs = [.. views[line.Text("name")!].GroupBy(row => row["seed"]).Select(run => new TimeLine("",
                Pen.Chain, [.. run.Select(row =>
                    (double[])[Number(row["published [s]"]), Number(row["controller-error [s]"])])]))];
            double[][] points = PointsOf(line);
            Assert.That((runs.Length, points.Length > 100), Is.EqualTo((8, true)));
            Assert.That(points.Select(point => point[1]),
                Is.EqualTo(points.Select(point => runs.Average(run => run.ValueAt(point[0])))).Within(0.002));
        }
    }

    [Test]
    public void A_recovery_from_a_fault_is_marked_from_the_faults_end()
    {
        using Tiny tiny = Run(Delayed("{ name: defaults }", "[1]").Replace("epoch: { behind-schedule: 20s }",
            "faults: [ { crash: { role: consensus, count: 3 }, during: 20s..40s } ]"));
        JsonElement chart = PictureOf(tiny).All("conditions")[0];
        double seconds = Number(Rows(tiny, "estimates.csv").Single(row => row["metric"] is "recovery-time")["value"]);

        Assert.That(Callouts(chart, isMarked: true).Single().GetProperty("at").GetDouble(),
            Is.EqualTo(40 + seconds).Within(1e-6));
        Assert.That(chart.All("lines")[0].Texts("label"), Is.Empty);
    }

    [Test]
    public void An_overshoot_is_labelled_after_the_fault_from_which_it_counts()
    {
        using Tiny tiny = Run(Delayed("{ name: defaults }, { name: low-gain, constants: { KI: 0.06 } }", "1..7")
            .Replace("duration: 5m", "duration: 11m").Replace("epoch: { behind-schedule: 20s }",
                "faults: [ { crash: { role: consensus, count: 3 }, during: 30s..70s }, "
                + "{ crash: { role: consensus, count: 3 }, during: 400s..410s } ]"));
        JsonElement[] labels = Callouts(PictureOf(tiny).All("conditions")[0], isMarked: false);

        Assert.That(labels.Select(label => label.GetProperty("at").GetDouble()),
            Has.Exactly(2).Items.And.All.GreaterThan(410));
    }

    [Test]
    public void A_start_off_schedule_is_drawn_although_a_fault_follows()
    {
        using Tiny tiny = Run(Delayed("{ name: defaults }", "[1]")
            + "    faults: [ { crash: { role: consensus, count: 3 }, during: 200s..206s } ]");
        Assert.That(PictureOf(tiny).All("conditions")[0].GetProperty("from").GetDouble(), Is.Zero);
    }

    [Test]
    public void A_run_that_diverged_outside_the_window_has_no_clean_square()
    {
        using Tiny tiny = Run(Upgrade("1..4", "chunks-affected: 5%", "  restores: { every: 4m, backup-age: 30s..90s }")
            .Replace("seeds:", "processing: { load-state: 8s }\n    seeds:"));
        string[] diverged = [.. Rows(tiny, "divergence-cases.csv").Where(row => row["diverged-at [s]"] is not "")
            .Select(row => $"seed {row["seed"]}").Distinct()];
        ILookup<string?, string?> squares = PictureOf(tiny).All("groups").Single().All("rows")
            .Single(row => row.Text("set") is not null).All("squares")
            .ToLookup(square => square.GetProperty("outcome").Text("text"), square => square.Text("name"));

        Assert.That(squares["diverged outside the window"], Is.Not.Empty.And.SubsetOf(diverged));
        Assert.That(squares["no divergence"].Intersect(diverged), Is.Empty);
    }

    [Test]
    public void Each_square_has_the_outcome_of_its_run()
    {
        Tiny tiny = Named(Rejoining);
        string[] drawn =
        [
            .. from row in PictureOf(tiny).All("groups").Single().All("rows")
               from square in row.All("squares")
               let outcome = square.GetProperty("outcome")
               select Invariant($"{row.Text("set")} {square.GetProperty("seed")} {Flag(outcome, "hasDiverged")} ")
                   + $"{Flag(outcome, "isHalted")} {Flag(outcome, "hasIncorrectSeal")}",
        ];
        Assert.That(drawn, Is.EqualTo(Rows(tiny, "all-runs.csv")
            .Select(row =>
                $"{row["set"]} {row["seed"]} {row["diverged-run"]} {row["halted"]} {row["incorrect-seal"]}")));
        Assert.That(drawn, Has.Some.Match(@"^mistake \d 1").And.Some.Match(@"^careful \d 0"));

        static string Flag(JsonElement outcome, string name) => outcome.GetProperty(name).GetBoolean() ? "1" : "0";
    }

    [Test]
    public void The_marked_divergence_is_in_the_data_file_and_in_the_story()
    {
        Tiny tiny = Named(Rejoining);
        JsonElement[] panes = PictureOf(tiny).All("panes");
        (string set, string seed, string node) = Subject(panes[1]);
        JsonElement mark = Callouts(panes[1], isMarked: true).Single();
        Dictionary<string, string> row = Rows(tiny, "divergence-cases.csv").First(lookup =>
            (lookup["set"], lookup["seed"], lookup["node"], lookup["diverged"]) == (set, seed, node, "1"));

        Assert.That(Subject(panes[0]), Is.EqualTo(("careful", seed, node)));
        Assert.That(Callouts(panes[0], isMarked: true), Is.Empty);
        Assert.That(mark.GetProperty("at").GetDouble(), Is.EqualTo(Number(row["diverged-at [s]"])).Within(1e-6));
        Assert.That(mark.Texts("rows"), Is.EqualTo([$"diverges at block {row["first-wrong-height"]}"]));
        string story = Regex.Replace(tiny.Call("explain", "--set", set, "--seed", seed).Output, @"\s+", " ");
        Assert.That(story, Does.Match($@"{node} diverge\w+ at (height|block) {row["first-wrong-height"]}\b")
            .And.Match($@"(height|block) {panes[1].GetProperty("zone").GetProperty("high")}\b"));
    }

    [Test]
    public void The_heights_are_those_of_the_trace_with_its_images([Values(0, 1)] int pane)
    {
        Tiny tiny = Named(Rejoining);
        JsonElement chart = PictureOf(tiny).All("panes")[pane];
        (string set, string seed, string node) = Subject(chart);
        (RunSpec spec, List<TraceEvent> trace) = Trace(tiny, set, ulong.Parse(seed, CultureInfo.InvariantCulture));
        TimeLine[] lines = [.. chart.All("lines")
            .Where(line => line.Text("name")!.StartsWith("image", StringComparison.Ordinal))
            .Select(line => new TimeLine(line.Text("name")!, Pen.Chain, PointsOf(line)))];
        (string image, int seen) = ("", 0);
        foreach (TraceEvent entry in trace.Where(candidate => spec.Nodes[candidate.Node.Index].Name == node))
        {
            if (entry.Notice is Notice.Runs runs) image = spec.Upgrade!.Images[runs.Image].Name;
            double at = StepSeries.ToMilliseconds(entry.At) / 1e3;
            if (entry.Notice is not Notice.Executed { Result.Height.Value: var height }) continue;
            if (at < chart.GetProperty("from").GetDouble() || at > chart.GetProperty("until").GetDouble()) continue;
            TimeLine line = lines.First(timeLine => timeLine.Points[0][0] <= at && at <= timeLine.Points[^1][0]);
            Assert.That(line.Name, Does.StartWith($"image {image}"));
            Assert.That(line.ValueAt(at), Is.EqualTo((double)height).Within(ExecutedHeights.FirstTolerance + 0.1));
            seen++;
        }

        Assert.That(seen, Is.GreaterThan(50));
    }

    [Test]
    public void Many_seeds_give_bars_and_no_divergence_gives_no_heights()
    {
        using Tiny tiny = Run(Upgrade("1..41", "chunks-affected: 0.0001%", "decides: [diverged-nodes]")
            .Replace("execution: 5", "execution: 2").Replace("[hcu]", "[rolling]").Replace("rate: 0.5", "rate: 0"));
        JsonElement row = PictureOf(tiny).All("groups").Single().All("rows").Single();

        Assert.That(row.All("squares"), Is.Empty);
        Assert.That(row.All("parts").Sum(part => part.GetProperty("runs").GetInt32()), Is.EqualTo(41));
        Assert.That(row.Text("text"), Is.EqualTo("0 of 41 diverged"));
        Assert.That(PictureOf(tiny).All("panes"), Is.Empty);
    }

    [Test]
    public void A_restore_is_labelled_where_the_heights_drop()
    {
        using Tiny tiny = Run(RestoreStudy.Head + RestoreStudy.Scenario("tiny", "4m", "1..2"));
        JsonElement pane = PictureOf(tiny).All("panes")[^1];
        JsonElement label = Callouts(pane, isMarked: false)
            .Single(json => json.Texts("rows")[0].StartsWith("restores", StringComparison.Ordinal));
        (_, string seed, string node) = Subject(pane);
        string set = Rows(tiny, "all-runs.csv")[0]["set"];
        (RunSpec spec, List<TraceEvent> trace) = Trace(tiny, set, ulong.Parse(seed, CultureInfo.InvariantCulture));
        ulong[] heights = [.. trace.Where(entry => spec.Nodes[entry.Node.Index].Name == node)
            .Where(entry => entry.At.TotalSeconds >= pane.GetProperty("from").GetDouble()).Select(entry => entry.Notice)
            .OfType<Notice.Executed>().Select(executed => executed.Result.Height.Value)];
        ulong restored = heights.Zip(heights.Skip(1)).First(pair => pair.Second + 10 < pair.First).Second;

        Assert.That(label.Texts("rows"),
            Is.EqualTo(["restores a backup,", Invariant($"goes back to block {restored}")]));
        Assert.That(tiny.Result().Text("answer"), Does.Contain("of the old rules, after a restore"));
    }

    [Test]
    public void A_halted_run_is_not_shown_as_one_that_spared_the_node()
    {
        using Tiny tiny = Run(File.ReadAllText(Named(Rejoining).Scenario).Replace("- name: careful", """
            - name: careful
                    faults: [ { crash: { role: consensus, count: 2 }, during: 20s.. } ]
            """));

        Assert.That(Rows(tiny, "all-runs.csv").Where(row => row["set"] is "careful").Select(row => row["halted"]),
            Is.All.EqualTo("1"));
        Assert.That(PictureOf(tiny).All("panes").Select(pane => Subject(pane).Set), Is.EqualTo(["mistake"]));
    }

    [Test]
    public void A_metric_that_is_always_zero_yields_the_picture_to_the_next()
    {
        using Tiny tiny = Run(Delayed("{ name: defaults }")
            .Replace("epoch: { behind-schedule: 20s }", "expect: [ { metric: symptoms, max: 0 } ]")
            .Replace("decides: [recovery-time]", "").Replace("duration: 5m", "duration: 2m"));

        Assert.That(PictureOf(tiny).All("facets").Select(facet => facet.Text("axis")), Is.All.Contain("finality"));
        Assert.That(PictureOf(tiny).Text("title"), Does.Not.Contain("symptoms"));
    }

    [Test]
    public void A_single_run_labels_its_stalls_as_its_story_tells_them()
    {
        Tiny tiny = Named(OneUpgrade);
        JsonElement[] strips = PictureOf(tiny).GetProperty("progress").All("strips");
        IEnumerable<string> lengths = strips.Where(strip => strip.Text("label") is "sealing pauses" or "sealing stalls")
            .SelectMany(strip => strip.All("bands")).OrderBy(stall => stall.GetProperty("from").GetDouble())
            .Select(stall => stall.GetProperty("until").GetDouble() - stall.GetProperty("from").GetDouble())
            .Select(seconds => Invariant($"{seconds:0}"));
        Match told = Regex.Match(Regex.Replace(tiny.Call("explain").Output, @"\s+", " "),
            @"Sealing paused for (\d+) s at the activation, and then for another (\d+) s");

        Assert.That(strips.Select(strip => strip.Text("label")), Has.Member("waves"));
        Assert.That(lengths.TakeLast(2), Is.EqualTo(told.Groups.Values.Skip(1).Select(group => group.Value)));
        Assert.That(ExportedFigure.Of(tiny, MainPicture.Name).Text,
            Does.Contain("sealing stalls").And.Contain("waves"));
    }

    [Test]
    public void A_single_run_shows_the_stall_of_collection_that_its_story_tells()
    {
        using Tiny tiny = Run(Upgrade("[1]", "chunks-affected: 5%",
            "faults: [ { crash: { role: collection, count: 2 }, during: 20s..45s } ]")
            .Replace("collection: 1", "collection: 3"));
        JsonElement band = PictureOf(tiny).GetProperty("progress").All("strips")
            .Single(json => json.Text("label") is "collection stalls").All("bands")[0];
        double from = band.GetProperty("from").GetDouble(), length = band.GetProperty("until").GetDouble() - from;

        Assert.That(Regex.Replace(tiny.Call("explain").Output, @"\s+", " "),
            Does.Match(Invariant($@"Collection stalled for {length:0} s.* {from:0} s Collection stops")));
    }

    /// <summary>A shard file has neither a run's timeline nor its views.</summary>
    [TestCase(Gains, "intervals"), TestCase(Rejoining, "divergencepicture")]
    public void Runs_that_lack_the_data_still_get_a_picture_and_the_same_answer(string study, string kind)
    {
        using Tiny sharded = new(File.ReadAllText(Named(study).Scenario));
        Assert.That(sharded.Run("--shard", "1/1", "--workers", "1").Code, Is.Zero);
        Assert.That(sharded.Run("--figures").Code, Is.Zero);

        Assert.That(PictureOf(sharded).Text("kind"), Is.EqualTo(kind));
        Assert.That(PictureOf(sharded).GetRawText(), Does.Not.Contain("callouts"));
        Assert.That(sharded.Result().Text("answer"), Is.EqualTo(Named(study).Result().Text("answer")));
        Assert.That(Path.Combine(sharded.Derived, "answer.png"), Does.Exist);
    }

    [TestCase(Gains), TestCase(Rejoining)]
    public void The_figure_has_every_label_of_the_page(string study)
    {
        JsonElement main = PictureOf(Named(study));
        ExportedFigure figure = ExportedFigure.Of(Named(study), MainPicture.Name);
        IEnumerable<string> labels = main.All(study is Gains ? "conditions" : "panes")
            .SelectMany(chart => chart.All("callouts")).SelectMany(callout => callout.Texts("rows"));
        Assert.That(labels, Is.Not.Empty.And.All.Matches<string>(label => figure.Has(label!)));
    }

    [Test]
    public void A_trade_off_is_drawn_only_as_a_figure_unless_it_is_the_decision()
    {
        Tiny tiny = Named(Gains);
        Assert.That(tiny.Result().GetProperty("decision").Text("outcome"), Is.Not.EqualTo("trade-off"));
        Assert.That(tiny.Html().All("pages").SelectMany(page => page.All("charts"))
            .Select(panel => panel.Text("kind")), Has.No.Member("tradeoff"));
        Assert.That(Path.Combine(tiny.Derived, "trade-off.png"), Does.Exist);
    }

    [Test]
    public void A_label_omits_what_all_sets_share_and_the_figure_says_it_once()
    {
        using Tiny tiny = Run(Delayed("{ name: defaults }, { name: low-gain, constants: { KI: 0.06 } }", "[1]")
            .Replace("epoch: { behind-schedule: 20s }",
                "faults: [ { crash: { role: consensus, count: 3 }, during: 10s..80s } ]"), "--figures");
        Assert.That(PictureOf(tiny).GetRawText(), Does.Not.Contain("stalled"));
        Assert.That(Regex.Count(ExportedFigure.Of(tiny, MainPicture.Name).Text, "finalization stalled"), Is.EqualTo(1));
    }

    private static JsonElement PictureOf(Tiny tiny) => tiny.Html().GetProperty("main");

    private static JsonElement[] Callouts(JsonElement chart, bool isMarked) =>
        [.. chart.All("callouts").Where(json => json.GetProperty("isMarked").GetBoolean() == isMarked)];

    private static double[][] PointsOf(JsonElement line) => line.GetProperty("points").Deserialize<double[][]>()!;

    private static (string Set, string Seed, string Node) Subject(JsonElement pane)
    {
        GroupCollection parts =
            Regex.Match(pane.Text("name")!, @"^(\S+)(?: \(not in flow-go\))?, seed (\d+): (\S+)").Groups;
        return (parts[1].Value, parts[2].Value, parts[3].Value);
    }
}
