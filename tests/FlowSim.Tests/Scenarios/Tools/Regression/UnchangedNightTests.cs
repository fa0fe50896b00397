namespace FlowSim.Tests.Scenarios;

/// <summary>Nights on which nobody changed anything are silent, however many there are.</summary>
/// <remarks>More of them: <c>dotnet test --filter UnchangedNightTests -- "TestRunParameters.Parameter(name=\"nights\",
/// value=\"1000\")"</c>.</remarks>
[Long]
public sealed class UnchangedNightTests
{
    /// <summary>Small worlds in which much happens: a crash and a partition, and all roles with an upgrade.</summary>
    private const string Worlds = Tiny.Text + "\n" + """
          - name: trouble
            question: Does it run through trouble?
            profile: mainnet-2024
            nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
            faults:
              - { crash: { role: consensus, count: 1 }, during: 5s..15s }
              - { loss: 2%, during: 0s.. }
            seeds: 1..2
            duration: { views: 40 }
            sets: [ { name: base } ]
          - name: all-roles
            question: Does it run in all roles?
            profile: mainnet-2025
            nodes: { consensus: 5, collection: 3, execution: 2, verification: 3, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 1 } }
            seeds: 1..1
            duration: { views: 40 }
            sets: [ { name: base } ]
        """;

    [Test]
    public void Unchanged_nights_are_silent()
    {
        int nights = TestContext.Parameters.Get("nights", Sizes.Of(2, full: 4));
        DateOnly first = new(2027, 1, 1);
        using Tiny tiny = new(Worlds);
        Assert.That(tiny.Call("check", "--workers", "1", "--accept", "first night").Code, Is.EqualTo(ExitCode.Ok));
        int runs = 0;
        for (int night = 0; night < nights; night++)
        {
            // Without the records of the night before, everything is simulated again, and new seeds beside it.
            Directory.Delete(Path.Combine(tiny.Results, "records"), recursive: true);
            string date = first.AddDays(night).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
            (int code, string output, string error) =
                tiny.Call("check", "--workers", "1", "--night", date, "--new-seeds", "1");
            Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")), date);
            runs += Directory.GetFiles(Path.Combine(tiny.Results, "records"), "*.json", SearchOption.AllDirectories)
                .Length;
        }

        Assert.That(runs, Is.EqualTo(nights * (7 + 4)));
        TestContext.Out.Write($"{nights} nights, {runs} runs, no alarm\n");
    }
}
