namespace FlowSim.Tests.Generated;

/// <summary>Valid scenarios that combine features run without an internal error, and all their outputs agree.
/// </summary>
public sealed class GeneratedScenarioTests
{
    private const int All = 36;

    /// <summary>The first scenarios of the shapes that have only consensus nodes.</summary>
    private static IEnumerable<int> Few => [0, 3];

    private static IEnumerable<int> More => GeneratedCases.Selected
        ?? Sizes.Of(OnePerShape, full: Enumerable.Range(0, All)).Except(Few);

    private static IEnumerable<int> OnePerShape =>
        Enumerable.Range(0, All).DistinctBy(number => new GeneratedScenario(number).Shape);

    [TestCaseSource(nameof(Few))]
    public void All_formats_agree(int number) => Check(number);

    [TestCaseSource(nameof(More))]
    [Long]
    public void All_formats_agree_in_more_scenarios(int number) => Check(number);

    private static void Check(int number)
    {
        string yaml = new GeneratedScenario(number).Yaml;
        List<string> violations = [];
        try
        {
            (RunOutput fresh, RunOutput cached) = SimulatedStudy.OutputsOf(new AnyStudy(yaml, ComparesFormats: true));
            violations.AddRange(FormatAgreement.Violations(fresh, cached));
        }
        catch (Exception crash)
        {
            // A missing file or field must print the scenario too.
            violations.Add(crash.ToString());
        }

        if (violations.Count > 0)
            Assert.Fail($"{string.Join('\n', violations)}\nScenario {Choices.Text(number)}:\n{yaml}");
    }
}
