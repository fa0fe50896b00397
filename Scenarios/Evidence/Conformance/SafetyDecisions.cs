using FlowSim.HotStuff;

namespace FlowSim.Scenarios.Evidence.Conformance;

/// <summary>Replays the safety rules: what a replica may sign, given its safety data and the committee.</summary>
internal sealed class SafetyDecisions(SafetyConstants constants) : IRecordings
{
    private static readonly BlockId SomeBlock = new(1);

    public string Name => "safety-rules";

    public void Replay(JsonElement file, Comparison comparison) =>
        comparison.EachCase(file, testCase => ReplayCase(testCase, comparison));

    private void ReplayCase(JsonElement testCase, Comparison comparison)
    {
        var names = new RecordedNodes(testCase.Text("self"));
        var rules = new SafetyRules(ReadSafetyData(testCase.Get("initialState"), names.Self), constants);
        int number = 0;
        foreach (JsonElement op in testCase.Get("ops").EnumerateArray())
        {
            comparison.SetStep(++number);
            SafetyData before = rules.Data;
            (string result, Message.Timeout? timeout) = Apply(op, rules, names);
            comparison.ExpectEqual("result", op.Text("result"), result);
            if (op.TryGetProperty("timeoutObject", out JsonElement expected))
                CompareTimeout("timeoutObject", expected, timeout, comparison);
            comparison.ExpectEqual("safetyDataWrites",
                op.Unsigned("safetyDataWrites"), ReferenceEquals(before, rules.Data) ? 0UL : 1UL);
            CompareData(op.Get("stateAfter"), rules.Data, comparison);
        }
    }

    private static (string Result, Message.Timeout? Timeout) Apply(
        JsonElement op, SafetyRules rules, RecordedNodes names)
    {
        try
        {
            SafetyContext context = names.ReadContext(op);
            switch (op.Text("op"))
            {
                case "produceVote":
                    return (FormatVote(rules.ProduceVote(ReadProposal(op, names), op.View("curView"), context)), null);
                case "signOwnProposal":
                    return (FormatVote(rules.SignOwnProposal(ReadProposal(op, names), context)), null);
                case "produceTimeout":
                    TimeoutDecision decision = rules.ProduceTimeout(
                        op.View("curView"), QcFor(op.UnsignedOrNull("qcView")), ReadTc(op.Get("lastViewTc")),
                        context);
                    return (decision.Timeout is null ? "noTimeout" : "timeout", decision.Timeout);
                case var other:
                    throw new RecordingException($"unknown op {other}");
            }
        }
        catch (SafetyException)
        {
            return ("exception", null);
        }
    }

    private static string FormatVote(VoteDecision decision) => decision.Granted ? "vote" : "noVote";

    private static Message.Proposal ReadProposal(JsonElement op, RecordedNodes names)
    {
        // The simulator's types disallow a proposal without a QC, but the safety rules must handle one, so the QC may
        // be null here.
        QuorumCertificate? qc = QcFor(op.UnsignedOrNull("qcView"));
        var block = new Block(SomeBlock, op.View("blockView"), Height: default, qc!,
            names.GetOrAdd(op.Text("proposer")));
        return new Message.Proposal(block, ReadTc(op.Get("lastViewTc")));
    }

    private static QuorumCertificate? QcFor(ulong? view) =>
        view is { } number ? QuorumCertificate.Trusted(new View(number), new BlockId(number)) : null;

    private static TimeoutCertificate? ReadTc(JsonElement json) => json.IsNull()
        ? null
        : TimeoutCertificate.Trusted(json.View("view"), QcFor(json.Unsigned("newestQcView"))!);

    private static SafetyData ReadSafetyData(JsonElement state, NodeId self)
    {
        JsonElement last = state.Get("lastTimeout");
        Message.Timeout? timeout = last.IsNull()
            ? null
            : new Message.Timeout(last.View("view"), QcFor(last.Unsigned("newestQcView"))!,
                ReadTc(last.Get("lastViewTc")), self, last.Unsigned("timeoutTick"));
        return new SafetyData(state.View("lockedOneChainView"), state.View("highestAcknowledgedView"),
            timeout);
    }

