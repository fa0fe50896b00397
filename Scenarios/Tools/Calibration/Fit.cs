namespace FlowSim.Scenarios.Calibration;

/// <summary>Tests each assumption of a profile by comparing a real network's measurements with simulated candidate
/// models. It whitens the statistics, fits a <see cref="Mixture"/> of the models by least squares, and refits with each
/// choice imposed.</summary>
/// <remarks>
/// A choice (one possible value of an assumption) is rejected if every model with it fits much worse than the best
/// model. So nothing is claimed that another assumption, flag or gain could explain equally well. If even the best
/// model fits poorly, distances are divided by its misfit, which makes verdicts inconclusive rather than wrong.
/// </remarks>
internal sealed class Fit
{
    /// <summary>The increase in chi-square that rejects a choice: 3.5 standard deviations. Among about thirty tested
    /// choices, a true one is rarely rejected.</summary>
    private const double RejectionThreshold = 12;

    /// <summary>The chi-square threshold of a 95 % confidence interval.</summary>
    private const double IntervalThreshold = 3.84;

    /// <summary>
    /// The misfit (chi-square per statistic) above which no model resembles the network, and no verdict is given.
    /// </summary>
    private const double MaxMisfit = 3;

    private readonly Mixture mixture;
    private readonly IReadOnlyList<IObservation> observations;
    private readonly Covariance[] covariances;

    /// <summary>The measured statistics minus the base model's statistics, whitened.</summary>
    private readonly double[] measuredShift;
    private readonly FittedMixture bestMixture;

    /// <summary>Fits the models to the measurements.</summary>
    /// <param name="observations">The measurements.</param>
    /// <param name="assumptions">The assumptions to test; all must share one base model.</param>
    public Fit(IReadOnlyList<IObservation> observations, IReadOnlyList<UncertainAssumption> assumptions)
    {
        BaseModel = assumptions[0].Choices[assumptions[0].BaseChoice];
        Candidate[] choices =
            [BaseModel,
                .. assumptions.SelectMany(uncertain => uncertain.Choices.Where((_, i) => i != uncertain.BaseChoice))];
        this.observations = observations;
        covariances = [.. observations.Select(observation => observation.CovarianceOf(choices, BaseModel))];
        double[][] basePredictions = [.. observations.Select(observation => observation.Predict(BaseModel))];
        double[] DifferenceFromBase(Func<IObservation, double[]> statistics) =>
            [.. observations.SelectMany((observation, i) => covariances[i].Whiten(
                [.. statistics(observation).Zip(basePredictions[i], (value, other) => value - other)]))];
        mixture = new Mixture([.. assumptions.Select(uncertain =>
            uncertain.Choices.Select(choice => DifferenceFromBase(observation => observation.Predict(choice)))
                .ToArray())]);
        measuredShift = DifferenceFromBase(observation => observation.Measured);
        bestMixture = mixture.FindBestFit(measuredShift);
        Misfit = bestMixture.Distance / measuredShift.Length;
        AssumptionTest[] all = [.. assumptions.Select(TestAssumption)];
        Findings = [.. all.Where(test => test.Assumption.Parameter is null)];
        Parameters = [.. all.Where(test => test.Assumption.Parameter is not null)];
        Statistics = [.. observations.SelectMany((observation, i) => observation.Names.Select((name, statistic) =>
            (name, observation.Measured[statistic], basePredictions[i][statistic])))];
    }

    /// <summary>The best model's chi-square per statistic, relative to sampling and model error. Up to 1 is a good
    /// fit.</summary>
    public double Misfit { get; }

    /// <summary>Whether no model fits, or the verdicts were withdrawn.</summary>
    public bool MatchesNoModel => Misfit > MaxMisfit || IsWithdrawn;

    public bool IsWithdrawn { get; private set; }

    /// <summary>The test result for each assumption.</summary>
    public IReadOnlyList<AssumptionTest> Findings { get; private set; }

    /// <summary>The test result for each unknown flag and gain. These are nuisance parameters, never
    /// verdicts.</summary>
    public IReadOnlyList<AssumptionTest> Parameters { get; }

    /// <summary>The base model, which the candidates vary.</summary>
    public Candidate BaseModel { get; }

    /// <summary>Each statistic, as measured and in the base model.</summary>
    public IReadOnlyList<(string Name, double Measured, double Simulated)> Statistics { get; }

