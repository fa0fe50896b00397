using System.Reflection;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Released;

/// <summary>What this build stores names its layout or its release, so that no later reader has to guess.</summary>
public sealed class StoredLayoutTests
{
    private const string Advice = "the layout changed: give records and shards a new number, migrate the old one in "
        + $"{nameof(RecordMigration)}, and only then update this test";

    private static readonly Type[] Writers =
    [
        .. typeof(RunJson).Assembly.GetTypes().Where(type => type.Namespace == typeof(RunJson).Namespace
            && !type.IsNested && type.Name.EndsWith("Json", StringComparison.Ordinal) && type != typeof(RecordJson)
            && type != typeof(RealJson)),
        typeof(PackedRun), typeof(ControllerSetting),
    ];

    /// <summary>A member's name is a property or a constant of its writer, so this also covers rare members.</summary>
    [Test]
    public void The_members_of_a_record_change_only_with_its_number()
    {
        IEnumerable<string> members =
            from type in Writers
            from name in type.GetProperties().Select(property => property.Name).Concat(
                type.GetFields(BindingFlags.Static | BindingFlags.NonPublic | BindingFlags.Public)
                    .Where(field => field.IsLiteral).Select(field => $"{field.GetRawConstantValue()}"))
            select name;
        byte[] text = Encoding.UTF8.GetBytes(string.Join(' ', members.Order(StringComparer.Ordinal)));

        Assert.That((RecordText.Format, ShardFile.Format, Convert.ToHexStringLower(SHA256.HashData(text))[..12]),
            Is.EqualTo(("flowsim-run/6", "flowsim-shard/4", "7892e544b58f")), Advice);
    }

    /// <summary>A new cell in a row shows as a difference from the stored rows, until the migration adds it.</summary>
    [TestCase("adcffc05")]
    [TestCase("d2d7f817")]
    [TestCase("43dab50f")]
    public void The_rows_of_a_record_change_only_with_a_migration(string commit)
    {
        using Release then = new(commit);
        string[] files = [.. Directory.GetFiles(then.PathOf("results/records"), "*.json", SearchOption.AllDirectories)
            .Where(file => !file.EndsWith("violation.json", StringComparison.Ordinal))];

        Assert.That(files, Is.Not.Empty);
        Assert.That(files.Where(file => !JsonNode.DeepEquals(
            Content(MigratedRecord.Stored(file)), Content(MigratedRecord.Written(MigratedRecord.Read(file))))),
            Is.Empty, Advice);

        static JsonNode Content(JsonNode record)
        {
            foreach (string name in (string[])["format", "check"]) record.AsObject().Remove(name);
            // The migration makes it a lower bound where 0.13.0 may have understated it.
            record["metrics"]!.AsObject().Remove("catch-up-time");
            return record;
        }
    }

    [Test]
    public void A_record_of_an_older_build_is_compared_in_todays_layout()
    {
        const string Older = """{"format":"flowsim-run/3","periods":[[],9,0,[],null,null,true,"a+b="]}""";
        byte[] newer = """{"format":"flowsim-run/6","periods":[[],9,0,[],null,null,"a+b=",null,[]]}"""u8.ToArray();

        Assert.That(ChangedRecordField.CompareKnownFields(RecordMigration.MigrateText(Older), newer), Is.Empty);
    }

    [Test]
    public void A_plan_a_baseline_and_a_history_name_their_release()
    {
        using Tiny tiny = new();
        tiny.Call("check", "--accept", "first");
        tiny.Call("check");

        Assert.That(StoredPlan.Read(File.ReadAllBytes(Find("*.plan"))).Release, Is.EqualTo(StoredReading.Current));
        Assert.That(File.ReadAllText(tiny.PathOf("s.baseline")), Does.Contain($"\nrelease: {Build.Version}\n"));
        Assert.That(File.ReadAllText(Find("2*-*-*.json")), Does.Contain($"\"release\": \"{Build.Version}\""));

        string Find(string pattern) => Directory.GetFiles(tiny.Results, pattern, SearchOption.AllDirectories)[0];
    }

    [TestCase("d061462e", "0.4.0")]
    [TestCase("16ade3ae", "0.5.0")]
    [TestCase("0ba6110b", "0.6.0")]
    [TestCase("b8afbf61", "0.8.0")]
    [TestCase("d2d7f817", "0.12.0")]
    [TestCase("adcffc05", "0.13.0")]
    public void The_runs_of_an_older_baseline_keep_their_release_when_others_are_accepted(string commit, string release)
    {
        using Release then = new(commit);
        string path = then.PathOf("nightly.baseline");
        Baseline stored = BaselineText.Read(InputFile.Read(path, path, said => new ScenarioException(said)));
        using (StreamWriter text = new(path)) BaselineText.Write(text, stored);

        Assert.That(CheckSnapshots.RunsOf(path).Select(run => $"{run.Release}").Distinct(), Is.EqualTo([release]));
    }

    [Test]
    public void No_metric_counts_as_redefined_in_a_baseline_of_this_release()
    {
        BaselineRun before =
            new(default, "", "", [], [], new Dictionary<string, CensoredValue> { ["off-schedule"] = 0 }, []);
        BaselineRun now = before with { MetricValues = new Dictionary<string, CensoredValue>() };

        Assert.That(RedefinedMetrics.WasRedefined("off-schedule", before, now), Is.False);
    }
}
