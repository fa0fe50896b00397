using FlowSim.HotStuff;

namespace FlowSim.Scenarios.Evidence.Conformance;

/// <summary>Replays trajectories of the block-time controller, one per file, in open or closed loop.</summary>
/// <remarks>In a closed loop, each block's time follows from the controller's previous output, by the recorded rule;
/// the recorded times are then outputs to compare, not inputs.</remarks>
internal sealed class CruiseTrajectories(string name) : IRecordings
{
    private static readonly BlockId UnknownBlock = new(ulong.MaxValue);

    public string Name => name;

    public void Replay(JsonElement file, Comparison comparison) =>
        comparison.Case(file.Text("name"), () => ReplaySteps(file, comparison));

    private static void ReplaySteps(JsonElement file, Comparison comparison)
    {
        var control = new CruiseControl(file.Get("config").CruiseControlConfig(), file.View("initialView"),
            file.Get("initialEpoch").Epoch(), file.Get("initialNextEpoch").EpochOrNull());
        ClosedLoop? loop = file.TryGetProperty("closedLoop", out JsonElement rule)
            ? new ClosedLoop(rule, file.View("initialView"))
            : null;
        comparison.ExpectEqual("initialTimingKind", file.Text("initialTimingKind"), TimingName(control.Timing));

        int number = 0;
        foreach (JsonElement step in file.Get("steps").EnumerateArray())
        {
            comparison.SetStep(++number);
            bool failed = Fails(() => Apply(step, control, loop, new BlockId((ulong)number), comparison));
            comparison.ExpectEqual("error", step.TryGetProperty("error", out _), failed);
            if (step.TryGetProperty("epochState", out JsonElement state))
                CompareEpochs(state, control, comparison);
        }
    }

    private static bool Fails(Action action)
    {
        try
        {
            action();
            return false;
        }
        catch (InvariantViolation)
        {
            return true;
        }
    }

    private static void Apply(
        JsonElement step, CruiseControl control, ClosedLoop? loop, BlockId block, Comparison comparison)
    {
        switch (step.Text("op"))
        {
            case "process" or "measure":
                Observe(step, control, loop, block, comparison);
                break;
            case "epochCommitted":
                control.EpochCommitted(step.Get("epoch").Epoch());
                break;
            case "epochExtended":
                control.EpochExtended(step.Get("epoch").Epoch());
                break;
            case "setEnabled":
                SetConfig(control, LiveSetting.CruiseEnabled, step.Flag("enabled") ? 1 : 0);
                break;
            case "setTiming":
                SetConfig(control, LiveSetting.MinViewDuration, step.Signed("minViewDuration_ns"));
                SetConfig(control, LiveSetting.MaxViewDuration, step.Signed("maxViewDuration_ns"));
                SetConfig(control, LiveSetting.FallbackProposalDuration, step.Signed("fallbackProposalDelay_ns"));
                break;
            case var other:
                throw new RecordingException($"unknown op {other}");
        }
    }

    private static void SetConfig(CruiseControl control, LiveSetting setting, long value) =>
        control.Set(new LiveValue(setting, value));

    private static void Observe(
        JsonElement step, CruiseControl control, ClosedLoop? loop, BlockId block, Comparison comparison)
    {
        View view = loop?.View ?? step.View("view");
        SimTime at = loop?.Time ?? step.Time("t_ns");
        SimTime entered = loop?.Time ?? step.Time("tve_ns");
        comparison.ExpectEqual("view", step.Unsigned("view"), view.Value);
        comparison.ExpectEqual("t_ns", step.Signed("t_ns"), at.Nanoseconds);
        comparison.ExpectEqual("tve_ns", step.Signed("tve_ns"), entered.Nanoseconds);

        ControllerObservation? observation = control.Observe(view, block, at);
        JsonElement expected = step.Get("out");
        comparison.ExpectEqual("measured", expected.Flag("measured"), observation is not null);
        comparison.ExpectEqual("timingKind", expected.Text("timingKind"), TimingName(control.Timing));
        comparison.ExpectEqual("observationView", expected.Unsigned("observationView"),
            control.LastObservedView.Value);
        if (observation is { } measured && expected.Flag("measured"))
            CompareTerms(expected, measured, control.CurrentEpoch, comparison);

        SimTime targetForChild = control.TargetPublicationTime(view.Next, entered, block);
        SimTime targetForOtherParent = control.TargetPublicationTime(view.Next, entered, UnknownBlock);
        comparison.ExpectEqual("tpt_match_ns", expected.Signed("tpt_match_ns"), targetForChild.Nanoseconds);
        comparison.ExpectEqual("tpt_other_ns", expected.Signed("tpt_other_ns"), targetForOtherParent.Nanoseconds);
        loop?.Advance(targetForChild);
    }

