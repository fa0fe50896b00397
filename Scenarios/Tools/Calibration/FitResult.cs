using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Calibration;

/// <summary>What <c>flowsim fit</c> found when it compared a real network's data with a profile. The terminal, the HTML
/// report and the fitted profile's comments render it.</summary>
/// <param name="Data">The input, with what was used and ignored.</param>
/// <param name="Known">What the data show without simulation.</param>
internal sealed record FitResult(MeasuredData Data, KnownNetwork Known)
{
    /// <summary>What the data say about each assumption; null if they test none.</summary>
    public Fit? Fit { get; init; }

    /// <summary>The flags and gains that were not given, each with its value in the fitted profile.</summary>
    public IReadOnlyList<(UnknownParameter Parameter, double Value)> Unknown { get; init; } = [];

    /// <summary>Whether the fitted profile reproduces the data; null if no profile was written.</summary>
    public ProfileCheck? Check { get; init; }
}

/// <summary>The comparison of the fitted profile's simulated runs with the measured data.</summary>
/// <param name="Distance">The squared Mahalanobis distance between their statistics; null if nothing was compared.
/// </param>
/// <param name="Statistics">How many statistics were compared.</param>
/// <param name="ViewSeconds">The measured view time.</param>
/// <param name="SimulatedSeconds">The mean block interval of the runs; null if none were needed.</param>
internal sealed record ProfileCheck(double? Distance, int Statistics, double ViewSeconds, double? SimulatedSeconds)
{
    /// <summary>
    /// Whether outages affected all measured block intervals. A profile has no outages, so it cannot match them.
    /// </summary>
    public bool IsDisturbed { get; init; }

    /// <summary>Whether the simulated block interval differs from the measured view time by more than 1 %.</summary>
    public bool MissesRate => Math.Abs((SimulatedSeconds ?? ViewSeconds) / ViewSeconds - 1) > 0.01;

    /// <summary>
    /// Whether the squared Mahalanobis distance exceeds the 99.9th percentile of chi-square (Wilson-Hilferty).
    /// </summary>
    public bool MissesStatistics => Statistics > 0
        && Distance > Statistics * Math.Pow(1 - 2.0 / 9 / Statistics + 3.09 * Math.Sqrt(2.0 / 9 / Statistics), 3);

    public bool IsReproduced => !IsDisturbed && !MissesRate && !MissesStatistics;
}

/// <summary>What data show about a network without any simulation.</summary>
/// <param name="ViewSeconds">Mean time of a view.</param>
/// <param name="ViewTimeSource">The source of the view time.</param>
/// <param name="Leaders">Consensus nodes.</param>
/// <param name="LeadersSource">The source of the node count.</param>
internal sealed record KnownNetwork(double ViewSeconds, string ViewTimeSource, int Leaders, string LeadersSource)
{
    /// <summary>
    /// The largest drift from the schedule, in seconds, that the block-time controllers allow at the ends of the
    /// measured period. A larger drift means that the network's target view time is not the profile's.
    /// </summary>
    private const double MaxDriftSeconds = 3;

    /// <summary>The measured view rate; null if the data have none.</summary>
    public ChainSpeed? Speed { get; private init; }

    /// <summary>Whether the measured view time differs from the profile's.</summary>
    public bool DiffersFromProfile { get; private init; }

    /// <summary>
    /// Reads the view time and node count from the data, and uses the profile's values where the data lack them.
    /// </summary>
    /// <exception cref="ScenarioException">No Flow network has the measured view time.</exception>
    public static KnownNetwork Of(MeasuredData data, Profile profile)
    {
        ObservedChain chain = data.Chain;
        double profileViewSeconds = (double)EpochFormat.Section.Read(profile.Model.Find(ModelFormat.Epoch.Key)!)
            .TargetViewTime;
        int profileNodes = NodesFormat.Shape.Read(profile.Model.Find(ModelFormat.Nodes.Key)!).Counts
            .FirstOrDefault(count => count.Role == Role.Consensus).Count;
        SteadyIntervals steady = data.Steady;
        // Prefer the block intervals outside outages, then all headers, then the metrics.
        ChainSpeed? speed = steady.StretchCount > 0
            ? new ChainSpeed(steady.Seconds.Count, KnowsViews: true, steady.Seconds.Sum())
            : chain.Speed ?? data.Dashboard.Speed;
        if (speed is { SecondsPerView: < 0.005 or > 60 })
            throw new ScenarioException(FormattableString
                .Invariant($"these data have {speed.SecondsPerView:0.####} s per ")
                + "view, which no Flow network has; write times as dates, as Unix timestamps or in seconds");
        // Each stretch between outages has its own drift, so the allowance grows with the root of their number.
        bool differsFromProfile = speed is not null && Math.Abs(speed.SecondsPerView - profileViewSeconds) * speed.Views
            > MaxDriftSeconds * Math.Sqrt(Math.Max(1, steady.StretchCount));
        string sampleText = FormattableString.Invariant(
            $"over {speed?.Views:N0} {(speed is { KnowsViews: true } ? "views" : "blocks")}");
        const string notMeasured = "assumed by the profile, not measured";
        string viewTimeSource = speed switch
        {
            null => notMeasured,
            _ when differsFromProfile => $"measured {sampleText}",
            _ => FormattableString.Invariant($"the profile's; measured {speed.SecondsPerView:F3} s {sampleText}"),
        };
        int proposers = chain.Proposers.Count;
        // Leaders are drawn independently, so estimate how many have not proposed yet.
        bool haveAllProposed = proposers > 0 && proposers * Math.Exp(-(double)chain.UsableCount / proposers) < 0.05;
        string counted = FormattableString.Invariant($"proposers in {chain.Blocks.Count:N0} blocks");
        string leadersSource = counted;
        if (!haveAllProposed) leadersSource = proposers > profileNodes ? $"or more; {counted}" : notMeasured;
        return new KnownNetwork(differsFromProfile ? speed!.SecondsPerView : profileViewSeconds, viewTimeSource,
            haveAllProposed ? proposers : Math.Max(proposers, profileNodes), leadersSource)
        {
            Speed = speed,
            DiffersFromProfile = differsFromProfile,
        };
    }
}
