namespace FlowSim.Tests;

/// <summary>What <c>--details</c> says in words.</summary>
internal static class DetailSentences
{
    public static string[] InDetails(this ComposedAnswer answer) =>
        [.. answer.DetailParts.Sentences, .. answer.DetailParts.Notes];

    public static string[] InDetails(this ScenarioResult result) => ResultText.Of(result).InDetails();
}
