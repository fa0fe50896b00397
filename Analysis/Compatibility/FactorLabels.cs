namespace FlowSim.Analysis.Report;

/// <summary>The labels of release 0.4.0's sweep factors. Replaced by <see cref="Result.FactorLevel.Label"/>.</summary>
public static class FactorLabels
{
    /// <summary>The label of a key; the key itself if it has none.</summary>
    public static string Of(string key) => key switch
    {
        "target-view-time" => "Target view time",
        "cruise-ctl-min-view-duration" => "Min view duration",
        "cruise-ctl-max-view-duration" => "Max view duration",
        "hotstuff-min-timeout" => "Min timeout",
        "consensus-nodes" => "Consensus nodes",
        "backup-age" => "Backup age",
        "staged" => "Staged for",
        "over" => "Rollout time",
        "chunks-affected" => "Chunks affected",
        "restarts-every" => "Restart every",
        "restores-every" => "Restore every",
        _ => key,
    };
}
