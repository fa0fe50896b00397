using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Regression;

/// <summary>Decides which of a baseline's scenarios a check must cover, given <c>--scenario</c> and <c>--tag</c>. A
/// covered scenario that the check no longer simulates counts as a change.</summary>
/// <remarks>With <c>--tag</c>, these include the scenarios that were accepted with the tag. If the file alone decided,
/// an edit could shrink a check unnoticed. Tags are stored as a plan line.</remarks>
/// <param name="plan">All runs of the file.</param>
internal sealed class CheckScope(Selection selection, IReadOnlyList<PlannedRun> plan, Baseline baseline)
{
    public const string TagLinePrefix = "tags: ";

    private readonly ILookup<string, BaselineRun> acceptedByScenario =
        baseline.Runs.ToLookup(run => run.Key.Origin.NameInFile);

    private readonly ILookup<string, PlannedRun> plannedByScenario = plan.ToLookup(run => run.Scenario.NameInFile);

    private readonly Dictionary<string, PlannedRun?> successorCache = [];

    /// <summary>The tag, unless <c>--scenario</c> narrows the check to one scenario.</summary>
    private string? SelectedTag => selection.Scenario is null ? selection.Tag : null;

    /// <summary>The plan line with a run's tags.</summary>
    public static string TagLine(PlannedRun run) => TagLine(run.Scenario.Tags);

    /// <summary>The tags with which a run was accepted; null if they are not stored.</summary>
    public static string[]? TagsOf(BaselineRun run) => run.PlanLines.FirstOrDefault(IsTagLine)?[TagLinePrefix.Length..]
        .Trim('[', ']')
        .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Whether the accepted runs of a scenario or model variant must still be among the checked ones.
    /// </summary>
    public bool Includes(string scenario)
    {
        if (selection.HasAllScenarios) return true;
        string name = NameInFile(scenario);
        if (SelectedTag is null) return selection.Scenario == scenario || selection.Scenario == name;
        if (FindSuccessor(name) is { } successor)
            return selection.IsTagged(successor.Scenario) || WasAcceptedWithTag(name) is true;
        // Without stored tags, any deleted scenario may have had the tag.
        return WasAcceptedWithTag(name) is not false;
    }

    /// <summary>The check's tag, if a scenario was accepted with it and is now in the file without it.</summary>
    public string? LostTag(string scenario)
    {
        string name = NameInFile(scenario);
        if (WasAcceptedWithTag(name) is not true || FindSuccessor(name) is not { } successor) return null;
        return selection.IsTagged(successor.Scenario) ? null : SelectedTag;
    }

    /// <summary>The baseline after <c>--accept</c>. A scenario that lost the tag was not simulated, so it keeps its
    /// runs, for the checks that still select it.</summary>
    public Baseline WithAccepted(Baseline current, Acceptance acceptance)
    {
        Baseline untagged = baseline with
        {
            Runs = [.. baseline.Runs.Select(run => LostTag(run.Key.Scenario) is { } tag ? WithoutTag(run, tag) : run)],
        };
        return untagged.WithAccepted(current, scenario => Includes(scenario) && LostTag(scenario) is null, acceptance);
    }

    /// <summary>Notes on the checked scenarios whose tags differ from the accepted ones.</summary>
    public IEnumerable<string> Notes()
    {
        foreach (IGrouping<string, BaselineRun> runs in acceptedByScenario.Where(runs => Includes(runs.Key)))
        {
            if (FindSuccessor(runs.Key)?.Scenario is not { } successor || !selection.IsTagged(successor)) continue;
            // "Not true" includes a baseline that stores no tags.
            if (WasAcceptedWithTag(runs.Key) is not true && SelectedTag is not null)
                yield return $"{successor.NameInFile}: note: the baseline lacks its tag '{SelectedTag}'; after "
                    + "--accept, losing the tag fails this check";
            foreach (string tag in (TagsOf(runs.First()) ?? []).Except(successor.Tags))
                yield return $"{successor.NameInFile}: note: it lost the tag '{tag}', so 'check --tag {tag}' skips it, "
                    + "and fails until this is accepted";
        }
    }

    private static string NameInFile(string scenario) => ScenarioVariants.SplitName(scenario).Scenario;

    private static bool IsTagLine(string line) => line.StartsWith(TagLinePrefix, StringComparison.Ordinal);

    private static string TagLine(IEnumerable<string> tags) => $"{TagLinePrefix}[{string.Join(", ", tags)}]";

    private static BaselineRun WithoutTag(BaselineRun run, string tag) => run with
    {
        PlanLines = [.. run.PlanLines.Select(line =>
            IsTagLine(line) ? TagLine(TagsOf(run)!.Except([tag])) : line)],
    };

    /// <summary>Whether the baseline has the scenario with the selected tag; null if it stores no tags for
    /// it.</summary>
    private bool? WasAcceptedWithTag(string name) =>
        acceptedByScenario[name].Select(TagsOf).FirstOrDefault()?.Contains(SelectedTag);

    /// <summary>A run of the file's scenario with this name, or of a new scenario with the same inputs; null if the
    /// scenario was deleted.</summary>
    private PlannedRun? FindSuccessor(string name)
    {
        if (successorCache.TryGetValue(name, out PlannedRun? cached)) return cached;
        return successorCache[name] = plannedByScenario[name].FirstOrDefault() ?? FindRenamed(name);
    }

    /// <summary>A run of a scenario that is not in the baseline, but has the inputs of the named one's first accepted
    /// run. A scenario with the selected tag is preferred.</summary>
    private PlannedRun? FindRenamed(string name)
    {
        if (acceptedByScenario[name].FirstOrDefault() is not { } first) return null;
        return plannedByScenario.Where(runs => !acceptedByScenario.Contains(runs.Key)).SelectMany(runs => runs)
            .OrderByDescending(run => selection.IsTagged(run.Scenario))
            .FirstOrDefault(run => first.Key.Seed == run.Spec.Seed && first.Matches(run));
    }
}
