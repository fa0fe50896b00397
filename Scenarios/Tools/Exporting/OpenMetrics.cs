using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Exporting;

/// <summary>Writes scraped runs as OpenMetrics text, which <c>promtool</c> imports into Prometheus.</summary>
/// <param name="startTime">The UTC time at which each run starts.</param>
internal sealed class OpenMetrics(DateTime startTime)
{
    /// <summary>Writes all runs. The format requires each metric family's samples together, in time order.</summary>
    /// <returns>The number of samples.</returns>
    public long Write(TextWriter text, IReadOnlyList<(RunKey Run, IReadOnlyList<ScrapedNode> Answers)> runs)
    {
        // One time series per run, node and chain.
        var series = runs.SelectMany(run => run.Answers.GroupBy(scrape => (scrape.Node, scrape.Chain))
            .Select(group => (Labels: LabelsOf(run.Run, group.First()), group.Key.Chain, Answers: group.ToArray())))
            .ToArray();
        long samples = 0;
        foreach ((int Index, ScrapedMetric Item)[] family in Scrape.Metrics.Index()
            .GroupBy(metric => metric.Item.Family).Select(group => group.ToArray()))
        {
            ScrapedMetric first = family[0].Item;
            text.Write($"# HELP {first.Family} {first.Meaning}\n# TYPE {first.Family} {first.Type}\n");
            foreach ((string nodeLabels, string? chain, ScrapedNode[] scrapes) in series)
            {
                string labels = first.HasChain && chain is not null
                    ? $"{nodeLabels},chain=\"{EscapeLabelValue(chain)}\"" : nodeLabels;
                foreach (ScrapedNode scrape in scrapes) samples += Write(text, family, labels, scrape);
            }
        }

        text.Write("# EOF\n");
        return samples;
    }

    /// <summary>Writes one scrape's samples of one metric family.</summary>
    /// <returns>The number of samples.</returns>
    private int Write(TextWriter text, (int Index, ScrapedMetric Item)[] family, string labels, ScrapedNode scrape)
    {
        int samples = 0;
        foreach ((int i, ScrapedMetric metric) in family)
        {
            // NaN marks a metric that the node does not serve.
            if (i >= scrape.Values.Count || double.IsNaN(scrape.Values[i])) continue;
            string allLabels = metric.Label.Length > 0 ? $"{labels},{metric.Label}" : labels;
            text.Write($"{metric.Name}{{{allLabels}}} "
                + $"{scrape.Values[i].ToString("R", CultureInfo.InvariantCulture)} {UnixSeconds(scrape.At)}\n");
            samples++;
        }

        return samples;
    }

    /// <summary>
    /// The labels of a node's series. flow-go's dashboards select one <c>network</c> and aggregate over it, so each run
    /// is a network.
    /// </summary>
    private static string LabelsOf(RunKey run, ScrapedNode node) =>
        $"job=\"flowsim\",instance=\"{EscapeLabelValue(node.Node)}\","
        + $"scenario=\"{EscapeLabelValue(run.Scenario)}\",set=\"{EscapeLabelValue(run.Set)}\",seed=\"{run.Seed}\","
        + $"network=\"{EscapeLabelValue(run.Scenario)}/{EscapeLabelValue(run.Set)}/{run.Seed}\""
        + (node.Target is var (role, number)
            ? FormattableString.Invariant($",role=\"{NodesFormat.NameOf(role)}\",num=\"{number:000}\"")
            : "");

    private static string EscapeLabelValue(string text) =>
        text.Replace("\\", "\\\\").Replace("\"", "\\\"").Replace("\n", "\\n");

    /// <summary>Unix time in seconds, at Prometheus' millisecond resolution.</summary>
    private string UnixSeconds(SimTime at)
    {
        decimal startSeconds = (decimal)(startTime - DateTime.UnixEpoch).TotalSeconds;
        long elapsedMilliseconds = (at - SimTime.Zero).Nanoseconds / 1_000_000;
        return (startSeconds + elapsedMilliseconds / 1000m).ToString(CultureInfo.InvariantCulture);
    }
}
