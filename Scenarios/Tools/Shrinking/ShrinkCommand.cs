using System.Diagnostics;
using System.Text;
using System.Text.RegularExpressions;
using System.Threading;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Shrinking;

/// <summary>The <c>shrink</c> command: minimizes a scenario while its run fails in the same way.</summary>
/// <param name="run">The run that fails.</param>
/// <param name="output">Receives progress and sizes.</param>
/// <param name="isTerminal">Whether a line can be rewritten.</param>
internal sealed class ShrinkCommand(string inputPath, PlannedRun run, string outputPath, TextWriter output,
    bool isTerminal)
{
    private const string ClearLine = "\r\u001b[K";

    /// <summary>Hooks through which tests inject bugs.</summary>
    public TestHooks Hooks { get; init; } = TestHooks.Default;

    /// <summary>Shrinks until no reduction applies or the token is cancelled.</summary>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    /// <exception cref="OperationCanceledException">Cancelled before it was known how the run fails.</exception>
    /// <exception cref="ScenarioException">The run does not fail, or cannot become a standalone scenario.</exception>
    public int Run(CancellationToken cancel)
    {
        if (Path.Exists(outputPath)) throw AlreadyExists();
        NewFile.EnsureWritable("--to", outputPath);
        SourceFiles sources = new(inputPath);
        // Loading validates the file, and makes 'sources' read the files that it references.
        ScenarioFile.Of(sources);
        PackedFiles files = sources.Pack();
        string question =
            $"Why does {run.Scenario.Name} in {Path.GetFileName(inputPath)} fail with set {run.Set.Name} and "
            + FormattableString.Invariant($"seed {run.Spec.Seed}?");
        YamlMapping original = ShrinkInput.Build(sources.Root, run, question);
        TrialRunner runner = new(files, Hooks, cancel);
        long startTimestamp = Stopwatch.GetTimestamp();
        Attempt first = runner.Run(original, long.MaxValue) ?? throw new ScenarioException(
            $"{run.Name} cannot be written as a scenario of its own: {runner.LastRefusal}");
        if (first.Signature is null)
        {
            // A symptom or divergence alone is no failure, so add an expectation that makes it one.
            first = ListToleratedMetrics(first)
                .Select(metric => runner.Run(ExpectZero(original, metric), long.MaxValue))
                .FirstOrDefault(attempt =>
                    attempt?.Signature is FailureSignature.MissedExpectation { Kind: FailureSignature.MissKind.Above })
                        ?? first;
        }

        if (first.Signature is null) throw NothingToShrink(first);
        foreach (string line in Describe(first)) output.Write($"{line}\n");
        if (!NewFile.TryCreate(outputPath, FileContent(first, files))) throw AlreadyExists();
        Shrinker shrinker = new(runner, first, OnProgress);
        bool isDone = TryShrinkToEnd(shrinker);
        if (isTerminal) output.Write(ClearLine);
        SizesOf(first, shrinker.Best).WriteText(output);
        output.Write(FormattableString
            .Invariant($"\n{outputPath} reproduces the failure; found in {runner.SimulatedRuns} runs, ")
            + FormattableString.Invariant($"{Stopwatch.GetElapsedTime(startTimestamp).TotalSeconds:0} s")
            + (isDone ? "\n" : " and was interrupted, so a smaller scenario may exist\n"));
        return isDone ? ExitCode.Ok : ExitCode.Interrupted;

        // Save every improvement, so that it survives any termination.
        void OnProgress(Attempt smaller)
        {
            NewFile.Update(outputPath, file => file.Write(FileContent(smaller, files)));
            if (isTerminal)
                output.Write(FormattableString.Invariant($"{ClearLine}{runner.SimulatedRuns} runs; smallest so far: ")
                    + FormattableString.Invariant($"{smaller.Run.Spec.Nodes.Count} nodes and ")
                    + FormattableString.Invariant($"{smaller.Outcome.Messages:N0} messages"));
        }
    }

    /// <summary>Says why a run that does not fail by itself cannot be shrunk, as <c>run</c> judges it.</summary>
    private ScenarioException NothingToShrink(Attempt attempt)
    {
        RunRecord record = attempt.Outcome.Record!;
        Measurement amongSets = RunCompletion
            .CompleteAlone(run, record with { Measurement = record.Measurement with { Key = run.Key } }).Measurement;
        // Such a bound fails for what the set lacks or overrides, and not for anything that happened in the run.
        if (Expected.FirstMissedBy(run.Scenario, amongSets) is { } untested)
        {
            RunCheck check = Expected.Check(run.Scenario, untested, amongSets)!;
            return new ScenarioException($"{run.Name} fails only on an expectation that it does not test, so there "
                + $"is nothing to shrink: {untested.Limit.Metric.Name} {Expected.FormatMiss(untested, check)}");
        }

        return new ScenarioException($"{run.Name} does not fail, so there is nothing to shrink: "
            + (AllowsHalt(attempt) ? "the scenario allows a halt" : "the chain stays live")
            + (run.Spec.Upgrade is null ? "" : ", no node diverges")
            + (run.Scenario.Expectations.Any(expectation => expectation.Than is not null)
                ? ", and an expectation with 'than' is about many pairs of runs; bound the metric itself"
                : ", and all expectations are met"));
    }

    private static bool AllowsHalt(Attempt attempt) =>
        BrokenChains.AllowsHalt(attempt.Run.Scenario, attempt.Run.Set.Name);

    /// <summary>The metrics of a run's symptoms and divergence, which fail no command. A divergence comes after the
    /// harms that it can cause, and before the others.</summary>
    private static IEnumerable<MetricDefinition> ListToleratedMetrics(Attempt attempt)
    {
        Harm[] harms = [.. Harm.FindAll(attempt.Outcome.Record!.Measurement)
            .Where(harm => harm != Harm.Halt || !AllowsHalt(attempt))];
        List<MetricDefinition> metrics = [.. harms.Where(MayFollowDivergence).SelectMany(harm => harm.Metrics)];
        if (DivergenceCause.DivergedCasesOf(attempt).Any()) metrics.Add(DivergenceMetrics.DivergedNodes);
        metrics.AddRange(harms.Where(harm => !MayFollowDivergence(harm)).SelectMany(harm => harm.Metrics));
        Measurement completed = RunCompletion.CompleteAlone(attempt.Run, attempt.Outcome.Record).Measurement;
        if (Symptoms.Detect(completed) is [{ Kind: not SymptomKind.Halt }, ..]) metrics.Add(HealthObserver.Symptoms);
        return metrics;

        static bool MayFollowDivergence(Harm harm) => harm != Harm.CollectionOutage && harm != Harm.OffSchedule;
    }

    /// <summary>Adds the expectation that a metric is 0, so that <c>run</c> fails otherwise.</summary>
    private static YamlMapping ExpectZero(YamlMapping scenario, MetricDefinition metric) => scenario.With("expect",
        Yaml.List([.. scenario.Find("expect")?.ItemsOrSelf ?? [], Yaml.Mapping(("metric", metric.Name), ("max", 0))]));

    private static bool TryShrinkToEnd(Shrinker shrinker)
    {
        try
        {
            shrinker.Shrink();
            return true;
        }
        catch (OperationCanceledException)
        {
            return false;
        }
    }

    /// <summary>How a run fails, and its first divergence.</summary>
    private static IEnumerable<string> Describe(Attempt attempt) => DivergenceCause.DivergedCasesOf(attempt).Take(1)
        .Select(nodeCase => FormattableString.Invariant(
            $"{nodeCase.Node} diverged at height {nodeCase.Divergence!.Height} ")
            + $"({DivergenceCause.Of(nodeCase).Text})").Prepend(attempt.FailureMessage);

    private ScenarioException AlreadyExists() => new($"--to: {outputPath} already exists; choose another file name");

    /// <summary>The output file's content, with file references rebased to its folder.</summary>
    private byte[] FileContent(Attempt smallest, PackedFiles files)
    {
        string header = $"{IneffectiveKeySearch.ShrinkHeadingPrefix}{CommandHint.Executable} run "
            + $"{ScenarioException.OneLine(Quote.Argument(Path.GetFileName(outputPath)))}\n"
            + string.Concat(Describe(smallest).Select(WrapAsComment));
        return Encoding.UTF8.GetBytes(header + LoneScenario.TextOf(smallest.Scenario, files, inputPath, outputPath));

        static string WrapAsComment(string line) => Regex.Replace(line, "(.{1,100})( |$)", "# $1\n");
    }

    private SummaryTable SizesOf(Attempt before, Attempt after)
    {
        return new SummaryTable("", ["size", "before", Path.GetFileName(outputPath)],
        [
            Row("lines", attempt => attempt.Text.AsSpan().Count('\n')),
            Row("nodes", attempt => attempt.Run.Spec.Nodes.Count),
            Row("planned views", attempt => attempt.Run.Set.Timeline.PlannedViews),
            Row("messages", attempt => attempt.Outcome.Messages),
            Row("simulation time [s]", attempt => Math.Round(attempt.Outcome.Elapsed.TotalSeconds, 2)),
        ], []);

        string[] Row(string name, Func<Attempt, IFormattable> selector) =>
            [name, Text(selector(before)), Text(selector(after))];
        static string Text(IFormattable size) => size.ToString("#,0.##", CultureInfo.InvariantCulture);
    }
}
