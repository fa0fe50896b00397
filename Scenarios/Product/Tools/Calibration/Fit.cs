namespace FlowSim.Scenarios.Calibration;

/// <summary>Compares measurements with the candidate models.</summary>
/// <remarks>
/// A choice (one possible value of an assumption) is rejected if every model with it fits much worse than the best
/// model. So nothing is claimed that another assumption, flag or gain could explain equally well. If even the best
/// model fits poorly, distances are divided by its misfit, which makes verdicts inconclusive rather than wrong.
/// </remarks>
internal sealed class Fit
{
    /// <summary>The increase in chi-square that rejects a choice: 3.5 standard deviations. Among about thirty tested
    /// choices, a true one is rarely rejected.</summary>
    private const double Clear = 12;

    /// <summary>The chi-square threshold of a 95 % confidence interval.</summary>
    private const double Likely = 3.84;

    /// <summary>
    /// The misfit (chi-square per statistic) above which no model resembles the network, and no verdict is given.
    /// </summary>
    private const double Strange = 3;

    private readonly Mixture mixture;
    private readonly IReadOnlyList<IObservation> observations;
    private readonly Covariance[] covariances;
    private readonly double[] data;
    private readonly FittedMixture nearest;

    /// <summary>Fits the models to the measurements.</summary>
    /// <param name="observations">The measurements.</param>
    /// <param name="assumptions">The assumptions to test; all must share one base model.</param>
    public Fit(IReadOnlyList<IObservation> observations, IReadOnlyList<UncertainAssumption> assumptions)
    {
        Held = assumptions[0].Choices[assumptions[0].Held];
        Candidate[] choices =
            [Held, .. assumptions.SelectMany(uncertain => uncertain.Choices.Where((_, i) => i != uncertain.Held))];
        this.observations = observations;
        covariances = [.. observations.Select(observation => observation.CovarianceOf(choices, Held))];
        double[][] middle = [.. observations.Select(observation => observation.Predict(Held))];
        double[] Apart(Func<IObservation, double[]> figures) => [.. observations.SelectMany((observation, i) =>
            covariances[i].Scaled([.. figures(observation).Zip(middle[i], (value, other) => value - other)]))];
        mixture = new Mixture([.. assumptions.Select(uncertain =>
            uncertain.Choices.Select(choice => Apart(observation => observation.Predict(choice))).ToArray())]);
        data = Apart(observation => observation.Measured);
        nearest = mixture.Nearest(data);
        Misfit = nearest.Distance / data.Length;
        Indication[] all = [.. assumptions.Select(Judged)];
        Findings = [.. all.Where(indication => indication.Assumption.Parameter is null)];
        Parameters = [.. all.Where(indication => indication.Assumption.Parameter is not null)];
        Figures = [.. observations.SelectMany((observation, i) => observation.Names.Select((name, figure) =>
            (name, observation.Measured[figure], middle[i][figure])))];
    }

    /// <summary>The best model's chi-square per statistic, relative to sampling and model error. Up to 1 is a good
    /// fit.</summary>
    public double Misfit { get; }

    /// <summary>Whether no model fits, or the verdicts were withdrawn.</summary>
    public bool IsStrange => Misfit > Strange || IsWithdrawn;

    public bool IsWithdrawn { get; private set; }

    /// <summary>The test result for each assumption.</summary>
    public IReadOnlyList<Indication> Findings { get; private set; }

    /// <summary>The test result for each unknown flag and gain. These are nuisance parameters, never
    /// verdicts.</summary>
    public IReadOnlyList<Indication> Parameters { get; }

    /// <summary>The base model, which the candidates vary.</summary>
    public Candidate Held { get; }

    /// <summary>Each statistic, as measured and in the base model.</summary>
    public IReadOnlyList<(string Name, double Measured, double Simulated)> Figures { get; }

