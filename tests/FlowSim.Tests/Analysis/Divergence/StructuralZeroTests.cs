using FlowSim.Tests.Scenarios.Studies;

namespace FlowSim.Tests.Divergence;

/// <summary>Which zeros a plan implies, and that runs bear them out.</summary>
public sealed class StructuralZeroTests
{
    private const string Restores = ", restores: { every: 4m, backup-age: 20s..2m }";
    private const string Staged = ", rollout: { over: 90s, staged: 1m }";
    private const string Bug = ", change: { bug: { chunks-affected: 0.0001% } }";

    [TestCase("hcu", null, StructuralZero.SwapAtBoundary)]
    [TestCase("hcu" + Restores, null, null)]
    [TestCase("hcu, joiners: { share: 30%, on-old-image: 99% }", null, null)]
    [TestCase("hcu" + Restores, CaseKind.Upgrade, StructuralZero.SwapAtBoundary)]
    [TestCase("hcu" + Restores, CaseKind.Restart, StructuralZero.NotStaged)]
    [TestCase("hcu" + Restores, CaseKind.Restore, null)]
    [TestCase("hcu" + Staged, CaseKind.Restart, null)]
    [TestCase("hcu" + Staged, CaseKind.Upgrade, null)]
    [TestCase("hcu" + Bug, CaseKind.Restart, null)]
    [TestCase("hcu" + Bug, CaseKind.Upgrade, null)]
    [TestCase("rolling", CaseKind.Upgrade, null)]
    [TestCase("rolling", CaseKind.Restart, StructuralZero.NotStaged)]
    [TestCase("rolling, change: { chunks-affected: 0% }", null, StructuralZero.SameRules)]
    [TestCase("protocol-version" + Restores + Staged, null, StructuralZero.RulesFollowVersion)]
    [TestCase("protocol-version" + Bug, null, null)]
    [TestCase("component-versions" + Restores, null, StructuralZero.RulesFollowVersion)]
    [TestCase("compiled-height", CaseKind.Upgrade, StructuralZero.NewImageHasBothRules)]
    [TestCase("compiled-height", CaseKind.OldVersion, null)]
    public void The_plan_decides(string study, CaseKind? kind, StructuralZero? reason) =>
        Assert.That(StructuralZeros.Find([PlanOf(study)], Role.Execution, kind, null), Is.EqualTo(reason));

    [Test]
    public void An_old_image_that_stops_one_block_late_can_diverge()
    {
        RunSpec plan = PlanOf("protocol-version");
        Image[] images = [plan.Upgrade!.Images[0] with { Protocol = VersionSupport.FlowGo }, plan.Upgrade.Images[1]];
        Assert.That(StructuralZeros.Find([plan with { Upgrade = plan.Upgrade with { Images = images } }],
            Role.Execution, CaseKind.OldVersion, null), Is.Null);
    }

    [Test]
    public void With_a_staged_image_only_restarts_with_the_new_image_and_old_state_are_measured(
        [Values] bool isImageNew, [Values] bool isStateOld) => Assert.That(
        StructuralZeros.Find([PlanOf("hcu" + Staged)], Role.Execution, CaseKind.Restart,
            new CaseGroup(isImageNew, isStateOld)) is null, Is.EqualTo(isImageNew && isStateOld));

    /// <summary>Every chunk differs, so that any exposure shows.</summary>
    [Test, Long]
    public void No_case_refutes_a_zero(
        [Values("hcu", "protocol-version", "rolling", "compiled-height")] string strategy, [Values] bool isStaged)
    {
        string text = SomeStudy.Text($"strategies: {strategy}, change: {{ chunks-affected: 100% }}{Restores}, "
            + "restarts: { every: 3m }, rollout: { over: 90s, never: 20%" + (isStaged ? ", staged: 1m }" : " }"),
            "processing: { load-state: 8s }");
        RunSpec plan = Plan.Of(ScenarioFile.Of("s.yaml", text))[0].Spec;
        DivergenceCase[] cases = [.. UpgradeTexts.Simulated(text).Runs[0].Divergence!.Cases];
        Assert.That(cases.Where(nodeCase => nodeCase.Kind == CaseKind.Restart), Is.Not.Empty);
        Assert.That(cases.Where(nodeCase => nodeCase is not { Divergence: null, Exposure: null })
            .Where(nodeCase => StructuralZeros.Find([plan], nodeCase.Role, nodeCase.Kind,
                nodeCase.Kind is CaseKind.Upgrade or CaseKind.OldVersion ? null : nodeCase.Group) is not null),
                    Is.Empty);
    }

    private static RunSpec PlanOf(string study) => SomeStudy.Runs($"strategies: {study}")[0].Spec;
}
