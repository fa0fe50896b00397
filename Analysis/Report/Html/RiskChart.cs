using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Charts the risk that a node diverges after a start that exposes it to the wrong rules, against how far it
/// is behind the activation, on a logarithmic axis.</summary>
/// <param name="Ticks">The first and the last are the ends of the axis.</param>
internal sealed record RiskChart(
    string Title, string Axis, IReadOnlyList<RiskTick> Ticks, IReadOnlyList<RiskLine> Lines) : Chart
{
    /// <summary>The chart of a result; null without an exposed start.</summary>
    public static RiskChart? Of(ScenarioResult result)
    {
        if (result.Divergence is not { } rates || RiskCurve.Compute(rates) is not [_, ..] curves) return null;
        (double from, double until) = RiskCurve.AxisRange(curves);
        return new RiskChart($"{RiskText.Title} (95% CI)", RiskText.Axis,
            [.. RiskText.Ticks(from, until).Select(time => new RiskTick(time, ExposureValues.Time(time).Text))],
            [.. curves.Select(LineOf)]);

        RiskLine LineOf(RiskCurve curve, int index) => new(
            new Series(ExposureValues.NameOf(curve, curves), Colour: -3 - index),
            [.. curve.Points(from, until).Select(at => (double[])[Round(at.SecondsBehind), Round(100 * at.Risk)])],
            [.. curve.Bins.Select(bin => MarkOf(curve, bin))],
            Diverged: SecondsBehindOf(curve, hasDiverged: true), Others: SecondsBehindOf(curve, hasDiverged: false));
    }

    private static RiskMark MarkOf(RiskCurve curve, RiskBin bin) => new(bin.SecondsBehind,
        new Mark(0, 100 * bin.Diverged.Rate!.Value, RiskText.DescribeMark(curve, bin))
        {
            Low = 100 * bin.Diverged.ForDisplay!.Low,
            High = 100 * bin.Diverged.ForDisplay.High,
            IsCensored = bin.Censored > 0,
        });

    private static double[] SecondsBehindOf(RiskCurve curve, bool hasDiverged) =>
    [
        .. curve.Starts.Where(start => start.HasDiverged == hasDiverged)
            .Select(start => Round(start.SecondsBehind)).Distinct(),
    ];

    private static double Round(double value) => Math.Round(value, 2);
}

/// <summary>A labelled time on the axis of a <see cref="RiskChart"/>.</summary>
internal sealed record RiskTick(double Seconds, string Label);

/// <summary>The formula and the simulated starts for one share of changed chunks.</summary>
/// <param name="Formula">Pairs of seconds behind and risk in percent.</param>
/// <param name="Diverged">The seconds behind of the single starts that diverged.</param>
/// <param name="Others">The seconds behind of the other exposed starts.</param>
internal sealed record RiskLine(Series Series, IReadOnlyList<double[]> Formula, IReadOnlyList<RiskMark> Marks,
    IReadOnlyList<double> Diverged, IReadOnlyList<double> Others);

/// <summary>The simulated risk of a <see cref="RiskBin"/>.</summary>
internal sealed record RiskMark(double Seconds, Mark Risk);
