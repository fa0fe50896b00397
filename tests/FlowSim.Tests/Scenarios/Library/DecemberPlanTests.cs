namespace FlowSim.Tests.Scenarios;

/// <summary>Flow's plan for the HCU of December 2026, as the library has it.</summary>
internal sealed class DecemberPlanTests
{
    private static readonly string Library = Path.Combine(SchemaTests.Repository(), "Scenarios", "Library");

    private static PlannedRun FirstRun => Plan.Of(ShippedFile.Load(Path.Combine(Library, "december-2026.yaml")))[0];

    [Test]
    [Long]
    public void Its_pause_of_eight_minutes_lets_transactions_expire()
    {
        PlannedRun run = FirstRun;
        var observer = new RunObserver(run.Key, run.Spec, run.Scenario.WarmupViews);
        Measurement measured = observer.Measure(Simulation.Run(run.Spec, [observer]));
        Assert.That(measured["execution-pause"], Is.InRange(480, 510));
        Assert.That(measured["tx-expired"], Is.GreaterThan(0));
    }

    [Test]
    public void The_study_of_its_mishaps_starts_from_the_same_plan()
    {
        string study = Path.Combine(Library, "Studies", "december-mishaps.yaml");
        string unchanged = File.ReadAllText(study).Split("\nscenarios:\n")[0].Replace("../", $"{Library}/")
            + "\nscenarios: [ { <<: *plan, name: copy, question: Is it the plan, sets: [ { name: base } ] } ]";
        Assert.That(HashWithoutOpenEnd(Plan.Of(Written.Load(unchanged))[0]), Is.EqualTo(HashWithoutOpenEnd(FirstRun)));

        // How early a run may end depends on the metrics that its scenario names.
        static string HashWithoutOpenEnd(PlannedRun run) =>
            RunId.HashInputs(run.Spec with { Stop = run.Spec.Stop with { Open = null } }, run.Scenario.WarmupViews);
    }
}
