using System.Text.Json;
using System.Text.Json.Serialization;
using FlowSim.Tests.Architecture;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>What programs get: <c>--json</c>, result.json and the C# call.</summary>
public sealed class ProgramInterfaceTests
{
    private const string Halting = """
        format: 2
        scenarios:
          - name: tiny
            question: How fast is finality?
            profile: mainnet-2024
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 200, target-view-time: 800ms }
            faults: [ { crash: { role: consensus, count: 2 }, during: 60s.. } ]
            seeds: 1..5
            duration: { epochs: 1 }
            decides: [finality-p50]
            sets: [ { name: shipped } ]
            expect: [ { metric: block-rate, min: 1.2 } ]
        """;

    [Test]
    public void The_library_call_returns_what_the_command_prints()
    {
        using Tiny tiny = new(Halting);
        (int code, string printed, _) = tiny.Run("--json");
        FileResult result = Simulate.Yaml(Halting, "s.yaml");
        Assert.That((result.ExitCode, ResultJson.Of(result)), Is.EqualTo((code, printed)));
    }

    [Test]
    public void A_halt_and_a_missed_expectation_are_fields_and_lead_every_format()
    {
        ScenarioResult result = Simulate.Yaml(Halting).Scenarios.Single();
        Assert.That(result.Problems.Select(problem => (problem.Kind, problem.Runs, problem.OfRuns, problem.Status)),
            Is.EqualTo(new[]
            {
                (ProblemKind.Halt, 5, 5, ResultStatus.CheckFailed),
                (ProblemKind.ExpectationMissed, 5, 5, ResultStatus.CheckFailed),
            }));
        Assert.That(result.Find("finality-p50", "shipped")!.Estimate,
            Has.Property(nameof(IntervalEstimate.Censoring)).EqualTo(CensoringKind.AtLeast));

        using Tiny tiny = new(Halting);
        string terminal = tiny.Run().Output;
        IReadOnlyList<string> lines = ResultText.Of(result).Failures;
        Assert.That(lines, Has.Count.EqualTo(2));
        Assert.That(tiny.Html().Findings()[0], Does.StartWith("missed: expect block-rate"));
        Assert.That(tiny.Html().Findings()[1..], Is.EqualTo(lines));
        foreach (string text in (string[])[terminal, File.ReadAllText(Path.Combine(tiny.Derived, "summary.md"))])
            Assert.That(text, Does.Contain(lines[0].Split('[')[0]["Warning: ".Length..]).And.Contain(lines[1][..40]));
    }

    [Test]
    public void An_error_in_the_text_names_its_line() => Assert.That(
        () => Simulate.Yaml(Halting.Replace("seeds:", "seedz:"), "mine.yaml"),
        Throws.TypeOf<ScenarioException>().With.Message.StartWith("mine.yaml:9:"));

    [Test]
    public void Invalid_input_prints_no_json()
    {
        using Tiny tiny = new();
        (int code, string output, _) = tiny.Run("--json", "--shard", "1/2");
        Assert.That((code, output), Is.EqualTo((ExitCode.BadInput, "")));
    }

    [Test]
    public void Every_status_has_its_documented_exit_code() => Assert.That(
        Enum.GetValues<ResultStatus>().Select(FileResult.ExitCodeOf),
        Is.EqualTo(new[]
        {
            ExitCode.Ok, ExitCode.ExpectationMissed, ExitCode.InputOutputFailure, ExitCode.Inconsistent,
            ExitCode.Interrupted,
        }));

    [Test]
    public void Every_field_and_value_is_documented()
    {
        string page = Repository.Text("docs/reference/result-json.md");
        Type[] types = [.. typeof(FileResult).Assembly.GetExportedTypes()
            .Where(type => type.Namespace == typeof(FileResult).Namespace)];
        IEnumerable<string> names = types.SelectMany(type => type.IsEnum
            ? Enum.GetNames(type).Select(JsonNamingPolicy.KebabCaseLower.ConvertName)
            : type.GetProperties().Where(property => !property.IsDefined(typeof(JsonIgnoreAttribute), false))
                .Select(property => JsonNamingPolicy.CamelCase.ConvertName(property.Name)));
        Assert.That(names.Where(name => !page.Contains($"`{name}`")), Is.Empty);
    }
}
