using System.Text.Json.Serialization;

namespace FlowSim.Analysis.Result;

/// <summary>
/// What a <c>tune</c> search found. All values come from seeds that the search did not use, to avoid selection bias.
/// </summary>
/// <param name="Today">The current set, which the proposals would replace.</param>
/// <param name="Proposals">The other sets: those that the scenario lists, then those that the search found.</param>
/// <param name="Overall">The choice among all sets, whether or not they need a release of flow-go.</param>
/// <param name="FlagsOnly">The choice among the sets that change flags only; null if there is no such set and no flag
/// was searched.</param>
public sealed record TuneResult(
    string Today, IReadOnlyList<ProposedSet> Proposals, TuneChoice Overall, TuneChoice? FlagsOnly)
{
    /// <summary>Whether the search covered a flow-go constant, which only a release can change.</summary>
    public bool SearchedConstants { get; init; }

    /// <summary>The sets chosen in <see cref="Overall"/> and <see cref="FlagsOnly"/>, in that order.</summary>
    [JsonIgnore]
    internal IReadOnlyList<ProposedSet> Chosen => [.. ((string?[])[Overall.Set, FlagsOnly?.Set]).OfType<string>()
        .Distinct().Select(Find)];

    internal ProposedSet Find(string set) => Proposals.First(proposedSet => proposedSet.Set == set);
}

/// <summary>What a <c>tune</c> search advises.</summary>
public enum TuneAdvice
{
    /// <summary>Adopt the proposal: it wins, and the current set is beaten or ruled out.</summary>
    Change,

    /// <summary>No eligible set is ahead of the current one.</summary>
    Keep,

    /// <summary>The proposal is preferable to the current set, but does not beat the other proposals.</summary>
    NoSingleWinner,

    /// <summary>
    /// The proposal has both a gain and a loss in primary metrics, compared with the current set. For a flags-only
    /// proposal that bridges the time until a release, more failures or a missed epoch schedule also count as a loss.
    /// </summary>
    TradeOff,

    /// <summary>More seeds or longer runs are needed.</summary>
    Inconclusive,

    /// <summary>Every set breaks a limit or halts, including the current one.</summary>
    NoneEligible,
}

/// <summary>The advice of a search over either all parameters or flags only.</summary>
/// <param name="Set">The proposal that the advice is about; null for none. Only <see cref="TuneAdvice.Change"/>
/// recommends it.</param>
/// <param name="Decision">The decision between the sets in that scope.</param>
public sealed record TuneChoice(TuneAdvice Advice, string? Set, Decision Decision)
{
    /// <summary>The proposal versus the current set in each primary metric and condition, the largest effect first.
    /// </summary>
    public IReadOnlyList<Contrast> VersusToday { get; init; } = [];
}

/// <summary>A parameter's proposed and current values, in the node's configuration syntax.</summary>
/// <param name="Name">The flag, constant or other input.</param>
/// <param name="Today">The current value.</param>
/// <param name="NeedsRelease">Whether it is a constant in flow-go's code.</param>
public sealed record ChangedParameter(string Name, string Value, string Today, bool NeedsRelease)
{
    /// <summary>Whether it is a flag. The target view time, for instance, is neither that nor a constant.</summary>
    internal bool IsFlag { get; init; } = !NeedsRelease;
}

/// <summary>A proposed replacement for the current set.</summary>
/// <param name="Changes">The parameters that differ from the current set's.</param>
public sealed record ProposedSet(string Set, IReadOnlyList<ChangedParameter> Changes)
{
    /// <summary>
    /// Whether the set also differs from the current one in its epoch, protocol or processing times, as a set from the
    /// scenario file may.
    /// </summary>
    public bool HasOtherChanges { get; init; }

    public bool NeedsRelease => Changes.Any(change => change.NeedsRelease);

    /// <summary>The changes as command-line flags; null unless only flags change.</summary>
    public string? Flags => Changes.Count > 0 && Changes.All(change => change.IsFlag) && !HasOtherChanges
        ? string.Join(' ', Changes.Select(change => $"--{change.Name}={change.Value}"))
        : null;

    /// <summary>The timeout headroom if it is less than advised; otherwise null.</summary>
    public TimeoutHeadroom? LowHeadroom { get; init; }

    /// <summary>Changed parameters that are at an end of their range, so that better values may lie beyond it.
    /// </summary>
    public IReadOnlyList<string> AtRangeEnd { get; init; } = [];

    /// <summary>The most harmful move of one parameter to a neighbouring value; null if none was tried.</summary>
    public ParameterStep? WorstStep { get; init; }

    /// <summary>The proposal and the current set in the base case under each model variant; null if none was run.
    /// </summary>
    public RobustnessResult? Variants { get; init; }
}

/// <summary>The time between cruise control's longest target view duration and the minimum timeout.</summary>
/// <param name="Seconds">The set's headroom.</param>
/// <param name="AdvisedSeconds">The headroom that flow-go's defaults leave for broadcast and validation.</param>
public sealed record TimeoutHeadroom(double Seconds, double AdvisedSeconds);

/// <summary>The effect of moving one parameter to a neighbouring value.</summary>
/// <param name="Parameter">The flag or constant.</param>
/// <param name="Value">The neighbouring value.</param>
/// <param name="Metric">The primary metric that suffers most.</param>
/// <param name="Loss">By how much it gets worse: the mean over seeds and conditions, in the metric's unit. Null if
/// a run halted or did not measure it.</param>
/// <param name="Seeds">The seeds behind that mean.</param>
/// <param name="IsWithinMargin">Whether the loss is at most the equivalence margin.</param>
/// <param name="IsRuledOut">Whether most runs break a limit or halt with the step, but not without it.</param>
public sealed record ParameterStep(
    string Parameter, string Value, string Metric, double? Loss, int Seeds, bool IsWithinMargin, bool IsRuledOut);
