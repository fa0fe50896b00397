using FlowSim.Scenarios.Format;
using static System.FormattableString;

namespace FlowSim.Scenarios.Calibration;

/// <summary>Generates the scenario with which <c>flowsim relive</c> simulates a recorded period of a real network
/// again, with the outages and slow leaders inferred from its block headers.</summary>
/// <param name="inference">The inferred leaders and outages.</param>
/// <param name="profile">The profile, as a scenario refers to it.</param>
/// <param name="epoch">The profile's epoch plan.</param>
internal sealed class RecordedScenario(IReadOnlyList<Header> blocks, OfflineInference inference, string profile,
    EpochPlan epoch)
{
    /// <summary>The name of the parameter set with the profile's parameters.</summary>
    public const string RecordedSet = "as-it-was";

    /// <summary>The name of the parameter set with the user's alternative flags.</summary>
    public const string OtherFlagsSet = "other-flags";

    /// <summary>The length of the random outages that stand for the missed leader turns which no inferred outage
    /// explains: a minute, as in the Flow profiles.</summary>
    private const double OutageSeconds = 60;

    private const string NodesHeader = "id,role,weight,region,operator";
    private const string ColumnsAfterId = ",consensus,100,,";

    private readonly double startSeconds = blocks[0].Seconds;

    /// <summary>The period's length in whole seconds.</summary>
    public long Seconds => (long)(blocks[^1].Seconds - startSeconds);

    /// <summary>The target view time: the profile's, if the period is consistent with it.</summary>
    /// <remarks>
    /// Controllers catch up after a stall, so the target lies between the mean view times with and without stalls.
    /// </remarks>
    private double ViewSeconds
    {
        get
        {
            const double Tolerance = 0.01;
            double profileViewSeconds = epoch.TargetSeconds / (double)epoch.Views;
            double stalledSeconds = inference.Absences.Where(absence => absence.IsHalt).Sum(absence => absence.Seconds);
            double withoutStalls = (Seconds - stalledSeconds) / Math.Max(1, inference.Views);
            double withStalls = Seconds / (double)Math.Max(1, inference.Views);
            bool fitsProfile = withoutStalls * (1 - Tolerance) < profileViewSeconds
                && profileViewSeconds < withStalls * (1 + Tolerance);
            return fitsProfile ? profileViewSeconds : withoutStalls;
        }
    }

    /// <summary>The proposers as a CSV node list, to which users can add regions and operators.</summary>
    public string NodesCsv => string.Concat(inference.Leaders.Select(leader => $"{Quote.Csv(leader)}{ColumnsAfterId}\n")
        .Prepend($"{NodesHeader}\n"));

    /// <summary>Whether a node list is unedited output of <see cref="NodesCsv"/>.</summary>
    public static bool IsUnedited(string nodesCsv) => nodesCsv.TrimEnd().Split('\n') is [NodesHeader, .. var rows]
        && Array.TrueForAll(rows, row => row.EndsWith(ColumnsAfterId, StringComparison.Ordinal));

    /// <summary>The scenario file.</summary>
    /// <param name="command">The command that writes it.</param>
    /// <param name="nodesFile">The file with the node list.</param>
    /// <param name="flags">Other flags to try; null for none.</param>
    /// <param name="seeds">The number of runs per set.</param>
    public string ToYamlText(string command, string nodesFile, string? flags, int seeds)
    {
        long targetSeconds = Math.Max(1, (long)Math.Round(epoch.Views * ViewSeconds));
        string[] faults = [.. inference.Absences.Select(FaultOf), .. inference.LateLeaders.Select(SlowLinkOf)];
        // The share of views whose leader was offline equals the share of time for which a node is.
        double unexplainedShare = inference.UnexplainedTurnCount / (double)Math.Max(1, inference.Views);
        string question = flags is null
            ? "Does the simulation match the recorded period?"
            : "What would other flags have changed in this period?";
        string[] lines =
        [
            YamlEdit.Comment($"Written by: {command}").TrimEnd(),
            "# That command overwrites this file. Copy it before you edit it; 'flowsim run' runs it.",
            "format: 2",
            "scenarios:",
            "  - name: past-days",
            $"    question: {question}",
            $"    profile: {Quote.Yaml(profile)}",
            $"    nodes: {Quote.Yaml(nodesFile)}          # add the regions that you know",
            Invariant($"    epoch: {{ views: {epoch.Views}, target-duration: {targetSeconds}s }}"),
            Invariant($"    duration: {{ time: {Seconds}s }}"),
            .. unexplainedShare == 0 ? (string[])[] :
            [
                "    # Outages that were too short to attribute to a node.",
                Invariant($"    outages: {{ of: {{ role: consensus }}, every: ")
                    + Invariant($"{Math.Max(1, OutageSeconds / unexplainedShare):0}s, for: {OutageSeconds:0}s }}"),
            ],
            faults.Length == 0 ? "    faults: []" : "    faults:",
            .. faults.Select(fault => $"      - {fault}"),
            Invariant($"    seeds: 1..{seeds}"),
            "    sets:",
            $"      - name: {RecordedSet}",
            .. flags is null ? (string[])[] : [$"      - name: {OtherFlagsSet}", $"        flags: {Quote.Yaml(flags)}"],
        ];
        return string.Concat(lines.Select(line => line + "\n"));
    }

    private string FaultOf(Absence absence)
    {
        long from = Math.Max(0, (long)(absence.From - startSeconds));
        long until = Math.Max(from + 1, (long)(absence.Until - startSeconds));
        // Unidentified nodes are drawn at random and may already be offline. So use a pause fault, which allows that
        // overlap, unlike a crash fault.
        string fault = absence.Node is { } node ? $"crash: {{ nodes: [{Quote.Yaml(node)}] }}"
            : Invariant($"pause: {{ role: consensus, count: {absence.NodeCount} }}");
        return Invariant($"{{ {fault}, during: {from}s..{until}s }}");
    }

    private static string SlowLinkOf((string Leader, double Seconds) late) => Invariant(
        $"{{ slow-link: {{ extra: {1000 * late.Seconds:0}ms }}, from: {{ nodes: [{Quote.Yaml(late.Leader)}] }}, ")
        + "during: 0s.. }";
}