    /// <summary>
    /// Returns the best of several fitting rounds. A candidate model is rejected only if all rounds that fit equally
    /// well reject it.
    /// </summary>
    public static Fit Of(IReadOnlyList<Fit> rounds)
    {
        double good = Math.Max(1, rounds.Min(round => round.Misfit));
        Fit[] fitting = [.. rounds.Where(round => round.Misfit <= good)];
        Fit best = fitting[^1];
        best.Findings = [.. best.Findings.Select((finding, i) => finding with
        {
            Against = [.. finding.Against.Select((_, choice) => fitting.Min(fit => fit.Findings[i].Against[choice]))],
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
            indication => indication with { Against = [.. indication.Against.Select(_ => 0.0)], Range = null })];
    }

    /// <summary>Compares one more model with the data.</summary>
    public ProfileCheck Check(Candidate model, double viewSeconds) => new(
        observations.SelectMany((observation, i) => covariances[i].Scaled(
            [.. observation.Measured.Zip(observation.Predict(model), (value, other) => value - other)]))
                .Sum(gap => gap * gap),
        data.Length, viewSeconds,
        model.Runs.SelectMany(CandidateModels.TimesOf).Average(seconds => (double?)seconds));

    private Indication Judged(UncertainAssumption uncertain, int assumption) => new(uncertain,
        [.. uncertain.Choices.Select((_, choice) => Off(assumption, Unit(uncertain, choice)) / Clear)],
        nearest.Weights[assumption])
    {
        Range = RangeOf(uncertain, assumption),
    };

    /// <summary>
    /// The evidence against the given weights of an assumption's choices: how much the best fit's chi-square rises if
    /// those weights are imposed.
    /// </summary>
    private double Off(int assumption, double[] weights) => IsStrange ? 0
        : (mixture.Nearest(data, (assumption, weights)).Distance - nearest.Distance) / Math.Max(1, Misfit);

    /// <summary>The confidence interval and best estimate of a processing time. Null if the model fits poorly, as the
    /// estimate would absorb the misfit.</summary>
    private CostRange? RangeOf(UncertainAssumption uncertain, int assumption)
    {
        const int Steps = 10;
        if (uncertain.Cost is not { Medians: var medians } || Misfit > 1) return null;
        int[] rising = [.. Enumerable.Range(0, medians.Count).OrderBy(choice => medians[choice])];
        List<(double Median, double Off)> tried = [];
        for (int step = 0; step <= Steps * (rising.Length - 1); step++)
        {
            (int from, int to) = (rising[step / Steps], rising[Math.Min(step / Steps + 1, rising.Length - 1)]);
            double part = step % Steps / (double)Steps;
            double[] weights = new double[medians.Count];
            weights[from] += 1 - part;
            weights[to] += part;
            tried.Add((medians[from] + part * (medians[to] - medians[from]), Off(assumption, weights)));
        }

        double[] likely = [.. tried.Where(entry => entry.Off <= Likely).Select(entry => entry.Median)];
        // An interval that spans the whole simulated range is uninformative.
        return likely.Length == 0 || (likely[0] == tried[0].Median && likely[^1] == tried[^1].Median) ? null
            : new CostRange(likely[0] == tried[0].Median ? null : likely[0], tried.MinBy(entry => entry.Off).Median,
                likely[^1] == tried[^1].Median ? null : likely[^1]);
    }

    private static double[] Unit(UncertainAssumption uncertain, int choice) =>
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
/// <param name="Against">The evidence against each choice; above 1 rejects it.</param>
/// <param name="Weights">Each choice's weight in the best model.</param>
internal sealed record Indication(UncertainAssumption Assumption, IReadOnlyList<double> Against,
    IReadOnlyList<double> Weights)
{
    /// <summary>The candidate models that the data do not reject.</summary>
    public IReadOnlyList<Candidate> Left => [.. Assumption.Choices.Where((_, i) => Against[i] <= 1)];

    /// <summary>The candidate models that the data reject.</summary>
    public IReadOnlyList<Candidate> Out => [.. Assumption.Choices.Where((_, i) => Against[i] > 1)];

    public AssumptionVerdict Verdict => Against[0] > 1 ? AssumptionVerdict.Contradicted : Left.Count == 1
        ? AssumptionVerdict.Settled : AssumptionVerdict.Open;

    /// <summary>
    /// The index of this assumption's value in the next round's base model: the current value or, if that is rejected,
    /// the best-fitting one.
    /// </summary>
    public int ToHold => Against[Assumption.Held] <= 1 ? Assumption.Held : Best;

    /// <summary>
    /// The index of this assumption's value in the fitted profile: the original value or, if that is rejected, the
    /// best-fitting one.
    /// </summary>
    public int InProfile => Against[0] <= 1 ? 0 : Best;

    private int Best => Against.Index().MinBy(entry => entry.Item).Index;

    /// <summary>
    /// The confidence interval of the uncertain processing time; null if there is no such time, the model fits poorly,
    /// or the data do not constrain it.
    /// </summary>
    public CostRange? Range { get; init; }
}

/// <summary>The 95 % confidence interval of a processing time, in seconds.</summary>
/// <param name="Low">The lower bound; null if it is the smallest simulated value.</param>
/// <param name="Likeliest">The best estimate.</param>
/// <param name="High">The upper bound; null if it is the largest simulated value.</param>
internal sealed record CostRange(double? Low, double Likeliest, double? High);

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
    /// <param name="measured">The measured statistics minus those of the base model.</param>
    /// <param name="held">An assumption whose weights are fixed.</param>
    public FittedMixture Nearest(double[] measured, (int Assumption, double[] Weights)? held = null)
    {
        double[] left = [.. measured];
        double[][] weights = [.. shifts.Select(choices => new double[choices.Length])];
        for (int a = 0; a < shifts.Length; a++)
        {
            if (held?.Assumption == a) weights[a] = [.. held.Value.Weights];
            else weights[a][0] = 1;
            for (int choice = 0; choice < shifts[a].Length; choice++) Move(left, shifts[a][choice], weights[a][choice]);
        }

        double distance = Product(left, left);
        for (int round = 0; round < MaxRounds; round++)
        {
            for (int a = 0; a < shifts.Length; a++)
            {
                if (held?.Assumption != a) Improve(left, shifts[a], weights[a]);
            }

            double now = Product(left, left);
            if (distance - now <= Negligible * (1 + distance)) return new FittedMixture(now, weights);
            distance = now;
        }

        return new FittedMixture(distance, weights);
    }

    private static void Improve(double[] left, double[][] choices, double[] weights)
    {
        double[] way = new double[left.Length];
        for (int from = 0; from < choices.Length; from++)
        {
            for (int to = 0; to < choices.Length; to++)
            {
                if (from == to || weights[from] == 0) continue;
                for (int i = 0; i < way.Length; i++) way[i] = choices[to][i] - choices[from][i];
                double length = Product(way, way);
                double step = length > 0 ? Math.Min(weights[from], Product(left, way) / length) : 0;
                if (step <= 0) continue;
                weights[from] -= step;
                weights[to] += step;
                Move(left, way, step);
            }
        }
    }

    private static void Move(double[] left, double[] way, double step)
    {
        for (int i = 0; i < left.Length; i++) left[i] -= step * way[i];
    }

    private static double Product(double[] values, double[] other)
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
    private readonly double[][] factor;

    /// <param name="models">For each model, the statistics of several windows.</param>
    /// <param name="part">The variance of a difference of means, relative to one window's.</param>
    /// <param name="limits">The model error of each statistic.</param>
    public Covariance(IReadOnlyList<double[][]> models, double part, IReadOnlyList<double> limits)
    {
        int figures = models[0][0].Length;
        double[][] covariance = [.. Enumerable.Range(0, figures).Select(_ => new double[figures])];
        double free = models.Sum(stretches => stretches.Length - 1);
        foreach (double[][] stretches in models)
        {
            double[] mean = BlockIntervalStatistics.Mean(stretches);
            foreach (double[] stretch in stretches)
            {
                for (int i = 0; i < figures; i++)
                {
                    for (int j = 0; j <= i; j++)
                        covariance[i][j] += (stretch[i] - mean[i]) * (stretch[j] - mean[j]) / free * part;
                }
            }
        }

        for (int i = 0; i < figures; i++) covariance[i][i] += limits[i] * limits[i];
        factor = covariance;
        for (int i = 0; i < figures; i++)
        {
            for (int j = 0; j <= i; j++)
            {
                double left = covariance[i][j];
                for (int k = 0; k < j; k++) left -= factor[i][k] * factor[j][k];
                factor[i][j] = i == j ? Math.Sqrt(left) : left / factor[j][j];
            }
        }
    }

    /// <summary>Whitens a difference: the result's sum of squares is the squared Mahalanobis distance.</summary>
    public double[] Scaled(double[] difference)
    {
        double[] scaled = new double[difference.Length];
        for (int i = 0; i < scaled.Length; i++)
        {
            double left = difference[i];
            for (int k = 0; k < i; k++) left -= factor[i][k] * scaled[k];
            scaled[i] = left / factor[i][i];
        }

        return scaled;
    }
}
