using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Regression;

/// <summary>The baseline file format, readable and suited to git diffs: a row per run with the headline metrics, then a
/// row per other metric with a column per seed.</summary>
internal static class BaselineText
{
    private const string FormatPrefix = "flowsim baseline ";
    private const string CurrentFormat = FormatPrefix + "3";

    /// <summary>Marks a digest that cannot be compared. A scenario keeps it until an <c>--accept</c> includes it.
    /// </summary>
    private const string OldDigestMark = "1:";
    private const string AcceptedMark = "accepted ";
    private const string ScenarioMark = "scenario: ";
    private const string SetMark = "set: ";
    private const string ReleaseMark = "release: ";
    private const string PlanMark = "plan: ";
    private const string FilesMark = "files: ";
    private const string ReversalMark = "turned: ";
    private const string MetricsMark = "metrics: ";
    private const string MetricTableHeading = "figure";

    /// <summary>A run's first columns: its seed, input hash, trace digest and failure codes.</summary>
    private static readonly string[] LeadingColumns = ["seed", "asked", "digest", "wrong"];
    private const string CheckpointsHeading = "checkpoints";
    private const string RestoreAdvice = "restore the file from version control, or delete it and create a new one "
        + "with --accept";

    private static readonly HashSet<string> HeadlineMetrics = MetricCatalogue.All.Where(metric => metric.IsHeadline)
        .Select(metric => metric.Name).ToHashSet();

    public static void Write(TextWriter text, Baseline baseline)
    {
        text.Write($"{CurrentFormat}\n");
        foreach (Acceptance acceptance in baseline.Acceptances)
            text.Write($"{AcceptedMark}{acceptance.Date:yyyy-MM-dd}: {acceptance.Reason}\n");
        text.Write($"{FilesMark}{baseline.FilesHash}\n");
        foreach (string line in baseline.ReversalKeys) text.Write($"{ReversalMark}{line}\n");
        foreach (IGrouping<(string Scenario, string Set), BaselineRun> setRuns in
            baseline.Runs.GroupBy(run => (run.Key.Scenario, run.Key.Set)))
        {
            text.Write($"\n{ScenarioMark}{setRuns.Key.Scenario}\n{SetMark}{setRuns.Key.Set}\n");
            text.Write($"{ReleaseMark}{setRuns.First().Release}\n");
            foreach (string line in setRuns.First().PlanLines) text.Write($"{PlanMark}{line}\n");
            text.Write("\n");
            WriteSetTables(text, [.. setRuns], baseline.KnownMetrics);
        }

        text.Write($"\n{MetricsMark}{string.Join(' ', baseline.KnownMetrics)}\n");
    }

    /// <summary>Parses a baseline file.</summary>
    /// <exception cref="ScenarioException">The file is damaged or not a baseline.</exception>
    public static Baseline Read(InputFile file)
    {
        List<Acceptance> accepted = [];
        string[] metrics = [];
        string files = "";
        List<string> reversals = [];
        string[] lines = file.Text.ReplaceLineEndings("\n").Split('\n');
        bool isKnownFormat = lines[0] is CurrentFormat or BaselineMigration.Format1 or BaselineMigration.Format2;
        if (lines[0].StartsWith(FormatPrefix, StringComparison.Ordinal) && !isKnownFormat)
            throw new SourcePosition(file.Name, 1, 1).Error($"this baseline was written by another version of FlowSim "
                + $"('{lines[0]}'); {Build.Name} reads '{CurrentFormat}'. Update FlowSim");
        BlockReader blocks = new();
        for (int i = 0; i < lines.Length; i++)
        {
            string line = lines[i];
            try
            {
                if (i == 0) Require(isKnownFormat);
                else if (ValueAfter(AcceptedMark, line) is { } acceptance) accepted.Add(ParseAcceptance(acceptance));
                else if (ValueAfter(MetricsMark, line) is { } names) metrics = names.Split(' ');
                else if (ValueAfter(FilesMark, line) is { } hash) files = hash;
                else if (ValueAfter(ReversalMark, line) is { } verdict) reversals.Add(verdict);
                else if (ValueAfter(ScenarioMark, line) is { } scenario) blocks.Scenario = scenario;
                else if (ValueAfter(SetMark, line) is { } set) blocks.Set = set;
                else if (ValueAfter(ReleaseMark, line) is { } release) blocks.Release = new Version(release);
                else if (ValueAfter(PlanMark, line) is { } plan) blocks.AddPlanLine(plan);
                else blocks.ReadRow(line.Split(' ', StringSplitOptions.RemoveEmptyEntries));
            }
            catch (Exception error) when (error is FormatException or IndexOutOfRangeException or ArgumentException
                or KeyNotFoundException or OverflowException)
            {
                throw new SourcePosition(file.Name, i + 1, 1)
                    .Error($"invalid line in the baseline file; {RestoreAdvice}");
            }
        }

        // The metrics line comes last, so its absence reveals truncation.
        return metrics.Length > 0
            ? BaselineMigration.Migrate(lines[0], new Baseline(accepted, files, reversals, blocks.Runs, metrics))
            : throw new SourcePosition(file.Name, lines.Length, 1)
                .Error($"the baseline file is truncated; {RestoreAdvice}");
    }

