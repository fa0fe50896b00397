namespace FlowSim.Tests.Scenarios;

/// <summary>After <c>run</c>, its files are those of the scenario file as it is now.</summary>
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

    [Test, Long]
    public void Another_question_leaves_the_files_that_it_would_in_an_empty_folder()
    {
        using Tiny edited = new(Upgrade);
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
        Assert.That(tiny.DerivedFiles().Keys, Is.EquivalentTo(["compare.csv", "compare.md", "map.csv"]));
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
}
