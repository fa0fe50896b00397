using System.Text.RegularExpressions;

namespace FlowSim.Tests.Scenarios;

/// <summary>Every command, flag, metric and transaction that operators are told to use exists.</summary>
/// <remarks>Look a new name up in its source before you list it. The sources are flow-go dd885b28, the
/// flow-core-contracts of its go.mod, v1.10.4, flow-evm-gateway f79fb1af and flow-cli 070574ba.</remarks>
public sealed class OperatorNamesTests
{
    private const string RecoverTool = "cmd/util/cmd/epochs/cmd/recover.go";
    private const string RollbackTool = "cmd/util/cmd/rollback-executed-height/cmd/rollback_executed_height.go";
    private const string TrieTool = "cmd/util/cmd/find-trie-root/cmd.go";
    private const string CommitsTool = "cmd/util/cmd/read-badger/cmd/commits.go";
    private const string Consensus = "cmd/consensus/main.go";
    private const string Cruise = "consensus/hotstuff/cruisectl/config.go";
    private const string Send = "flow-cli internal/transactions/send.go";
    private const string Epoch = "flow-core-contracts contracts/epochs/FlowEpoch.cdc";
    private const string Recovery = "flow-core-contracts transactions/epoch/admin/recover_epoch.cdc";
    private const string Config = "flow-core-contracts transactions/epoch/admin/update_epoch_config.cdc";
    private const string Timing = "flow-core-contracts transactions/epoch/admin/update_epoch_timing_config.cdc";

    private static readonly (string Name, string File, int Line)[] OfRecover =
    [
        ("util epochs efm-recover-tx-args", RecoverTool, 29), ("--access-address", RecoverTool, 68),
        ("--root-chain-id", RecoverTool, 69), ("--access-network-key", RecoverTool, 70),
        ("--insecure", RecoverTool, 71), ("--collection-clusters", RecoverTool, 72), ("--config", RecoverTool, 77),
        ("--internal-priv-dir", RecoverTool, 79), ("--epoch-length", RecoverTool, 81),
        ("--epoch-staking-phase-length", RecoverTool, 82), ("--epoch-timing-recovery-duration", RecoverTool, 83),
        ("--unsafe-overwrite-epoch-data", RecoverTool, 88), ("--recovery-epoch-counter", RecoverTool, 89),
        ("--exclude-node-ids", RecoverTool, 90), ("FlowIDTableStaking", Epoch, 601), ("NodeInfo", Epoch, 601),
        ("nodeID", Epoch, 601), ("initialWeight", Epoch, 601),
        ("recover_epoch.cdc", Recovery, 16), ("recoverEpoch", Recovery, 5), ("recoveryEpochCounter", Recovery, 16),
        ("startView", Recovery, 17), ("stakingEndView", Recovery, 18), ("endView", Recovery, 19),
        ("targetDuration", Recovery, 20), ("targetEndTime", Recovery, 21), ("unsafeAllowOverwrite", Recovery, 28),
        ("update_epoch_timing_config.cdc", Timing, 3), ("refCounter", Timing, 3), ("refTimestamp", Timing, 3),
        ("FlowEpoch", Epoch, 43), ("currentEpochCounter", Epoch, 449), ("isValidPhaseConfiguration", Epoch, 1156),
        ("EpochRecover", "model/flow/epoch.go", 270), ("admin command set-config", "cmd/scaffold.go", 2016),
        ("cruise-ctl-min-view-duration", Consensus, 746), ("--admin-addr", "cmd/scaffold.go", 196),
        ("run_command", "admin/README.md", 15), ("commandName", "admin/README.md", 15),
        ("consensus_hotstuff_cur_view", "module/metrics/hotstuff.go", 84), ("--help", "cmd/util/cmd/root.go", 63),
        ("consensus_compliance_current_epoch_counter", "module/metrics/compliance.go", 40),
        ("consensus_compliance_current_epoch_final_view", "module/metrics/compliance.go", 61),
        ("flow-genesis-bootstrap", ".github/workflows/tools.yml", 65),
        ("--args-json", Send, 38), ("--signer", Send, 39), ("--compute-limit", Send, 45),
        ("--network", "flow-cli internal/command/global_flags.go", 115),
    ];

