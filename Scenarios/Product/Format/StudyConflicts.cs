using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>An <c>upgrade-study</c> after its expansion.</summary>
/// <param name="Scenario">The scenario without the study, with the keys that it stands for.</param>
/// <param name="Assumptions">What the study assumes, in sentences.</param>
/// <param name="Notes">Where the network could not follow the study to the letter.</param>
/// <param name="Activation">When the new rules are planned to take effect, in simulated time.</param>
internal sealed record ExpandedStudy(
    YamlMapping Scenario, IReadOnlyList<string> Assumptions, IReadOnlyList<string> Notes, SimTime Activation);

/// <summary>Keys of a scenario that an <c>upgrade-study</c> would have to override or ignore.</summary>
internal static class StudyConflicts
{
    private const string Advice = "remove it, or edit the output of 'flowsim plan FILE --expand'";

    private static readonly string[] Derived = ["upgrade", "grid", "state", "compressed"];

    private static readonly string[] OtherQuestions =
        ["map", "sweep", "tune", "decides", "limits", "expect", "conditions", "challenge"];

    private static readonly string[] DerivedProtocol =
    [
        "staking-views", "dkg-phase-views", "safety-threshold", "extension-views", "join-phase", "join-poll-interval",
        "members", "governance",
    ];

    /// <summary>Whether a scenario has a study that refuses a key whatever stands under it.</summary>
    public static bool IsRefused(YamlMapping scenario, string key) =>
        scenario.Find(StudyFormat.Key.Key) is not null
        && Derived.Concat(OtherQuestions).Contains(key, StringComparer.Ordinal);

    /// <exception cref="ScenarioException">The scenario has such a key.</exception>
    public static void Refuse(YamlMapping scenario)
    {
        Refuse(scenario, Derived.Contains, key => $"'upgrade-study' derives '{key}'; {Advice}");
        Refuse(scenario, OtherQuestions.Contains, key => "'upgrade-study' compares strategies by how often nodes "
            + $"diverge, and does not support '{key}'; remove it, or move it to a separate scenario");
        Refuse(scenario.Find("epoch"), key => key is not "target-view-time", key => "'upgrade-study' fits the epochs "
            + $"to the rollout, and takes only 'target-view-time' here, not '{key}'; {Advice}");
        Refuse(scenario.Find("protocol"), DerivedProtocol.Contains,
            key => $"'upgrade-study' derives '{key}' from its rollout, joiners and strategies; {Advice}");
        Refuse(scenario.Find(DivergenceWindowFormat.Key.Key), _ => true,
            _ => "'upgrade-study' derives the window's last height; write only the period, such as 0s..10m");
        Refuse(scenario.Find("pipeline"), key => key is "behaviours",
            _ => "in an 'upgrade-study' the images determine how nodes execute; remove 'behaviours', and write the "
                + "share of chunks under 'change'");
        IReadOnlyList<YamlNode> sets = scenario.Find("sets")?.Each ?? [];
        if (sets.Count > 1)
            throw sets[1].At.Error("'upgrade-study' compares strategies, not parameter sets; keep one set");
        Refuse(sets.Count > 0 ? sets[0] : null, key => key is "epoch" or "protocol",
            key => $"in an 'upgrade-study' a set cannot have '{key}'; write it under the scenario");
        foreach (YamlNode assumption in scenario.Find("assumed")?.Each ?? [])
        {
            foreach (YamlNode other in (assumption as YamlMapping)?.Find("instead")?.Each ?? [])
                Refuse(other, key => key is "nodes" or "epoch" or "protocol",
                    key => $"'upgrade-study' derives its plan from '{key}', so an assumption cannot vary it; write a "
                        + "second scenario");
        }
    }

    private static void Refuse(YamlNode? section, Func<string, bool> isRefused, Func<string, string> why)
    {
        if ((section as YamlMapping)?.Entries.FirstOrDefault(entry =>
            isRefused(entry.Key.Text) && !entry.Value.SaysNothing) is { Key: var key })
            throw key.At.Error(why(key.Text));
    }
}
