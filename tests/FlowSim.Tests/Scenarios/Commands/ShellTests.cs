namespace FlowSim.Tests.Scenarios;

/// <summary>Where people work: shells, editors, terminals.</summary>
public sealed class ShellTests
{
    [TestCase("flowsim ru", "run")]
    [TestCase("./bin/flowsim new com", "compare")]
    [TestCase("flowsim run FILE --sc", "--scenario")]
    [TestCase("flowsim run FILE --scenario t", "tiny")]
    [TestCase("flowsim plan FILE --fig", null)]
    public void A_shell_is_told_how_a_word_may_go_on(string line, string expected)
    {
        using Tiny tiny = new();
        line = line.Replace("FILE", tiny.Scenario, StringComparison.Ordinal);
        string[] words = Call("completion", "ask", $"{line.Length}", line).Output.Split('\n');
        if (expected is null) Assert.That(words, Has.None.EqualTo("--figures"));
        else Assert.That(words, Has.Some.EqualTo(expected));
    }

    [TestCase("scenarios:\n    -   question: Why?\n        name: 'first'\n    - { name: second }", "first second")]
    [TestCase("scenarios:\n- name: first\n  sets:\n  - name: base", "first")]
    [TestCase("scenarios: [", "")]
    public void Scenarios_are_completed_however_the_file_is_laid_out(string text, string names)
    {
        using Tiny tiny = new(text);
        string line = $"flowsim run {tiny.Scenario} --scenario ";
        string[] words = Call("completion", "ask", $"{line.Length}", line).Output.Split('\n');
        Assert.That(string.Join(' ', words.Intersect(["first", "second", "base"])), Is.EqualTo(names));
    }

    [Test]
    [Platform(Exclude = "Win")]
    [Long]
    public void PowerShell_completes_a_new_word_and_a_later_command()
    {
        using Written files = new();
        string output = PowerShellScript.Run(files, $$"""
            function flowsim { & {{TestedProgram.ForShell(TestedProgram.Command)}} @args }
            {{Call("completion", "pwsh").Output}}
            foreach ($line in 'flowsim export ', 'cd .; flowsim ru', 'cd .; flowsim completion  ', 'flowsim run ') {
              (TabExpansion2 $line $line.Length).CompletionMatches.CompletionText -join ' '
            }
            """);
        Assert.That(output, Is.EqualTo("openmetrics parquet perfetto\nrun\nbash pwsh zsh\n./script.ps1\n"));
    }

    [TestCase("bash")]
    [TestCase("zsh")]
    [TestCase("pwsh")]
    public void A_script_for_each_shell_says_where_to_put_it(string shell) => Assert.That(
        Call("completion", shell).Output,
        Does.StartWith("# Add this line to your ").And.Contain("flowsim completion ask"));

    [TestCase("", "\n")]
    [TestCase("\ufeff", "\r\n")]
    public void An_editor_finds_the_schema(string begin, string end)
    {
        using Tiny tiny = new(begin + Tiny.Text.ReplaceLineEndings(end));
        for (int i = 0; i < 2; i++) Assert.That(Call("schema", "--for", tiny.Scenario).Code, Is.EqualTo(ExitCode.Ok));
        Assert.That(File.ReadAllText(tiny.Scenario), Is.EqualTo(
            $"# yaml-language-server: $schema=flowsim.schema.json{end}{Tiny.Text.ReplaceLineEndings(end)}"));
        Assert.That(File.ReadAllText(tiny.PathOf("flowsim.schema.json")), Is.EqualTo(JsonSchema.Text()));
        Assert.That(Plan.Of(ScenarioFile.Load(tiny.Scenario)), Has.Count.EqualTo(4));
    }

    [Test]
    public void Colours_change_no_word_and_no_column()
    {
        ComposedAnswer statement = new()
        {
            Claims = [new AnswerClaim(Section.Verdict, "better, or worse?")],
            Findings = [new FindingGroup("", FindingSeverity.Error, "HALT  a")],
            Tables = [new SummaryTable("", ["", "b"], [["worse", "x"], ["a", "worse"]], []) { Tones = [Tone.Good] }],
        };
        using StringWriter terminal = new(), pipe = new();
        ComposedAnswerWriter.WriteTerminal(new Coloured(terminal), statement, 80);
        ComposedAnswerWriter.WriteTerminal(pipe, statement, 80);
        string coloured = terminal.ToString();
        Assert.That(System.Text.RegularExpressions.Regex.Replace(coloured, "\u001b\\[\\d+m", ""),
            Is.EqualTo(pipe.ToString()));
        Assert.That(coloured.Split('\u001b').Where(part => part is ['[', not '0', ..]),
            Is.EqualTo(["[31mHALT  a", "[1mAnswer", "[1m  better, or worse?", "[1mDetails", "[32mx"]),
            "tones, not words, select colours");
    }

    private static (int Code, string Output) Call(params string[] words)
    {
        using StringWriter output = new();
        return (CommandLine.Run(words, output, TextWriter.Null), output.ToString());
    }
}
