using System.Threading;
using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Procedures.SomeProcedure;
using Steps = System.Collections.Generic.IEnumerable<SimSharp.Event>;

namespace FlowSim.Tests.Procedures;

/// <summary>A procedure's mistakes end the command, and are told as its own.</summary>
public sealed class ProcedureMistakeTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private static IEnumerable<TestCaseData> Mistakes =>
    [
        Case(_ => throw new NotSupportedException("no idea"), "it threw NotSupportedException: no idea"),
        Case(operators => operators.RandExponential(Second), "it used SimSharp's random numbers"),
        Case(operators => operators.TimeoutUniform(Second, 2 * Second), "it used SimSharp's random numbers"),
        Case(operators => operators.Run(Second), "it called Run, but only FlowSim advances the time"),
        Case(operators => operators.SendBoundary(), "governance does not wait for that"),
        Case(operators => operators.Nodes[0].Upgrade(-Second), "a downtime must be between zero and a year"),
        Case(operators => operators.Note(" "), "a note must have 1 to 200 characters"),
        Case(operators => Repeat(() => operators.Note("again")), "it wrote over 1000 notes"),
        Case(operators => Repeat(() => operators.Timeout(Second)), "it waits for over 16384 events at once"),
        Case(operators => Repeat(() => operators.Nodes[0].Restart()), "it restarted execution-001 over 50 times"),
        Case(operators => operators.Process(Busy(operators, TimeSpan.Zero)), "as in an endless loop"),
        Case(operators => Interrupt(operators, waitsAgain: false), "did not handle an interrupt"),
        Case(operators => Interrupt(operators, waitsAgain: true), "did not handle an interrupt"),
    ];

    [TestCaseSource(nameof(Mistakes))]
    public void A_mistake_is_named_with_the_procedure_and_the_time(Action<Operators> mistake, string said) =>
        Assert.That(Refusal(operators => AtBegin(operators, mistake)),
            Does.Match(@"^tiny, set base, seed 1: the procedure 'mine' failed at 10 s[^\n]+\n$").And.Contain(said));

    [Test]
    public void An_exception_names_its_line() => Assert.That(
        Refusal(operators => AtBegin(operators, _ => throw new NotSupportedException("no idea"))),
        Does.Match(@"failed at 10 s \(ProcedureMistakeTests\.cs, line \d+\): it threw"));

    [Test]
    public void No_node_restarts_before_the_rollout_is_due() => Assert.That(
        Refusal(operators => [operators.Nodes[0].Upgrade()]),
        Does.Contain("failed at 0 s").And.Contain("restarted execution-001 too early"));

    [Test, Long]
    public void Retrying_for_ever_is_an_endless_loop()
    {
        Assert.That(Refusal(Retry), Does.Contain("over 50 times, as in an endless loop"));

        static Steps Retry(Operators operators)
        {
            yield return operators.Begin;
            while (true) yield return operators.Nodes[0].Restart();
        }
    }

    [Test, Long]
    public void Steps_of_one_tick_are_an_endless_loop() =>
        Assert.That(Refusal(operators => Busy(operators, new TimeSpan(1))), Does.Contain("as in an endless loop"));

    /// <remarks>The code that is given up blocks instead of spinning, so that it slows no other test.</remarks>
    [Test, Long]
    public void Code_that_never_yields_is_given_up() => Assert.That(
        Refusal(operators => AtBegin(operators, _ => Thread.Sleep(Timeout.Infinite))),
        Does.Contain("the procedure 'mine' failed at 10 s: it ran for 10 s while no simulated time passed"));

    [Test]
    public void Cancellation_ends_code_that_never_yields()
    {
        using CancellationTokenSource cancel = new();
        Assert.That(() => With(operators => AtBegin(operators, Hang), () => Simulation.Run(
                Plan.Of(ScenarioFile.Of("s.yaml", Scripted()))[0].Spec, [], cancel: cancel.Token)),
            Throws.InstanceOf<OperationCanceledException>());

        void Hang(Operators operators)
        {
            cancel.Cancel();
            Thread.Sleep(Timeout.Infinite);
        }
    }

    [Test]
    public void A_handled_interrupt_is_no_mistake()
    {
        Assert.That(InScript(Waker).Story, Does.Contain("11 s  Procedure 'mine': woken."));

        static Steps Waker(Operators operators)
        {
            yield return operators.Begin;
            SimSharp.Process sleeper = operators.Process(Sleeper(operators));
            yield return operators.Timeout(Second);
            sleeper.Interrupt();
        }

        static Steps Sleeper(Operators operators)
        {
            yield return operators.Timeout(20 * Second);
            if (operators.ActiveProcess.HandleFault()) operators.Note("woken");
        }
    }

    private static TestCaseData Case(Action<Operators> mistake, string said) => new(mistake, said);

    private static string Refusal(Func<Operators, Steps> process)
    {
        using Tiny tiny = new(Scripted());
        (int code, _, string error) = With(process, () => tiny.Run());
        Assert.That(code, Is.EqualTo(ExitCode.BadInput), error);
        return error;
    }

    private static Steps AtBegin(Operators operators, Action<Operators> act)
    {
        yield return operators.Begin;
        act(operators);
    }

    private static void Repeat(Action act)
    {
        while (true) act();
    }

    private static Steps Busy(Operators operators, TimeSpan step)
    {
        while (true) yield return operators.Timeout(step);
    }

    private static void Interrupt(Operators operators, bool waitsAgain)
    {
        SimSharp.Process child = operators.Process(Child());
        operators.Timeout(TimeSpan.Zero).AddCallback(_ => child.Interrupt());

        Steps Child()
        {
            yield return operators.Timeout(Second);
            if (waitsAgain) yield return operators.Timeout(Second);
        }
    }
}
