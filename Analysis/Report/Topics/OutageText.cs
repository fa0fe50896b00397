using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Reports how many runs had a random outage; the other runs give no evidence about outages.</summary>
internal static class OutageText
{
    /// <summary>Whether the scenario has random outages, but at most half of the seeds draw one.</summary>
    public static bool AreRare(ScenarioResult result) =>
        result.SeedsWithOutage is { } seeds && 2 * seeds <= result.Seeds;

    public static AnswerContent? Describe(ScenarioResult result) => result.SeedsWithOutage is not { } seeds ? null
        : new AnswerContent
        {
            Reasons = [Invariant($"{seeds} of {Strings.Count(result.Seeds, "run")}")
                + $"{(result.Sets.Count > 1 ? " per set" : "")} had node outages."],
            Values = [RichText.Say($"Runs with node outages: {seeds} of {result.Seeds}.")],
        };
}
