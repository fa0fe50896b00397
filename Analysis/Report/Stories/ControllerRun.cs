using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Faults;
using FlowSim.Specs;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>One run for the charts of cruise control, with its faults and its halt converted from times to
/// views.</summary>
internal sealed class ControllerRun(Measurement run, RunSpec? spec)
{
    public Measurement Run => run;

    public ulong FirstView => Rows[0].View;

    public ulong LastView => Rows[^1].View;

    /// <summary>Where the run stopped making progress; null if it stayed live.</summary>
    public HaltMark? Halt => FindStop(run) is var (seconds, what)
        ? new HaltMark(ViewAt(seconds), Invariant($"{what} after {seconds:0} s"))
        : null;

    /// <summary>The second from which the recovery time counts; null unless there is exactly one.</summary>
    public double? RecoveryStart => spec is not null && RecoveryTimes.HasSingleStart(run.Periods?.Disturbances ?? [])
        ? Recovery.StartOf(spec)?.TotalSeconds
        : null;

    /// <summary>The view that completes the recovery, or the last one; null with nothing to recover from.</summary>
    public ViewRow? SettledView
    {
        get
        {
            // The recovery is complete once the schedule has held for some views.
            if (RecoveryStart + run[Recovery.Time.Name] is not { } recoveredAtSeconds) return null;
            ulong view = ViewAt(recoveredAtSeconds) + Recovery.HoldViews;
            return Rows.LastOrDefault(row => row.View <= view && double.IsFinite(row.EnteredSeconds));
        }
    }

    /// <summary>The scenario's faults, and the times in which outages or an upgrade kept nodes offline.</summary>
    public IReadOnlyList<FaultSpan> Faults => field ??= [.. InjectedFaults().Distinct().Concat(Outages())];

    /// <summary>The controller's gains as text, such as <c>KP 2, KI 0.6, KD 3</c>.</summary>
    public string Gains => run.Views.Settings.Select(DescribeGains).Distinct().ToArray() switch
    {
        [] => "",
        [var only] => only,
        _ => "gains change during the run",
    };

    private IReadOnlyList<ViewRow> Rows => run.Views.Rows;

    /// <summary>When a run forked, halted or stopped sealing; null if it did none of these.</summary>
    public static (double Seconds, string What)? FindStop(Measurement run)
    {
        if (run.ForkedSince is { } fork) return (fork.TotalSeconds, "forked");
        if (RunStalls.HaltOf(run) is not { IsOpen: true, Simulated.From: { } since } halt) return null;
        return (since.TotalSeconds, RunHalt.KindOf(halt) switch
        {
            HaltKind.Finalization => "halted",
            HaltKind.Sealing => "sealing stalled",
            _ => "stalled",
        });
    }

    private static string DescribeGains(ControllerSetting setting) => setting switch
    {
        { IsEnabled: false } => "cruise control disabled",
        { IsOwnRule: true } => "own controller, no PID terms",
        _ => Invariant($"KP {setting.Kp}, KI {setting.Ki}, KD {setting.Kd}"),
    };

    private IEnumerable<FaultSpan> InjectedFaults()
    {
        if (spec is null) return [];
        // Unless the chain halted, omit faults that begin after the run's last view entry.
        double end = run.Halted is not null ? double.PositiveInfinity
            : Rows.LastOrDefault(row => double.IsFinite(row.EnteredSeconds)).EnteredSeconds;
        Window always = new(SimTime.Zero, SimTime.Never);
        (Window During, string Text)[] faults =
        [
            .. spec.NodeFaults.Where(fault => fault.Nodes.Members.Length > 0)
                .Select(fault => (fault.During, $"{fault.Effect.Wording.Label} of {Nodes(fault.Nodes)}")),
            .. spec.LinkFaults.Select(fault => (fault.During, fault.Label)),
            .. spec.Liars.Select(behaviour => (always, $"Byzantine: {Nodes(behaviour.Nodes)}")),
        ];
        return faults.Where(fault => fault.During.From.TotalSeconds <= end)
            .Select(fault => SpanOf(fault.During, fault.Text));

        FaultSpan SpanOf(Window during, string text)
        {
            (double start, double stop) = (during.From.TotalSeconds, during.Until.TotalSeconds);
            if (during.Until != SimTime.Never)
                return new(ViewAt(start), ViewAt(stop), Invariant($"{text}, {start:0.#} to {stop:0.#} s"));
            string since = during == always ? "" : Invariant($" from {start:0.#} s");
            return new(ViewAt(start), LastView + int.MaxValue, text + since);
        }

        static string Nodes(NodeSet nodes) => Strings.Count(nodes.Members.Length, "node");
    }

    /// <summary>A span for each stretch of views with the same number of offline nodes.</summary>
    private IEnumerable<FaultSpan> Outages()
    {
        if (spec is { Outages: null, Upgrade: null }) yield break;
        FaultSpan? span = null;
        int offlineCount = 0;
        foreach (ViewRow row in Rows)
        {
            if (row.Offline is { } offline && offline != offlineCount)
            {
                if (span is not null) yield return span;
                offlineCount = offline;
                span = offline == 0 ? null : new FaultSpan(row.View, row.View, Invariant($"{offline} offline"));
            }

            if (span is not null) span = span with { Until = row.View };
        }

        if (span is not null) yield return span;
    }

    private ulong ViewAt(double seconds) => Rows.LastOrDefault(row => row.EnteredSeconds <= seconds, Rows[0]).View;
}
