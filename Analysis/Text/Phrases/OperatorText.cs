using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Text;

/// <summary>Sentences on operators whose consensus nodes weigh so much that the quorum is lost if one operator is late.
/// The plan and the report's finding both print them.</summary>
internal static class OperatorText
{
    /// <summary>Names the operators, and says how often they are late in some sets.</summary>
    public static string Sentences(IReadOnlyList<LargeOperators> sets)
    {
        (string Name, double Share)[] operators = [.. sets.SelectMany(set => set.All).DistinctBy(entry => entry.Name)];
        string names =
            Joined(operators.Select(entry => $"'{entry.Name}' ({Percent(entry.Share)} of the consensus weight)"),
                "and");
        string firstNameInYaml = operators[0].Name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-')
            ? operators[0].Name
            : Quote.Yaml(operators[0].Name);
        string who = operators.Length == 1 ? "it" : "one of them";
        double[] chances = [.. sets.Select(set => set.Chance).OfType<double>().Distinct().Order()];
        (int runs, int ofRuns) = sets.Max(set => (set.Runs, set.OfRuns));
        string lateRuns = (sets.Any(set => set.Runs < runs) ? "up to " : "")
            + Invariant($"{runs} of {Count(ofRuns, "run")}");
        bool isLeftToChance = chances is not ([] or [0] or [1]);
        string latenessSentence = isLeftToChance
            ? $"The draw makes {who} late with a chance of {Range(chances)}, and does so in {lateRuns}"
            : $"{MetricFormatter.Capitalized(who)} is late in {lateRuns}";
        string subject = operators.Length == 1 ? $"Operator {names}" : $"Each of the operators {names}";
        string ending =
            runs == ofRuns ? "." : $"; to test that, write 'of: {{ operator: {firstNameInYaml} }}' under 'late'.";
        return $"{subject} alone can cost the quorum. {latenessSentence}{ending}";
    }

    private static string Range(double[] chances) =>
        chances.Length == 1 ? Percent(chances[0]) : $"{Percent(chances[0])} to {Percent(chances[^1])}";

    private static string Percent(double share) => Notation.Tenths.Text(share).Text;
}
