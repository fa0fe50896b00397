using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;

namespace FlowSim.Scenarios;

/// <summary>
/// The first release's names for metrics and for classes of process start (how a node rejoined). Its records and the
/// files of format 1 have them.
/// </summary>
internal static class FirstNames
{
    private static readonly Dictionary<string, string> Metrics = new()
    {
        ["d1-exposures"] = "harmless-exposures",
        ["d2-lone-forks"] = "lone-execution-forks",
        ["d3-split-forks"] = "split-execution-forks",
        ["d4-catch-up-forks"] = "catch-up-forks",
        ["d5-all-executors-wrong"] = "all-executors-wrong",
        ["d6-consistent-but-wrong"] = "unnoticed-wrong-seals",
        ["d7-missing-approvals"] = "missing-approvals",
        ["d8-wrong-approvals"] = "wrong-approvals",
        ["d9-proposals-refused"] = "proposals-refused",
        ["d10-replicas-left-behind"] = "replicas-left-behind",
        ["d11-followers-stopped"] = "followers-stopped",
        ["d12-outdated-stops"] = "outdated-stops",
        ["d13-consensus-quorum-losses"] = "consensus-quorum-losses",
        ["d14-cluster-quorum-losses"] = "cluster-quorum-losses",
        ["d15-execution-stalls"] = "execution-stalls",
        ["d16-sealing-halts-to-fallback"] = "sealing-halts-to-fallback",
        ["d17-late-upgrades"] = "late-announcements",
        ["d18-ignorant-joiners"] = "outdated-joiners",
    };

    /// <summary>
    /// Legacy codes of process start classes. Each class has its own metrics, such as <c>rj2-exposed</c>.
    /// </summary>
    private static readonly Dictionary<string, string> Classes = new()
    {
        ["rj1"] = "restarted-unchanged",
        ["rj2"] = "upgraded-early",
        ["rj3"] = "upgraded-after-stop",
        ["rj4"] = "returned-outdated",
        ["rj5"] = "returned-upgraded",
        ["rj6"] = "restored-backup",
        ["rj7"] = "joined-early-outdated",
        ["rj8"] = "joined-late-outdated",
        ["rj9"] = "joined-late-upgraded",
        ["rj10"] = "joined-early-upgraded",
        ["rj11"] = "cloned-diverged",
        ["rj12"] = "skipped-upgrade",
        ["rj-other"] = "unclassified",
    };

    /// <summary>The current name for a legacy metric name; otherwise null.</summary>
    public static string? CurrentMetricName(string legacyName)
    {
        if (Metrics.TryGetValue(legacyName, out string? currentName)) return currentName;
        // The metric of a class, such as rj2-exposed.
        int dash = legacyName.LastIndexOf('-');
        return dash > 0 && CurrentClassName(legacyName[..dash]) is { } className ? className + legacyName[dash..]
            : null;
    }

    /// <summary>The current name for a legacy category of process start; otherwise null.</summary>
    public static string? CurrentClassName(string legacyName) => Classes.GetValueOrDefault(legacyName);

    /// <summary>A metric's legacy name, or its current one if never renamed.</summary>
    public static string LegacyMetricName(string currentName) =>
        Metrics.FirstOrDefault(pair => pair.Value == currentName).Key
            ?? Classes.Where(pair => currentName.StartsWith(pair.Value + '-', StringComparison.Ordinal))
                .Select(pair => pair.Key + currentName[pair.Value.Length..]).FirstOrDefault(currentName);

    /// <summary>A start class's legacy name, or its current one if never renamed.</summary>
    public static string LegacyClassName(RejoinClass rejoin) => Classes.FirstOrDefault(pair =>
        pair.Value == ClassMetrics.NameOf(rejoin)).Key ?? ClassMetrics.NameOf(rejoin);
}
