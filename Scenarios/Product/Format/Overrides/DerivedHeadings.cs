using System.Text.RegularExpressions;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>Rejects the columns of a user's table of parameter sets that are no sets, although their numbers would
/// parse: differences, ratios and an input's allowed range.</summary>
internal static class DerivedHeadings
{
    private const RegexOptions AnyCase = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;

    /// <summary>A word of comparison anywhere, except in names such as "No change" and "After the change".</summary>
    private static readonly Regex ComparisonWord = new(
        @"(?<!\b(no|before|after|pre|post|with|without)\W(the )?)"
        + @"\b(change|chg|diff|difference|delta|ratio|increase|decrease|reduction|deviation|vs|versus)s?\b"
        + @"|[Δ∆±]|\+/-|^\W*(%|percent|factor)\W*(\z|of\b)", AnyCase);

    /// <summary>A heading that is only an end of a range, with an optional unit, such as "Min (ms)". "Max throughput"
    /// does not match, as it names a set.</summary>
    private static readonly Regex RangeEndWord = new(
        @"^((allowed|valid|safe|recommended) )?(((min|max)(imum)?|lower|upper|range|bounds?|limits?|step)\b\W*)+"
        + @"(values?|allowed|size)?\W*((in )?([nuµm]?s|sec|seconds)\W*|[(\[].*)?\z", AnyCase);

    /// <exception cref="ScenarioException">The heading seems to name no set.</exception>
    public static void Validate(YamlScalar heading, IReadOnlyList<YamlScalar> header)
    {
        const string Advice = "remove this column, or rename it if it is a set";
        string text = Keyboard.Normalize(heading.Text).Replace('_', ' ');
        if (ComparisonWord.IsMatch(text) || IsFormula(text, header))
            throw heading.At.Error($"'{heading.Text}' seems to compare other columns; {Advice}");
        if (RangeEndWord.IsMatch(text))
            throw heading.At.Error($"'{heading.Text}' seems to give the range of each input; {Advice}");
    }

    /// <summary>Whether a heading joins two others, as in "Proposed - Current".</summary>
    private static bool IsFormula(string text, IReadOnlyList<YamlScalar> header) =>
        Regex.Split(WithoutUnit(text), " minus | - |[/÷]", AnyCase) is [_, _] parts
        && parts.All(part => header.Any(other =>
            other.Text is not "" && WithoutUnit(other.Text).Equals(part.Trim(), StringComparison.OrdinalIgnoreCase)));

    private static string WithoutUnit(string heading) => heading.Split('(', '[')[0].Replace('_', ' ').Trim();
}
