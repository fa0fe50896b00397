namespace FlowSim.Tests.Analysis;

/// <summary>Which set a search says to take, and what it says against it.</summary>
public sealed class TuneStudyTests
{
    private const string Wait = "wait-to-finality-p50";
    private const string GiveUp = "local-timeouts";

    private static readonly SetLimit Limit = new(new Limit(MetricCatalogue.Named(GiveUp), null, 400), null, []);

    /// <summary>The fastest set breaks the limit in one run of ten, and the present one never does.</summary>
    [Test]
    public void A_set_that_breaks_a_limit_in_some_runs_replaces_none_that_never_does()
    {
        TuneStudy two = Study(10, ("today", 3.0, 10), ("risky", 2.0, 10));
        Answer kept = TuneAnswer.Of(two);
        Assert.That(kept.Sentences[0],
            Is.EqualTo("keep today: each set that is better in something breaks a limit in some runs"));
        Assert.That(kept.Sentences[1], Does.EndWith("; |x| is broken in 1 of 10 runs, worst 900.00 per 1000"
            .Replace("|x|", Limit.Text, StringComparison.Ordinal)));
        Assert.That(Study(10, ("today", 3.0, 10), ("risky", 2.0, 10), ("steady", 2.2, 10)).ToTake.Set,
            Is.EqualTo("steady"));
    }

    [Test]
    public void What_else_gets_worse_stands_first_against_it()
    {
        Answer answer = TuneAnswer.Of(Study(10, ("today", 3.0, 50), ("fast", 2.0, 220), ("quiet", 2.5, 5)));
        Assert.That(answer.Sentences[0], Does.StartWith("take fast in place of today: ").And
            .EndsWith(", and nowhere worse in what decides"));
        Assert.That(answer.Against,
            Does.StartWith("fast is mostly worse than today in local timeouts: 220.01 in place of "));
    }

    [Test]
    public void Too_few_seeds_do_not_speak_for_the_present_set()
    {
        Answer answer = TuneAnswer.Of(Study(3, ("today", 3.0, 10), ("fast", 2.0, 10)));
        Assert.That(answer.Sentences[0], Does.StartWith("not decided: fast is ahead of today so far in "));
        Assert.That(answer.Against, Is.EqualTo("more 'seeds' would tell"));
    }

    private static TuneStudy Study(int seeds, params (string Set, double Wait, double GiveUp)[] sets)
    {
        Criteria criteria = Criteria.Usual with { Decides = [Wait] };
        Measurement[] runs =
        [
            .. from set in sets
               from seed in Enumerable.Range(0, seeds)
               let isBroken = set.Set is "risky" && seed == 7
               select StudyTests.Run(set.Set, (ulong)seed, null) with
               {
                   Values = [new MetricValue(Wait, set.Wait + 0.001 * seed),
                       new MetricValue(GiveUp, isBroken ? 900 : set.GiveUp + 0.002 * seed)],
               },
        ];
        return TuneStudy.Of(JudgedStudy.Of(runs, criteria) with
        {
            Shortlist = Shortlist.Of([Limit], [new RunsThere(JudgedThere.Calm, runs)], criteria),
        });
    }
}
