namespace FlowSim.Tests.Scenarios;

/// <summary>A scenario's folder has the reports of one input.</summary>
public sealed class StaleFilesTests
{
    private const string Upgrade = """
        format: 2
        scenarios:
          - name: tiny
            question: Does this release need a coordinated upgrade?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
            pipeline: { workload: { rate: 0.5 } }
            seeds: [1]
            upgrade-study: { strategies: [rolling], change: { chunks-affected: 5% }, rollout: { over: 1m } }
        """;

    private const string Map = """
          - name: other
            question: Where is the view time met?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            seeds: [1]
            duration: 20s
            warmup-views: 2
            sets: [ { name: a }, { name: b, hotstuff-min-timeout: 3s } ]
            map:
              x: { name: offline, share: [0%, 25%], fault: { crash: { role: consensus }, during: 2s.. } }
              y: { name: timeout, sets: [a, b] }
              outcome: { metric: mean-view-time, max: 5 }
        """;

    private const string WithFiles = """
        format: 2
        scenarios:
          - name: tiny
            question: Does it run?
            profile: mainnet-2026
            nodes: nodes.csv
            seeds: 1..2
            duration: 20s
            warmup-views: 2
            sets: [ { name: base }, { name: slow, hotstuff-min-timeout: 3s } ]
            assumed:
              [ { name: size, because: it may grow, instead: [ { name: larger, nodes: more.csv } ] } ]
          - { name: other, question: Q, profile: mainnet-2026, nodes: other.csv, seeds: [1], duration: 30s }
        """;

    [Test]
    public void A_check_stays_until_a_command_finds_its_scenario_changed()
    {
        using Tiny tiny = new();
        tiny.Call("check", "--accept", "first");
        tiny.Call("run", "--seed", "1");
        Assert.That(Checks(), Has.Length.EqualTo(3));
        File.WriteAllText(tiny.Scenario, Tiny.Text.Replace("views: 60", "views: 65"));
        tiny.Call("run");
        Assert.That(Checks(), Is.Empty);

        string[] Checks() => Directory.GetFiles(tiny.Results, "check.*", SearchOption.AllDirectories);
    }

    [Test]
    public void A_renamed_scenario_loses_its_reports_although_its_result_was_saved_on_one_line()
    {
        using Tiny tiny = new();
        tiny.Call("run");
        string json = Path.Combine(tiny.Derived, "result.json");
        File.WriteAllText(json, File.ReadAllText(json).ReplaceLineEndings(""));
        File.WriteAllText(tiny.Scenario, Tiny.Text.Replace("name: tiny", "name: renamed"));
        tiny.Call("run");
        Assert.That(Directory.GetFiles(tiny.Derived).Select(Path.GetFileName),
            Is.EquivalentTo((string[])["result.kept-1.json", FolderHashes.FileName]));
    }

    [TestCase("compare", "run", "summary.md")]
    [TestCase("run", "compare", "compare.md")]
    [TestCase("run", "check", null)]
    public void After_an_edit_no_report_of_another_command_remains(string first, string second, string? page)
    {
        using Tiny tiny = new();
        tiny.Call(first);
        File.WriteAllText(Path.Combine(tiny.Derived, "sensitivity.md"), "my notes");
        File.WriteAllText(tiny.Scenario, Tiny.Text.Replace("views: 60", "views: 65"));
        using Tiny fresh = new(File.ReadAllText(tiny.Scenario));
        Assert.That(tiny.Call(second).Code, Is.EqualTo(fresh.Call(second).Code));
        Assert.That(tiny.DerivedFiles().Keys, Is.EquivalentTo(fresh.DerivedFiles().Keys.Append("sensitivity.md")));
        Assert.That(tiny.DerivedFiles(), Is.SupersetOf(fresh.DerivedFiles()));
        Assert.That(tiny.DerivedFiles().Keys, page is null ? Has.Count.EqualTo(1) : Does.Contain(page));
    }

    [TestCase("run --seed 7")]
    [TestCase("run --seeds 3")]
    [TestCase("run --set slow")]
    [TestCase("check")]
    [TestCase("sensitivity")]
    [Long]
    public void A_command_and_its_selection_are_no_input(string command)
    {
        using Tiny tiny = WithNodeLists();
        tiny.Call("compare", "--scenario", "tiny");
        string[] words = command.Split(' ');
        (int code, _, string error) = tiny.Call(words[0], [.. words[1..], "--scenario", "tiny"]);
        Assert.That(code, Is.LessThan(ExitCode.BadInput), error);
        Assert.That(tiny.DerivedFiles().Keys, Does.Contain("compare.md"));
    }

    [TestCase("nodes.csv", "us-east-1", "us-west-2", false)]
    [TestCase("more.csv", "us-east-1", "us-west-2", false)]
    [TestCase("other.csv", "us-east-1", "us-west-2", true)]
    [TestCase("nodes.csv", "\n", "\r\n", true)]
    [TestCase("s.yaml", "30s", "40s", true)]
    [TestCase("s.yaml", "20s", "20s # A comment.", true)]
    public void The_input_is_the_scenario_and_its_own_files(string name, string before, string after, bool stays)
    {
        using Tiny tiny = WithNodeLists();
        tiny.Call("compare", "--scenario", "tiny");
        File.WriteAllText(tiny.PathOf(name), File.ReadAllText(tiny.PathOf(name)).Replace(before, after));
        Assert.That(tiny.Run("--scenario", "tiny").Code, Is.Zero);
        Assert.That(tiny.DerivedFiles().ContainsKey("compare.md"), Is.EqualTo(stays));
    }

