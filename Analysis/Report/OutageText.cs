using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Says in how many runs a scenario's random outages occurred. Runs without one say nothing about them.
/// </summary>
internal static class OutageText
{
    /// <summary>Fewer runs with an outage than these get a warning.</summary>
    private const int Few = 5;

    /// <summary>Whether the scenario has random outages, and the typical run has none.</summary>
    public static bool AreRare(ScenarioResult result) =>
        result.SeedsWithOutage is { } seeds && 2 * seeds <= result.Seeds;

    /// <summary>The first of some wordings of an answer that leaves room for the count.</summary>
    public static string LeavingRoom(ScenarioResult result, string[] wordings) =>
        wordings.FirstOrDefault(text => Statement.Fits(Extended(result, text))) ?? Statement.Fitting(wordings);

    /// <summary>A statement with the count in its answer, or right after it.</summary>
    public static Statement WithOutages(this Statement statement, ScenarioResult result)
    {
        if (result is not { SeedsWithOutage: { } seeds, Runs: > 0 }) return statement;
        bool fits = statement.Answer.Length > 0 && Statement.Fits(Extended(result, statement.Answer));
        string[] said =
        [
            .. fits ? (string[])[] : [$"{Clause(result)}."],
            .. seeds < Few && seeds < result.Seeds
                ? ["That is too few to show the impact of outages: add seeds, or make 'outages' more frequent."]
                : (string[])[],
        ];
        return statement with
        {
            Answer = fits ? Extended(result, statement.Answer) : statement.Answer,
            Details = [.. said.Length == 0 ? (string[])[] : [string.Join(' ', said)], .. statement.Details],
        };
    }

    private static string Extended(ScenarioResult result, string answer) =>
        result.SeedsWithOutage is null ? answer : $"{answer.TrimEnd('.')}; {Clause(result)}.";

    private static string Clause(ScenarioResult result) => Invariant($"{result.SeedsWithOutage} of ")
        + DivergenceText.Count(result.Seeds, "run") + (result.Sets.Count > 1 ? " per set" : "") + " had an outage";
}
