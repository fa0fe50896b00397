using FlowSim.Tests.Architecture;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Divergence;

/// <summary>What <c>run</c> prints by default for one scenario, and the result behind it.</summary>
internal sealed record Answered(ScenarioResult Result, string Output)
{
    /// <summary>The output with its wrapped lines joined.</summary>
    public string Text => string.Join(' ', Output.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries));

    /// <summary>The whole table, as for a file that names the study's metrics.</summary>
    public Table Table => AnswerTable.Build(Result with { HasStudyDefaults = false })!;

    /// <summary>The metrics of its rows, without those that only the details have.</summary>
    public string[] Metrics => Answers.ShownParts.Metrics(Table);

    public AnswerDetails Details => ResultText.Of(Result, new AnswerContext()).DetailParts;

    public AnswerParts Parts => ResultText.Of(Result, new AnswerContext()).Parts;

    public static string Case(string name) =>
        Repository.Text($"tests/FlowSim.Tests/Analysis/Divergence/cases/{name}.yaml");

    public static Answered Of(Tiny tiny, params string[] options)
    {
        using StringWriter output = new();
        using StringWriter error = new();
        List<ScenarioResult> results = [];
        CommandLine.Run(["run", tiny.Scenario, "--out", tiny.Results, "--workers", "1", .. options],
            output, error, null, null, results.Add);
        Assert.That(results, Has.Count.EqualTo(1), error.ToString());
        return new Answered(results[0], output.ToString());
    }

    public static Answered Of(string yaml, params string[] options)
    {
        using Tiny tiny = new(yaml);
        return Of(tiny, options);
    }

    public DivergenceArm Arm(string set) =>
        Result.Divergence!.Arms.Single(arm => arm.Set.StartsWith(set, StringComparison.Ordinal));
}
