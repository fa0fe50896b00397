namespace FlowSim.Scenarios.Calibration;

/// <summary>A measurement that candidate models can be compared with.</summary>
internal interface IObservation
{
    /// <summary>The names of the measurement's statistics.</summary>
    IReadOnlyList<string> Names { get; }

    /// <summary>The measured statistics.</summary>
    double[] Measured { get; }

    /// <summary>Whether the comparison needs simulated runs.</summary>
    bool NeedsRuns { get; }

    /// <summary>The measurement's statistics as a candidate model predicts them.</summary>
    double[] Predict(Candidate choice);

    /// <summary>
    /// The covariance of the difference between measured and predicted statistics, from sampling and model error.
    /// </summary>
    /// <param name="choices">All candidate models.</param>
    /// <param name="baseModel">The base model.</param>
    Covariance CovarianceOf(IReadOnlyList<Candidate> choices, Candidate baseModel);
}
