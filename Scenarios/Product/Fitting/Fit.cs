namespace FlowSim.Scenarios.Fitting;

/// <summary>Holds what was measured against simulated worlds.</summary>
/// <remarks>
/// A choice is out if every world that has it is much further from the data than the nearest world of all, whatever
/// holds beside it. So nothing is claimed that another assumption, flag or gain could explain as well. Where no world
/// comes quite near, distances count by how far the nearest is off: what was clear gets less clear, and not wrong.
/// </remarks>
internal sealed class Fit
{
    /// <summary>By how much more a choice must be off to be out: three and a half standard deviations. Of some thirty
    /// choices that are asked for hardly a true one is ever that far off.</summary>
    private const double Clear = 12;

    /// <summary>The same for the ends of an interval of 95 %.</summary>
    private const double Likely = 3.84;

    /// <summary>Beyond this no simulated world has anything of the network, and nothing is claimed.</summary>
    private const double Strange = 3;

    private readonly Mixture worlds;
    private readonly IReadOnlyList<IWitness> witnesses;
    private readonly Scatter[] scatters;
    private readonly double[] data;
    private readonly Nearby nearest;

    /// <param name="witnesses">What was measured.</param>
    /// <param name="doubts">What is asked; what they hold is the same world.</param>
    public Fit(IReadOnlyList<IWitness> witnesses, IReadOnlyList<Doubt> doubts)
    {
        Held = doubts[0].Choices[doubts[0].Held];
        Candidate[] choices = [Held, .. doubts.SelectMany(doubt => doubt.Choices.Where((_, i) => i != doubt.Held))];
        this.witnesses = witnesses;
        scatters = [.. witnesses.Select(witness => witness.ScatterOf(choices, Held))];
        double[][] middle = [.. witnesses.Select(witness => witness.Of(Held))];
        double[] Apart(Func<IWitness, double[]> figures) => [.. witnesses.SelectMany((witness, i) =>
            scatters[i].Scaled([.. figures(witness).Zip(middle[i], (one, other) => one - other)]))];
        worlds = new Mixture([.. doubts.Select(doubt =>
            doubt.Choices.Select(choice => Apart(witness => witness.Of(choice))).ToArray())]);
        data = Apart(witness => witness.Measured);
        nearest = worlds.Nearest(data);
        Misfit = nearest.Distance / data.Length;
        Indication[] all = [.. doubts.Select(Judged)];
        Findings = [.. all.Where(one => one.Doubt.Parameter is null)];
        Parameters = [.. all.Where(one => one.Doubt.Parameter is not null)];
        Figures = [.. witnesses.SelectMany((witness, i) => witness.Names.Select((name, figure) =>
            (name, witness.Measured[figure], middle[i][figure])))];
    }

    /// <summary>How far even the nearest world is off, in squares of what chance and the model's limits would do; up to
    /// 1 for not at all.</summary>
    public double Misfit { get; }

    /// <summary>Whether no simulated world comes anywhere near.</summary>
    public bool IsStrange => Misfit > Strange || IsWithdrawn;

    /// <summary>Whether <see cref="Withdraw"/> was called.</summary>
    public bool IsWithdrawn { get; private set; }

    /// <summary>What the data say of each assumption.</summary>
    public IReadOnlyList<Indication> Findings { get; private set; }

    /// <summary>What they say of each unknown flag and gain. These are nuisance parameters, and never verdicts.
    /// </summary>
    public IReadOnlyList<Indication> Parameters { get; }

    /// <summary>The world that the doubts hold.</summary>
    public Candidate Held { get; }

    /// <summary>All figures, measured and of that world.</summary>
    public IReadOnlyList<(string Name, double Measured, double Simulated)> Figures { get; }

