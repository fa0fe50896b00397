using static FlowSim.Tests.Divergence.MadeUpRuns;

namespace FlowSim.Tests.Answers;

/// <summary>One harm of an upgrade does not hide another, and a rollback does not pass for a repair.</summary>
public sealed class LastingHarmTests
{
    [Test]
    public void The_answer_counts_the_runs_in_which_a_rollback_left_nodes_diverged()
    {
        DivergenceCase[] repaired =
            [Diverged(3) with { Divergence = new NodeDivergence(At(210), 7) { RepairedAt = At(310) } }, Back(3)];
        ComposedAnswer answer = ResultText.Of(ResultOf(Run([Diverged(1), Diverged(2), Back(1), .. repaired])));
        Assert.That(answer.Answer, Does.Contain("did not repair"));
        Assert.That(answer.Details, Has.One.Match("in 1 of 1 run, .* stayed diverged"));
        Assert.That(RollbackText.Describe(ResultOf(Run([Diverged(2), .. repaired]))).Reasons, Is.Empty);

        static DivergenceCase Diverged(int node) => Case(CaseKind.Upgrade, 200, 210, node);

        static DivergenceCase Back(int node) => Case(CaseKind.Upgrade, 300, node: node) with
        {
            Image = "old",
            WasDiverged = true,
            Group = new CaseGroup(IsImageNew: false, null),
        };
    }

    [Test]
    public void A_row_of_the_chart_names_halts_beside_an_incorrect_seal()
    {
        ScenarioResult result = ResultOf(
            Run([]) with { Health = new Health { HasIncorrectSeal = true } }, Run([], haltedAt: 200, seed: 2));
        result = result with { Arms = [new StudyArm("a", "a", "hcu")] };
        Table table = result.Whole();
        Assert.That(ColumnHarm.List(table, table.Columns[0]).Select(harm => harm.Code),
            Is.SupersetOf(["incorrect-seal", "halt"]));
    }

    private static ScenarioResult ResultOf(params Measurement[] runs) => FindingCatalogue.EmptyResult(["a"]) with
    {
        Runs = runs.Length,
        Divergence = Result(runs),
        Samples = [.. ScopedRuns.Group(runs, condition: null)],
    };
}
