namespace FlowSim.Tests.Analysis;

/// <summary>The first lines of a comparison: what holds under which condition, and what speaks against it.</summary>
public sealed class AnswerTests
{
    private const string Wait = "wait-to-finality-p50";
    private const string GiveUp = "local-timeouts";

    /// <summary>April's timeout is as fast, and nodes give up on every second view.</summary>
    private static readonly (string, double, double)[] April =
        [("shipped", 2.6, 96), ("may", 2.75, 17), ("april", 2.4, 551)];

    [Test]
    public void The_answer_covers_the_conditions()
    {
        JudgedStudy judged = Of(("today", 2.0, 10), ("longer", 1.8, 10)) with
        {
            Conditions = [new("bad-day", Of(("today", 2.88, 10), ("longer", 2.18, 10)))],
        };
        Assert.That(Answer.Of(judged).Sentences[0], Does.StartWith("longer against today is better in most runs; up to "
            + "a quarter of them may hold a surprise: ").And.EndsWith("; under bad-day longer 2.185 s, today 2.885 s"));
    }

    /// <summary>In calm all three are as fast; the longest is late on the bad day, and with the shortest nodes give up.
    /// </summary>
    [Test]
    public void Of_several_sets_the_one_that_is_nowhere_worse_has_the_least_against_it()
    {
        Answer answer = Answer.Of(Of(("745ms", 2.0, 400), ("845ms", 2.0, 35), ("1045ms", 2.0, 5)) with
        {
            Conditions = [new("bad-day", Of(("745ms", 2.10, 10), ("845ms", 2.11, 10), ("1045ms", 2.30, 10)))],
        });
        Assert.That(answer.Lines, Is.EqualTo(new[]
        {
            "845ms: no other set is shown to be better, in calm and under bad-day (median finality latency)",
            "calm: 745ms 2.005 s, 845ms 2.005 s, 1045ms 2.005 s; bad-day: 745ms 2.105 s, 845ms 2.115 s, then 1045ms "
                + "2.305 s",
            "against it: 845ms is so far worse than 1045ms in local timeouts: 35.01 in place of 5.01 "
                + "per 1000",
        }));
    }

    [Test]
    public void A_condition_under_which_another_set_is_better_speaks_against_it()
    {
        JudgedStudy judged = Of(("today", 2.0, 10), ("longer", 1.8, 10)) with
        {
            Conditions = [new("calm-night", Of(("today", 2.0, 10), ("longer", 1.8, 10))),
                new("bad-day", Of(("today", 2.88, 10), ("longer", 3.18, 10)))],
        };
        Assert.That(Answer.Of(judged).Against, Does.StartWith("under bad-day today is mostly better: median finality "
            + "latency 2.885 in place of 3.185 s"));
    }

    /// <summary>With three sets, and for the best of those within limits, whoever else is out.</summary>
    [Test]
    public void No_set_comes_first_without_the_metric_by_which_it_is_clearly_worse([Values] bool hasLimits)
    {
        JudgedStudy judged = Of(April);
        if (hasLimits)
        {
            var fast = new SetLimit(new Limit(MetricCatalogue.Named(Wait), null, 2.7), null, []);
            judged = judged with
            {
                Shortlist = Shortlist.Of([fast], [new RunsThere("calm", Runs(April))], Deciding),
            };
        }

        Answer answer = Answer.Of(judged);
        Assert.That(answer.Sentences[0], Does.Match(hasLimits
            ? "^april is the best of the 2 sets"
            : "best first in most runs .*: april"));
        Assert.That(answer.Against, Is.EqualTo(
            "april is mostly worse than may in local timeouts: 551.01 "
            + "in place of 17.01 per 1000"));
    }

    /// <summary>Neither set is shown to be better; what speaks against the one that is ahead is told all the same.
    /// </summary>
    [Test]
    public void An_open_answer_has_an_objection_too()
    {
        Answer answer = Answer.Of(Of(("today", 2.0, 10), ("longer", 1.999, 30)));
        Assert.That(answer.Sentences[0], Does.Contain("undecided"));
        Assert.That(answer.Against, Is.EqualTo("longer is ahead so far; it is so far worse than today in local "
            + "timeouts: 30.01 in place of 10.01 per 1000"));
    }

    /// <summary>A set that is a little faster in most runs, and much slower in one of them.</summary>
    [Test]
    public void Rare_harm_speaks_against_the_set_that_is_mostly_ahead()
    {
        Measurement[] runs = [.. Runs([("today", 2.0, 10), ("short", 1.8, 10)]).Select(run =>
            run.Key is { Set: "short", Seed: 7 } ? run with { Values = [new MetricValue(Wait, 20)] } : run)];
        Assert.That(Answer.Of(JudgedStudy.Of(runs, Deciding)).Against,
            Does.StartWith("short is ahead so far; on average today is better so far: 2.005 in place of 3.62"));
    }

    private static Criteria Deciding => Criteria.Usual with { Decides = [Wait] };

    private static JudgedStudy Of(params (string, double, double)[] sets) => JudgedStudy.Of(Runs(sets), Deciding);

    /// <summary>Ten runs about each pair of figures.</summary>
    private static Measurement[] Runs((string Set, double Wait, double GiveUp)[] sets) =>
    [
        .. from set in sets
           from seed in Enumerable.Range(0, 10)
           select StudyTests.Run(set.Set, (ulong)seed, null) with
           {
               Values = [new MetricValue(Wait, set.Wait + 0.001 * seed + (seed % 2 == 0 ? 0 : 0.001)),
                   new MetricValue(GiveUp, set.GiveUp + 0.002 * seed)],
           },
    ];
}