    private static readonly (string Name, string File, int Line)[] OfBrief =
    [
        ("stop_height", "engine/execution/ingestion/stop/stop_control.go", 647),
        ("util rollback-executed-height", RollbackTool, 27), ("--height", RollbackTool, 35),
        ("--chunk_data_pack_dir", RollbackTool, 41), ("--datadir", "cmd/util/cmd/common/flags.go", 11),
        ("util remove-execution-fork", "cmd/util/cmd/remove-execution-fork/cmd/root.go", 19),
        ("--chunk-workers", "cmd/verification_builder.go", 83),
        ("--admin-addr", "cmd/scaffold.go", 196), ("--loglevel", "cmd/scaffold.go", 175),
        ("run_command", "admin/README.md", 15), ("commandName", "admin/README.md", 15),
        ("stop-at-height", "cmd/execution_builder.go", 198),
        ("--pause-execution", "cmd/execution_config.go", 132), ("--emergency-sealing-active", Consensus, 163),
        ("util find-inconsistent-result", "cmd/util/cmd/find-inconsistent-result/cmd.go", 26),
        ("util find-trie-root", TrieTool, 39), ("--execution-state-dir", TrieTool, 45), ("--root-hash", TrieTool, 49),
        ("--backup-dir", TrieTool, 56), ("--trim-as-latest-wal", TrieTool, 59),
        ("--triedir", "cmd/execution_config.go", 104), ("--chunk-data-pack-dir", "cmd/execution_config.go", 114),
        ("util read-badger commits", CommitsTool, 24), ("--block-id", CommitsTool, 19),
        ("--required-construction-seal-approvals", Consensus, 162),
        ("util verify-execution-result", "cmd/util/cmd/verify_execution_result/cmd.go", 35),
        ("--enable-storehouse", "cmd/execution_config.go", 156), ("--require-beacon-key", Consensus, 166),
        ("--help", "cmd/util/cmd/root.go", 63), ("flow-genesis-bootstrap", ".github/workflows/tools.yml", 65),
        ("execution_runtime_last_executed_block_height", "module/metrics/execution.go", 495),
        ("verification_verifier_result_approvals_total", "module/metrics/verification.go", 170),
    ];

    private static readonly (string Name, string File, int Line)[] OfScripts =
    [
        ("consensus_compliance_current_epoch_phase", "module/metrics/compliance.go", 47),
        ("consensus_compliance_finalized_payload_total", "module/metrics/compliance.go", 116),
        ("consensus_compliance_finalized_height", "module/metrics/compliance.go", 88),
        ("collection_proposal_finalized_height", "module/metrics/collection.go", 39),
        ("consensus_compliance_protocol_state_version", "module/metrics/compliance.go", 154),
        ("emergency_seal", "module/metrics/labels.go", 73),
        ("consensus_hotstuff_cur_view", "module/metrics/hotstuff.go", 84),
        ("network_engine_messages_sent_total", "module/metrics/engine.go", 25),
        ("consensus_message_hub", "module/metrics/labels.go", 40),
        ("get-transactions", "cmd/access/node_builder/access_node_builder.go", 1840),
        ("verification_verifier_verifiable_chunk_received_total", "module/metrics/verification.go", 163),
        ("verification_verifier_result_approvals_total", "module/metrics/verification.go", 170),
        ("read-results", "cmd/scaffold.go", 2024), ("read-seals", "cmd/scaffold.go", 2026),
        ("SealID", "admin/commands/storage/read_seals.go", 32),
        ("BlockHeight", "admin/commands/storage/read_seals.go", 31),
        ("LastSeal", "admin/commands/storage/read_seals.go", 39),
        ("BlockID", "model/flow/seal.go", 42), ("ResultID", "model/flow/seal.go", 43),
        ("consensus_compliance_sealed_height", "module/metrics/compliance.go", 95),
        ("consensus_compliance_current_epoch_final_view", "module/metrics/compliance.go", 61),
        ("execution_runtime_last_executed_block_height", "module/metrics/execution.go", 495),
        ("general_node_info", "module/metrics/node_info.go", 26), ("--metricport", "cmd/scaffold.go", 177),
        ("get-config", "cmd/scaffold.go", 2014), ("list-configs", "cmd/scaffold.go", 2018),
        ("read-blocks", "cmd/scaffold.go", 2020), ("list-commands", "admin/README.md", 15),
        ("ingest-tx-rate-limit", "cmd/collection/main.go", 233), ("profiler-trigger", "cmd/scaffold.go", 1044),
        ("network-id-provider-blocklist", "cmd/scaffold.go", 1275),
        ("consensus-required-approvals-for-sealing", Consensus, 245),
        ("--required-construction-seal-approvals", Consensus, 162),
    ];

