using System.Runtime.InteropServices;
using System.Text.Json.Serialization;
using System.Threading;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Evidence.Benchmarks;

/// <summary>The options of <c>flowsim bench</c>.</summary>
/// <param name="IsQuick">Run only a smoke test.</param>
/// <param name="WithWeek">Simulate a full week of mainnet.</param>
/// <param name="WithParallel">Compare one worker with two.</param>
/// <param name="Json">The JSON report's path, or null.</param>
internal sealed record BenchOptions(bool IsQuick, bool WithWeek, bool WithParallel, string? Json)
{
    /// <summary>Use longer runs and more repeats.</summary>
    public bool IsFull { get; init; }
}

/// <summary>What <c>bench --json</c> writes.</summary>
internal sealed record BenchReport(
    Machine Machine, IReadOnlyList<string> Method, bool IsQuick, IReadOnlyList<BenchTable> Sections, bool IsFull);

/// <remarks>A table cell is a string, an integer or a spread.</remarks>
[JsonSourceGenerationOptions(
    WriteIndented = true, NewLine = "\n", PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(BenchReport))]
[JsonSerializable(typeof(string))]
[JsonSerializable(typeof(int))]
[JsonSerializable(typeof(long))]
[JsonSerializable(typeof(Spread))]
internal sealed partial class BenchJson : JsonSerializerContext;

/// <summary>The <c>bench</c> command: reports FlowSim's speed and the method, so that others can reproduce
/// it.</summary>
/// <param name="output">Receives the report.</param>
/// <param name="error">Receives progress.</param>
internal sealed class BenchCommand(BenchOptions options, TextWriter output, TextWriter error)
{
    private static readonly string[] Method =
    [
        "Network: profile mainnet-2024 (default latency, jitter and processing times), consensus nodes only.",
        "  The timeout is 2.5 s without faults, so that no node times out; otherwise flow-go's default.",
        "A message is one proposal, vote or timeout object delivered to one other node.",
        "  Blocks are finalized blocks; checks are the invariant checks. Broadcasts use direct delivery.",
        "CPU time is user plus system time of the process, including JIT compilation, garbage collection",
        "  and setup. Every run collects metrics.",
        "Values are the median (min..max) of interleaved repeats; repeat r uses seed r.",
        "Heap and RSS are sampled every 64 blocks; live heap is measured after a final full collection.",
        "  RSS includes memory left from earlier runs in the process.",
    ];

    /// <summary>Measures and reports.</summary>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    /// <exception cref="ScenarioException">The JSON file is not writable; nothing was measured.</exception>
    public int Run(CancellationToken cancel)
    {
        if (options.IsQuick && options.IsFull)
            throw new ScenarioException("--quick and --full exclude each other; use one of them");
        if (options.Json is { } path)
        {
            NewFile.EnsureWritable("--json", path);
            NewFile.Reserve([path], "--json");
        }

        Machine.Current.Write(output);
        output.Write("\nMethod\n");
        foreach (string line in Method) output.Write($"  {line}\n");
        BenchPlan plan = options switch
        {
            { IsQuick: true } => BenchPlan.Quick,
            { IsFull: true } => BenchPlan.Full,
            _ => BenchPlan.Standard,
        };
        List<BenchTable> tables = [.. new Bench(plan, ReportProgress, cancel).Run()];
        if (options.WithParallel) tables.Add(ParallelRuns.Measure(options.IsQuick ? plan : BenchPlan.Full, cancel));
        if (options.WithWeek) tables.Add(WholeWeek.Measure(cancel));
        ReportProgress("upgrade run");
        tables.Add(UpgradeBench.Measure(plan.LongRepeats, options.IsQuick, cancel));
        foreach (BenchTable table in tables) table.Write(output);
        if (options.IsQuick) output.Write("\nThis was a smoke test: too short for meaningful timings.\n");
        else if (!options.IsFull) output.Write("\nFor longer runs and more repeats, use --full.\n");
        if (options.Json is { } file)
        {
            BenchReport report = new(Machine.Current, Method, options.IsQuick, tables, options.IsFull);
            NewFile.Replace(file, stream => JsonSerializer.Serialize(stream, report, BenchJson.Default.BenchReport));
        }

        return ExitCode.Ok;
    }

    private void ReportProgress(string stage) => error.Write($"bench: {stage}\n");
}