    /// <summary>
    /// Returns the best of several fitting rounds. A candidate model is rejected only if all rounds that fit equally
    /// well reject it.
    /// </summary>
    public static Fit Of(IReadOnlyList<Fit> rounds)
    {
        double misfitLimit = Math.Max(1, rounds.Min(round => round.Misfit));
        Fit[] bestRounds = [.. rounds.Where(round => round.Misfit <= misfitLimit)];
        Fit best = bestRounds[^1];
        best.Findings = [.. best.Findings.Select((finding, i) => finding with
        {
            EvidenceAgainst = [.. finding.EvidenceAgainst
                .Select((_, choice) => bestRounds.Min(fit => fit.Findings[i].EvidenceAgainst[choice]))],
        })];
        return best;
    }

    /// <summary>
    /// Withdraws all verdicts, leaving the assumptions open. The fit treats the effects of unknown flags and gains as
    /// additive, which is only roughly true. So its verdicts stand only if a simulation of the fitted profile
    /// reproduces the data.
    /// </summary>
    public void Withdraw()
    {
        IsWithdrawn = true;
        Findings = [.. Findings.Select(
            test => test with { EvidenceAgainst = [.. test.EvidenceAgainst.Select(_ => 0.0)], Range = null })];
    }

    /// <summary>Compares one more model with the data.</summary>
    public ProfileCheck Check(Candidate model, double viewSeconds)
    {
        double distance = observations.SelectMany(WhitenedResiduals).Sum(residual => residual * residual);
        double? meanInterval =
            model.Runs.SelectMany(CandidateModels.BlockIntervalsOf).Average(seconds => (double?)seconds);
        return new ProfileCheck(distance, measuredShift.Length, viewSeconds, meanInterval);

        double[] WhitenedResiduals(IObservation observation, int i) => covariances[i].Whiten(
            [.. observation.Measured.Zip(observation.Predict(model), (measured, predicted) => measured - predicted)]);
    }

    private AssumptionTest TestAssumption(UncertainAssumption uncertain, int assumption) => new(uncertain,
        [.. uncertain.Choices.Select((_, choice) =>
            ComputeEvidence(assumption, WeightsOfSingleChoice(uncertain, choice)) / RejectionThreshold)],
        bestMixture.Weights[assumption])
    {
        Range = EstimateRange(uncertain, assumption),
    };

    /// <summary>
    /// The evidence against the given weights of an assumption's choices: how much the best fit's chi-square rises if
    /// those weights are imposed.
    /// </summary>
    private double ComputeEvidence(int assumption, double[] weights) => MatchesNoModel ? 0
        : (mixture.FindBestFit(measuredShift, (assumption, weights)).Distance - bestMixture.Distance) / Math
            .Max(1, Misfit);

    /// <summary>The confidence interval and best estimate of a processing time. Null if the model fits poorly, as the
    /// estimate would absorb the misfit.</summary>
    private ProcessingTimeInterval? EstimateRange(UncertainAssumption uncertain, int assumption)
    {
        const int Steps = 10;
        if (uncertain.ProcessingTime is not { Medians: var medians } || Misfit > 1) return null;
        int[] byMedian = [.. Enumerable.Range(0, medians.Count).OrderBy(choice => medians[choice])];
        // Profile the chi-square over the time, interpolating between neighbouring choices.
        List<(double Median, double Evidence)> tried = [];
        for (int step = 0; step <= Steps * (byMedian.Length - 1); step++)
        {
            (int from, int to) = (byMedian[step / Steps], byMedian[Math.Min(step / Steps + 1, byMedian.Length - 1)]);
            double fraction = step % Steps / (double)Steps;
            double[] weights = new double[medians.Count];
            weights[from] += 1 - fraction;
            weights[to] += fraction;
            tried.Add((medians[from] + fraction * (medians[to] - medians[from]), ComputeEvidence(assumption, weights)));
        }

        double[] inInterval =
            [.. tried.Where(entry => entry.Evidence <= IntervalThreshold).Select(entry => entry.Median)];
        if (inInterval.Length == 0) return null;

        bool reachesLowest = inInterval[0] == tried[0].Median, reachesHighest = inInterval[^1] == tried[^1].Median;
        // An interval that spans the whole simulated range is uninformative.
        if (reachesLowest && reachesHighest) return null;
        return new ProcessingTimeInterval(reachesLowest ? null
            : inInterval[0], tried.MinBy(entry => entry.Evidence).Median,
            reachesHighest ? null : inInterval[^1]);
    }