    private static void CompareData(JsonElement expected, SafetyData actual, Comparison comparison)
    {
        comparison.ExpectEqual("lockedOneChainView",
            expected.Unsigned("lockedOneChainView"), actual.LockedOneChainView.Value);
        comparison.ExpectEqual("highestAcknowledgedView",
            expected.Unsigned("highestAcknowledgedView"), actual.HighestAcknowledgedView.Value);
        CompareTimeout("lastTimeout", expected.Get("lastTimeout"), actual.LastTimeout, comparison);
    }

    private static void CompareTimeout(
        string field, JsonElement expected, Message.Timeout? actual, Comparison comparison)
    {
        comparison.ExpectEqual(field, !expected.IsNull(), actual is not null);
        if (expected.IsNull() || actual is null) return;
        JsonElement tc = expected.Get("lastViewTc");
        comparison.ExpectEqual(field + ".view", expected.Unsigned("view"), actual.View.Value);
        comparison.ExpectEqual(field + ".newestQcView", expected.Unsigned("newestQcView"),
            actual.NewestQc.View.Value);
        comparison.ExpectEqual(field + ".timeoutTick", expected.Unsigned("timeoutTick"), actual.Tick);
        comparison.ExpectEqual(field + ".lastViewTc.view",
            tc.IsNull() ? null : tc.Unsigned("view"), actual.LastViewTc?.View.Value);
        comparison.ExpectEqual(field + ".lastViewTc.newestQcView",
            tc.IsNull() ? null : tc.Unsigned("newestQcView"), actual.LastViewTc?.NewestQc.View.Value);
    }
}

/// <summary>The replicas of a recorded safety case, numbered in order of appearance.</summary>
internal sealed class RecordedNodes(string self)
{
    private readonly List<string> names = [self];

    public NodeId Self => default;

    public NodeId GetOrAdd(string name)
    {
        int index = names.IndexOf(name);
        if (index >= 0) return new NodeId(index);
        names.Add(name);
        return new NodeId(names.Count - 1);
    }

    /// <summary>The committee's state during a step; an empty leader name means an unknown epoch.</summary>
    public SafetyContext ReadContext(JsonElement op)
    {
        string leader = op.Text("leaderForView");
        return new SafetyContext(
            Self,
            leader.Length == 0 ? null : GetOrAdd(leader),
            ProposerEjected: op.Flag("proposerEjectedAtBlock"),
            SelfAuthorizedAtBlock: !op.Flag("selfNotAuthorizedAtBlock"),
            SelfAuthorizedInEpoch: !op.Flag("selfNotAuthorizedInEpoch"));
    }
}

/// <summary>Replays certificates on the pacemaker, comparing view changes and liveness data writes.</summary>
internal sealed class ViewChanges : IRecordings
{
    public string Name => "pacemaker-view";

    public void Replay(JsonElement file, Comparison comparison) =>
        comparison.EachCase(file, testCase => ReplayCase(testCase, comparison));

    private static void ReplayCase(JsonElement testCase, Comparison comparison)
    {
        QuorumCertificate newest = QcFor(testCase.Unsigned("startNewestQc"));
        TimeoutCertificate? tc = testCase.UnsignedOrNull("startLastViewTc") is { } view
            ? TimeoutCertificate.Trusted(new View(view), newest)
            : null;
        var pacemaker = new Pacemaker(
            testCase.Get("config").PacemakerConfig(), new LivenessData(testCase.View("startView"), newest, tc));

        int number = 0;
        foreach (JsonElement step in testCase.Get("steps").EnumerateArray())
        {
            comparison.SetStep(++number);
            LivenessData before = pacemaker.Liveness;
            ViewChange? change = ProcessCertificate(step, pacemaker);
            CompareChange(step, change, comparison);
            comparison.ExpectEqual("curView", step.Unsigned("curView"), pacemaker.CurrentView.Value);
            comparison.ExpectEqual("newestQc", step.Unsigned("newestQc"), pacemaker.NewestQc.View.Value);
            comparison.ExpectEqual("lastViewTc", step.UnsignedOrNull("lastViewTc"),
                pacemaker.LastViewTc?.View.Value);
            comparison.ExpectEqual("r", step.Unsigned("r"), pacemaker.Timeouts.Failures);
            comparison.ExpectEqual("livenessWrites",
                step.Unsigned("livenessWrites"), ReferenceEquals(before, pacemaker.Liveness) ? 0UL : 1UL);
        }
    }

