using System.Text.RegularExpressions;

namespace FlowSim.Tests.Architecture;

/// <summary>The house's rules about its own files.</summary>
public sealed class SourceTests
{
    private const int MostLines = 400;
    private const int MostColumns = 120;

    private static readonly string[] Sources = Repository.Files(".cs");

    /// <summary>An attribute, named argument or call that keeps a test from running; a skip at run time is allowed.
    /// </summary>
    private static readonly Regex SwitchedOff =
        new(@"(^\s*|[\[,]\s*|\)\.)(Explicit|Ignore)(Attribute)?\s*[\](,=]");

    [Test]
    public void The_sources_are_found() => Assert.That(Sources, Has.Length.GreaterThan(100)
        .And.Some.StartsWith("Simulator/").And.Some.StartsWith("Analysis/").And.Some.StartsWith("Scenarios/"));

    [Test]
    public void No_file_is_too_long_to_read_at_one_sitting() =>
        Assert.That(Sources.Where(path => Repository.Text(path).Split('\n').Length - 1 > MostLines), Is.Empty);

    [Test]
    public void No_line_is_too_wide() =>
        Assert.That(Repository.Offences(Sources, line => line.Length > MostColumns), Is.Empty);

    [Test]
    public void Nothing_points_outside_the_repository()
    {
        var absolute = new Regex(@"(?<=^|[\s""'`(=])(/(?!dev/null|usr/bin/env|flowsim/)\w|~/|[A-Z]:\\)");
        string[] files = Repository.Files(".cs", ".md", ".yaml", ".csproj", ".props", "NOTICE");
        Assert.That(Repository.Offences(files, line => absolute.IsMatch(line)), Is.Empty);
    }

    [Test]
    public void Every_link_between_documents_leads_to_a_file()
    {
        var link = new Regex(@"\]\((?!https?:|#)([^)#\s]+)");
        string[] broken =
        [
            .. Repository.Files(".md").SelectMany(path => link.Matches(Repository.Text(path))
                .Select(match => Path.Combine(Repository.Root, Path.GetDirectoryName(path)!, match.Groups[1].Value))
                .Where(target => !Path.Exists(target))),
        ];
        Assert.That(broken, Is.Empty);
    }

    [Test]
    public void Every_source_that_a_document_names_is_there()
    {
        var source = new Regex(@"(?<![\w./])(Simulator|Analysis|Scenarios|tests)/[\w./*-]*\w");
        string[] named =
        [
            .. Repository.Files(".md", "NOTICE").Where(path => path is not "CHANGELOG.md")
                .SelectMany(path => source.Matches(Repository.Text(path))).Select(match => match.Value)
                .Where(path => !path.Contains('*', StringComparison.Ordinal)),
        ];
        Assert.That(named, Has.Length.GreaterThan(50));
        Assert.That(named.Where(path => !Path.Exists(Path.Combine(Repository.Root, path))), Is.Empty);
    }

    [Test]
    public void Nothing_is_left_for_later()
    {
        var later = new Regex(@"\b(TO[D]O|FIX[M]E|HAC[K]|XX[X]|NotImplemente[d])");
        Assert.That(Repository.Offences(Sources, later.IsMatch), Is.Empty);
    }

    [Test]
    public void No_test_is_switched_off() => Assert.That(Repository.Offences(Sources, SwitchedOff.IsMatch), Is.Empty);

    [TestCase("[Test, OFF(\"slow\")]")]
    [TestCase("    [OFF]")]
    [TestCase("[Test][OFF]")]
    [TestCase("[TestCase(1, OFF = true)]")]
    [TestCase("        OFF = \"slow\")]")]
    [TestCase("new TestCaseData(1).OFF()")]
    public void Every_way_to_switch_a_test_off_is_found(string line) => Assert.That(
        ((string[])["Explicit", "Ignore"]).Select(word => line.Replace("OFF", word, StringComparison.Ordinal)),
        Has.All.Match(SwitchedOff.ToString()));

    /// <summary>A check that a phrase is absent cannot fail once the product has reworded that phrase.</summary>
    [Test]
    public void A_phrase_that_a_test_excludes_is_one_that_the_product_has()
    {
        string product = string.Join('\n', Repository.Files(".cs", ".js", ".html")
            .Where(path => !path.StartsWith("tests/", StringComparison.Ordinal))
            .SelectMany(path => Repository.Text(path).Split('\n'))
            .Where(line => !line.TrimStart().StartsWith("//", StringComparison.Ordinal)));
        product = Regex.Replace(product, @"""\s*\+ \$?""", "")
            + string.Join('\n', MetricCatalogue.All.Select(metric => metric.Name));
        var excluded = new Regex(@"\bNot\.(?:Contain|StartWith|EndWith)\(""((?:[^""\\]|\\.)*)""");
        // Quoted names, numbers and punctuation are filled in at run time.
        IEnumerable<string> PhrasesOf(string line) => excluded.Matches(line)
            .SelectMany(check => Regex.Split(check.Groups[1].Value, @"'[^']*'|\\.|[^A-Za-z -]"))
            .Select(phrase => phrase.Trim()).Where(phrase => phrase.Length > 3);
        string[] tests = [.. Sources.Where(path => path.StartsWith("tests/", StringComparison.Ordinal))];
        Assert.That(Repository.Offences(tests, line => PhrasesOf(line).Any()), Is.Not.Empty);
        Assert.That(Repository.Offences(tests,
            line => PhrasesOf(line).Any(phrase => !product.Contains(phrase, StringComparison.Ordinal))), Is.Empty);
    }

    [Test]
    public void Names_say_what_a_type_is()
    {
        var vague = new Regex(@"\b(class|record|struct|interface|enum) \w*(Manager|Helper|Util|Utils|Service|Impl)\b");
        Assert.That(Repository.Offences(Sources, vague.IsMatch), Is.Empty);
    }
}
