using FlowSim.Tests.Scenarios.Studies;
using static System.FormattableString;

namespace FlowSim.Tests.Divergence;

/// <summary>With <c>observe</c> and <c>joiners.before</c>, no other set moves a set's window, halts or divergence.
/// Selected <see cref="GeneratedCases"/> have 20 seeds each.</summary>
internal sealed class GeneratedNeighbourTests
{
    private const string Nodes = "nodes: { consensus: 3, collection: 1, execution: 5, verification: 4, access: 1 }";

    /// <summary>The standard errors beyond which a difference is no sampling error.</summary>
    private const double Beyond = 3;

    private const string Hcu = "strategies: hcu, verifiers: like-execution, ";

    private static readonly string[] Kinds = ["outage", "restores", "joiners", "rollout"];

    private static IEnumerable<int> Simulated => GeneratedCases.Selected ?? [0];

    [Test]
    public void The_window_ends_equally_long_after_the_activation([Range(0, 7)] int number)
    {
        (double seconds, double blocks) = AfterActivation(Study(number, neighbour: null, seeds: 1));
        foreach (string text in Kinds.Append("bug").Select(kind => Study(number, kind, seeds: 1)))
        {
            // The end is rounded up to a second.
            (double Seconds, double Blocks) beside = AfterActivation(text);
            Assert.That(beside.Seconds, Is.EqualTo(seconds).Within(1), text);
            Assert.That(beside.Blocks, Is.EqualTo(blocks).Within(1), text);
        }
    }

    [Test]
    public void An_expanded_or_stored_study_keeps_its_window([Values("outage", "bug")] string neighbour)
    {
        var file = ScenarioFile.Of("s.yaml", Study(0, neighbour, seeds: 1));
        var expanded = ScenarioFile.Of("e.yaml", ExpandedFile.TextOf(file, file.Scenarios));
        ScenarioFile stored = StoredPlan.Read(StoredPlan.Create(file, Plan.Of(file))[0].Serialize()).Load();

        Assert.That(expanded.Scenarios[0].DivergenceWindow, Is.EqualTo(file.Scenarios[0].DivergenceWindow));
        Assert.That(stored.Scenarios[0].DivergenceWindow, Is.EqualTo(file.Scenarios[0].DivergenceWindow));
        Assert.That(Plan.Of(expanded).Select(run => run.InputHash),
            Is.EqualTo(Plan.Of(file).Select(run => run.InputHash)));
    }

    [Long, TestCaseSource(nameof(Simulated))]
    public void Halts_and_diverged_runs_stay_within_sampling_error(int number)
    {
        bool isLarge = GeneratedCases.Selected is not null || Sizes.AreFull;
        DivergenceArm alone = Mine(neighbour: null);
        foreach (string kind in isLarge ? Kinds : Kinds[..1])
        {
            DivergenceArm beside = Mine(kind);
            string text = Study(number, kind, beside.Runs);
            Assert.That(Distance(alone.RunsHalted, beside.RunsHalted), Is.LessThan(Beyond), text);
            Assert.That(Distance(alone.RunsWithDivergence, beside.RunsWithDivergence), Is.LessThan(Beyond), text);
        }

        DivergenceArm Mine(string? neighbour)
        {
            DivergenceArm arm = Answered.Of(Study(number, neighbour, isLarge ? 20 : 6), "--set", "mine").Arm("mine");
            TestContext.Out.WriteLine(Invariant($"study {number}, neighbour {neighbour ?? "none"}: of {arm.Runs} ")
                + Invariant($"runs, {arm.RunsHalted.Events} halted and {arm.RunsWithDivergence.Events} diverged"));
            return arm;
        }
    }

    /// <summary>The outage is too short to postpone the activation, so both studies draw the same chunks.</summary>
    [Test, Long]
    public void An_offline_access_node_adds_no_halt_to_any_set()
    {
        const string Outage = "{ name: outage, upgrade-study: "
            + "{ restarts: { every: upgrade, for: 20s, of: { role: access, count: 1 } } } }";
        DivergenceArm alone = With("{ name: mine, upgrade-study: { restarts: none } }").Arm("mine");
        Answered beside = With($"{{ name: mine }}, {Outage}");

        Assert.That(beside.Arm("mine").Halts, Has.Count.GreaterThan(alone.RunsHalted.Events), "later halts");
        Assert.That(beside.Result.Divergence!.Arms.Select(Counts), Is.All.EqualTo(Counts(alone)));

        static (int, int) Counts(DivergenceArm arm) => (arm.RunsHalted.Events, arm.RunsWithDivergence.Events);

        static Answered With(string sets) => Answered.Of(SomeStudy.Text(
            "strategies: rolling, change: { chunks-affected: 0.3% }, rollout: { over: 1m, roles: [execution] }, "
                + "observe: 10s", Nodes, "seeds: 1..4", $"sets: [ {sets} ]"));
    }

