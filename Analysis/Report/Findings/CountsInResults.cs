using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The counts of runs that an answer's Results prints, and that Problems need not repeat.</summary>
/// <param name="result">The result, with the labels of its arms.</param>
/// <param name="results">Null if the answer has none.</param>
internal sealed class CountsInResults(ScenarioResult result, KeyTable? results)
{
    private ILookup<EstimateKey?, string> Printed => field ??= (results?.Blocks ?? [])
        .SelectMany(block => block.Rows, (_, row) => (row.Key, Text: row.Value))
        .Concat((results?.Columns ?? []).SelectMany(column => column.Cells, (_, cell) => (cell.Key, cell.Text)))
        .ToLookup(cell => cell.Key, cell => cell.Text);

    /// <summary>Whether Results has all that a finding's rows would tell.</summary>
    /// <remarks>A metric counts some of its finding's runs, those within the window. So equal counts mean the same
    /// runs.</remarks>
    public bool HasAllOf(IReadOnlyList<ProblemRow> rows)
    {
        // Further rows give causes or kinds.
        if (rows is not [{ Finding.IsLate: false } only]) return false;
        if (only.Finding.Rule.Tally is not { } tally) return false;
        return only.Counts.All(one => IsPrinted(tally, one.Key, one.Value));
    }

    private bool IsPrinted(Tally tally, FindingScope scope, RunCount count)
    {
        // Results has no row for a stratum of a set.
        if (scope.Set is null || scope != new FindingScope(scope.Set, scope.Condition)) return false;
        string words = Prose.Say($"{count.Runs} of {count.OfRuns}").Text;

        // A count may be marked as a lower bound, and in a grid its interval follows.
        return Printed[new EstimateKey(tally.Metric, scope.Set, scope.Condition ?? result.Conditions[0])]
            .Any(text => text.TrimStart('≥').Split(" (")[0] == words);
    }
}
