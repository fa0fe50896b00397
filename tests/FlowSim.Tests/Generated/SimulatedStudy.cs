using System.Collections.Concurrent;
using System.Text.Json;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Generated;

/// <summary>What a user gets for a generated study. A study that several tests check is simulated once.</summary>
internal sealed class SimulatedStudy
{
    /// <summary>The studies whose text is checked. Each of the others has only one test.</summary>
    private static readonly HashSet<AnyStudy> Shared = [.. ScreenTests.AllSeeds.Select(AnyStudy.Of)];

    private static readonly ConcurrentDictionary<AnyStudy, Lazy<SimulatedStudy>> Simulated = [];

    private readonly (RunOutput Fresh, RunOutput Cached)? outputs;
    private AnswerSubject? subject;

    private SimulatedStudy(AnyStudy study)
    {
        using Tiny tiny = new(study.Yaml);
        if (study.ComparesFormats) outputs = RunOutput.Of(tiny);
        if (Shared.Contains(study) && study.Command is "run") ChartAgreement.Request(tiny);
        using StringWriter output = new();
        using StringWriter error = new();
        ScenarioResult? evaluated = null;
        int code = CommandLine.Run([study.Command, tiny.Scenario, "--out", tiny.Results, "--workers", "1"],
            output, error, null, null, result => (subject, evaluated) = (result.Subject, result));
        Answer = output.ToString();
        if (code is not (ExitCode.Ok or ExitCode.ExpectationMissed))
            throw new InvalidOperationException(Answer + error);
        using var json = JsonDocument.Parse(File.ReadAllText(Path.Combine(tiny.Derived, "result.json")));
        Result = json.RootElement.Items("scenarios")[0].Clone();
        Shown = Answers.ShownParts.PartsShown(tiny);
        string proposals = Path.Combine(tiny.Results, "s", "tiny-proposals.yaml");
        AnsweredYaml = File.Exists(proposals) ? File.ReadAllText(proposals) : study.Yaml;
        Evaluated = evaluated;
        if (Shared.Contains(study) && study.Command is "run") Figures = ChartAgreement.Of(tiny, evaluated!);
    }

    /// <summary>The terminal's short answer.</summary>
    public string Answer { get; }

    /// <summary>The parts of that answer.</summary>
    public PageAnswer Shown { get; }

    /// <summary>Its exported figures, each with the charts of the report that it must show.</summary>
    public ChartAgreement[] Figures { get; } = [];

    /// <summary>The scenario in result.json.</summary>
    public JsonElement Result { get; }

    /// <summary>The file whose runs give the answer. For a search, they are those that confirm its proposals.</summary>
    public string AnsweredYaml { get; }

    /// <summary>Only <c>run</c> passes its result on. The other commands' subject is their kind of study.</summary>
    public AnswerSubject Subject => subject ?? Enum.Parse<AnswerSubject>(Result.Text("kind")!, ignoreCase: true);

    /// <summary>The typed result; null for another command than <c>run</c>.</summary>
    public ScenarioResult? Evaluated { get; }

    public static SimulatedStudy Of(AnyStudy study) => Shared.Contains(study)
        ? Simulated.GetOrAdd(study, same => new(() => new SimulatedStudy(same))).Value
        : new SimulatedStudy(study);

    public static (RunOutput Fresh, RunOutput Cached) OutputsOf(AnyStudy study)
    {
        if (Shared.Contains(study) && Of(study).outputs is { } both) return both;
        using Tiny tiny = new(study.Yaml);
        return RunOutput.Of(tiny);
    }
}
