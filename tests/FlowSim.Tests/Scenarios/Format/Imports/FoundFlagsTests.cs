namespace FlowSim.Tests.Scenarios;

/// <summary>Command lines as operators have them.</summary>
public sealed class FoundFlagsTests
{
    [TestCase("--hotstuff-min-timeout=2s --cruise-ctl-enabled=false")]
    [TestCase("--hotstuff-min-timeout=\"2s\" --cruise-ctl-enabled='false'")]
    [TestCase("—hotstuff-min-timeout 2s –cruise-ctl-enabled=0")]
    [TestCase("EXTRA_ARGS=\"--hotstuff-min-timeout=2s --cruise-ctl-enabled=false\"")]
    [TestCase("# since December\n--hotstuff-min-timeout=2s \\\n  --cruise-ctl-enabled=false")]
    [TestCase("Environment=\"EXTRA_ARGS=--hotstuff-min-timeout=2s --cruise-ctl-enabled=false\"")]
    [TestCase("docker run --rm -v data:data -e LEVEL=info gcr.io/flow/consensus:v0.42 --nodeid ab12 \\\n"
        + "--bootstrapdir bootstrap --hotstuff-min-timeout 2s --cruise-ctl-enabled=false --loglevel info")]
    public void Have_the_parameters_of_the_plain_line(string line) =>
        Assert.That(Read(new YamlScalar(default, line, true)), Is.EqualTo(Plain));

    [Test]
    public void May_be_a_list_or_a_mapping()
    {
        Assert.That(Read(Parsed("[--hotstuff-min-timeout, 2s, \"--cruise-ctl-enabled=false\"]")), Is.EqualTo(Plain));
        Assert.That(Read(Parsed("{ hotstuff-min-timeout: 2s, cruise-ctl-enabled: false }")), Is.EqualTo(Plain));
    }

    [Test]
    public void Name_the_flags_without_a_meaning_in_a_note()
    {
        YamlNode set = Parsed("{ flags: --nodeid ab12 --hotstuff-min-timeout=2s --chunk-alpha=1 --loglevel=info }");
        Assert.That(Flags.Notes(set).Single(), Does.EndWith("are ignored: --nodeid, --loglevel"));
    }

    [TestCase("[--ingress-addr=0.0.0.0:9000, --block-rate-delay=800ms]", "--hotstuff-proposal-duration for collection")]
    [TestCase("--block-rate-delay 800ms --tx-limit=50000", "--hotstuff-proposal-duration for collection")]
    [TestCase("--block-rate-delay=250ms", "--cruise-ctl-fallback-proposal-duration for consensus nodes, and")]
    public void The_block_rate_delay_is_ignored_with_the_successor_for_its_role(string flags, string successor)
    {
        YamlNode set = Parsed($"{{ flags: {flags} }}");
        Assert.That(Flags.Expand((YamlMapping)set).Entries, Is.Empty);
        Assert.That(Flags.Warnings(set), Is.Empty);
        Assert.That(Flags.Notes(set).Single(note => note.Contains("--block-rate-delay")),
            Does.Contain($"is ignored, as in flow-go since v0.30; its successor is {successor}"));
    }

    /// <summary>The flags that flow-go accepts and does not use, or that only limit its API.</summary>
    [TestCase("--scheduled-callbacks-enabled=false --rest-addr=:8070")]
    [TestCase("--retry-enabled=true --execution-data-db=badger --rpc-max-message-size=1000")]
    [TestCase("--result-limit=10 --approval-limit=10")]
    [TestCase("--enable-new-ingestion-engine=false --extensive-logging")]
    public void What_a_role_ignores_is_listed_without_a_warning(string flags)
    {
        YamlNode set = Parsed($"{{ flags: '{flags}' }}");
        Assert.That(Flags.Warnings(set), Is.Empty);
        Assert.That(Flags.Notes(set).Single().Split("are ignored: ")[1].Split(", "),
            Is.EquivalentTo(flags.Split(' ').Select(flag => flag.Split('=')[0])));
    }

    [Test]
    public void Other_roles_apply_the_flag_that_access_nodes_ignore() => Assert.That(
        Flags.Warnings(Parsed("{ flags: --triedir=trie --scheduled-callbacks-enabled=false }")).Single(),
        Does.Contain("change the protocol"));

    [TestCase("--hotstuff-min-timout=2s", "did you mean 'hotstuff-min-timeout'?")]
    [TestCase("--hotstuff-timeout=2s", "successor --hotstuff-min-timeout")]
    [TestCase("hotstuff-min-timeout=2s", "flags begin with --")]
    [TestCase("2s", "no flag")]
    public void Slips_and_old_flags_are_refused(string line, string mistake) => Assert.That(
        () => Read(new YamlScalar(default, line, true)),
        Throws.TypeOf<ScenarioException>().With.Message.Contains(mistake));

    private static readonly string[] Plain = ["hotstuff-min-timeout=2s", "cruise-ctl-enabled=False"];

    private static string[] Read(YamlNode flags) => [.. Flags.Shape.Read(flags).Entries.Select(entry =>
        $"{entry.Key.Text}={(entry.Key.Text is "cruise-ctl-enabled" ? Scalars.Truth.Read(entry.Value)
            : ((YamlScalar)entry.Value).Text)}")];

    private static YamlNode Parsed(string text) => YamlText.Parse(new InputFile("s.yaml", [], text));
}