    private static void CompareTerms(
        JsonElement expected, in ControllerObservation actual, EpochTiming epoch, Comparison comparison)
    {
        comparison.ExpectEqual("viewDurationsRemaining",
            expected.Unsigned("viewDurationsRemaining"), epoch.ViewsRemaining(actual.View));
        comparison.ExpectEqual("durationRemaining_ns",
            expected.Signed("durationRemaining_ns"), epoch.DurationRemaining(actual.At).Nanoseconds);
        comparison.ExpectEqual("tau_s", expected.Real("tau_s"), epoch.TargetViewTimeSeconds);
        comparison.ExpectEqual("e_inst", expected.Real("e_inst"), actual.ErrorSeconds);
        comparison.ExpectEqual("e_prop", expected.Real("e_prop"), actual.ProportionalSeconds);
        comparison.ExpectEqual("e_itg", expected.Real("e_itg"), actual.IntegralSeconds);
        comparison.ExpectEqual("e_drv", expected.Real("e_drv"), actual.DerivativeSeconds);
        comparison.ExpectEqual("u_s", expected.Real("u_s"), actual.OutputSeconds);
        comparison.ExpectEqual("u_ns", expected.Signed("u_ns"), GoMath.ToInt64(actual.OutputSeconds * 1e9));
        comparison.ExpectEqual("unconstrained_ns", expected.Signed("unconstrained_ns"),
            actual.Unconstrained.Nanoseconds);
        comparison.ExpectEqual("constrained_ns", expected.Signed("constrained_ns"), actual.Target.Nanoseconds);
    }

    private static void CompareEpochs(JsonElement state, CruiseControl control, Comparison comparison)
    {
        Compare("current", state.Get("current").EpochOrNull(), control.CurrentEpoch, comparison);
        Compare("next", state.Get("next").EpochOrNull(), control.NextEpoch, comparison);
        comparison.ExpectEqual("tau_s", state.Real("tau_s"), control.CurrentEpoch.TargetViewTimeSeconds);
    }

    private static void Compare(string field, EpochTiming? expected, EpochTiming? actual,
        Comparison comparison)
    {
        comparison.ExpectEqual(field + ".firstView", expected?.FirstView.Value, actual?.FirstView.Value);
        comparison.ExpectEqual(field + ".finalView", expected?.FinalView.Value, actual?.FinalView.Value);
        comparison.ExpectEqual(field + ".targetDuration_s", expected?.TargetDurationSeconds,
            actual?.TargetDurationSeconds);
        comparison.ExpectEqual(field + ".targetEndTime_unix_s", expected?.TargetEndTimeSeconds,
            actual?.TargetEndTimeSeconds);
    }

    private static string TimingName(ProposalTiming timing) => timing switch
    {
        ProposalTiming.PublishImmediately => "publishImmediately",
        ProposalTiming.HappyPath => "happyPathBlockTime",
        _ => "fallbackTiming",
    };
}

/// <summary>A controller's recorded environment: turns its target for one block into the next block's time.</summary>
internal sealed class ClosedLoop(JsonElement rule, View initialView)
{
    private int index;

    /// <summary>When the current block is observed; its view is entered at the same time.</summary>
    public SimTime Time { get; private set; } = rule.Time("t0_ns");

    public View View { get; private set; } = initialView.Next;

    /// <summary>Advances to the next block.</summary>
    /// <param name="target">The next block's target publication time; used only if it extends the current
    /// block.</param>
    public void Advance(SimTime target)
    {
        SimTime wanted = rule.Get("parentMatches")[index].GetBoolean() ? target : Time;
        SimTime ready = Time + Duration("build_ns");
        Time = SimTime.Max(wanted, ready) + Duration("delay_ns");
        View = new View(View.Value + rule.Get("viewIncrement")[index].GetUInt64());
        index++;
    }

    private SimDuration Duration(string field) => new(rule.Get(field)[index].GetInt64());
}

/// <summary>Replays the controller's EWMA and leaky integrator, sample by sample.</summary>
internal sealed class CruiseFilters : IRecordings
{
    public string Name => "cruisectl-filters";

    public void Replay(JsonElement file, Comparison comparison) =>
        comparison.EachCase(file, testCase =>
        {
            double param = testCase.Real("param");
            double initial = testCase.Real("initialValue");
            switch (testCase.Text("filter"))
            {
                case "ewma":
                    Ewma? average = CreateIfValid(testCase, () => new Ewma(param, initial), comparison);
                    if (average is not null)
                        ReplaySamples(testCase, average.Add, average.AddRepeated, () => average.Value, comparison);
                    break;
                case "leakyIntegrator":
                    LeakyIntegrator? sum =
                        CreateIfValid(testCase, () => new LeakyIntegrator(param, initial), comparison);
                    if (sum is not null) ReplaySamples(testCase, sum.Add, sum.AddRepeated, () => sum.Value, comparison);
                    break;
                case var other:
                    throw new RecordingException($"unknown filter {other}");
            }
        });

    private static T? CreateIfValid<T>(JsonElement testCase, Func<T> build, Comparison comparison)
        where T : class
    {
        T? built = null;
        try
        {
            built = build();
        }
        catch (ArgumentException)
        {
            // The rejection is compared with flow-go's below.
        }

        comparison.ExpectEqual("constructorError", testCase.Flag("constructorError"), built is null);
        return testCase.Flag("constructorError") ? null : built;
    }

    private static void ReplaySamples(
        JsonElement testCase, Action<double> add, Action<double, ulong> addRepeated, Func<double> value,
        Comparison comparison)
    {
        int number = 0;
        foreach (JsonElement operation in testCase.Get("ops").EnumerateArray())
        {
            comparison.SetStep(++number);
            switch (operation.Text("op"))
            {
                case "add":
                    add(operation.Real("v"));
                    break;
                case "addRepeated":
                    addRepeated(operation.Real("v"), operation.Unsigned("k"));
                    break;
                case var other:
                    throw new RecordingException($"unknown op {other}");
            }

            comparison.ExpectEqual("value", operation.Real("value"), value());
        }
    }
}