    /// <summary>The best of several rounds. A choice stays in if any round that fits as well keeps it.</summary>
    public static Fit Of(IReadOnlyList<Fit> rounds)
    {
        double good = Math.Max(1, rounds.Min(round => round.Misfit));
        Fit[] fitting = [.. rounds.Where(round => round.Misfit <= good)];
        Fit best = fitting[^1];
        best.Findings = [.. best.Findings.Select((finding, i) => finding with
        {
            Against = [.. finding.Against.Select((_, choice) => fitting.Min(one => one.Findings[i].Against[choice]))],
        })];
        return best;
    }

    /// <summary>Leaves all assumptions open. The effects of flags and gains add up only roughly, so verdicts that
    /// vary them stand only if a direct simulation of the result reproduces the data.</summary>
    public void Withdraw()
    {
        IsWithdrawn = true;
        Findings = [.. Findings.Select(one => one with { Against = [.. one.Against.Select(_ => 0.0)], Range = null })];
    }

    /// <summary>Compares one more model with the data.</summary>
    public ProfileCheck Check(Candidate model, double viewSeconds) => new(
        witnesses.SelectMany((witness, i) => scatters[i].Scaled(
            [.. witness.Measured.Zip(witness.Of(model), (one, other) => one - other)])).Sum(apart => apart * apart),
        data.Length, viewSeconds,
        model.Runs.SelectMany(CandidateWorlds.TimesOf).Average(seconds => (double?)seconds));

    private Indication Judged(Doubt doubt, int assumption) => new(doubt,
        [.. doubt.Choices.Select((_, choice) => Off(assumption, Unit(doubt, choice)) / Clear)],
        nearest.Weights[assumption])
    {
        Range = RangeOf(doubt, assumption),
    };

    /// <summary>How much further off the nearest world is that has some mixture of an assumption's choices.</summary>
    private double Off(int assumption, double[] weights) => IsStrange ? 0
        : (worlds.Nearest(data, (assumption, weights)).Distance - nearest.Distance) / Math.Max(1, Misfit);

    /// <summary>The interval of a cost, and the likeliest value in it. Where the assumptions do not explain the data, a
    /// cost would make up for what is missing.</summary>
    private CostRange? RangeOf(Doubt doubt, int assumption)
    {
        const int Steps = 10;
        if (doubt.Cost is not { Medians: var medians } || Misfit > 1) return null;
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

        double[] likely = [.. tried.Where(one => one.Off <= Likely).Select(one => one.Median)];
        // What is as wide as all that was tried says nothing.
        return likely.Length == 0 || (likely[0] == tried[0].Median && likely[^1] == tried[^1].Median) ? null
            : new CostRange(likely[0] == tried[0].Median ? null : likely[0], tried.MinBy(one => one.Off).Median,
                likely[^1] == tried[^1].Median ? null : likely[^1]);
    }

    private static double[] Unit(Doubt doubt, int choice) =>
        [.. doubt.Choices.Select((_, i) => i == choice ? 1.0 : 0)];
}

/// <summary>What data say of an assumption.</summary>
internal enum Saying
{
    /// <summary>It holds, and none of the others does.</summary>
    Settled,

    /// <summary>It does not hold.</summary>
    Contradicted,

    /// <summary>It may hold, and so may another.</summary>
    Open,
}

/// <summary>What data say of an assumption, and of all that may be true instead.</summary>
/// <param name="Doubt">The assumption.</param>
/// <param name="Against">By choice, how much speaks against it: above 1 it is out.</param>
/// <param name="Weights">By choice, how much of it the nearest world has.</param>
internal sealed record Indication(Doubt Doubt, IReadOnlyList<double> Against, IReadOnlyList<double> Weights)
{
    /// <summary>What may be true.</summary>
    public IReadOnlyList<Candidate> Left => [.. Doubt.Choices.Where((_, i) => Against[i] <= 1)];

    /// <summary>What is not.</summary>
    public IReadOnlyList<Candidate> Out => [.. Doubt.Choices.Where((_, i) => Against[i] > 1)];

    /// <summary>The answer in a word.</summary>
    public Saying Saying => Against[0] > 1 ? Saying.Contradicted : Left.Count == 1 ? Saying.Settled : Saying.Open;