    private static readonly (string Name, string File, int Line)[] NodeFlags =
    [
        ("hotstuff-min-timeout", Consensus, 153), ("hotstuff-timeout-adjustment-factor", Consensus, 154),
        ("hotstuff-happy-path-max-round-failures", Consensus, 155),
        ("cruise-ctl-fallback-proposal-duration", Consensus, 156), ("cruise-ctl-min-view-duration", Consensus, 157),
        ("cruise-ctl-max-view-duration", Consensus, 158), ("cruise-ctl-enabled", Consensus, 159),
    ];

    /// <summary>The transaction that changes the view time, and its arguments in order.</summary>
    private static readonly (string Name, string File, int Line)[] OfViewTime =
    [
        ("update_epoch_config.cdc", Config, 3), ("dkgPhaseLen", Config, 3), ("stakingLen", Config, 3),
        ("epochLen", Config, 3),
    ];

    /// <summary>Values without a flag. The last three are FlowSim's keys for what the cited code fixes.</summary>
    private static readonly (string Name, string File, int Line)[] Constants =
    [
        ("KP", Cruise, 80), ("KI", Cruise, 80), ("KD", Cruise, 80), ("N_ewma", Cruise, 67), ("N_itg", Cruise, 74),
        ("observe-own-block", "consensus/hotstuff/cruisectl/block_time_controller.go", 159),
        ("max-timeout", "consensus/hotstuff/pacemaker/timeout/config.go", 21),
        ("max-rebroadcast-interval", "consensus/hotstuff/pacemaker/timeout/config.go", 29),
    ];

    /// <summary>What a tool does not run without. It marks most as required (recover.go:93 to 117,
    /// rollback_executed_height.go:37 and 43), and fails without the key and the two paths
    /// (module/grpcclient/flow_client.go:42, cmd/util/cmd/common/node_info.go:129 and 136).</summary>
    private static readonly Dictionary<string, string[]> Required = new()
    {
        ["util epochs efm-recover-tx-args"] =
        [
            "--access-address", "--epoch-length", "--epoch-staking-phase-length", "--collection-clusters",
            "--epoch-timing-recovery-duration", "--root-chain-id", "--recovery-epoch-counter", "--access-network-key",
            "--config", "--internal-priv-dir",
        ],
        ["util rollback-executed-height"] = ["--height", "--chunk_data_pack_dir"],
        ["util read-badger commits"] = ["--block-id"],
    };

