using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Reports how many runs had a random outage; the other runs give no evidence about outages.</summary>
internal static class OutageText
{
    /// <summary>Whether the scenario has random outages, and the typical run has none.</summary>
    public static bool AreRare(ScenarioResult result) =>
        result.SeedsWithOutage is { } seeds && 2 * seeds <= result.Seeds;

    /// <summary>Picks the first wording that stays within the word limit once the outage count is appended.</summary>
    public static string LeavingRoom(ScenarioResult result, string[] wordings) =>
        wordings.FirstOrDefault(text => Statement.Fits(Extended(result, text))) ?? Statement.Fitting(wordings);

    /// <summary>
    /// Appends the number of runs with outages to the report's conclusion, or adds it as the next sentence.
    /// </summary>
    public static Statement WithOutages(this Statement statement, ScenarioResult result)
    {
        if (result is not { SeedsWithOutage: not null, Runs: > 0 }) return statement;
        return statement.Answer.Length > 0 && Statement.Fits(Extended(result, statement.Answer))
            ? statement with { Answer = Extended(result, statement.Answer) }
            : statement with { Details = [$"{Clause(result)}.", .. statement.Details] };
    }

    private static string Extended(ScenarioResult result, string answer) =>
        result.SeedsWithOutage is null ? answer : $"{answer.TrimEnd('.')}; {Clause(result)}.";

    private static string Clause(ScenarioResult result) => Invariant($"{result.SeedsWithOutage} of ")
        + DivergenceText.Count(result.Seeds, "run") + (result.Sets.Count > 1 ? " per set" : "") + " had node outages";
}