    private static ViewChange? ProcessCertificate(JsonElement step, Pacemaker pacemaker) => step.Text("kind") switch
    {
        "QC" => pacemaker.ProcessQc(QcFor(step.Unsigned("view"))),
        "TC" => pacemaker.ProcessTc(TimeoutCertificate.Trusted(step.View("view"), QcFor(NewestQcView(step)))),
        "nilTC" => pacemaker.ProcessTc(null),
        var other => throw new RecordingException($"unknown kind {other}"),
    };

    /// <summary>The newest QC's view, which the recording omits if it is zero.</summary>
    private static ulong NewestQcView(JsonElement step) =>
        step.TryGetProperty("newestQcView", out JsonElement view) ? view.GetUInt64() : 0;

    private static void CompareChange(JsonElement step, ViewChange? change, Comparison comparison)
    {
        comparison.ExpectEqual("newViewEvent", step.UnsignedOrNull("newViewEvent"), change?.To.Value);
        comparison.ExpectEqual("newViewTimeout_ns",
            step.UnsignedOrNull("newViewTimeout_ns"), (ulong?)change?.Timeout.Nanoseconds);
        comparison.ExpectEqual("events", step.JoinedStrings("events"), FormatEvents(change));
    }

    private static string FormatEvents(ViewChange? change) => change is not { } viewChange
        ? ""
        : string.Create(CultureInfo.InvariantCulture,
            $"{(viewChange.ByTc ? "tc" : "qc")}TriggeredViewChange:{viewChange.From}->{viewChange.To} "
            + $"viewChange:{viewChange.From}->{viewChange.To} startingTimeout:{viewChange.To}");

    private static QuorumCertificate QcFor(ulong view) =>
        QuorumCertificate.Trusted(new View(view), new BlockId(view));
}

/// <summary>Replays failed and successful rounds, comparing the pacemaker's timeout with flow-go's.</summary>
internal sealed class TimeoutSequences : IRecordings
{
    public string Name => "pacemaker-timeout";

    public void Replay(JsonElement file, Comparison comparison) =>
        comparison.EachCase(file, testCase => ReplayCase(testCase, comparison));

    private static void ReplayCase(JsonElement testCase, Comparison comparison)
    {
        TimeoutController? controller = CreateIfValid(testCase.Get("config").PacemakerConfig());
        comparison.ExpectEqual("configError", testCase.Flag("configError"), controller is null);
        if (controller is null || testCase.Flag("configError")) return;

        comparison.ExpectEqual("maxExponent", testCase.Real("maxExponent"), controller.MaxExponent);
        Compare(testCase.Get("initial"), controller, comparison);
        int number = 0;
        foreach (JsonElement step in testCase.Get("steps").EnumerateArray())
        {
            comparison.SetStep(++number);
            Apply(step.Text("op"), controller);
            Compare(step, controller, comparison);
        }
    }

    private static void Apply(string op, TimeoutController controller)
    {
        switch (op)
        {
            case "timeout":
                controller.OnTimeout();
                break;
            case "progress":
                controller.OnProgress();
                break;
            default:
                throw new RecordingException($"unknown op {op}");
        }
    }

    private static TimeoutController? CreateIfValid(PacemakerConfig config)
    {
        try
        {
            return new TimeoutController(config);
        }
        catch (ArgumentException)
        {
            return null;
        }
    }

    private static void Compare(JsonElement expected, TimeoutController actual, Comparison comparison)
    {
        comparison.ExpectEqual("r", expected.Unsigned("r"), actual.Failures);
        comparison.ExpectEqual("replicaTimeout_ms", expected.Real("replicaTimeout_ms"), actual.TimeoutMilliseconds);
        comparison.ExpectEqual("startTimeoutDuration_ns",
            expected.Signed("startTimeoutDuration_ns"), actual.Timeout.Nanoseconds);
        comparison.ExpectEqual("rebroadcastInterval_ns",
            expected.Signed("rebroadcastInterval_ns"), actual.RebroadcastInterval.Nanoseconds);
    }
}