    [Test, Long]
    public void Recover_names_what_exists()
    {
        SomeSnapshot small = SomeSnapshot.Small;
        using Written files = new Written().With("now.json", small.Json)
            .With("late.json", (small with { ViewsLeft = 60, SecondsBehind = 21_600 }).Json);
        string[] byHand = ["--view", "137142984", "--final-view", "137220565"];
        string text = string.Concat(((string[][])
        [
            ["--snapshot", files.PathOf("now.json")], ["--snapshot", files.PathOf("late.json")], byHand,
            [.. byHand, "--counter", "3277", "--extensions", "3"],
        ]).Select(input => Output(files, ["recover", .. input, "--seeds", "1", "--workers", "1", "--out",
            files.PathOf("results")]) + File.ReadAllText(files.PathOf("results/recover/recover.md"))));
        Assert.That(text, Does.Contain("too late for the current extension").And.Contain("Lift the limit"));
        text = text.Replace(Path.GetFileName(files.Root), "");
        // The manual says from which metrics to read the options.
        string metrics = string.Concat(File
            .ReadLines(Path.Combine(SchemaTests.Repository(), "docs", "reference", "runbooks.md"))
            .Where(line => line.StartsWith("| `--", StringComparison.Ordinal)));
        AssertListed(text + metrics + Output(files, "recover", "--help"), "recover", OfRecover);
    }

    [Test, Long]
    public void Brief_names_what_exists()
    {
        string text = string.Concat(RepairsPageTests.Runbooks().Select(sheet => sheet.Markdown()))
            + NodeScripts.TextOf(NodeScripts.RepairsPage);
        Assert.That(text, Does.Contain("Upgraded too early").And.Contain("Set the stop"));
        Assert.That(text, Does.Not.Match("(?<!localhost):9002"), "the admin port must stay local");
        AssertListed(text, "brief", OfBrief);
    }

    [Test]
    public void The_scripts_name_what_exists()
    {
        string text = NodeScripts.TextOf(NodeScripts.CheckScript) + NodeScripts.TextOf(NodeScripts.WatchScript);
        Assert.That(Regex.Matches(text, @"\b[a-z]+(_[a-z]+){2,}|(?<=\bask )[a-z-]+").Select(match => match.Value)
            .Except(OfScripts.Select(entry => entry.Name)), Is.Empty);
        Assert.That(OfScripts.Where(entry => !text.Contains(entry.Name)), Is.Empty);
    }

    [Test]
    public void Watch_names_what_exists()
    {
        using Tiny tiny = new(Tiny.Text.Replace("- name: base", "- { name: base, constants: { N_ewma: 6, N_itg: 60, "
            + "KP: 1, KI: 1, KD: 1, observe-own-block: at-construction, max-timeout: 9s, max-rebroadcast-interval: 4s "
            + "}, epoch: { target-view-time: 500ms }, hotstuff-min-timeout: 2s, hotstuff-timeout-adjustment-factor: 2, "
            + "hotstuff-happy-path-max-round-failures: 3, cruise-ctl-fallback-proposal-duration: 1s, "
            + "cruise-ctl-min-view-duration: 10ms, cruise-ctl-max-view-duration: 1s, cruise-ctl-enabled: false }"));
        Scenario scenario = ScenarioFile.Load(tiny.Scenario).Scenarios[0];
        string[] lines = CopiedFlags.Format(scenario, scenario.Sets[0]).Split('\n');
        AssertListed(lines[1], "watch", [.. NodeFlags.Select(flag => flag with { Name = $"--{flag.Name}" })]);
        Assert.That(Assigned(lines[2]), Is.EquivalentTo(Constants.Select(constant => constant.Name)));
        Assert.That(Assigned(lines[5]).Prepend(Regex.Match(lines[4], @"\w+\.cdc").Value),
            Is.EqualTo(OfViewTime.Select(entry => entry.Name)));

        static IEnumerable<string> Assigned(string line) =>
            Regex.Matches(line, @"([\w-]+)=").Select(match => match.Groups[1].Value);
    }