    private static string? ValueAfter(string mark, string line) =>
        line.StartsWith(mark, StringComparison.Ordinal) ? line[mark.Length..] : null;

    private static Acceptance ParseAcceptance(string text)
    {
        string[] parts = text.Split(": ", 2);
        return new Acceptance(DateOnly.ParseExact(parts[0], "yyyy-MM-dd", CultureInfo.InvariantCulture), parts[1]);
    }

    private static void Require(bool condition)
    {
        if (!condition) throw new FormatException();
    }

    private static void WriteSetTables(TextWriter text, BaselineRun[] runs, IReadOnlyList<string> metrics)
    {
        string[] measured = [.. metrics.Where(metric => runs.Any(run => run.MetricValues.ContainsKey(metric)))];
        string[] headline = [.. measured.Where(HeadlineMetrics.Contains)];
        WriteAligned(text, [[.. LeadingColumns, .. headline, CheckpointsHeading], .. runs.Select(RunRow)]);
        string[] others = [.. measured.Where(metric => !HeadlineMetrics.Contains(metric))];
        if (others.Length == 0) return;
        text.Write("\n");
        WriteAligned(text,
        [
            [MetricTableHeading, .. runs.Select(SeedCell)], .. others.Select(MetricRow), .. HaltRow(runs),
            .. others.Where(RateMetrics.IsRate).Select(CountRow),
        ]);

        string[] RunRow(BaselineRun run) =>
        [
            SeedCell(run), run.InputHash, (run.IsDigestOld ? OldDigestMark : "")
                + run.Digest, JoinCell(run.FailureCodes),
            .. headline.Select(metric => FormatValue(run, metric)),
            JoinCell(run.Checkpoints.Select(at => FormattableString.Invariant($"{at.View.Value}:{at.Digest}"))),
        ];

        string[] MetricRow(string metric) => [metric, .. runs.Select(run => FormatValue(run, metric))];

        string[] CountRow(string rate) =>
            [rate + CountToken.Suffix, .. runs.Select(run => CountToken.Format(run.CountOf(rate)))];

        static string SeedCell(BaselineRun run) => run.Key.Seed.ToString(CultureInfo.InvariantCulture);
    }

    /// <summary>The row of <see cref="BaselineRun.EndsHalted"/>; none if no run has it.</summary>
    private static IEnumerable<string[]> HaltRow(BaselineRun[] runs)
    {
        if (runs.All(run => run.EndsHalted is null)) return [];
        IEnumerable<string> cells =
            runs.Select(run => run.EndsHalted switch { true => "1", false => "0", null => MetricToken.None });
        return [[SafetyMeasure.HaltedAtEnd.Name, .. cells]];
    }

    private static string FormatValue(BaselineRun run, string metric) =>
        MetricToken.Format(run.MetricValues.TryGetValue(metric, out CensoredValue value) ? value : null);

    private static string JoinCell(IEnumerable<string> cells) =>
        string.Join(',', cells) is { Length: > 0 } joined ? joined : MetricToken.None;

