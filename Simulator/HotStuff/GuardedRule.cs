namespace FlowSim.HotStuff;

/// <summary>One node's instance of a user's rule. Its failures become a <see cref="RuleException"/>.</summary>
/// <remarks>
/// A second instance of the rule gets the same inputs, and the results are compared. A rule that reads a clock, random
/// number or static field thus fails at the first node and view where the two results differ, not in a later run.
/// </remarks>
/// <param name="kind">What the rule decides, for errors.</param>
/// <param name="node">The node's name, for errors.</param>
/// <param name="isStateless">Whether the result must not depend on earlier calls either.</param>
internal sealed class GuardedRule<TRule>(string kind, UserRule rule, string node, bool isStateless = false)
    where TRule : class
{
    /// <summary>The cap on a rule's result. It exceeds every configurable limit, but is too small to cause an
    /// overflow.</summary>
    private const double MaxSeconds = 1e9;

    private TRule? first;
    private TRule? second;

    public TResult Evaluate<TInput, TResult>(View view, TInput input, Func<TRule, TInput, TResult> call)
        where TResult : IEquatable<TResult>
    {
        TResult result, repeated;
        try
        {
            result = call(first ??= (TRule)rule.Create(), input);
            if (isStateless || second is null) second = (TRule)rule.Create();
            repeated = call(second, input);
        }
        catch (Exception thrown) when (thrown is not OutOfMemoryException)
        {
            Exception cause = thrown.GetBaseException();
            throw Error(view, $"it threw {cause.GetType().Name}: {cause.Message}", thrown);
        }

        if (result.Equals(repeated)) return result;
        throw Error(view, FormattableString.Invariant($"it returned {result}, but {repeated} when repeated with the ")
            + $"same inputs; remove clocks, random numbers and {(isStateless ? "all" : "static")} fields that change");
    }

    /// <summary>Evaluates a rule that returns seconds.</summary>
    public double EvaluateSeconds<TInput>(View view, TInput input, Func<TRule, TInput, double> call)
    {
        double seconds = Evaluate(view, input, call);
        return double.IsFinite(seconds)
            ? double.Clamp(seconds, -MaxSeconds, MaxSeconds)
            : throw Error(view,
                FormattableString.Invariant($"it returned {seconds}; return a finite number of seconds"));
    }

    public RuleException Error(View view, string what, Exception? cause = null) =>
        new($"the {kind} rule '{rule.Name}' failed at {node} in view {view}: {what}", cause);
}