    [TestCase("0.001%", CaseOutcome.NotDiverged), TestCase("100%", CaseOutcome.Diverged), Long]
    public void A_returning_node_is_followed_beyond_the_window(string share, CaseOutcome outcome)
    {
        DivergenceResult result = Answered.Of(SomeStudy.Text(
            Hcu + $"change: {{ chunks-affected: {share} }}, observe: 5s, rollout: {{ roles: "
                + "execution-and-verification }, "
                + "restarts: { every: upgrade, for: 5m, of: { role: execution, count: 1 }, returns-with: new-image }",
            Nodes)).Result.Divergence!;
        WindowedCase back = result.Arms[0].Cases.Single(windowed => RateMetrics.Rejoin.Includes(windowed.Case));

        Assert.That(back.Case.Exposure!.Value.Until ?? back.RunEnd, Is.GreaterThan(result.Window.Until));
        Assert.That(back.Outcome, Is.EqualTo(outcome));
    }

    private static (double Seconds, double Blocks) AfterActivation(string text)
    {
        PlannedRun run = Plan.Of(ScenarioFile.Of("s.yaml", text))[0];
        DivergenceWindow window = run.Scenario.DivergenceWindow!.ForRun(run.Spec);
        return ((window.Until - run.Scenario.Study!.Activation).TotalSeconds,
            window.LastHeight!.Value - SomeStudy.ActivationOf(run));
    }

    /// <summary>The difference between two shares of equally many runs, in standard errors.</summary>
    private static double Distance(Frequency frequency, Frequency other)
    {
        double pooled = (frequency.Events + other.Events) / (2.0 * frequency.Total);
        int difference = Math.Abs(frequency.Events - other.Events);
        return difference == 0 ? 0 : difference / Math.Sqrt(2 * frequency.Total * pooled * (1 - pooled));
    }

    /// <summary>A random study whose set <c>mine</c> diverges in some runs, but not in all.</summary>
    private static string Study(int number, string? neighbour, int seeds)
    {
        Random draw = new(number);
        string cause = (number % 4) switch
        {
            0 => "strategies: rolling, change: { chunks-affected: 0.2% }",
            1 => Hcu + "change: { chunks-affected: 2% }, restores: { every: 5m, backup-age: 90s }",
            2 => Hcu + "change: { chunks-affected: 0.2% }, joiners: { before: 6m, on-old-image: 0% }",
            _ => "strategies: rolling, change: { chunks-affected: 0.3% }, "
                + "restarts: { every: upgrade, for: 1m, of: { role: execution, count: 1 } }",
        };
        string roles = number % 4 is 1 or 2 ? "execution-and-verification" : "[execution]";
        string study = Invariant($"{cause}, rollout: {{ over: 1m, roles: {roles} }}, observe: {draw.Next(90, 150)}s");
        string other = neighbour is null ? "" : $", {{ name: other, upgrade-study: {{ {Keys(neighbour, draw)} }} }}";
        return SomeStudy.Text(study, Nodes, Invariant($"seeds: {100 * number + 1}..{100 * number + seeds}"),
            "processing: { load-state: 8s }",
            $"sets: [ {{ name: mine, upgrade-study: {{ rollout: {{ over: 1m }} }} }}{other} ]");
    }

    private static string Keys(string neighbour, Random draw) => neighbour switch
    {
        "outage" => $"restarts: {{ every: {draw.GetItems(["upgrade", "10m"], 1)[0]}, "
            + Invariant($"for: {draw.Next(2, 5)}m, ")
            + $"of: {{ role: {draw.GetItems(["access", "execution", "verification"], 1)[0]}, count: 1 }} }}",
        "restores" => Invariant($"restores: {{ every: {draw.Next(5, 30)}m, backup-age: {draw.Next(3, 7)}m }}"),
        "joiners" => Invariant($"joiners: {{ before: 6m, share: {draw.Next(10, 40)}% }}"),
        "rollout" => Invariant($"rollout: {{ over: {draw.Next(100, 160)}s }}"),
        _ => Invariant($"change: {{ bug: {{ chunks-affected: 1%, when: warm, memory: {draw.Next(50, 500)} }} }}"),
    };
}