/// <summary>A benchmark's sizes and lengths; a smoke test measures the same things with shorter runs.</summary>
/// <param name="Sizes">Committee sizes without faults.</param>
/// <param name="OfflineSizes">Committee sizes with offline nodes; a failed view's cost is quadratic in the
/// size.</param>
/// <param name="ShippedSizes">Committee sizes without faults, with flow-go's default timeout.</param>
/// <param name="Repeats">Repetitions of a measurement, each with its own seed.</param>
/// <param name="Messages">Target deliveries per measurement; determines the number of views.</param>
/// <param name="MinViews">Minimum views per measurement.</param>
/// <param name="MemoryViews">The length, in views, of the shorter of the two runs whose memory is compared.</param>
/// <param name="WeekViews">Simulated views from which a mainnet week's CPU time is extrapolated.</param>
/// <param name="QueueEvents">The number of events in the event queue benchmark.</param>
/// <param name="RolesViews">The length, in views, of the shorter of two runs of all five roles.</param>
/// <param name="Rounds">Rounds of the two-worker benchmark: worker A alone, both, then B alone.</param>
/// <param name="AnswerFiles">The templates of <c>flowsim new</c> that are timed end to end.</param>
/// <param name="AnswerSeeds">Seeds per parameter set of those templates; null for all.</param>
internal sealed record BenchPlan(
    IReadOnlyList<int> Sizes, IReadOnlyList<int> OfflineSizes, IReadOnlyList<int> ShippedSizes, int Repeats,
    long Messages, long MinViews, long MemoryViews, long WeekViews, long QueueEvents, long RolesViews,
    int Rounds, IReadOnlyList<string> AnswerFiles, int? AnswerSeeds = null)
{
    /// <summary>Mainnet's number of consensus nodes (Scenarios/Profiles/mainnet-2024.yaml).</summary>
    public const int MainnetNodes = 94;

    public const long MainnetViewsPerWeek = 756_000;

    /// <summary>The share of offline nodes in the measurements with faults.</summary>
    public const double OfflineShare = 0.15;

    /// <summary>The plan of <c>--full</c>: several minutes.</summary>
    public static readonly BenchPlan Full = new(
        Sizes: [64, 100, 128, 256, 512, 1024], OfflineSizes: [64, 100, 128, 256], ShippedSizes: [100, 512],
        Repeats: 3, Messages: 1_500_000, MinViews: 30, MemoryViews: 22_000, WeekViews: 15_000, QueueEvents: 5_000_000,
        RolesViews: 500, Rounds: 12, AnswerFiles: ["compare.yaml", "transactions.yaml"]);

    /// <summary>The default plan, about a minute: the sections and rows of <c>--full</c>, from shorter runs.</summary>
    /// <remarks>
    /// The memory benchmark is not shortened: its runs must be longer than the history that a run retains.
    /// </remarks>
    public static readonly BenchPlan Standard = Full with
    {
        Messages = 200_000,
        WeekViews = 1_500,
        QueueEvents = 2_000_000,
        RolesViews = 50,
        RepeatsOfLongRuns = 1,
    };

    /// <summary>The smoke test: takes seconds, and says little about speed.</summary>
    public static readonly BenchPlan Quick = new(
        Sizes: [16, 32, 64], OfflineSizes: [16, 32], ShippedSizes: [16],
        Repeats: 2, Messages: 5_000, MinViews: 20, MemoryViews: 100, WeekViews: 100, QueueEvents: 100_000,
        RolesViews: 10, Rounds: 2, AnswerFiles: ["compare.yaml"], AnswerSeeds: 1);

    /// <summary>Repeats of the five-role, end-to-end and upgrade runs.</summary>
    public int LongRepeats => RepeatsOfLongRuns ?? Repeats;

    private int? RepeatsOfLongRuns { get; init; }

    /// <summary>Views per measurement for a committee size.</summary>
    public long ViewsOf(int nodes, bool withFaults) =>
        Math.Max(MinViews, (long)(Messages / MessagesPerView(nodes, withFaults)));

    /// <summary>
    /// Expected messages per view: a proposal and a vote per node, or all-to-all timeouts if the view fails.
    /// </summary>
    private static double MessagesPerView(int nodes, bool withFaults)
    {
        double online = withFaults ? 1 - OfflineShare : 1;
        // A view succeeds only if its leader and the next one are both online.
        double successChance = online * online;
        return successChance * 2 * online * nodes + (1 - successChance) * online * online * nodes * nodes;
    }
}

