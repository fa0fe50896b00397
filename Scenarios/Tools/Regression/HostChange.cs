using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Regression;

/// <summary>A change, since a run was accepted, in the host: the user's C# program that embeds FlowSim and registers
/// its own consensus rules or upgrade procedures.</summary>
/// <param name="Rules">The names of the run's rules, as text. Their hashes cover the whole program, so all of them
/// change together.</param>
/// <param name="IsCertain">False if FlowSim's build changed too, which by itself changes the hashes.</param>
internal sealed record HostChange(string Rules, bool IsCertain)
{
    /// <summary>A baseline stores a run's rules as the line "own rules: BUILD name=hash name=hash".</summary>
    public const string PlanLinePrefix = "own rules: ";

    public string Text =>
        $"the program with {Rules} changed" + (IsCertain ? "" : ", or was built with another FlowSim");

    /// <summary>That line for a run; none if it uses no rule of the host.</summary>
    public static string[] PlanLines(PlannedRun run) => OwnRules.UsedByRuns(run) is [_, ..] rules
        ? [$"{PlanLinePrefix}{Build.Id} "
            + string.Join(' ', rules.Select(rule => $"{rule.Name}={Build.ShortOf(rule.Code)}"))]
        : [];

    /// <summary>The change between two results of a run; null for none.</summary>
    /// <param name="mayBeEdited">Whether an edit of the scenario explains different inputs.</param>
    public static HostChange? Between(BaselineRun? before, BaselineRun current, bool mayBeEdited)
    {
        if (before is null || current.Planned is not { } run
            || ReadBuildAndRules(current) is not [var build, .. var rules]) return null;
        HostChange change = new(OwnRules.Describe(OwnRules.UsedByRuns(run)), IsCertain: false);
        // If the baseline lacks the line, blame the host only for changed inputs that no edit explains.
        if (ReadBuildAndRules(before) is not [var acceptedBuild, .. var acceptedRules])
            return mayBeEdited || before.HasInputsOf(current) ? null : change;
        // A rule's code changed if the baseline has its name with another hash.
        bool hasOtherCode = rules.Except(acceptedRules).IntersectBy(acceptedRules.Select(NameOf), NameOf).Any();
        return hasOtherCode ? change with { IsCertain = build == acceptedBuild } : null;

        static string NameOf(string rule) => rule.Split('=')[0];
    }

    private static string[]? ReadBuildAndRules(BaselineRun run) =>
        run.PlanLines.FirstOrDefault(line =>
            line.StartsWith(PlanLinePrefix, StringComparison.Ordinal))?[PlanLinePrefix.Length..].Split(' ');
}
