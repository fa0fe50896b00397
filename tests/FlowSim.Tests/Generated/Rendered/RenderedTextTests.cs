namespace FlowSim.Tests.Generated;

/// <summary>The rules of an answer's layout hold for generated studies of every kind.</summary>
[Long]
public sealed class RenderedTextTests
{
    internal static IEnumerable<int> AllSeeds => AnyStudy.Usual.Union(Seeds);

    private static IEnumerable<int> Seeds => GeneratedCases.Selected
        ?? Sizes.Of(AnyStudy.Usual, full: Enumerable.Range(0, 2 * AnyStudy.Kinds));

    /// <summary>One case checks all rules, so that no test waits while another simulates its study.</summary>
    [TestCaseSource(nameof(Seeds))]
    public void An_answer_keeps_the_rules(int seed)
    {
        string failure;
        try
        {
            RenderedStudy study = SimulatedStudy.Of(AnyStudy.Of(seed)).Rendered;
            string[] broken = LayoutRules.Violations(study);
            if (broken is []) return;
            failure = string.Join('\n', [.. broken, study.Terminal]);
        }
        catch (Exception crash)
        {
            failure = crash.ToString();
        }

        Assert.Fail($"{failure}\nSeed {Choices.Text(seed)}: {AnyStudy.Of(seed)}");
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
        Assert.That(Enum.GetValues<AnswerSubject>().Except(all.Select(study => study.Subject)), Is.Empty);
        Assert.That(all.Select(study => study.Result.Text("kind")),
            Is.SupersetOf(Enum.GetValues<FlowSim.Analysis.Result.StudyKind>().Select(kind => Strings.NameOf(kind))));

        Assert.That(all.SelectMany(study => study.Figures).Select(agreement => agreement.Name),
            Is.SupersetOf(ChartAgreement.Names));

        (string Name, Func<RenderedStudy, bool> IsIn)[] features =
        [
            ("one run", study => study.HasTimeline),
            ("committees", study => study.Data.Result.At("committees") is not null),
            ("halt risk", study => study.Data.Result.At("haltRisk") is not null),
            ("load", study => study.Figures.Any(cell => cell.Heading.Says("load recovery"))),
            ("an error", study => study.Parts.Errors.Count > 0),
            ("no problem", study => study.Data.Result.Items("findings") is []),
            ("worst conditions", study => ProblemCounts.ShowsWorstConditions(study.Parts.Problems!)),
            ("swapped problems", study => ProblemCounts.IsSwapped(study.Parts.Problems!)),
            ("problems by mechanism", study => study is { Data.IsOfOrderings: true, Parts.Problems.Rows.Count: > 0 }),
        ];
        Assert.That(
            features.Where(feature => !all.Any(study => feature.IsIn(study.Rendered))).Select(feature => feature.Name),
            Is.Empty);
    }
}
