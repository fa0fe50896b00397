namespace FlowSim.Tests.Answers;

/// <summary>What an Answer keeps if it has more to say than fits.</summary>
public sealed class AnswerFitTests
{
    private static readonly string[] Sets = [.. "abcdefghijkl".Select(letter => $"candidate-{letter}")];

    private static readonly ScenarioResult Result =
        FindingCatalogue.EmptyResult([]) with { Sets = [.. Sets, "clean"], Conditions = ["calm"] };

    [Test]
    public void What_fits_is_kept_in_its_order()
    {
        AnswerClaim[] claims = Fit(new() { Opening = "It fails.", Verdict = ["a is best."], Reasons = ["Why."] });
        Assert.That(claims.Select(claim => (claim.Section, claim.Sentence)), Is.EqualTo(
            [(Section.Verdict, "It fails."), (Section.Verdict, "a is best."), (Section.Reasons, "Why.")]));
    }

    [Test]
    public void The_failure_the_gravest_outcome_and_a_caveat_outlast_a_long_verdict()
    {
        AnswerClaim[] claims = Fit(new()
        {
            Opening = "It fails.",
            Verdict = [.. Sets.Select(set => (RichText)$"{set} is best somewhere.")],
            Outcomes = [LineOf(Sets[0], OutcomeRank.Stall), LineOf(Sets[1], OutcomeRank.Halt)],
            Reasons = ["Compression may bias this."],
        });
        string[] lines = LinesOf(claims);
        Assert.That(lines, Has.Length.EqualTo(AnswerFit.MaxLines));
        Assert.That(lines[0], Is.EqualTo("It fails."));
        Assert.That(lines, Does.Contain($"{Sets[1]}: Halt").And.Contain("Compression may bias this."));
        Assert.That(lines[^1], Is.EqualTo("--details has 9 more lines."));
        string[] cut = new ComposedAnswer { Claims = claims }.ListLines(Section.Details);
        Assert.That(cut, Has.Length.EqualTo(9).And.Contain($"{Sets[0]}: Stall"));
    }

    [Test]
    public void A_set_that_diverged_is_named_even_if_its_line_is_cut()
    {
        string[] lines =
            LinesOf(Fit(new() { Outcomes = [.. Sets.Select(set => LineOf(set, OutcomeRank.Divergence))] }));
        Assert.That(lines.Sum(AnswerFit.CountRows), Is.EqualTo(AnswerFit.MaxLines));
        foreach (string set in Sets) Assert.That(lines, Has.Exactly(1).Contains(set));
    }

    [Test]
    public void A_harm_of_an_offered_set_is_named_even_if_its_line_is_cut()
    {
        string[] lines = LinesOf(Fit(new()
        {
            Verdict = [.. Sets.Select(set => (RichText)$"{set} is best somewhere.")],
            Outcomes = [LineOf(Sets[0], OutcomeRank.Halt), LineOf(Sets[1], OutcomeRank.Stall)],
            NextChoice = Sets[1],
        }));
        Assert.That(lines[^1], Does.StartWith($"Also, Stall with {Sets[1]};"));
    }

    private static OutcomeLine LineOf(string set, OutcomeRank rank) =>
        new($"{set}: {rank}", [new Fact(new FindingScope(set, null), $"{rank}", "") { Rank = rank }]);

    private static AnswerClaim[] Fit(AnswerContent content) => [.. new AnswerFit(Result, content).ListClaims()];

    private static string[] LinesOf(AnswerClaim[] claims) => new ComposedAnswer { Claims = claims }.Lines;
}
