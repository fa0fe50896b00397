using System.Text.Json.Nodes;
using static FlowSim.Tests.Released.StoredStudyTests;

namespace FlowSim.Tests.Released;

/// <summary>Records of format 4 and shards of format 2 open with the verdicts that they had.</summary>
public sealed class FourthFormatTests
{
    [TestCase("whole"), TestCase("sharded")]
    public void A_run_keeps_its_symptom_and_has_no_worst_period(string scenario)
    {
        using Release then = new("edbd1227");
        string folder = Opened(then, "results", "45a8c3");
        JsonNode result = Scenario(Path.Combine(folder, scenario));

        Assert.That(result["bounds"]!.AsArray().Select(bound => $"{bound!["verdict"]} {bound["period"]}"),
            Is.EqualTo(["missed ", "met "]));
    }
}
