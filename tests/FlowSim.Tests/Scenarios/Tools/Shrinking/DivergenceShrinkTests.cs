using System.Threading;
using FlowSim.Tests.Divergence;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Shrinking;

/// <summary>A divergence is a failure, and shrinking keeps its cause.</summary>
public sealed class DivergenceShrinkTests
{
    private static readonly DivergenceCause OldBackup = new(Role.Execution, CaseKind.Restore, new(true, true));

    [TestCase("")]
    [TestCase("    parameters: { flags: --hotstuff-min-timeout=2s }\n")]
    [TestCase("    sets: [ { name: a, upgrade-study: { max-version: true, restores: { backup-age: 30s } } } ]\n")]
    public void An_arm_of_a_study_is_the_same_run_as_a_scenario_of_its_own(string more)
    {
        var file = ScenarioFile.Of("s.yaml", RestoreStudy.Head
            + RestoreStudy.Scenario("study", "4m", "[3]", strategies: "hcu, protocol-version, rolling") + more);
        Assert.That(Plan.Of(file), Has.Count.EqualTo(3));
        foreach (PlannedRun run in Plan.Of(file))
        {
            string alone = LoneScenario.TextOf(ShrinkInput.Build(file.Files.Root, run, "Why?"));
            Assert.That(Plan.Of(ScenarioFile.Of("alone.yaml", alone)).Single().Id, Is.EqualTo(run.Id), alone);
        }
    }

    [Test, Long]
    public void Random_restores_become_the_one_that_matters()
    {
        var file = ScenarioFile.Of("s.yaml", RestoreStudy.Head + RestoreStudy.Scenario("study", "4m", "[1]"));
        TrialRunner runner = new(file.Files.Pack(), TestHooks.Default, CancellationToken.None);
        Attempt first = runner.Run(ShrinkInput.Build(file.Files.Root, Plan.Of(file)[0], "Why?")
            .With("expect", Yaml.List(Yaml.Mapping(("metric", "diverged-execution-share"), ("max", 0)))),
            long.MaxValue)!;
        Assert.That((first.Signature as FailureSignature.MissedExpectation)?.Kind,
            Is.EqualTo(FailureSignature.MissKind.Above));
        Attempt scripted = runner.Run(OldBackup.ScriptedCandidates(first).First(), long.MaxValue)!;
        Assert.That(scripted.Run.Spec.Upgrade!.Operators.Restores, Is.Null);
        Assert.That(scripted.Run.Spec.Upgrade.Acts, Has.Count.EqualTo(1));
        Assert.That(DivergenceCause.DivergedCasesOf(scripted).Select(DivergenceCause.Of),
            Is.EqualTo(new[] { OldBackup }));
    }

    /// <remarks>Without <c>verifiers: like-execution</c>, outdated verifiers diverge, which is another failure.
    /// </remarks>
    [Test, Long]
    public void The_restore_stays_and_the_small_file_fails()
    {
        using Tiny tiny = new("""
            format: 2
            scenarios:
              - name: restored
                question: Does it diverge?
                profile: mainnet-2025
                nodes: { consensus: 4, collection: 3, execution: 3, verification: 3, access: 1 }
                pipeline: { switches: { ledger: service } }
                processing: { load-state: 8s }
                protocol:
                  governance:
                    - { at: 0s, freeze-period: 0 }
                    - { at: 0s, version-boundary: { height: 20, version: 0.42.0 } }
                upgrade:
                  images:
                    - { name: old, version: 0.41.0 }
                    - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1 } ] }
                  strategy: { name: hcu, verifiers: like-execution }
                  releases: [ { image: new, at: 0s } ]
                  mistakes: [ { act: restore-backup, of: { role: execution, count: 1 }, at: 20s, backup: 1s } ]
                  operators: { downtime: 0s, swap-delay: 0s }
                seeds: [1]
                duration: { time: 40s }
            """);
        using StringWriter said = new();
        Assert.That(CommandLine.Run(["shrink", tiny.Scenario, "--to", tiny.PathOf("small.yaml")], said, said),
            Is.EqualTo(ExitCode.Ok), said.ToString());
        string text = File.ReadAllText(tiny.PathOf("small.yaml"));
        Assert.That(text, Does.Contain("restore-backup").And.Contain("like-execution").And.Not.Contain("ledger"));
        using Tiny small = new(text);
        Assert.That(small.Run().Code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(Answered.Of(small).Arm("base").Cases.Where(windowed => windowed.DivergedInWindow)
            .Select(windowed => (windowed.Case.Role, windowed.Case.Kind)),
            Is.EqualTo([(Role.Execution, CaseKind.Restore)]));
    }
}
