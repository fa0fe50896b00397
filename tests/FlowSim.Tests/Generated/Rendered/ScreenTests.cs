namespace FlowSim.Tests.Generated;

/// <summary>Generated studies of every kind fit one screen, which keeps their errors, missed bounds and gravest
/// harm.</summary>
[Long]
public sealed class ScreenTests
{
    internal static IEnumerable<int> AllSeeds => AnyStudy.Usual.Union(Seeds);

    private static IEnumerable<int> Seeds => GeneratedCases.Selected
        ?? Sizes.Of(AnyStudy.Usual, full: Enumerable.Range(0, 2 * AnyStudy.Kinds));

    /// <summary>One case checks all rules, so that no test waits while another simulates its study.</summary>
    [TestCaseSource(nameof(Seeds))]
    public void An_answer_keeps_the_rules(int seed)
    {
        var study = SimulatedStudy.Of(AnyStudy.Of(seed));
        string[] lines = [.. study.Answer.Split('\n')[..^1].SkipWhile(line => !line.Says(@"^tiny: .*\?$"))];
        string[] broken =
        [
            .. TableRules.ScreenViolations(lines, maxLines: 30),
            .. study.Evaluated is { } result ? TableRules.Violations(result) : [],
        ];

        Assert.That(lines, Is.Not.Empty);
        Assert.That(broken, Is.Empty, $"{study.Answer}\nSeed {Choices.Text(seed)}: {AnyStudy.Of(seed)}");
    }

    [Test]
    public void An_exported_figure_has_every_label_and_mark_of_its_chart()
    {
        var all = Seeds.SelectMany(seed => SimulatedStudy.Of(AnyStudy.Of(seed)).Figures,
            (seed, agreement) => (seed, agreement));
        string[] faults =
            [.. all.SelectMany(at => at.agreement.Faults(), (at, fault) => $"{at.seed} {at.agreement.Name}: {fault}")];
        Assert.That(faults, Is.Empty, string.Join('\n', faults));
    }

    [Test]
    public void The_usual_seeds_have_every_kind_of_study_and_of_table()
    {
        SimulatedStudy[] all = [.. AnyStudy.Usual.Select(AnyStudy.Of).Select(SimulatedStudy.Of)];
        Table[] tables = [.. all.Select(study => study.Evaluated?.Screen()).OfType<Table>()];

        Assert.That(Enum.GetValues<AnswerSubject>().Except(all.Select(study => study.Subject)), Is.Empty);
        Assert.That(all.Select(study => study.Result.Text("kind")),
            Is.SupersetOf(Enum.GetValues<FlowSim.Analysis.Result.StudyKind>().Select(kind => Strings.NameOf(kind))));
        Assert.That(all.SelectMany(study => study.Figures).Select(agreement => agreement.Name),
            Is.SupersetOf(ChartAgreement.Names));
        Assert.That(all.Select(study => study.Shown.Errors), Has.Some.Not.Empty);
        Assert.That(all.Select(study => study.Shown.Timeline), Has.Some.Not.Empty);
        Assert.That(tables.Select(table => table.CutRows), Has.Some.Positive);
        Assert.That(tables.Select(table => table.Arrangement), Has.Some.Not.EqualTo(Arrangement.ColumnsAcross));
    }
}