    [Test]
    public void An_edit_also_outdates_the_folder_of_a_variant()
    {
        using Tiny tiny = new($"{Tiny.Text}\n    conditions: [ {{ name: far, network: {{ jitter: 0.2 }} }} ]");
        string report = Path.Combine($"{tiny.Derived}@far", "result.json");
        tiny.Run("--scenario", "tiny@far");
        tiny.Run();
        Assert.That(File.Exists(report), Is.True);
        File.WriteAllText(tiny.Scenario, File.ReadAllText(tiny.Scenario).Replace("views: 60", "views: 65"));
        tiny.Run();
        Assert.That(File.Exists(report), Is.False);
    }

    [Test]
    public void Both_folders_of_a_namesake_lose_their_outdated_reports()
    {
        using Tiny first = new(), second = new();
        first.Run();
        int CallSecond(string verb) => CommandLine.Run(
            [verb, second.Scenario, "--out", first.Results, "--workers", "1"], TextWriter.Null, TextWriter.Null);
        string[] Comparisons() => Directory.GetFiles(first.Results, "compare*.md", SearchOption.AllDirectories);
        CallSecond("compare");
        CallSecond("run");
        Assert.That(Comparisons(), Has.Length.EqualTo(2));
        File.WriteAllText(second.Scenario, Tiny.Text.Replace("views: 60", "views: 65"));
        CallSecond("check");
        Assert.That(Comparisons(), Is.Empty);
        Assert.That(File.Exists(Path.Combine(first.Results, "s-1", "tiny", "summary.md")), Is.True);
    }

    [Test, Long]
    public void Another_question_leaves_the_files_that_it_would_in_an_empty_folder()
    {
        // The figure is drawn only if a node diverges.
        using Tiny edited = new(Upgrade.Replace("5%", "100%"));
        using Tiny fresh = new();
        edited.Run("--figures");
        Assert.That(edited.DerivedFiles().Keys, Is.SupersetOf((string[])["divergence-rates.csv", "divergence.png"]));
        File.WriteAllText(edited.Scenario, Tiny.Text);
        Assert.That(edited.Run().Code, Is.Zero);
        fresh.Run("--figures");
        Assert.That(edited.DerivedFiles(), Is.SubsetOf(fresh.DerivedFiles()));
        Assert.That(fresh.DerivedFiles().Keys.Except(edited.DerivedFiles().Keys), Is.All.Match(@"\.(png|svg)$"));
    }

    [Test]
    public void A_renamed_scenario_loses_its_reports_but_a_copy_and_a_selection_do_not()
    {
        using Tiny tiny = new();
        tiny.Call("compare");
        tiny.Run();
        string copy = Directory.CreateDirectory($"{tiny.Derived}-before").FullName;
        File.Copy(Path.Combine(tiny.Derived, "result.json"), Path.Combine(copy, "result.json"));
        File.WriteAllText(Path.Combine(tiny.Derived, "map.csv"), "my data");
        File.WriteAllText(tiny.Scenario, Tiny.Text.Replace("name: tiny", "name: renamed"));
        tiny.Run("--scenario", "renamed");
        Assert.That(tiny.DerivedFiles().Keys, Does.Contain("all-runs.csv"));
        Assert.That(tiny.Run().Error, Does.Contain("no longer has the scenario tiny"));
        Assert.That(tiny.DerivedFiles().Keys, Is.EquivalentTo(["map.csv"]));
        Assert.That(Directory.GetFiles(copy), Is.Not.Empty);
    }

    [Test]
    public void The_table_beside_the_report_goes_with_the_last_scenario_that_has_rows_in_it()
    {
        using Tiny tiny = new($"{Tiny.Text}\n{Map}");
        string table = Path.Combine(tiny.Results, "s.csv");
        Assert.That(tiny.Run().Code, Is.Zero);
        tiny.Run("--scenario", "other");
        Assert.That(File.Exists(table), Is.True);
        File.WriteAllText(tiny.Scenario, $"format: 2\nscenarios:\n{Map}");
        tiny.Run();
        Assert.That(File.Exists(table), Is.False);
        Assert.That(Directory.Exists(tiny.Derived), Is.False);
    }

    [Test]
    public void The_reference_describes_the_columns_of_every_table()
    {
        string page = FlowSim.Scenarios.Reference.FilesPage.Text();
        string[] described = [.. page.Split('\n').Where(line => line.StartsWith("## ", StringComparison.Ordinal))
            .Select(line => line[3..]).Where(IsTable)];
        Assert.That(described,
            Is.EquivalentTo(ReportFiles.NamesOf(ReportingCommands.Every).Where(IsTable).Append("FILE.csv")));

        static bool IsTable(string name) => Path.GetExtension(name) is ".csv";
    }

    private static Tiny WithNodeLists()
    {
        Tiny tiny = new(WithFiles);
        foreach ((string name, string ids) in ((string, string)[])[("nodes", "ab"), ("more", "abc"), ("other", "ab")])
            File.WriteAllText(tiny.PathOf($"{name}.csv"),
                "id,role,region\n" + string.Concat(ids.Select(id => $"{id},consensus,us-east-1\n")));
        return tiny;
    }
}