    /// <summary>It can propose any parameter, and names those that it changes.</summary>
    [Test, Long]
    public void Tune_names_what_exists()
    {
        Assert.That(
            ParameterFormat.FlagSettings.Concat(ParameterFormat.ConstantSettings).Select(setting => setting.Field.Key),
            Is.EquivalentTo(NodeFlags.Concat(Constants).Select(flag => flag.Name)));
        using Written files = new Written().With("s.yaml", """
            format: 2
            scenarios:
              - name: search
                question: Which values give the lowest finality latency?
                profile: mainnet-2024
                nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
                epoch: { views: 20, target-view-time: 800ms }
                duration: { epochs: 1 }
                seeds: 1..2
                sets: [ { name: shipped } ]
                tune: { runs: 800, ranges: { cruise-ctl-max-view-duration: 500ms..1s, KI: 0.01..1 } }
                decides: [wait-to-finality-p50]
            """);
        string[] names = NamesIn(Output(files,
            "run", files.PathOf("s.yaml"), "--details", "--workers", "1", "--out", files.PathOf("results")), "run");
        IEnumerable<string> rowCodes = Enum.GetValues<OutcomeValue>().Select(value => Strings.NameOf(value));
        Assert.That(names.Except(rowCodes).Select(name => name.TrimStart('-')),
            Is.SubsetOf(NodeFlags.Concat(Constants).Select(flag => flag.Name))
                .And.Contain("cruise-ctl-max-view-duration"));
    }

    [TestCase("Run it with --epoch-counter 3.", "--epoch-counter")]
    [TestCase("Run 'util epoch efm-recover-tx-args'.", "util epoch efm-recover-tx-args")]
    [TestCase("Use the admin command set-delay.", "admin command set-delay")]
    [TestCase("Set hotstuff-block-rate-delay.", "hotstuff-block-rate-delay")]
    [TestCase("Watch consensus_view.", "consensus_view")]
    [TestCase("Call resetEpoch, and give --snapshot.", "resetEpoch")]
    public void Each_kind_of_name_is_found(string text, string name) =>
        Assert.That(NamesIn(text, "recover"), Is.EqualTo([name]));

    /// <summary>The text has all listed names and no others, and each command line has the flags that it needs.
    /// </summary>
    private static void AssertListed(string text, string verb, (string Name, string File, int Line)[] listed)
    {
        Assert.That(NamesIn(text, verb).Except(listed.Select(entry => entry.Name)), Is.Empty);
        foreach ((string name, string file, int line) in listed)
            Assert.That(Unescaped(text), Does.Contain(name), $"{file}:{line} is listed, but not printed");
        foreach ((string tool, string[] flags) in Required)
        {
            foreach (Match call in Regex.Matches(Unescaped(text), $"{tool}[^'`]*"))
                Assert.That(call.Value.Split(' '), Is.SupersetOf(flags), call.Value);
        }
    }

    /// <summary>What looks like a command, flag, setting, metric or identifier, without FlowSim's own.</summary>
    private static string[] NamesIn(string text, string verb) =>
    [
        .. Regex.Matches(Unescaped(text), @"\butil( [a-z][a-z-]*)+|admin command [\w-]+|(?<![\w-])--[a-z][\w-]*"
                + @"|\b[a-z]+(-[a-z]\w*){2,}|\b[A-Za-z]+_\w+(\.cdc)?|\b[A-Za-z][a-z]+([A-Z][a-z]+)+\b|\bK[PID]\b")
            .Select(match => match.Value).Where(name => !Regex.IsMatch(name, @"^HEIGHT_MINUS_\d+$")).Except(
            [
                .. CommandLine.Verbs.Subcommands.Single(command => command.Name == verb).Options
                    .Select(option => option.Name),
                .. MetricCatalogue.All.Select(metric => metric.Name), "FlowSim",
                // Placeholders for the operator's values.
                "LAST_GOOD", "PROTOCOL_DIR", "CHUNK_DIR", "NEW_HEIGHT", "TRIE_DIR", "EMPTY_DIR", "BLOCK_ID",
            ]),
    ];

    private static string Unescaped(string markdown) => markdown.Replace("\\", "");

    private static string Output(Written files, params string[] words)
    {
        using StringWriter output = new(), error = new();
        Assert.That(CommandLine.Run(words, output, error), Is.Zero, error.ToString());
        return Regex.Replace(output.ToString(), Regex.Escape(files.Root) + @"\S*", "");
    }
}
