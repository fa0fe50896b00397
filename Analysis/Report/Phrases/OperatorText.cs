using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Sentences on operators whose consensus nodes weigh so much that the quorum is lost if one operator is late.
/// The plan and the report's finding both print them.</summary>
internal static class OperatorText
{
    /// <summary>Names the operators, and says how often they are late in some sets.</summary>
    public static string Sentences(IReadOnlyList<LargeOperators> sets)
    {
        (string Name, double Share)[] all = [.. sets.SelectMany(set => set.All).DistinctBy(entry => entry.Name)];
        string names =
            Joined(all.Select(entry => $"'{entry.Name}' ({Percent(entry.Share)} of the consensus weight)"), "and");
        string first = all[0].Name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-')
            ? all[0].Name
            : Quote.Yaml(all[0].Name);
        string who = all.Length == 1 ? "it" : "one of them";
        double[] chances = [.. sets.Select(set => set.Chance).OfType<double>().Distinct().Order()];
        (int runs, int ofRuns) = sets.Max(set => (set.Runs, set.OfRuns));
        string seen = (sets.Any(set => set.Runs < runs) ? "up to " : "")
            + Invariant($"{runs} of {Count(ofRuns, "run")}");
        bool isLeftToChance = chances is not ([] or [0] or [1]);
        string draw = isLeftToChance
            ? $"The draw makes {who} late with a chance of {Range(chances)}, and does so in {seen}"
            : $"{MetricFormatter.Capitalized(who)} is late in {seen}";
        string subject = all.Length == 1 ? $"Operator {names}" : $"Each of the operators {names}";
        string ending = runs == ofRuns ? "." : $"; to test that, write 'of: {{ operator: {first} }}' under 'late'.";
        return $"{subject} alone can cost the quorum. {draw}{ending}";
    }

    private static string Range(double[] chances) =>
        chances.Length == 1 ? Percent(chances[0]) : $"{Percent(chances[0])} to {Percent(chances[^1])}";

    private static string Percent(double share) => Notation.Tenths.Text(share).Text;
}
