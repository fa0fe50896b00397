using FlowSim.Analysis.Report;

namespace FlowSim.Scenarios.Reference;

/// <summary>The reference page of finding codes.</summary>
internal static class FindingsPage
{
    public static string Text()
    {
        Page page = new("Warnings", """
            The codes of the `findings` in `result.json`, the gravest first. `--details` prints each in brackets after
            its sentence. See also [Warnings](../read-results.md#warnings).
            """);
        page.Table(["code", "severity", "meaning"], FindingCatalogue.All.Select(IReadOnlyList<string> (rule) =>
            [$"`{rule.Code}`", Strings.NameOf(rule.Severity), rule.Meaning]));
        return page.ToString();
    }
}
