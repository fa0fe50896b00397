using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Briefing;

/// <summary>How often an HCU halts sealing if operators follow the plan. Shares of chunks are in millionths.</summary>
/// <param name="Asked">The share of chunks that the user's release changes.</param>
/// <param name="Simulated">The share at which procedures were compared.</param>
/// <param name="Compared">The plan's halt rate in that comparison, on a reduced network.</param>
/// <param name="Whole">The plan's halt rate on the whole node list, at the user's share.</param>
internal sealed record HaltRisk(long Asked, long Simulated, Frequency Compared, Frequency Whole)
{
    /// <summary>
    /// The best procedure's mean outage on the reduced network, in seconds; null if it had no outage.
    /// </summary>
    public Bounded? Outage { get; init; }

    /// <summary>The risk from the runs on the whole node list alone, if no procedures were compared.</summary>
    public static HaltRisk OfWhole(long asked, Frequency whole) => new(asked, Simulated: 0, whole, whole);

    /// <summary>The answer to "Will the network halt?".</summary>
    public string Text
    {
        get
        {
            if (Asked == 0 && Whole.Events == 0)
                return "Not from the upgrade itself, if the release changes no chunk and has no bug.";
            return $"It can. If the release changes {ProcedureComparison.Percent(Asked)} of chunks and all operators "
                + $"follow the plan, sealing halts in {Risk()}." + (Outage is { } outage
                ? $" The outage then lasts {Words.Pause(outage.Value, outage.Bound)}, with an assumed diagnosis of "
                    + $"{Words.Time(ProcedureStudy.Diagnosis)}. Mainnet's one outage in an HCU lasted 4 h."
                : "") + " A bug or a mistake adds to this risk.";
        }
    }

    /// <summary>
    /// Scales a halt probability to another share of changed chunks. Assumes that chunks are affected independently and
    /// all runs expose equally many. If not, the result is too low at smaller shares and too high at larger ones.
    /// </summary>
    /// <param name="probability">The probability at the simulated share.</param>
    /// <param name="simulated">The simulated share, below 100%.</param>
    /// <param name="asked">The share to scale to.</param>
    public static double Scaled(double probability, long simulated, long asked) => asked == 0 ? 0
        : 1 - Math.Pow(1 - probability, Math.Log(1 - asked / (double)StudyFormat.Everything)
            / Math.Log(1 - simulated / (double)StudyFormat.Everything));

    /// <summary>
    /// Describes the halt rate, normally from the runs on the reduced network. The runs on the whole node list are used
    /// if they halt significantly more often, since the reduced network then misses a cause. They are also used if the
    /// user's share of changed chunks exceeds the simulated share, since scaling up would turn any risk into certainty.
    /// </summary>
    private string Risk()
    {
        // If all runs halted, the upper confidence limit scales to 100% at any share, so use the lower limit.
        double limit = Compared.Events == Compared.Total ? Compared.Rate!.Low : Compared.Rate!.High;
        if (Simulated == 0 || Asked > Simulated || Whole.Rate!.Low > Scaled(limit, Simulated, Asked))
            return Rate(Whole, share => share, $"{Runs(Whole)} with all nodes");
        return Asked == Simulated ? Rate(Compared, share => share, $"{Runs(Compared)} that compare procedures")
            : Rate(Compared, share => Scaled(share, Simulated, Asked), $"scaled from {Runs(Compared)} at "
                + $"{ProcedureComparison.Percent(Simulated)}, so probably too low");
    }

    private static string Rate(Frequency halts, Func<double, double> scale, string source)
    {
        (string low, string high) = (Share(scale(halts.Rate!.Low)), Share(scale(halts.Rate.High)));
        return halts.Events == 0 ? $"at most {high} of upgrades (95 % bound; {source})"
            : halts.Events == halts.Total ? $"at least {low} of upgrades (95 % bound; {source})"
            : $"about {Share(scale(halts.Rate.Value))} of upgrades (95 % CI: {low} to {high}; {source})";
    }

    /// <summary>Formats a halt count: <c>3 of 30 runs</c>.</summary>
    public static string Runs(Frequency halts) => Invariant($"{halts.Events} of {Words.Count(halts.Total, "run")}");

    /// <summary>
    /// Formats a percentage, with two significant digits below 10 % so that a small risk does not read as none.
    /// </summary>
    private static string Share(double share) => share is > 0 and < 0.0995
        ? $"{(100 * share).ToString(Invariant($"F{-(int)Math.Floor(Math.Log10(100 * share)) + 1}"),
            CultureInfo.InvariantCulture)} %"
        : Invariant($"{100 * share:0} %");
}
