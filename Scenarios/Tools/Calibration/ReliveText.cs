using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Calibration;

/// <summary>Compares a recorded period of a real network with its simulation by <c>flowsim relive</c>, for the terminal
/// and the HTML report. The report has a part each on whether they match, the effect of other flags, the block rate
/// over time, the outages, and what headers cannot show.</summary>
/// <param name="blocks">The recorded blocks.</param>
/// <param name="totalSeconds">The time that all headers span, if some are missing; else null.</param>
/// <param name="inference">The inferred leaders and outages.</param>
/// <param name="scenario">The generated scenario.</param>
internal sealed class ReliveText(IReadOnlyList<Header> blocks, double? totalSeconds, OfflineInference inference,
    RecordedScenario scenario)
{
    private const int MaxRows = 28;

    /// <summary>
    /// The warning that the effect of alternative flags is unreliable, if the simulation misses the recorded period.
    /// </summary>
    private const string UnreliableWarning =
        "The effect of the other flags is unreliable, because the simulation does not match";

    private static readonly MetricDefinition LostViews = FinalizedChain.LostViews;

    /// <summary>The time steps that a table's rows may have, shortest first.</summary>
    private static readonly (long Seconds, string Name)[] RowLengths =
    [
        (60, "a minute"), (300, "5 minutes"), (900, "15 minutes"), (3600, "an hour"), (21_600, "6 hours"),
        (86_400, "a day"),
    ];

    private readonly double startSeconds = blocks[0].Seconds;

    /// <summary>A short summary of the headers.</summary>
    public string Summary
    {
        get
        {
            Absence[] attributed = [.. inference.Absences.Where(absence => absence.Node is not null)];
            Absence[] halts = [.. inference.Absences.Where(absence => absence.IsHalt)];
            string ofTotal = totalSeconds is { } total ? $" of {Words.Time(total)} (headers are missing)" : "";
            string stalls = halts.Length == 0 ? "" : $", {Words.Count(halts.Length, "stall")}";
            return FormattableString.Invariant($"{Words.Time(scenario.Seconds)}{ofTotal}: {blocks.Count:N0} blocks by ")
                + FormattableString.Invariant($"{inference.Leaders.Count} nodes, {LostPerThousand:0.0} lost views per ")
                + $"1,000, {Words.Count(attributed.Length, "outage")} attributed to a node{stalls}.";
        }
    }

    /// <summary>The metrics on which the recorded and simulated periods are compared.</summary>
    private IReadOnlyList<RecordedMetric> ComparedMetrics
    {
        get
        {
            double rate = blocks.Count / (double)scenario.Seconds;
            double longest = blocks.Zip(blocks.Skip(1)).Max(step => step.Second.Seconds - step.First.Seconds);
            // Two standard deviations of the difference between two Poisson counts of missed leader turns, each of
            // which loses two views.
            double lostViewTolerance =
                1000 * 2 * 2 * Math.Sqrt(2 * inference.MissedTurnCount) / Math.Max(1, inference.Views);
            return
            [
                new RecordedMetric("Blocks per second", rate, BlockRate.Rate, "0.000", 0.02 * rate),
                new RecordedMetric("Lost views per 1,000", LostPerThousand, LostViews, "0.0",
                    Math.Max(1, lostViewTolerance)),
                new RecordedMetric("Longest time without a new block, s", longest, FinalizedChain.LongestGap, "0",
                    Math.Max(5, 0.25 * longest)),
            ];
        }
    }

    private double ShortestAttributableSeconds =>
        inference.ShortestAttributableViews * scenario.Seconds / Math.Max(1, inference.Views);

    private double LostPerThousand => 1000 * (1 - (blocks.Count - 1) / (double)Math.Max(1, inference.Views));

    /// <summary>The HTML report.</summary>
    /// <param name="effectOfFlags">Sentences on the effect of other flags; empty if none were given.</param>
    /// <param name="notes">Caveats about the data.</param>
    /// <param name="use">What was used and ignored.</param>
    public Sheet CreateReport(string title, IReadOnlyList<Measurement> runs, IReadOnlyList<string> effectOfFlags,
        IReadOnlyList<string> notes, DataUse use)
    {
        List<SheetPart> parts = [BuildComparisonPart(runs)];
        if (effectOfFlags.Count > 0)
        {
            string effect = string.Join(" ", effectOfFlags);
            if (ListMisfits(runs).Count > 0) effect = $"{UnreliableWarning}. {effect}";
            parts.Add(new SheetPart("What would the other flags have changed?", effect) { IsSimulated = true });
        }

        parts.AddRange([BuildBlockRatePart(runs), BuildOutagePart(), BuildLimitsPart(), use.ReportSection]);
        return new Sheet(title, Summary, [.. parts], [$"Simulated with {Build.Name}.", .. notes]);
    }

    /// <summary>Opens an answer with whether the simulation matches, and its table with the compared values.</summary>
    /// <param name="answer">With its whole table.</param>
    public AnswerParts AddTo(AnswerParts answer, IReadOnlyList<Measurement> runs)
    {
        Table table = answer.Table ?? new("", [.. SetsOf(runs).Select(set => new Column(set) { Set = set })], []);
        string[] match = AnswerLines.Split(DescribeMatch(runs));
        IEnumerable<Row> compared = ComparedMetrics.Select(metric => new Row(metric.Metric.Name,
            $"{metric.Name} (range of the runs)", RowKind.Asked,
            [new(metric.RecordedText), .. table.Columns.Select(column => column.IsControl ? Cell.Empty
                : new Cell(FormatRange(ValuesOf(metric.Metric, runs, column.Set), metric.Format)))]));
        return answer with
        {
            Answer = [.. match, .. answer.Answer],
            ClosingLines = [match[0], .. answer.ClosingLines],
            Table = table with
            {
                Columns = [new("recorded"), .. table.Columns.Select(column =>
                    column.Heading is "" ? column with { Heading = "simulated" } : column)],
                Rows = [.. compared, .. table.Rows.Select(row => row with { Cells = [Cell.Empty, .. row.Cells] })],
            },
        };
    }

    private string DescribeMatch(IReadOnlyList<Measurement> runs)
    {
        if (ListMisfits(runs) is not [_, ..] misfits)
        {
            return "The simulation matches the recorded block rate, lost views and longest time without a block. That "
                + "does not confirm the profile's flags and gains.";
        }

        return $"The simulation does not match the recorded period in {string.Join("; ", misfits)}."
            + (SetsOf(runs).Length > 1 ? " So the effect of the other flags is unreliable." : "")
            + " Possible causes: a node that was offline throughout, or flags other than the profile's; 'flowsim fit' "
            + "writes a profile for --profile.";
    }

    /// <summary>The table of recorded and simulated metrics.</summary>
    private SheetPart BuildComparisonPart(IReadOnlyList<Measurement> runs)
    {
        string[] sets = SetsOf(runs);
        return new SheetPart("Does the simulation match the recorded period?", DescribeMatch(runs))
        {
            IsSimulated = true,
            Table =
            [
                ["", "recorded", .. sets],
                .. ComparedMetrics.Select(compared => (string[])
                [
                    compared.Name, compared.RecordedText,
                    .. sets.Select(set => FormatRange(ValuesOf(compared.Metric, runs, set), compared.Format)),
                ]),
            ],
        };
    }

    /// <summary>The metrics whose recorded value is outside the simulated range by more than the margin.</summary>
    private IReadOnlyList<string> ListMisfits(IReadOnlyList<Measurement> runs) =>
    [
        .. from compared in ComparedMetrics
           let values = ValuesOf(compared.Metric, runs, RecordedScenario.RecordedSet)
           where values.Length == 0 || compared.Recorded < values.Min() - compared.Margin
               || compared.Recorded > values.Max() + compared.Margin
           select $"{MetricFormatter.InLowerCase(compared.Name)}: {compared.RecordedText} recorded, "
               + $"{FormatRange(values, compared.Format)} simulated",
    ];

    private static double[] ValuesOf(MetricDefinition metric, IReadOnlyList<Measurement> runs, string set) =>
        [.. runs.Where(run => IsOfSet(run, set)).Select(run => run[metric.Name]).OfType<double>()];

    /// <summary>The block rate over time.</summary>
    private SheetPart BuildBlockRatePart(IReadOnlyList<Measurement> runs)
    {
        (long stepSeconds, string name) = RowLengths.FirstOrDefault(
            period => scenario.Seconds / period.Seconds < MaxRows, RowLengths[^1]);
        string[] sets = SetsOf(runs);
        int rows = (int)Math.Max(1, Math.Round(scenario.Seconds / (double)stepSeconds));
        // The extra element collects the blocks beyond the last row.
        double[] recorded = new double[rows + 1];
        foreach (Header block in blocks)
            recorded[Math.Min(rows, (int)((block.Seconds - startSeconds) / stepSeconds))]++;
        double[][] simulated =
            [.. sets.Select(set => CountBlocksPerStep(runs.Where(run => IsOfSet(run, set)), stepSeconds, rows))];
        return new SheetPart("How did the block rate develop?", $"Blocks per minute, in steps of {name}.")
        {
            IsSimulated = true,
            Table =
            [
                ["From", "recorded", .. sets, "Offline"],
                .. Enumerable.Range(0, rows).Select(i => (string[])
                [
                    TimeText(startSeconds + i * stepSeconds), PerMinute(recorded[i], i),
                    .. simulated.Select(values => PerMinute(values[i], i)),
                    ListOfflineIn(startSeconds + i * stepSeconds, startSeconds + (i + 1) * stepSeconds),
                ]),
            ],
        };

        // The table's last time step may be shorter than the others.
        string PerMinute(double count,
            int step) => (60 * count / Math.Min(stepSeconds, scenario.Seconds - step * stepSeconds))
            .ToString("0.0", CultureInfo.InvariantCulture);
    }

    private SheetPart BuildOutagePart() => new("Which nodes were offline?",
        inference.Absences.Count == 0 ? "None for long enough to identify it." : "")
    {
        Table = inference.Absences.Count == 0 ? [] :
        [
            ["Node", "From", "Until", "For"],
            .. inference.Absences.Select(absence => (string[])
            [
                NameOf(absence), TimeText(absence.From), TimeText(absence.Until), Words.Time(absence.Seconds),
            ]),
        ],
        Points =
        [
            .. inference.LateLeaders.Select(late => ("Slow leader", FormattableString.Invariant(
                $"The blocks of {late.Leader} are {late.Seconds:0.00} s late."))),
        ],
    };

    private SheetPart BuildLimitsPart() => new("What do headers not show?", "")
    {
        Points =
        [
            ("Short outages", inference.UnexplainedTurnCount == 0 ? "The outages above explain all missed proposals."
                : FormattableString.Invariant(
                    $"{inference.UnexplainedTurnCount} of {inference.MissedTurnCount} missed proposals are from ")
                + $"nodes that were offline for less than about {Words.Time(ShortestAttributableSeconds)}. "
                + "The simulation has as many, at random times and nodes."),
            ("Nodes offline throughout", "They appear in no header, and are not simulated."),
            ("Causes", "A crashed, a partitioned and a very slow node look the same. All are simulated as crashes."),
            ("Flags and gains", "The simulation uses the profile's. Others can match the period equally well."),
            ("Leader order", "The simulation draws its own leaders, so single minutes differ while days agree."),
        ],
    };

    private string ListOfflineIn(double from, double until)
    {
        string[] names =
            [.. inference.Absences.Where(absence => absence.ShareOf(from, until) > 0).Select(NameOf).Distinct()];
        return names is [] ? "" : Words.List(names);
    }

    private static string NameOf(Absence absence) => absence.Node
        ?? (absence.IsHalt ? "a third or more" : Words.Count(absence.NodeCount, "unidentified node"));

    /// <summary>A date if the headers have Unix times, and otherwise the time since the first block.</summary>
    private string TimeText(double seconds) => seconds > 1e8
        ? DateTime.UnixEpoch.AddSeconds(seconds).ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture)
        : Words.Time(seconds - startSeconds);

    /// <summary>Finalized blocks per time step, averaged over runs. Long runs record only every nth view.</summary>
    private static double[] CountBlocksPerStep(IEnumerable<Measurement> runs, long stepSeconds, int rows)
    {
        double[] sum = new double[rows + 1];
        int runCount = 0;
        foreach (Measurement run in runs)
        {
            runCount++;
            foreach (ViewRow view in run.Views.Rows.Where(view => view.Finalized))
                sum[Math.Clamp((int)(view.MadeSeconds / stepSeconds), 0, rows)] += run.Views.Stride;
        }

        return [.. sum.Select(count => count / Math.Max(1, runCount))];
    }

    private static string FormatRange(double[] runs, string format)
    {
        if (runs.Length == 0) return "-";
        string low = runs.Min().ToString(format, CultureInfo.InvariantCulture);
        string high = runs.Max().ToString(format, CultureInfo.InvariantCulture);
        return low == high ? low : $"{low} to {high}";
    }

    private static string[] SetsOf(IReadOnlyList<Measurement> runs) => [.. runs.Select(run => run.Key.Set).Distinct()];

    private static bool IsOfSet(Measurement run, string set) => run.Key.Set == set;
}

/// <summary>A metric that is both recorded and simulated.</summary>
/// <param name="Name">Its display name.</param>
/// <param name="Recorded">The recorded value.</param>
/// <param name="Metric">The corresponding simulator metric.</param>
/// <param name="Format">Its number format.</param>
/// <param name="Margin">The tolerance beyond the range of the runs.</param>
internal sealed record RecordedMetric(
    string Name, double Recorded, MetricDefinition Metric, string Format, double Margin)
{
    public string RecordedText => Recorded.ToString(Format, CultureInfo.InvariantCulture);
}
