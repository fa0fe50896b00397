using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Reports the runs whose gossip needs more bandwidth than the nodes have.</summary>
internal static class UplinkFindings
{
    public const string Code = "uplink-exceeded", Label = "Gossip exceeded the uplink";

    public const string Consequence =
        "Relayed messages do not queue in the model, so a real network with such an uplink would be slower, or halt.";

    public static IEnumerable<Occurrence> Of(ScenarioResult result) =>
        from sample in result.Samples
        let rates = sample.Runs.Select(run => run.ExceededUplink?.BitsPerSecond).OfType<long>().ToArray()
        where rates.Length > 0
        select new Occurrence(sample.Scope, new(rates.Length, sample.Runs.Count) { Value = rates.Max() })
        {
            IsIn = run => run.ExceededUplink is not null,
            Detail = NetworkText.UplinkNeed(rates.Max()),
        };

    public static Prose Say(FindingText text) => text.InRuns(Label) + $" {Consequence}";

    /// <summary>The label with the highest rate of some occurrences.</summary>
    public static Prose Sized(Occurrence[] some) => Prose.Say(
        $"{Label} ({NetworkText.UplinkNeed((long)some.Max(one => one.Evidence.Value ?? 0))})");
}
