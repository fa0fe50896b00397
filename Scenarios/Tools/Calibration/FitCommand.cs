using System.Threading;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Calibration;

/// <summary>The <c>fit</c> command: tests a profile's assumptions against measurements of a real network.</summary>
/// <remarks>It reads the data, simulates a candidate model for each alternative, and tests them (<see cref="Fit"/>). It
/// then builds a profile from the result, checks by simulation that this reproduces the data, and writes it.</remarks>
/// <param name="files">The data files.</param>
/// <param name="profile">The initial profile.</param>
/// <param name="seeds">Runs of each candidate model.</param>
/// <param name="options">Run options, including the results folder.</param>
/// <param name="output">Receives progress and answers.</param>
/// <param name="columns">Terminal width; null if output is redirected.</param>
internal sealed class FitCommand(IReadOnlyList<string> files, InputFile profile, int seeds, RunOptions options,
    TextWriter output, TextWriter error, int? columns)
{
    private const string ReportName = "fit";

    private const int MaxRounds = 3;

    private readonly TextWriter error = TextWriter.Synchronized(error);

    /// <summary>
    /// The flags that the network's consensus nodes are known to have, or <c>profile</c> if all match the profile.
    /// Other flags are treated as unknown.
    /// </summary>
    public string? KnownFlags { get; init; }

    /// <summary>
    /// The known controller gains, as in <c>KP=2,KI=0.6,KD=3</c>, or <c>profile</c>. Other gains are treated as
    /// unknown.
    /// </summary>
    public string? KnownGains { get; init; }

    /// <summary>What the last call of <see cref="Run"/> found.</summary>
    internal FitResult? Result { get; private set; }

    /// <summary>Reads the data, simulates what is not cached, and writes answers, a report and a profile.</summary>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    public int Run(CancellationToken cancel)
    {
        var given = GivenParameters.Of(KnownFlags, KnownGains);
        var startProfile = Profile.Read(profile);
        if (MeasuredData.Of(files, error, cancel) is not { } data) return ExitCode.Interrupted;
        var known = KnownNetwork.Of(data, startProfile);
        NodeParameters parameters = new(startProfile, given, known.ViewSeconds);
        IReadOnlyList<IObservation> observations = data.Observations(known.ViewSeconds);
        ResultsFolder results = new(options.Out, line => error.Write(line + "\n"), hasFigures: false);
        string profilePath = Path.ChangeExtension(options.File, null) + "-network.yaml";
        results.Reserve(options.File, ResultsFolder.FilesOf(ReportName));
        NewFile.Reserve([profilePath, .. CandidateModels.FilesOf(options.File)]);
        Result = new FitResult(data, known);
        output.Write($"{FitText.FormatOpening(Result)}\n");
        data.Use.Write(output);
        foreach (string note in data.Chain.Notes) error.Write($"note: {note}\n");
        // If outages spoiled all block intervals, go on, so that the report says so.
        if (observations.Count == 0 && !data.Steady.IsDisturbed)
        {
            output.Write("\nThese data test no assumption: all remain open, and no profile was written.\n");
            return ExitCode.Ok;
        }

        var startYaml = (YamlMapping)YamlText.Parse(profile);
        CandidateModels models = new(known, seeds, options, output, error, columns);
        (Fit? fit, int code) = observations.Count == 0 ? (null, ExitCode.Ok)
            : FitInRounds(observations, models, startYaml, parameters, cancel);
        if (code != ExitCode.Ok) return code;
        string dataFileNames = string.Join(", ", files.Select(Path.GetFileName));
        FittedProfile fitted = new(startYaml, profilePath, dataFileNames, known, fit);
        (double[] parameterValues, ProfileCheck? check) = (parameters.MostPlausibleValues, null);
        code = CheckProfile();
        // If the fitted profile misses the data, its verdicts are withdrawn, and the profile without them is checked.
        if (code == ExitCode.Ok && check is { IsReproduced: false }
            && fit is { Parameters.Count: > 0, MatchesNoModel: false })
        {
            fit.Withdraw();
            check = null;
            code = CheckProfile();
        }

        if (code != ExitCode.Ok) return code;
        Result = Result with { Fit = fit, Unknown = [.. parameters.Unknown.Zip(parameterValues)], Check = check };
        string text = fitted.ToYamlText(parameters.ForProfile(parameterValues), Result);
        NewFile.ReplaceText(profilePath, text);
        output.Write("\n");
        FitText.Write(output, Result);
        output.Write(
            "\nHTML report: "
            + $"{results.Write(options.File, FitText.CreateReport($"Fit to {dataFileNames}", Result), ReportName)}\n"
            + $"Fitted profile{(check!.IsReproduced ? "" : " (does not reproduce the data)")}: {profilePath}\n");
        return ExitCode.Ok;

        // Sets parameterValues and check from the first attempt that reproduces the data, or else from the closest
        // attempt.
        int CheckProfile()
        {
            foreach (double[] attempt in ListAttempts(fit, parameters))
            {
                ProfileCheck result = new(Distance: null, Statistics: 0, known.ViewSeconds, SimulatedSeconds: null)
                {
                    IsDisturbed = data.Steady.IsDisturbed,
                };
                if (fit is not null && !result.IsDisturbed)
                {
                    bool needsRuns = known.DiffersFromProfile || observations.Any(observation => observation.NeedsRuns);
                    (Candidate? fittedModel, int failureCode) =
                        models.SimulateFitted(fitted.Build(parameters.ForProfile(attempt)), needsRuns, cancel);
                    if (fittedModel is null) return failureCode;
                    result = fit.Check(fittedModel, known.ViewSeconds);
                }

                // An unchecked attempt has a null distance, and so is never the closer one.
                if (check is null || result.IsReproduced || result.Distance < check.Distance)
                    (parameterValues, check) = (attempt, result);
                if (result.IsReproduced) break;
            }

            return ExitCode.Ok;
        }
    }

    /// <summary>
    /// The values of the unknown flags and gains to try in the fitted profile. The first attempt uses estimates only
    /// where the data reject the most plausible value; the second uses estimates for all.
    /// </summary>
    private static IEnumerable<double[]> ListAttempts(Fit? fit, NodeParameters parameters)
    {
        if (fit is not { Parameters.Count: > 0, MatchesNoModel: false }) return [parameters.MostPlausibleValues];
        double[] estimates = [.. fit.Parameters.Select(indication => Math.Round(
            indication.Assumption.Parameter!.Levels.Zip(indication.Weights, (level, weight) => level * weight).Sum(),
            2))];
        double[] cautious = [.. fit.Parameters.Select((indication, i) =>
            indication.Verdict == AssumptionVerdict.Contradicted ? estimates[i] : parameters.MostPlausibleValues[i])];
        return cautious.SequenceEqual(estimates) ? [cautious] : [cautious, estimates];
    }

    /// <summary>
    /// Fits in rounds, starting from the profile's model. If the data reject one of its values, the next round starts
    /// from the closest model, as effects are additive only near the base model.
    /// </summary>
    private static (Fit? Fit, int Code) FitInRounds(IReadOnlyList<IObservation> observations, CandidateModels models,
        YamlMapping profile, NodeParameters parameters, CancellationToken cancel)
    {
        List<Fit> fits = [];
        // A base model lists its choice for each assumption. The empty list is the profile's own.
        List<int[]> baseModels = [[]];
        for (int round = 0; round < MaxRounds && baseModels.Count > round; round++)
        {
            (IReadOnlyList<UncertainAssumption> assumptions, int code) = models.Simulate(
                profile, parameters, baseModels[round], observations.Any(observation => observation.NeedsRuns), cancel);
            if (code != ExitCode.Ok) return (null, code);
            fits.Add(new Fit(observations, assumptions));
            int[] nextBaseModel =
                [.. fits[^1].Findings.Concat(fits[^1].Parameters).Select(finding => finding.NextBaseChoice)];
            if (nextBaseModel.Any(choice => choice > 0)
                && !baseModels.Exists(earlier => earlier.SequenceEqual(nextBaseModel)))
                baseModels.Add(nextBaseModel);
        }

        return (Fit.Of(fits), ExitCode.Ok);
    }
}