/// <summary>One section of a benchmark's report.</summary>
/// <param name="Name">The section's identifier: its <c>name</c> value in the JSON report.</param>
/// <param name="Title">What was measured.</param>
/// <param name="Columns">Headings with units.</param>
/// <param name="Rows">Texts, whole numbers and <see cref="Spread"/>s, one per column.</param>
/// <param name="Notes">Remarks on the rows, printed unless <c>TerminalNotes</c> replaces them.</param>
internal sealed record BenchTable(
    string Name, string Title, IReadOnlyList<string> Columns, IReadOnlyList<IReadOnlyList<object>> Rows,
    IReadOnlyList<string> Notes)
{
    /// <summary>
    /// The notes for the terminal, if they differ from the JSON report's, whose wording is kept for compatibility.
    /// </summary>
    internal IReadOnlyList<string>? TerminalNotes { get; init; }

    /// <summary>Writes the section as aligned text.</summary>
    public void Write(TextWriter output)
    {
        List<IReadOnlyList<string>> lines = [Columns, .. Rows.Select(FormatCells)];
        int[] widths = [.. Columns.Select((_, column) => lines.Max(line => line[column].Length))];
        output.Write($"\n{Title}\n");
        if (ProseWriter.ColumnsOf(output) is { } terminalWidth && widths.Sum(width => width + 2) > terminalWidth)
            PlainTable.Write(output, new SummaryTable("", lines[0], lines[1..], []), terminalWidth);
        else
            lines.ForEach(line => output.Write(string.Concat(line.Select(Cell)) + "\n"));

        foreach (string note in TerminalNotes ?? Notes) output.Write($"  {note}\n");

        string Cell(string text, int column) => "  " + text.PadLeft(widths[column]);
    }

    private static List<string> FormatCells(IReadOnlyList<object> row) =>
        [.. row.Select(cell =>
            cell is Spread spread ? spread.Text : string.Create(CultureInfo.InvariantCulture, $"{cell}"))];
}

/// <summary>The machine that ran a benchmark.</summary>
/// <param name="Cpu">The processor's model.</param>
/// <param name="Cores">Processors the process may use.</param>
/// <param name="MemoryGiB">Memory the process may use.</param>
/// <param name="System">Operating system and architecture.</param>
/// <param name="Runtime">The .NET version and GC mode.</param>
/// <param name="Program">FlowSim's version and build.</param>
internal sealed record Machine(
    string Cpu, int Cores, double MemoryGiB, string System, string Runtime, string Program)
{
    private const string CpuInfo = "/" + "proc/cpuinfo";

    public static Machine Current { get; } = new(
        CpuModel(), Environment.ProcessorCount,
        Math.Round(GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / Math.Pow(2, 30), 1),
        $"{RuntimeInformation.OSDescription}, {RuntimeInformation.ProcessArchitecture}",
        $"{RuntimeInformation.FrameworkDescription}, "
            + (global::System.Runtime.GCSettings.IsServerGC ? "server" : "workstation") + " collector",
        Build.Name);

    public void Write(TextWriter output)
    {
        output.Write($"{Program}\n");
        output.Write(string.Create(CultureInfo.InvariantCulture, $"{Cpu}; {Cores} cores, {MemoryGiB:F1} GiB\n"));
        output.Write($"{System}; {Runtime}\n");
    }

    /// <summary>
    /// The CPU model, from a file on Linux or the environment on Windows; elsewhere only the architecture.
    /// </summary>
    private static string CpuModel()
    {
        IEnumerable<string> lines = File.Exists(CpuInfo) ? File.ReadLines(CpuInfo) : [];
        string? model = lines.FirstOrDefault(line => line.StartsWith("model name", StringComparison.Ordinal));
        return model?.Split(':')[^1].Trim() ?? Environment.GetEnvironmentVariable("PROCESSOR_IDENTIFIER")
            ?? $"unnamed {RuntimeInformation.ProcessArchitecture} processor";
    }
}

/// <summary>Median and range of a repeated measurement.</summary>
/// <param name="Median">For an even count, the mean of the middle two.</param>
/// <param name="N">The sample size.</param>
internal sealed record Spread(double Median, double Min, double Max, int N)
{
    /// <summary>Summarizes one or more values.</summary>
    public static Spread Of(IEnumerable<double> values)
    {
        double[] sorted = [.. values.Order()];
        int middle = sorted.Length / 2;
        double median = sorted.Length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
        return new Spread(median, sorted[0], sorted[^1], sorted.Length);
    }

    /// <summary>The median and range as text, as in <c>1,020 (998..1,031)</c>.</summary>
    public string Text => Min.Equals(Max) ? Format(Median) : $"{Format(Median)} ({Format(Min)}..{Format(Max)})";

    private static string Format(double value)
    {
        string format = Math.Abs(value) switch { >= 100 => "N0", >= 10 => "N1", _ => "N2" };
        return value.ToString(format, CultureInfo.InvariantCulture);
    }
}
