using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Regression;

/// <summary>A change in the code of a host program's rules since a run was accepted.</summary>
/// <param name="Rules">The run's rules. Their hashes cover the whole program, so all of them change together.</param>
/// <param name="IsCertain">Whether FlowSim's build is the same. An update of FlowSim also changes the hashes.</param>
internal sealed record HostChange(string Rules, bool IsCertain)
{
    /// <summary>Begins the plan line with FlowSim's build and the rules' hashes.</summary>
    public const string Mark = "own rules: ";

    public string Text =>
        $"the program with {Rules} changed" + (IsCertain ? "" : ", or was built with another FlowSim");

    /// <summary>The plan line of a run, if it has such rules.</summary>
    public static string[] Lines(PlannedRun run) => OwnRules.Select(run) is [_, ..] rules
        ? [$"{Mark}{Build.Id} {string.Join(' ', rules.Select(rule => $"{rule.Name}={Build.ShortOf(rule.Code)}"))}"]
        : [];

    /// <summary>The change between two results of a run; null for none.</summary>
    /// <param name="mayBeEdited">Whether an edit of the scenario explains different inputs.</param>
    public static HostChange? Between(BaselineRun? before, BaselineRun now, bool mayBeEdited)
    {
        if (before is null || now.Planned is not { } run || WordsOf(now) is not [var build, .. var rules]) return null;
        HostChange change = new(OwnRules.Text(OwnRules.Select(run)), IsCertain: false);
        // Without the line, only the inputs can show a change.
        if (WordsOf(before) is not [var older, .. var accepted])
            return mayBeEdited || before.HasInputsOf(now) ? null : change;
        return rules.Except(accepted)
            .IntersectBy(accepted.Select(NameOf), NameOf).Any()
            ? change with { IsCertain = build == older }
            : null;

        static string NameOf(string rule) => rule.Split('=')[0];
    }

    private static string[]? WordsOf(BaselineRun run) =>
        run.Plan.FirstOrDefault(line => line.StartsWith(Mark, StringComparison.Ordinal))?[Mark.Length..].Split(' ');
}
