using static FlowSim.Tests.Answers.OverrideTests;
using static FlowSim.Tests.Scenarios.LiveSessionTests;

namespace FlowSim.Tests.Scenarios;

/// <summary><c>watch</c> has a working control for every input that a file contains.</summary>
public sealed class LiveInputTests
{
    private static readonly string[] Files =
    [
        Study("conditions: [ { name: early, upgrade-study: { early: { execution: 2 } } } ]",
            "parameters: { flags: --hotstuff-min-timeout=2s --chunk-workers=3 }", "sets:",
            "- { name: today, flags: --chunk-request-interval=500ms --chunk-alpha=2 }",
            "- { name: emergency, pipeline: { switches: { emergency-sealing: yes, chunk-request-interval: 2s } } }"),
        Consensus("rules: { broadcast-qc: true, leaders: { penalty: 50 } }, processing: { persist: 9ms }",
            "processing: { build: { lognormal: { median: 20ms } } }").Replace("1..10", "[1]"),
        Study().Replace("[hcu]", "[rolling]")
            .Replace("chunks-affected: 3%", "rules: { finalize-on-qc: true }"),
        Study("epoch: { target-view-time: 800ms }",
            "parameters: { cruise-ctl-enabled: true, cruise-ctl-max-view-duration: 1s }"),
        """
        format: 2
        scenarios:
          - { name: s, question: q, profile: mainnet-2026, seeds: [1],
              upgrade-study: { strategies: [hcu], orderings: all, restores: none } }
        """,
        Study("sets: [ { name: today }, { name: drain, upgrade-study: { drain: { window: 1m } } } ]"),
        Studies.SomeStudy.Text("strategies: [hcu], restarts: { every: upgrade, for: 1m, returns-with: new-image, "
            + "of: { role: execution, count: 1 } }"),
    ];

    [TestCase(0, "diagnosis", "2m", "10m")]
    [TestCase(0, "upgrade-study.verifier-restarts.after", "10s", "30s")]
    [TestCase(0, "upgrade-study.verifiers", "by-operator", "like-execution")]
    [TestCase(0, "pipeline.switches.emergency-sealing", "false", "true")]
    [TestCase(0, "pipeline.switches.chunk-request-interval", "500ms", "4s")]
    [TestCase(0, "pipeline.switches.chunk-alpha", "2", "3")]
    [TestCase(0, "pipeline.switches.chunk-workers", "3", "15")]
    [TestCase(0, "hotstuff-min-timeout", "2s", "3s")]
    [TestCase(0, "early@upgrade-study.early.execution", "2", "1")]
    [TestCase(1, "broadcast-qc", "false", "true")]
    [TestCase(1, "penalty", "none", "100")]
    [TestCase(1, "processing.persist", "2ms", "18ms")]
    [TestCase(1, "processing.build.lognormal.median", "20ms", "40ms")]
    [TestCase(2, "upgrade-study.change.rules.finalize-on-qc", "true", "false")]
    [TestCase(2, "chunks-affected", "0%", "1%")]
    [TestCase(3, "target-view-time", "800ms", "650ms")]
    [TestCase(3, "cruise-ctl-max-view-duration", "1s", "2s")]
    [TestCase(4, "max-version", "false", "exact", Category = "Long")]
    [TestCase(4, "upgrade-study.orderings.knowledge", "snapshot", "memory-only", Category = "Long")]
    [TestCase(5, "upgrade-study.drain.window", "none", "30s")]
    [TestCase(6, "offline-for", "1m", "24h")]
    [TestCase(6, "restarts-every", "upgrade", "10m")]
    [TestCase(6, "returns-with", "new-image", "image-on-disk")]
    public void A_key_of_the_file_has_a_control_that_changes_runs(int file, string id, string start, string value)
    {
        using LiveSession session = Open(Files[file]);
        LiveDraft before = Valid(session);
        LiveControl control = session.State.Scenario!.Controls.Single(liveControl => id == liveControl.Id);
        Assert.That(Positions(control, before), Does.Contain(value));
        session.Set(id, value);
        session.Load(() => ScenarioFile.Of("s.yaml", $"{Files[file]}\n# saved again"), new Selection(null, null, null));
        LiveDraft after = Valid(session);
        Assert.That((control.Read(before.CurrentValues), control.Read(after.CurrentValues)),
            Is.EqualTo((start, value)));
        Assert.That(after.Plan.Select(run => run.Id), Is.Not.SubsetOf(before.Plan.Select(run => run.Id)));
        Assert.That(after.Scenario.CancelledOverrides, Is.Empty);
        Assert.That(after.Scenario.Notes.IgnoredFlags, Is.Empty);
    }

    [Test]
    [Long]
    public void No_position_gives_an_error_that_no_other_control_undoes([Range(0, 4)] int file)
    {
        using LiveSession session = Open(Files[file]);
        LiveScenario scenario = session.State.Scenario!;
        ControlValue[] moves =
        [
            .. from control in scenario.Controls
               where control.WhyDisabled(Valid(session).InitialValues) is null
               let all = Positions(control, Valid(session))
               from value in all.Count > 5 ? [all[0], all[1], all[^2], all[^1]] : all
               select new ControlValue(control, value),
        ];
        IEnumerable<ControlValue> extremes = moves.GroupBy(move => move.Control)
            .SelectMany(group => (ControlValue[])[group.First(), group.Last()])
            .Where(move => move.Text != move.Control.Read(Valid(session).CurrentValues));
        Assert.That(
            from move in Sizes.Of(extremes, full: moves)
            let error = ErrorOf(move)
            where error is not null && moves.All(other => other.Control == move.Control || ErrorOf(move, other) != null)
            select $"{move.Control.Id}={move.Text}: {error}", Is.Empty);

        string? ErrorOf(params ControlValue[] values)
        {
            try
            {
                scenario.Draft(new LiveEdits { Values = values });
                return null;
            }
            catch (ScenarioException wrong)
            {
                return wrong.Message;
            }
        }
    }

    private static IReadOnlyList<string> Positions(LiveControl control, LiveDraft draft) =>
        control.IsSwitch ? ["false", "true"] : [.. control.StopsFrom(draft.InitialValues), .. control.Choices];
}
