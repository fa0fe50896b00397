using System.Text.Json.Nodes;

namespace FlowSim.Tests.Scenarios;

/// <summary>The verb <c>new</c>, and the files that it writes.</summary>
public sealed class BeginningTests
{
    /// <summary>The warnings that are about a file, and not about the network that it studies.</summary>
    private static readonly string[] OfSetUp =
    [
        "direct-runs", "ignored-flag", "early-end", "compression-bias",
        "leader-only-finality", "collection-outage", "overload", OverrideText.Code,
    ];

    /// <summary>Of these templates, the usual size simulates only the first scenario's first set.</summary>
    private static readonly string[] Large = ["divergence", "bugs", "cruise", "procedures", "rollout", "safeguards"];

    [TestCaseSource(typeof(NewVerb), nameof(NewVerb.Kinds))]
    [Long]
    public void Every_file_to_begin_with_plans_without_a_note_and_runs_without_a_setup_warning(string kind)
    {
        using Written files = new();
        string path = files.PathOf("mine.yaml");
        (int code, string next, string error) = Call("new", kind, path);
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        string file = Quote.Shell(path);
        Assert.That(next, Does.Contain($"flowsim plan {file}\n")
            .And.Contain(kind is "nightly" ? $"flowsim check {file} --accept " : $"flowsim run {file}\n"));
        (code, string plan, error) = Call("plan", path);
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        Assert.That(WithoutFlowGoNotes(plan), Does.Not.Contain("note:"));
        PlannedRun first = Plan.Of(ShippedFile.Load($"Scenarios/Templates/{kind}.yaml"))[0];
        (code, string answer, error) = Call(["run", path, "--out", files.PathOf("results"), .. PartOf(kind, first)]);
        Assert.That((code, WithoutFlowGoNotes(error)), Is.EqualTo((ExitCode.Ok, "")));
        OneScreen.AssertFits(answer, path);
        Assert.That(FindingCatalogue.All.Select(rule => rule.Code), Is.SupersetOf(OfSetUp));
        IEnumerable<string> codes =
            from result in Directory.GetFiles(files.PathOf("results"), "result.json", SearchOption.AllDirectories)
            from finding in JsonNode.Parse(File.ReadAllText(result))!["scenarios"]![0]!["findings"]!.AsArray()
            select (string)finding!["code"]!;
        Assert.That(OfSetUp.Intersect(codes), kind is "load" ? Is.EqualTo(["overload"]) : Is.Empty, answer);
        var baseline = first.Spec.Upgrade?.Strategy as HeightCoordinatedUpgrade;
        Assert.That(baseline?.Others?.Verification, Is.Null, "flow-go's verifiers do not stop");
    }

    [Test, Long]
    public void The_nightly_upgrade_has_no_warning_and_fails_with_early_execution_nodes()
    {
        string text = InputFile.BuiltIn("Templates", "nightly.yaml").Text;
        using Written files = new Written().With("planned.yaml", text).With("early.yaml", text.Replace(
            "strategies: [hcu]", "strategies: [hcu]\n      early: { execution: 2, before: 30s }",
            StringComparison.Ordinal));
        Assert.That(Run("planned.yaml", ExitCode.Ok), Is.Empty);
        Assert.That(Run("early.yaml", ExitCode.ExpectationMissed), Does.Contain("incorrect-seal"));

        string?[] Run(string file, int expectedCode)
        {
            (int code, string json, _) = Call("run", files.PathOf(file), "--scenario", "upgrade", "--seed", "1",
                "--json", "--workers", "1", "--out", files.PathOf("results"));
            Assert.That(code, Is.EqualTo(expectedCode), file);
            return [.. JsonNode.Parse(json)!["scenarios"]![0]!["findings"]!.AsArray()
                .Select(finding => (string?)finding!["code"]).Where(name => name is not "missing-runs")];
        }
    }

    [Test, Long]
    public void A_template_with_verdicts_has_enough_seeds_for_one()
    {
        // These answer with a table of stalls or of outcomes.
        string[] withoutVerdicts = ["rollout", "limitations"];
        IEnumerable<Scenario> comparing = NewVerb.Kinds.Except(withoutVerdicts)
            .SelectMany(kind => ShippedFile.Load($"Scenarios/Templates/{kind}.yaml").Scenarios)
            .Where(scenario => scenario.Sets.Count > 1);
        Assert.That(comparing.Where(one => one.Seeds.Count < 8).Select(one => one.Name), Is.Empty);
    }

    [Test]
    public void A_file_that_is_there_stays()
    {
        using Written files = new Written().With("mine.yaml", "precious");
        string path = files.PathOf("mine.yaml");
        Assert.That(Call("new", "map", path), Is.EqualTo((ExitCode.BadInput, "",
            $"{path}: already exists; name another file, as in 'flowsim new map mine.yaml'\n")));
        Assert.That(File.ReadAllText(path), Is.EqualTo("precious"));
    }

    [Test]
    public void A_mistake_is_one_line()
    {
        Assert.That(Call("new").Error, Does.StartWith("new: name a template: divergence, bugs, compare, "));
        Assert.That(Call("new", "mpa").Error, Does.Match("^new: there is no template 'mpa'; allowed: .*\n$"));
        using Written files = new();
        (int code, _, string error) = Call("new", "map", files.PathOf("nowhere/mine.yaml"));
        Assert.That(code, Is.EqualTo(ExitCode.BadInput));
        Assert.That(error, Does.Match("^[^\n]*mine.yaml: cannot be written [^\n]+\n$"));
    }

    /// <summary>The options that select the runs to simulate.</summary>
    private static string[] PartOf(string kind, PlannedRun first)
    {
        if (GeneratedCases.AreAll) return [];
        string[] seed = ["--seed", "1", "--workers", "1"];
        // The whole table of limitations is in scenarios.yaml.
        if (kind is "limitations") return [.. seed, "--set", "hcu-today+as-planned+1"];
        if (Sizes.AreFull || !Large.Contains(kind, StringComparer.Ordinal)) return seed;
        return [.. seed, "--scenario", first.Scenario.Name, "--set", first.Set.Name];
    }

    /// <summary>That flow-go lacks a strategy is said with every run of it.</summary>
    private static string WithoutFlowGoNotes(string text) => string.Join('\n',
        text.Split('\n').Where(line => !line.Contains("is not implemented in flow-go", StringComparison.Ordinal)));

    private static (int Code, string Output, string Error) Call(params string[] words)
    {
        using StringWriter output = new();
        using StringWriter error = new();
        int code = CommandLine.Run(words, output, error);
        return (code, output.ToString(), error.ToString());
    }
}
