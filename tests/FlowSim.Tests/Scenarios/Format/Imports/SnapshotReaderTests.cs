using System.Text;
using System.Text.RegularExpressions;

namespace FlowSim.Tests.Scenarios;

/// <summary>Reading flow-go's protocol snapshots.</summary>
public sealed class SnapshotReaderTests
{
    private const string Legacy = """
        { "Head": { "View": 0, "Timestamp": "2022-11-02T15:04:05.123456789Z" },
          "SealingSegment": { "Blocks": [] },
          "Epochs": { "Current": { "Counter": 3, "InitialIdentities": [
            { "NodeID": "5b2c", "Address": "n1.alpha.org:3569", "Role": "consensus", "Weight": 1000 } ] } } }
        """;

    private static InputFile Of(string text) => InputFile.Of("snapshot.json", Encoding.UTF8.GetBytes(text));

    [Test]
    public void Every_layout_gives_the_same_values([Values] SnapshotLayout layout)
    {
        SomeSnapshot written = SomeSnapshot.Small with { Layout = layout, SecondsBehind = 90 };
        ProtocolSnapshot read = SnapshotReader.Read(written.File);
        Assert.That((read.ChainId, read.View, read.Seconds, read.Phase, read.SafetyThreshold, read.Clusters),
            Is.EqualTo(("flow-localnet", 7_560_799UL, 1_800_000_290L, SnapshotPhase.Fallback, 40UL, 1)));
        Assert.That((read.Epoch.Counter, read.Epoch.Timing.Views, read.Epoch.StakingViews, read.Epoch.DkgPhaseViews),
            Is.EqualTo((200UL, 400UL, 150UL, 30UL)));
        Assert.That((read.Timing.FinalView.Value, read.Timing.TargetEnd), Is.EqualTo((7_560_999UL, 1_800_000_300L)));
        Assert.That(read.SecondsBehind, Is.EqualTo(90).Within(1));
        Assert.That(read.ExtensionViews, Is.EqualTo(layout == SnapshotLayout.Mid2024 ? 300 : 600),
            "the key-value store's length, or else that of the last extension");
    }

    [TestCase(false, false, false, "staking")]
    [TestCase(false, true, false, "setup")]
    [TestCase(false, true, true, "committed")]
    [TestCase(true, true, true, "committed")]
    [TestCase(true, false, false, "fallback")]
    public void The_phase_follows_flow_go(bool isFallback, bool isSetUp, bool isCommitted, string phase) =>
        Assert.That(SnapshotReader.Read((SomeSnapshot.Small with
        {
            IsFallback = isFallback,
            IsSetUp = isSetUp,
            IsCommitted = isCommitted,
        }).File).PhaseName, Is.EqualTo(phase));

    [Test]
    public void A_grpc_response_and_numbers_in_other_notations_are_read()
    {
        string json = SomeSnapshot.Testnet.Json.Replace("1800000000", "1.8e+09").Replace("43200", "\"43200\"");
        string response = $$"""{ "serializedSnapshot": "{{Convert.ToBase64String(Encoding.UTF8.GetBytes(json))}}" }""";
        Assert.That(SnapshotReader.Read(Of(response)).Timing,
            Is.EqualTo(SnapshotReader.Read(SomeSnapshot.Testnet.File).Timing));
    }

    /// <summary>One value of each MessagePack family before the field that is wanted.</summary>
    [TestCase("c3")]
    [TestCase("ff")]
    [TestCase("d1ff00")]
    [TestCase("ca00000000")]
    [TestCase("cb0000000000000000")]
    [TestCase("d90161")]
    [TestCase("c5000100")]
    [TestCase("d6ff00000000")]
    [TestCase("c7010500")]
    [TestCase("dc0002cd0100a161")]
    [TestCase("82a16192d30000000000000001c0a162de0001a163cc80")]
    public void Unknown_fields_of_the_key_value_store_are_skipped(string value) => Assert.That(
        KvStoreData.ReadIntegers(Convert.FromHexString($"82a178{value}a179cd03e8"))
            .Select(field => (field.Key, field.Value)),
        Is.EqualTo([("y", 1000UL)]));

    [Test]
    public void A_node_list_has_the_current_epochs_members_that_are_not_ejected([Values] SnapshotLayout layout)
    {
        NodeList list = NodeList.Read((SomeSnapshot.Testnet with
        {
            Layout = layout,
            IsSetUp = true,
            Ejected = ["1a2"],
        }).File);
        Assert.That(list.Nodes.Where(node => node.Role == Role.Consensus).Select(node => node.Id.Text),
            Is.EqualTo(["1a1", "1a3", "1a4"]));
        Assert.That(list.Nodes, Has.Count.EqualTo(10));
        Assert.That(list.Notes[0], Does.EndWith("10 members of epoch 200, without 1 ejected"));
    }

    [TestCase("# the \"new\" nodes")]
    [TestCase("# 19\" rack, \"b")]
    public void A_quote_in_a_comment_line_of_a_node_list_is_ignored(string comment) => Assert.That(
        NodeList.Read(Of($"{comment}\nid,role\na,consensus\n{comment}\nb,consensus\n")).Nodes, Has.Count.EqualTo(2));

    [Test]
    public void An_old_snapshot_is_a_node_list_and_is_otherwise_refused_with_its_age()
    {
        Assert.That(NodeList.Read(Of(Legacy)).Nodes.Single().Weight, Is.EqualTo(1000));
        Assert.That(() => SnapshotReader.Read(Of(Legacy)), Throws.TypeOf<ScenarioException>()
            .With.Message.Contains("2022-11-02").And.Message.Contains("before mid-2024"));
    }

