using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Running;

/// <summary>Checks run results against a scenario's expectations.</summary>
public static partial class Expected
{
    /// <summary>One message per run and missed expectation.</summary>
    /// <remarks>A censored value must meet the expectation over its whole possible range, with two exceptions. If the
    /// scenario allows halts, an event count is checked as of the halt, since no more events follow. Scenario format 1
    /// checks every censored value as if it were exact.</remarks>
    public static IReadOnlyList<string> Missed(Scenario scenario, IReadOnlyList<Measurement> runs) =>
    [
        .. from expectation in scenario.Expectations
           from run in runs
           where !IsMet(scenario, expectation, run)
           select Line(expectation, run),
    ];

    /// <summary>The expectations that a run misses.</summary>
    public static IEnumerable<Expectation> MissedBy(Scenario scenario, Measurement run) =>
        scenario.Expectations.Where(expectation => !IsMet(scenario, expectation, run));

    /// <summary>Whether a run meets an expectation; true if the expectation is for another set.</summary>
    public static bool IsMet(Scenario scenario, Expectation expectation, Measurement run)
    {
        if (!string.Equals(expectation.Set ?? run.Key.Set, run.Key.Set, StringComparison.Ordinal)) return true;
        Bounded? value = expectation.Limit.ValueOf(run);
        bool isAsThen = scenario.Format.TakesUnfinished
            || (scenario.MayHalt && run.Halted is not null && IsNumberOfCases(expectation));
        return Holds(expectation, isAsThen ? value?.Value : value);
    }

    private static bool IsNumberOfCases(Expectation expectation) =>
        MetricCatalogue.Named(expectation.Metric) is { Unfinished: var unfinished } metric
        && unfinished == Unfinished.Nothing
        && (metric.CountsCases || ReferenceEquals(metric.Criterion, Criterion.HowOften));

    /// <summary>
    /// Whether a value is in the expected range; false if unmeasured, or censored and possibly outside.
    /// </summary>
    private static bool Holds(Expectation expectation, Bounded? value) =>
        value is { } measured && measured.IsWithin(expectation.Min, expectation.Max);

    private static string Line(Expectation expectation, Measurement run) => string.Create(CultureInfo.InvariantCulture,
        $"{expectation.At}: expectation missed: {expectation.Metric} of set {run.Key.Set}, seed {run.Key.Seed} ")
        + Miss(expectation, run);

    /// <summary>The value and the expected range as text, as in <c>is 177.0; expected -2.5 to 2.5</c>.</summary>
    internal static string Miss(Expectation expectation, Measurement run)
    {
        string expected = $"expected {Range(expectation)}";
        Limit limit = expectation.Limit;
        if (limit.ValueOf(run) is not { } value)
            return $"is {(limit.IsOnSymptoms() ? SymptomText.NotStored : "not measured")}; {expected}";
        if (limit.SymptomsIn([run]) is [_, ..] symptoms)
            return FormattableString.Invariant($"is {value.Value} ({SymptomText.Clauses(symptoms)}); {expected}");
        string scope = value.Value > run[expectation.Metric] ? " over the whole run" : "";
        return $"is {TextOf(expectation, value)}{scope}; {expected}";
    }

    private static string TextOf(Expectation expectation, Bounded value)
    {
        string number = NumberOf(expectation, value);
        return value.Bound switch
        {
            Bound.None => number,
            Bound.AtLeast => $"at least {number} (censored)",
            Bound.AtMost => $"at most {number} (censored)",
            Bound.InPart => $"unknown ({number} until the halt)",
            _ => throw new InvalidOperationException($"{value.Bound} has no words"),
        };
    }

    /// <summary>Formats the value with the metric's decimals, adding digits if rounding would hide the miss.</summary>
    private static string NumberOf(Expectation expectation, Bounded value)
    {
        const int Most = 15;
        int decimals = MetricCatalogue.Named(expectation.Metric).Decimals;
        while (decimals < Most
            && Holds(expectation, value with { Value = Math.Round(value.Value, decimals) })) decimals++;
        return value.Value.ToString($"F{decimals}", CultureInfo.InvariantCulture);
    }

    private static string Range(Expectation expectation) => (expectation.Min, expectation.Max) switch
    {
        ({ } min, { } max) => string.Create(CultureInfo.InvariantCulture, $"{min} to {max}"),
        ({ } min, null) => string.Create(CultureInfo.InvariantCulture, $"at least {min}"),
        _ => string.Create(CultureInfo.InvariantCulture, $"at most {expectation.Max}"),
    };
}
