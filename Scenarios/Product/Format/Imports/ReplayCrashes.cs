using System.Text.RegularExpressions;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;
using static FlowSim.Scenarios.Format.ReplayLogReader;

namespace FlowSim.Scenarios.Format;

/// <summary>Finds the blocks that a release cannot execute, in the log of a replay: flow-go's <c>util
/// verify-execution-result</c>, which executes sealed blocks again. <see cref="ReplayLogReader"/> passes it each
/// line.</summary>
/// <remarks>flow-go logs such a failure like a mismatch; only the error differs (module/chunks/chunkVerifier.go). An
/// execution node exits on it (engine/execution/ingestion/core.go), so no share of changed chunks describes it.
/// </remarks>
/// <param name="name">The log's name, for messages.</param>
internal sealed partial class ReplayCrashes(string name)
{
    private const int MaxListedBlocks = 5;

    private readonly SortedSet<long> failedBlocks = [];

    /// <summary>The blocks that workers have begun and not finished.</summary>
    private readonly SortedSet<long> openBlocks = [];

    private (int Line, string Error)? firstFailure;

    /// <summary>The first crash whose line names no block, with the blocks that were open then.</summary>
    private (int Line, string Error, long[] Blocks)? firstWithoutBlock;

    /// <summary>Why the release must not be simulated; null if it never crashed.</summary>
    public ScenarioException? Refusal
    {
        get
        {
            if (firstFailure is { } failure)
            {
                return Error(failure.Line,
                    $"the release fails to execute {FormatBlocks([.. failedBlocks], "and")} ({failure.Error})",
                    "A register that the chunk data lacks can cause this too, so execute the block with the full "
                        + "state. If that works, replay the other blocks with "
                        + "'util verify-execution-result --from_to'");
            }

            if (firstWithoutBlock is not { } crash) return null;
            string place = crash.Blocks.Length > 0 ? $" in {FormatBlocks(crash.Blocks, "or")}" : "";
            return Error(crash.Line, $"the release crashed{place} ({crash.Error})",
                "If the machine or the data was at fault, replay again");
        }
    }

    /// <summary>The errors of the chunk verifier that are no chunk faults. With --stop_on_mismatch, they follow the
    /// chunk's description.</summary>
    [GeneratedRegex("""
        (?:^\ error=["'\\]*|at\ block\ [0-9]+\ \([0-9a-f]*\):\ )
        (?<error>(?:failed\ to\ (?:execute|create\ system\ chunk|merge|calculate)|cannot\ (?:calculate|create\ ledger)
            |error\ while\ comparing|could\ not\ construct\ system)[^"]{0,160})
        """, RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex ExecutionFailure { get; }

    /// <summary>What the Go runtime prints when it dies, and the virtual machine when it fails.</summary>
    [GeneratedRegex("(?:panic: |fatal error(?:: | when handling)|SIG(?:SEGV|ABRT|BUS|FPE|ILL): ).{0,160}")]
    private static partial Regex FatalError { get; }

    /// <param name="message">The line up to its field <c>error</c>.</param>
    /// <param name="error">The rest, which may quote a transaction's own text.</param>
    public void ReadLine(ReadOnlySpan<char> message, ReadOnlySpan<char> error, int line)
    {
        if (Contains(message, "could not verify ") || Contains(message, "error encountered"))
        {
            // The system chunk's first transaction reports a missing register through the same error.
            if (!ExecutionFailure.IsMatch(error) || Contains(error, "register touch was missing")) return;
            string text = ExecutionFailure.Match(error.ToString()).Groups["error"].Value;
            if ((NumberAfter(message, ") at block ", " (") ?? NumberAfter(error, ") at block ", " (")) is { } height)
            {
                failedBlocks.Add(height);
                firstFailure ??= (line, text);
            }
            else
            {
                firstWithoutBlock ??= (line, text, [.. openBlocks]);
            }
        }
        else if (NumberAfter(message, "verifying height height=") is { } begun)
        {
            openBlocks.Add(begun);
        }
        else if (NumberAfter(message, "verified height successfully height=") is { } ended)
        {
            openBlocks.Remove(ended);
        }
        else if (FatalError.IsMatch(message))
        {
            firstWithoutBlock ??= (line, FatalError.Match(message.ToString()).Value.TrimEnd(), [.. openBlocks]);
        }
    }

    /// <summary>Lists heights, as in "block 7", "blocks 7 and 9" or "block 7 or 9".</summary>
    private static string FormatBlocks(long[] blocks, string conjunction)
    {
        string[] names = [.. blocks.Take(MaxListedBlocks).Select(height => Invariant($"{height}"))];
        if (blocks.Length > MaxListedBlocks) names = [.. names, Invariant($"{blocks.Length - MaxListedBlocks} more")];
        return names.Length == 1 ? $"block {names[0]}"
            : $"block{(conjunction is "and" ? "s" : "")} {string.Join(", ", names[..^1])} {conjunction} {names[^1]}";
    }

    private ScenarioException Error(int line, string problem, string advice) => new SourcePosition(name, line, 1).Error(
        $"{problem}. That would crash execution nodes, and no upgrade procedure helps: fix the release first. "
            + advice);
}