    private static double[] WeightsOfSingleChoice(UncertainAssumption uncertain, int choice) =>
        [.. uncertain.Choices.Select((_, i) => i == choice ? 1.0 : 0)];
}

/// <summary>The verdict on an assumption.</summary>
internal enum AssumptionVerdict
{
    /// <summary>The assumption is confirmed: all alternatives are rejected.</summary>
    Settled,

    /// <summary>The data reject the assumption.</summary>
    Contradicted,

    /// <summary>Inconclusive: an alternative also fits.</summary>
    Open,
}

/// <summary>The test result for an assumption and its alternatives.</summary>
/// <param name="EvidenceAgainst">The evidence against each choice; above 1 rejects it. Choice 0 is the assumption
/// itself.</param>
/// <param name="Weights">Each choice's weight in the best model.</param>
internal sealed record AssumptionTest(UncertainAssumption Assumption, IReadOnlyList<double> EvidenceAgainst,
    IReadOnlyList<double> Weights)
{
    /// <summary>The candidate models that the data do not reject.</summary>
    public IReadOnlyList<Candidate> RemainingChoices =>
        [.. Assumption.Choices.Where((_, i) => EvidenceAgainst[i] <= 1)];

    /// <summary>The candidate models that the data reject.</summary>
    public IReadOnlyList<Candidate> RejectedChoices => [.. Assumption.Choices.Where((_, i) => EvidenceAgainst[i] > 1)];

    public AssumptionVerdict Verdict
    {
        get
        {
            if (EvidenceAgainst[0] > 1) return AssumptionVerdict.Contradicted;
            return RemainingChoices.Count == 1 ? AssumptionVerdict.Settled : AssumptionVerdict.Open;
        }
    }

    /// <summary>
    /// The index of this assumption's value in the next round's base model: the current value or, if that is rejected,
    /// the best-fitting one.
    /// </summary>
    public int NextBaseChoice => EvidenceAgainst[Assumption.BaseChoice] <= 1 ? Assumption.BaseChoice : BestChoice;

    /// <summary>
    /// The index of this assumption's value in the fitted profile: the original value or, if that is rejected, the
    /// best-fitting one.
    /// </summary>
    public int ChoiceInProfile => EvidenceAgainst[0] <= 1 ? 0 : BestChoice;

    private int BestChoice => EvidenceAgainst.Index().MinBy(entry => entry.Item).Index;

    /// <summary>
    /// The confidence interval of the uncertain processing time; null if there is no such time, the model fits poorly,
    /// or the data do not constrain it.
    /// </summary>
    public ProcessingTimeInterval? Range { get; init; }
}

/// <summary>The 95 % confidence interval of a processing time, in seconds.</summary>
/// <param name="Low">The lower bound; null if it is the smallest simulated value.</param>
/// <param name="Likeliest">The best estimate.</param>
/// <param name="High">The upper bound; null if it is the largest simulated value.</param>
internal sealed record ProcessingTimeInterval(double? Low, double Likeliest, double? High);

/// <summary>Interpolates between the simulated models: each assumption is a convex combination of its
/// choices.</summary>
/// <remarks>The assumptions' effects on the statistics are taken to be additive. The least-squares fit is found by
/// moving weight between two choices of an assumption until the distance stops falling.</remarks>
/// <param name="shifts">Each choice's effect on the statistics, by assumption.</param>
internal sealed class Mixture(double[][][] shifts)
{
    private const int MaxRounds = 2_000;
    private const double Negligible = 1e-7;

    /// <summary>The least-squares fit.</summary>
    /// <param name="measured">The measured statistics minus the base model's statistics.</param>
    /// <param name="fixedWeights">An assumption whose weights are fixed.</param>
    public FittedMixture FindBestFit(double[] measured, (int Assumption, double[] Weights)? fixedWeights = null)
    {
        double[] residual = [.. measured];
        double[][] weights = [.. shifts.Select(choices => new double[choices.Length])];
        for (int assumption = 0; assumption < shifts.Length; assumption++)
        {
            if (fixedWeights?.Assumption == assumption) weights[assumption] = [.. fixedWeights.Value.Weights];
            else weights[assumption][0] = 1;
            for (int choice = 0; choice < shifts[assumption].Length; choice++)
                Subtract(residual, shifts[assumption][choice], weights[assumption][choice]);
        }

        double distance = DotProduct(residual, residual);
        for (int round = 0; round < MaxRounds; round++)
        {
            for (int assumption = 0; assumption < shifts.Length; assumption++)
            {
                if (fixedWeights?.Assumption != assumption) Improve(residual, shifts[assumption], weights[assumption]);
            }

            double newDistance = DotProduct(residual, residual);
            if (distance - newDistance <= Negligible * (1 + distance)) return new FittedMixture(newDistance, weights);
            distance = newDistance;
        }

        return new FittedMixture(distance, weights);
    }