    private static void WriteAligned(TextWriter text, string[][] rows)
    {
        int[] widths = [.. rows[0].Select((_, column) => rows.Max(row => row[column].Length))];
        foreach (string[] row in rows)
            text.Write(string.Join("  ", row.Select((cell, i) => cell.PadRight(widths[i]))).TrimEnd() + "\n");
    }

    /// <summary>Reads the runs of a baseline file by joining the two tables of each parameter set.</summary>
    private sealed class BlockReader
    {
        private readonly List<BaselineRun> runs = [];
        private readonly Dictionary<RunKey, Dictionary<string, CensoredValue>> metricValues = [];
        private readonly Dictionary<RunKey, Dictionary<string, RateCount>> counts = [];
        private readonly Dictionary<RunKey, bool?> endsHalted = [];

        /// <summary>The header row of the current table; empty between tables.</summary>
        private string[] header = [];
        private List<string> plan = [];

        public string Scenario { get; set; } = "";

        public Version Release { get; set; } = StoredReading.Current;

        /// <summary>The set that is being read. Assigning it starts a new list of plan lines.</summary>
        public string Set
        {
            get;
            set
            {
                field = value;
                plan = [];
            }
        } = "";

        public IReadOnlyList<BaselineRun> Runs =>
            [.. runs.Select(run => run with { EndsHalted = endsHalted.GetValueOrDefault(run.Key) })];

        public void AddPlanLine(string line) => plan.Add(line);

        public void ReadRow(string[] cells)
        {
            if (cells.Length == 0) header = [];
            else if (header.Length == 0) ReadHeader(cells);
            else if (cells.Length != header.Length) throw new FormatException();
            else if (header[0] is MetricTableHeading) ReadMetricRow(cells);
            else ReadRunRow(cells);
        }

        private void ReadHeader(string[] cells)
        {
            Require(cells[0] is MetricTableHeading || cells.AsSpan().StartsWith(LeadingColumns));
            header = cells;
        }

        private void ReadMetricRow(string[] cells)
        {
            string rowName = cells[0];
            for (int i = 1; i < cells.Length; i++)
            {
                RunKey key = KeyOf(header[i]);
                if (rowName == SafetyMeasure.HaltedAtEnd.Name)
                    endsHalted.Add(key, MetricToken.Parse(cells[i]) is { } flag ? flag.Value > 0 : null);
                else if (CountToken.RateOf(rowName) is not { } rate)
                    AddIfMeasured(metricValues[key], rowName, cells[i]);
                else if (CountToken.Parse(cells[i]) is { } count) counts[key].Add(rate, count);
            }
        }

        private void ReadRunRow(string[] cells)
        {
            Dictionary<string, CensoredValue> measured = [];
            for (int i = LeadingColumns.Length; i < cells.Length - 1; i++) AddIfMeasured(measured, header[i], cells[i]);
            (string seed, string inputHash, string digest, string failureCell) =
                (cells[0], cells[1], cells[2], cells[3]);
            RunKey key = KeyOf(seed);
            metricValues.Add(key, measured);
            counts.Add(key, []);
            string[] failures = SplitCell(failureCell);
            // This throws for an unknown code.
            foreach (string code in failures) RunFailureCode.JsonText(code);
            string? oldDigest = ValueAfter(OldDigestMark, digest);
            Checkpoint[] checkpoints = [.. SplitCell(cells[^1]).Select(ParseCheckpoint)];
            runs.Add(new BaselineRun(key, inputHash, oldDigest ?? digest, checkpoints, failures, measured, plan)
            {
                IsDigestOld = oldDigest is not null,
                Release = Release,
                Counts = counts[key],
            });
        }

        private RunKey KeyOf(string seed) =>
            new(Scenario, Set, ulong.Parse(seed, NumberStyles.None, CultureInfo.InvariantCulture));

        private static void AddIfMeasured(Dictionary<string, CensoredValue> metricValues, string metric, string cell)
        {
            if (MetricToken.Parse(cell) is { } value) metricValues.Add(metric, value);
        }

        private static string[] SplitCell(string cell) => cell is MetricToken.None ? [] : cell.Split(',');

        private static Checkpoint ParseCheckpoint(string cell)
        {
            string[] parts = cell.Split(':');
            return new Checkpoint(new View(ulong.Parse(parts[0], CultureInfo.InvariantCulture)), parts[1]);
        }
    }
}
