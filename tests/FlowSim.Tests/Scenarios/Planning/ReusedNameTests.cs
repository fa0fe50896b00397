using FlowSim.Tests.Scenarios.Studies;

namespace FlowSim.Tests.Scenarios;

/// <summary>A valid name stays valid wherever FlowSim builds other names from it.</summary>
public sealed class ReusedNameTests
{
    private static readonly string Longest = new('a', 99);

    [TestCase("hcu (today)", "hcu (today)")]
    [TestCase("70%|KP=1.5|HCU + max", "70%|KP=1.5|HCU - max")]
    [TestCase("Old Way|a+b|a-b", "old-way|a-b|a-b (2)")]
    public void Orderings_take_the_names_of_sets(string sets, string columns)
    {
        ScenarioFile file = ScenarioFile.Of("s.yaml", Orderings("[hcu]", sets.Split('|')));
        Assert.That(ColumnsOf(file), Is.EqualTo(columns.Split('|')));
    }

    [Test]
    [Long]
    public void An_expansion_with_long_or_odd_names_is_a_valid_file()
    {
        foreach (string text in (string[])
        [
            Orderings("[hcu, rolling]", Longest + "b", "hcu (today)"),
            SomeStudy.Text("strategies: [hcu, rolling]", Sets(Longest + "b", Longest + "c"), "sweep: { staged: [1m] }"),
        ])
        {
            var file = ScenarioFile.Of("s.yaml", text);
            string[] names = [.. file.Scenarios[0].Sets.Select(set => set.Name)];
            Assert.That(names, Is.Unique);
            Assert.That(ScenarioFile.Of("s.yaml", ExpandedFile.TextOf(file, file.Scenarios)).Scenarios[0].Sets
                .Select(set => set.Name), Is.EqualTo(names));
        }
    }

    [TestCase("hcu|hcu+|c++", "", "hcu|hcu+|c")]
    [TestCase("hcu|hcu+", "sweep: { staged: [1m] }", "hcu+1m|hcu++1m")]
    public void Sets_of_a_study_may_differ_in_a_plus(string sets, string sweep, string arms) => Assert.That(
        SomeStudy.Runs("strategies: [hcu]", Sets(sets.Split('|')), sweep).Select(run => run.Set.Name),
        Is.EqualTo(arms.Split('|')));

    [TestCase("aux", true, "aux_")]
    [TestCase("com1", true, "com1_")]
    [TestCase("nul.é", true, "nul_.é")]
    [TestCase("console", true, "console")]
    [TestCase("aux@slow", true, "aux@slow")]
    [TestCase("aux", false, "aux")]
    public void Only_Windows_renames_the_folder_of_a_device_name(string scenario, bool isWindows, string folder) =>
        Assert.That(FileNames.FolderOf(scenario, isWindows), Is.EqualTo(folder));

    [Test]
    public void A_long_scenario_under_a_long_condition_gets_a_folder()
    {
        (string name, string condition) = (new string('ж', 100), new string('я', 40));
        using Tiny tiny = new(Tiny.Text.Replace("tiny", name)
            + $"\n    conditions: [ {{ name: {condition}, processing: {{ build: 5ms }} }} ]");
        (int code, _, string error) = tiny.Run("--scenario", $"{name}@{condition}", "--seed", "1");
        Assert.That(code, Is.EqualTo(ExitCode.Ok), error);
    }

    [Test]
    public void Scenarios_that_differ_in_case_cannot_share_a_folder() => Assert.That(
        Assert.Throws<ScenarioException>(() => Written.Load(Written.Good + "\n"
            + Written.Edited("name: first", "name: First").Split("scenarios:\n")[1]))!.Message,
        Does.Contain("two scenarios are called 'first'"));

    private static IEnumerable<string> ColumnsOf(ScenarioFile file) =>
        file.Scenarios[0].Grid!.Grid.Strategies.Select(strategy => strategy.Name.Text);

    private static string Sets(params string[] names) =>
        $"sets: [ {string.Join(", ", names.Select(name => $"{{ name: {name} }}"))} ]";

    private static string Orderings(string strategies, params string[] sets) =>
        "format: 2\nscenarios:\n  - name: s\n    question: q\n    profile: mainnet-2026\n    seeds: [1]\n"
        + $"    upgrade-study: {{ strategies: {strategies}, orderings: all }}\n    {Sets(sets)}";
}