    [TestCase("\"TargetDuration\":43200", "\"TargetDuration\":0", "CurrentEpochSetup.TargetDuration must be")]
    [TestCase("\"EpochFallbackTriggered\"", "\"Other\"", "EpochEntry.EpochFallbackTriggered is missing")]
    [TestCase("\"ProtocolStateID\":\"bb\"", "\"ProtocolStateID\":\"cc\"", "must be a key of ProtocolStateEntries")]
    [TestCase("\"FirstView\":7746400", "\"FirstView\":7746401", "EpochExtensions[1].FirstView must be 7746400")]
    [TestCase("\"Data\":\"hK", "\"Data\":\"ha", "KVStore.Data is not valid MessagePack")]
    [TestCase("042,", ",", "Timestamp must be in UNIX milliseconds")]
    [TestCase("\"Params\":{}}", "\"Par", "truncated or not valid JSON at line 1")]
    public void Damage_is_refused_by_name(string from, string to, string message) => Assert.That(
        () => SnapshotReader.Read(Of(SomeSnapshot.Testnet.Json.Replace(from, to))),
        Throws.TypeOf<ScenarioException>().With.Message.Contains(message));

    [Test, Long]
    public void A_snapshot_may_be_larger_than_other_inputs()
    {
        string padding = $",\"Padding\":\"{new string('a', 17 << 20)}\"}}";
        using Written files = new Written().With("large.json", SomeSnapshot.Testnet.Json[..^1] + padding)
            .With("other.json", "{\"a\":1" + padding);
        Assert.That(SnapshotReader.Read(files.PathOf("large.json")).View, Is.EqualTo(SomeSnapshot.Testnet.View));
        files.With("wide.json", System.Text.Encoding.Unicode.GetBytes(
            $"\uFEFF{SomeSnapshot.Testnet.Json[..^1]},\"Padding\":\"{new string('a', 9 << 20)}\"}}"));
        Assert.That(SnapshotReader.Read(files.PathOf("wide.json")).View, Is.EqualTo(SomeSnapshot.Testnet.View));
        Assert.That(() => SnapshotReader.Read(files.PathOf("other.json")),
            Throws.TypeOf<ScenarioException>().With.Message.Contains("16 MiB"));
    }

    /// <summary>Replaces one or two values, or cuts the file, and gives the result to everything that takes a snapshot.
    /// </summary>
    [Test, Long]
    public void A_mutated_snapshot_is_read_or_refused()
    {
        string[] values =
        [
            "0", "1", "-1", "19", "1.5", "1e400", "7560001", "31622400", "99999999", "7258118400", "999999999999",
            "18446744073709551615", "null", "true", "[]", "{}", "[1]", "\"\"", "\"\\ud800\"", "\"9999-12-31\"",
        ];
        using Written files = new();
        Random random = new(41);
        int read = 0;
        int rounds = Sizes.Of(100, full: 300);
        for (int round = 0; round < rounds; round++)
        {
            string json = (SomeSnapshot.Small with
            {
                Layout = (SnapshotLayout)(round % 3),
                IsCommitted = round % 4 == 0,
                Counts = [0, 1, 0, 0, 0],
            }).Json;
            for (int i = random.Next(1, 3); i > 0; i--)
            {
                MatchCollection found = Regex.Matches(json, """(?<=":)("[^"]*"|\w+)|"\w+"(?=:[\[{])""");
                Match value = found[random.Next(found.Count)];
                json = json.Remove(value.Index, value.Length).Insert(value.Index,
                    json[value.Index - 1] == ':' ? values[random.Next(values.Length)] : "\"Other\"");
            }

            string path = files.With("s.json", round % 20 == 0 ? json[..random.Next(json.Length)] : json)
                .PathOf("s.json");
            Accepts(() => NodeList.Read(Of(json)), json);
            if (!Accepts(() => SnapshotReader.Read(path), json)) continue;
            read++;
            Accepts(() => EpochAhead.Read(new DateTime(2027, 2, 1), path, "testnet-2026", []), json);
            Accepts(() => new RecoverInput { Snapshot = path, Profile = "testnet-2026" }.ToRequest().RecoveryIfMissed,
                json);
        }

        Assert.That(read, Is.InRange(rounds / 10, rounds * 9 / 10), "both outcomes occur");
    }

    [Test]
    public void A_mutated_key_value_store_is_decoded_or_refused()
    {
        Random random = new(41);
        int refused = 0;
        for (int round = 0; round < 10_000; round++)
        {
            byte[] data = SomeSnapshot.Store(("EpochExtensionViewCount", 600), ("FinalizationSafetyThreshold", 100));
            for (int i = random.Next(1, 6); i > 0; i--) data[random.Next(data.Length)] = (byte)random.Next(256);
            try
            {
                KvStoreData.ReadIntegers(data);
            }
            catch (FormatException)
            {
                refused++;
            }
        }

        Assert.That(refused, Is.InRange(1_000, 9_000));
    }

    private static bool Accepts(Func<object> use, string json)
    {
        try
        {
            use();
            return true;
        }
        catch (ScenarioException refused)
        {
            Assert.That(refused.Message, Does.Not.Contain('\n'));
            return false;
        }
        catch (Exception crash) when (crash is not AssertionException)
        {
            throw new InvalidOperationException(json, crash);
        }
    }
}
