using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>A mishap that does harm, in words.</summary>
/// <param name="Bears">The largest size that the network bears, below the first that it does not.</param>
/// <param name="Harms">The sizes at which the harm changes, each with its harm and runs.</param>
/// <param name="Advice">What prevents the harm; empty if only single nodes or the schedule suffer from a size.</param>
internal sealed record MishapRow(string Title, string Bears, IReadOnlyList<string> Harms, string Advice);

/// <summary>Words the trials of the mishaps: a row for each that does harm, and a sentence for the others.</summary>
internal static class MishapRows
{
    public static readonly string[] Headings = ["Mishap, and what prevents it", "Chain bears", "Harm, by size"];

    private const string IfLarger = $"if {TestedPlan.LargerShare} of chunks change";

    public static IEnumerable<MishapRow> Of(IEnumerable<MishapTrials> mishaps) =>
        mishaps.SelectMany(WithMilder).SelectMany(RowsOf);

    /// <summary>The mishaps without a row, with the largest size and the seeds that were tried; or with the reason why
    /// none was.</summary>
    public static IEnumerable<(string Name, string Text)> DescribeOthers(IEnumerable<MishapTrials> mishaps)
    {
        MishapTrials[] all = [.. mishaps.SelectMany(WithMilder)];
        (string, string)[] harmless =
        [
            .. from trials in all
               where trials.Obstacle is null && !RowsOf(trials).Any()
               let largest = trials.BySize.Values.LastOrDefault(trial => trial.HasStruck)
               where largest is not null
               let size = largest.Label.Length == 0 ? "" : $" ({LabelOf(trials, largest)})"
               let share = trials.WithLargerShare is { Obstacle: null } ? $", also {IfLarger}" : ""
               group Lowered(trials.Mishap.Title) + size by Words.Count(largest.Runs.Count, "seed") + share into same
               select ($"No harm with {same.Key}", $"{string.Join("; ", same)}."),
        ];
        foreach ((string, string) line in harmless) yield return line;

        string[] untried =
        [
            .. from trials in all
               let own = trials.Obstacle
                   ?? (trials.BySize.Values.Any(trial => trial.HasStruck) ? null : "it struck in no run")
               let obstacle = own ?? trials.WithLargerShare?.Obstacle
               where obstacle is not null
               group Lowered(trials.Mishap.Title) + (own is null ? $" {IfLarger}" : "") by obstacle
               into same
               select $"{string.Join("; ", same)} ({same.Key})",
        ];
        if (untried.Length > 0) yield return ("Not tried", $"{string.Join("; ", untried)}.");
    }

    private static string Lowered(string title) => $"{char.ToLowerInvariant(title[0])}{title[1..]}";

    private static string LabelOf(MishapTrials trials, MishapTrial trial) =>
        trials.Mishap.Total is { } total ? FormattableString.Invariant($"{trial.Label} of {total}") : trial.Label;

    private static MishapTrials[] WithMilder(MishapTrials trials) =>
        trials.Milder is { } milder ? [milder, trials] : [trials];

    /// <summary>The larger share gets a row only if it shows more than the plan's own.</summary>
    private static IEnumerable<MishapRow> RowsOf(MishapTrials trials)
    {
        if (trials.Obstacle is not null) yield break;
        if (trials.FirstDamaged is not null) yield return RowOf(trials, "");
        if (trials.WithLargerShare is not { Obstacle: null } larger) yield break;
        if (larger.Onset < (trials.Onset ?? int.MaxValue)
            || larger.FirstDamaged < (trials.FirstDamaged ?? int.MaxValue))
            yield return RowOf(larger, $", {IfLarger}");
    }

    private static MishapRow RowOf(MishapTrials trials, string share)
    {
        PlanMishap mishap = trials.Mishap;
        int borne = trials.Onset ?? mishap.Sizes.Count;
        bool isSingle = mishap.Sizes[0].Label.Length == 0;
        MishapTrial? largestBorne = trials.BySize.LastOrDefault(size => size.Key < borne && size.Value.HasStruck).Value;
        string bears = (isSingle, largestBorne) switch
        {
            (true, _) => borne == 0 ? "no" : "yes",
            (_, null) => "none",
            _ => LabelOf(trials, largestBorne),
        };

        List<string> harms = [];
        IEnumerable<DamageKind> previous = [];
        foreach ((int index, MishapTrial trial) in trials.BySize)
        {
            // Where chance decides, a few runs without harm say little, so their number stands beside them.
            bool isLucky = mishap.IsRandom && index == borne - 1 && trial.Kind is null;
            if (isLucky || !trial.ShownKinds.SequenceEqual(previous))
                harms.Add(isSingle ? trial.Text : $"{trial.Label}: {trial.Text}");
            previous = trial.ShownKinds;
        }

        harms[^1] += share;
        string advice = trials.HasRemedy ? mishap.Advice(borne) : "No remedy was found.";
        return new MishapRow(mishap.Title, bears, harms, trials.Onset is not null || isSingle ? advice : "");
    }
}
