using System.CommandLine;
using System.Text.RegularExpressions;
using FlowSim.Tests.Architecture;

namespace FlowSim.Tests.Scenarios;

/// <summary>The help lists every command, fits 100 columns and has examples that parse.</summary>
public sealed class HelpTests
{
    /// <summary>A file or folder of the repository, which an installed user does not have.</summary>
    private static readonly Regex SourcePath =
        new(@"\b(docs|tests|Scenarios|Simulator|Profiles|Templates|Library|Validation|Data)/\w|README|\./flowsim");

    private static string[] Commands =>
        [.. CommandLine.Verbs.Subcommands.Where(verb => !verb.Hidden).Select(verb => verb.Name)];

    [Test]
    public void The_overview_has_everyday_commands_first_the_self_tests_in_one_line_and_examples_last()
    {
        string[][] parts = [.. Help(null).TrimEnd().Split("\n\n").Select(part => part.Split('\n'))];
        string[] rows = [.. parts[2..^2].SelectMany(group => group[1..])];
        string[] listed = [.. rows.Select(row => row.Trim().Split(' ')[0])];
        Assert.That(parts[^2], Is.EqualTo(new[] { "Test FlowSim itself: validate, conform, audit, bench." }));
        Assert.That(listed.Concat(["validate", "conform", "audit", "bench"]), Is.EquivalentTo(Commands));
        Assert.That(listed[..6], Is.EqualTo(new[] { "new", "plan", "run", "explain", "watch", "check" }));
        Assert.That(parts[^1][1..].Select(row => CommandLine.Verbs.Parse(row["  flowsim ".Length..].Split("  ")[0]))
            .Select(parsed => parsed.Errors), Is.Not.Empty.And.All.Empty);
    }

    [Test]
    public void The_help_of_run_has_every_exit_code()
    {
        Assert.That(Regex.Matches(Help(null, "run"), @"(?m)^  (\d+) ").Select(row => row.Groups[1].Value),
            Is.EqualTo(ExitCode.All.Select(code => code.Code.ToString(CultureInfo.InvariantCulture))));
    }

    [TestCase(null, 100)]
    [TestCase(250, 100)]
    [TestCase(72, 72)]
    public void No_line_is_wider_than_the_terminal_or_100_columns(int? columns, int most)
    {
        IEnumerable<string> lines =
            Commands.Select(verb => Help(columns, verb)).Append(Help(columns)).SelectMany(text => text.Split('\n'));
        Assert.That(lines.Where(line => line.Length > (IsExample(line) ? 100 : most)), Is.Empty);
    }

    [TestCaseSource(nameof(Commands))]
    public void A_command_has_examples_that_parse_and_describes_every_option(string name)
    {
        string help = Help(null, name);
        string[] examples = [.. help.Split('\n').Where(IsExample)];
        Assert.That(examples, Is.Not.Empty);
        foreach (string example in examples)
        {
            ParseResult parsed = CommandLine.Verbs.Parse(example["  flowsim ".Length..]);
            Assert.That(parsed.Errors, Is.Empty, example);
            Assert.That(parsed.CommandResult.Command.Name, Is.EqualTo(name));
        }

        foreach (Option option in CommandLine.Verbs.Parse(name).CommandResult.Command.Options)
            Assert.That(help, Does.Match($@"\n  {option.Name}( VALUE)?  +\S"));
    }

    [TestCase("-h")]
    [TestCase("-?")]
    public void Help_needs_no_required_argument(string flag)
    {
        using StringWriter output = new();
        Assert.That(CommandLine.Run(["brief", flag], output, TextWriter.Null), Is.EqualTo(ExitCode.Ok));
        Assert.That(output.ToString(), Is.EqualTo(Help(null, "brief")));
    }

    [Test]
    public void Help_templates_and_the_schema_name_no_file_of_the_repository()
    {
        string[] texts =
        [
            Help(null), .. Commands.Select(verb => Help(null, verb)), JsonSchema.Text(),
            .. NewVerb.Kinds.Select(kind => InputFile.BuiltIn("Templates", $"{kind}.yaml").Text),
        ];
        Assert.That(texts.SelectMany(text => text.Split('\n')).Where(line => SourcePath.IsMatch(line)), Is.Empty);
    }

    [TestCaseSource(typeof(Profile), nameof(Profile.BuiltIn))]
    public void A_built_in_profile_names_no_file_of_the_repository(string name)
    {
        InputFile file = InputFile.BuiltIn("Profiles", $"{name}.yaml");
        var profile = Profile.Read(file);
        string[] shown =
        [
            file.Name, .. profile.Assumed.Select(assumption => assumption.Because),
            .. profile.Calibrations.SelectMany(calibration => (string[])[calibration.FittedOn, calibration.Predicts]),
        ];
        Assert.That(shown.Where(text => SourcePath.IsMatch(text)), Is.Empty);
    }

    [Test]
    public void No_message_names_a_file_of_the_repository()
    {
        IEnumerable<string> product = Repository.Files(".cs", ".js", ".html").Where(path =>
            Regex.IsMatch(path, "^(Simulator|Analysis|Scenarios/(Product|Commands))/"));
        Assert.That(Repository.Offences(product, line => SourcePath.IsMatch(line.Split("// ")[0])), Is.Empty);
    }

    /// <summary>Messages and templates send users there.</summary>
    [Test]
    public void The_schema_lists_all_metrics_and_profiles()
    {
        string schema = JsonSchema.Text();
        Assert.That(MetricCatalogue.All.Select(metric => metric.Name).Concat(Profile.BuiltIn)
            .Where(name => !schema.Contains($"\"{name}\"")), Is.Empty);
    }

    private static bool IsExample(string line) => line.StartsWith("  flowsim ", StringComparison.Ordinal);

    private static string Help(int? columns, params string[] verb)
    {
        using StringWriter output = new();
        using StringWriter error = new();
        int code = CommandLine.Run([.. verb, "--help"], output, error, columns);
        Assert.That((code, error.ToString()), Is.EqualTo((ExitCode.Ok, "")));
        return output.ToString();
    }
}