    /// <summary>The choice for worlds to hold: the one that they held, unless it is out.</summary>
    public int ToHold => Against[Doubt.Held] <= 1 ? Doubt.Held : Best;

    /// <summary>The choice that the fitted profile has: the assumption, unless it is out.</summary>
    public int InProfile => Against[0] <= 1 ? 0 : Best;

    private int Best => Against.Index().MinBy(one => one.Item).Index;

    /// <summary>What the cost may be that is in doubt; null where it is none, or nothing is known of it.</summary>
    public CostRange? Range { get; init; }
}

/// <summary>What a cost may be, in seconds.</summary>
/// <param name="Low">The least value of the 95 % interval; null if that is the least that was simulated.</param>
/// <param name="Likeliest">The value of the nearest world.</param>
/// <param name="High">The largest value of the interval; null if that is the largest that was simulated.</param>
internal sealed record CostRange(double? Low, double Likeliest, double? High);

/// <summary>Worlds between those that were simulated: each assumption may hold, or one of its others, or anything
/// between them.</summary>
/// <remarks>
/// What assumptions do to the figures is taken to add up. The nearest world to a measurement is then that of least
/// squares, found by moving weight from one choice of an assumption to another as long as that helps.
/// </remarks>
/// <param name="shifts">By assumption and choice, what the choice changes.</param>
internal sealed class Mixture(double[][][] shifts)
{
    private const int MostRounds = 2_000;
    private const double Negligible = 1e-7;

    /// <summary>The nearest world.</summary>
    /// <param name="measured">What was measured, less the world in which nothing is changed.</param>
    /// <param name="held">An assumption whose choices have given weights.</param>
    public Nearby Nearest(double[] measured, (int Assumption, double[] Weights)? held = null)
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
        for (int round = 0; round < MostRounds; round++)
        {
            for (int a = 0; a < shifts.Length; a++)
            {
                if (held?.Assumption != a) Improve(left, shifts[a], weights[a]);
            }

            double now = Product(left, left);
            if (distance - now <= Negligible * (1 + distance)) return new Nearby(now, weights);
            distance = now;
        }

        return new Nearby(distance, weights);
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

    private static double Product(double[] one, double[] other)
    {
        double sum = 0;
        for (int i = 0; i < one.Length; i++) sum += one[i] * other[i];
        return sum;
    }
}

/// <summary>A world near a measurement.</summary>
/// <param name="Distance">The square of how far off it is.</param>
/// <param name="Weights">How much of each choice of each assumption it has.</param>
internal sealed record Nearby(double Distance, double[][] Weights);

/// <summary>How figures scatter together from stretch to stretch of one world: it makes distances out of differences.
/// </summary>
/// <remarks>Cholesky's factor of the covariance, pooled over worlds.</remarks>
internal sealed class Scatter
{
    private readonly double[][] factor;

    /// <param name="worlds">The figures of several stretches of each world.</param>
    /// <param name="part">How much of a stretch's scatter a difference of means has.</param>
    /// <param name="limits">By figure, what no model of a network is right to.</param>
    public Scatter(IReadOnlyList<double[][]> worlds, double part, IReadOnlyList<double> limits)
    {
        int figures = worlds[0][0].Length;
        double[][] covariance = [.. Enumerable.Range(0, figures).Select(_ => new double[figures])];
        double free = worlds.Sum(stretches => stretches.Length - 1);
        foreach (double[][] stretches in worlds)
        {
            double[] mean = Rhythm.Mean(stretches);
            foreach (double[] one in stretches)
            {
                for (int i = 0; i < figures; i++)
                {
                    for (int j = 0; j <= i; j++)
                        covariance[i][j] += (one[i] - mean[i]) * (one[j] - mean[j]) / free * part;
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

    /// <summary>A difference in units of the scatter, so that its squares add up to a distance.</summary>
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
