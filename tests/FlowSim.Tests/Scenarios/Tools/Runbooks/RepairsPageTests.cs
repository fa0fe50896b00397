using System.Text.RegularExpressions;
using static System.FormattableString;

namespace FlowSim.Tests.Scenarios;

/// <summary>The fixed page of repairs agrees with what simulated operators do, and with the runbooks.</summary>
public sealed class RepairsPageTests
{
    private static readonly string Page = NodeScripts.TextOf(NodeScripts.RepairsPage);

    /// <summary>The page as one line.</summary>
    private static readonly string Text = Regex.Replace(Page, @"\s+", " ");

    private static readonly string[] Headings =
        [.. Regex.Matches(Page, @"(?m)^#+ (.*\S)").Select(match => match.Groups[1].Value)];

    /// <summary>A release is withdrawn by the choice of the repair version, which is no step.</summary>
    private static readonly Dictionary<RunbookStep, string> StepNames = new()
    {
        [RunbookStep.RollBack] = "Roll back",
        [RunbookStep.Reverify] = "Re-verify",
        [RunbookStep.ClearForkEvidence] = "Clear the fork",
        [RunbookStep.Reexecute] = "Re-execute",
        [RunbookStep.FinishUpgrade] = "Finish",
        [RunbookStep.RepairInTurn] = "Repair in turn",
        [RunbookStep.Spork] = "Spork",
    };

    [TestCase(IncidentCause.WrongVersion, false, "A full repair is: ")]
    [TestCase(IncidentCause.Unknown, false, "A full repair is: ")]
    [TestCase(IncidentCause.FaultyRelease, false, "A full repair is: ")]
    [TestCase(IncidentCause.FaultyRelease, true, "While sealing is live: ")]
    [TestCase(IncidentCause.DivergedNode, false, "Leave all others running: ")]
    [TestCase(IncidentCause.DivergedNode, true, "If that would stop sealing: ")]
    [TestCase(IncidentCause.RefusingVerifiers, false, "no block may go unverified: ")]
    [TestCase(IncidentCause.RepairFailed, false, "Two repairs failed. | ")]
    public void A_repair_has_the_simulated_steps_in_their_order(IncidentCause cause, bool isSealing, string opening)
    {
        string[] steps = [.. (isSealing ? Runbook.StepsWhileSealing(cause) : Runbook.StepsFor(cause))
            .Where(step => step is not RunbookStep.WithdrawRelease).Select(step => StepNames[step])];
        Assert.That(Text, Does.Contain($"{opening}{string.Join(", ", steps)}.").IgnoreCase);
        Assert.That(steps, Is.SubsetOf(Headings));
    }

    [Test]
    public void Its_numbers_and_commands_are_those_of_the_code()
    {
        Drain drain = DrainFormat.Key.Read(Yaml.Mapping())!.Spec;
        string[] expected =
        [
            Invariant($"at least {ByHeight.MinNoticeBlocks:N0} blocks ahead"),
            $"stalls before that seal for {Words.Time(drain.Deadline)} ",
            $"From {Words.Time(drain.Window + drain.Grace)} after that seal, two may be old",
            $"From {Words.Time(drain.LongestWait)} after that seal, or once",
            Invariant($"NEW_HEIGHT is {Drain.UnreachableHeight.Value}."),
            NodeScripts.StateCommand, ScriptWords.NotVotingPhrase, ScriptWords.UnapprovedPhrase, ScriptWords.ChainOnly,
        ];
        Assert.That(expected.Where(phrase => !Text.Contains(phrase)), Is.Empty);
        Assert.That(Regex.Matches(Text, @"\d+(?= ?%)").Select(match => int.Parse(match.Value, null)),
            Is.Not.Empty.And.All.EqualTo(RestartRule.MaxOfflinePercent));
    }

    [Test]
    public void It_has_every_heading_that_a_step_names() => Assert.That(
        Runbooks().SelectMany(sheet => sheet.Steps())
            .SelectMany(step => Regex.Matches(step.Text, $"'([^']+)' in {NodeScripts.RepairsPage}"))
            .Select(match => match.Groups[1].Value).Distinct().ToArray(),
        Has.Length.EqualTo(4).And.SubsetOf(Headings));

    /// <summary>The runbooks of each strategy and of a drain. One execution node has upgraded early.</summary>
    internal static IEnumerable<Sheet> Runbooks()
    {
        using Written files = BriefFiles.WithExample("nodes.csv");
        files.With("nodes.csv",
            Regex.Replace(File.ReadAllText(files.PathOf("nodes.csv")), @"(?<=execution-1,.*)0\.49\.0", "0.50.0"));
        foreach (string strategy in StrategyRunbook.All.Select(one => one.Name).Append("hcu --procedure drain"))
            yield return files.SheetOf(files.ReadOptions(["--strategy", .. strategy.Split(' ')]));
    }
}