    /// <summary>For each pair of one assumption's choices, moves as much weight as minimizes the residual.</summary>
    private static void Improve(double[] residual, double[][] choices, double[] weights)
    {
        double[] direction = new double[residual.Length];
        for (int from = 0; from < choices.Length; from++)
        {
            for (int to = 0; to < choices.Length; to++)
            {
                if (from == to || weights[from] == 0) continue;
                for (int i = 0; i < direction.Length; i++) direction[i] = choices[to][i] - choices[from][i];
                double squaredLength = DotProduct(direction, direction);
                double step =
                    squaredLength > 0 ? Math.Min(weights[from], DotProduct(residual, direction) / squaredLength) : 0;
                if (step <= 0) continue;
                weights[from] -= step;
                weights[to] += step;
                Subtract(residual, direction, step);
            }
        }
    }

    private static void Subtract(double[] residual, double[] direction, double step)
    {
        for (int i = 0; i < residual.Length; i++) residual[i] -= step * direction[i];
    }

    private static double DotProduct(double[] values, double[] other)
    {
        double sum = 0;
        for (int i = 0; i < values.Length; i++) sum += values[i] * other[i];
        return sum;
    }
}

/// <summary>A fitted mixture of models.</summary>
/// <param name="Distance">Its squared distance from the data.</param>
/// <param name="Weights">The weight of each choice, by assumption.</param>
internal sealed record FittedMixture(double Distance, double[][] Weights);

/// <summary>The covariance of a model's statistics across sample windows, for Mahalanobis distances.</summary>
/// <remarks>Holds the Cholesky factor of the covariance, pooled over models.</remarks>
internal sealed class Covariance
{
    private readonly double[][] choleskyFactor;

    /// <param name="models">For each model, the statistics of several windows.</param>
    /// <param name="varianceFactor">The variance of a difference of means, relative to one window's.</param>
    /// <param name="modelErrors">The model error of each statistic.</param>
    public Covariance(IReadOnlyList<double[][]> models, double varianceFactor, IReadOnlyList<double> modelErrors)
    {
        int statistics = models[0][0].Length;
        double[][] covariance = [.. Enumerable.Range(0, statistics).Select(_ => new double[statistics])];
        double degreesOfFreedom = models.Sum(windows => windows.Length - 1);
        foreach (double[][] windows in models)
        {
            double[] mean = BlockIntervalStatistics.Mean(windows);
            foreach (double[] window in windows)
            {
                for (int i = 0; i < statistics; i++)
                {
                    for (int j = 0; j <= i; j++)
                        covariance[i][j] +=
                            (window[i] - mean[i]) * (window[j] - mean[j]) / degreesOfFreedom * varianceFactor;
                }
            }
        }

        for (int i = 0; i < statistics; i++) covariance[i][i] += modelErrors[i] * modelErrors[i];
        // The Cholesky decomposition, in place.
        choleskyFactor = covariance;
        for (int i = 0; i < statistics; i++)
        {
            for (int j = 0; j <= i; j++)
            {
                double residual = covariance[i][j];
                for (int k = 0; k < j; k++) residual -= choleskyFactor[i][k] * choleskyFactor[j][k];
                choleskyFactor[i][j] = i == j ? Math.Sqrt(residual) : residual / choleskyFactor[j][j];
            }
        }
    }

    /// <summary>Whitens a difference: the result's sum of squares is the squared Mahalanobis distance.</summary>
    public double[] Whiten(double[] difference)
    {
        double[] scaled = new double[difference.Length];
        for (int i = 0; i < scaled.Length; i++)
        {
            double residual = difference[i];
            for (int k = 0; k < i; k++) residual -= choleskyFactor[i][k] * scaled[k];
            scaled[i] = residual / choleskyFactor[i][i];
        }

        return scaled;
    }
}
