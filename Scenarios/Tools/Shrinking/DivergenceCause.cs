using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Shrinking;

/// <summary>Why a node diverged, in terms that are independent of the network's size, so that the shrinker can keep the
/// cause.</summary>
/// <param name="Kind">The event that led to it, such as an upgrade, a restart or a restore.</param>
/// <param name="Group">Whether its image is new, and whether its execution state predates the activation.</param>
internal sealed record DivergenceCause(Role Role, CaseKind Kind, CaseGroup? Group)
{
    private const string CrashRateKeySuffix = "crash-every";

    /// <summary>
    /// The cause in words: <c>role execution, case restore, new image, state from before the activation</c>.
    /// </summary>
    public string Text => $"role {Strings.NameOf(Role)}, case {Strings.NameOf(Kind)}"
        + (Group is { IsStateOld: { } isOld, IsImageNew: var isNew }
            ? $", {(isNew ? "new" : "old")} image, state from {(isOld ? "before" : "after")} the activation"
            : "");

    public static DivergenceCause Of(DivergenceCase nodeCase) => new(nodeCase.Role, nodeCase.Kind, nodeCase.Group);

    /// <summary>
    /// A run's node events, such as upgrades, restarts and restores, that led to a divergence. They are sorted with
    /// execution nodes first, then by time of divergence, as later divergences often follow from the first.
    /// </summary>
    public static IEnumerable<DivergenceCase> DivergedCasesOf(Attempt attempt) =>
        (attempt.Outcome.Record?.Measurement.Divergence?.Cases ?? []).Where(nodeCase => nodeCase.Divergence is not null)
            .OrderByDescending(nodeCase => nodeCase.Role == Role.Execution).ThenBy(nodeCase => nodeCase.Divergence!.At);

    /// <summary>
    /// Candidate scenarios that replace random restores and restarts with scripted operator actions. Each scripts the
    /// action behind one divergence with this cause. Later candidates also script the node's previous action.
    /// </summary>
    /// <remarks>Random events change with node names and with every duration, so almost any other shrinking step would
    /// lose the failure.</remarks>
    public IEnumerable<YamlMapping> ScriptedCandidates(Attempt attempt)
    {
        if (attempt.Scenario.Find("upgrade") is not YamlMapping upgrade
            || upgrade.Find("operators") is not YamlMapping operators
            || !operators.Entries.Any(IsRandom)) yield break;
        // 'quiet-dkg' only restricts the random events, so it goes with them.
        YamlMapping withoutRandom = operators.With("quiet-dkg", null);
        withoutRandom = withoutRandom with { Entries = [.. withoutRandom.Entries.Where(entry => !IsRandom(entry))] };
        IReadOnlyList<DivergenceCase> allCases = attempt.Outcome.Record!.Measurement.Divergence!.Cases;
        foreach (int actCount in (int[])[1, 2])
        {
            foreach (DivergenceCase diverged in DivergedCasesOf(attempt).Where(nodeCase => Of(nodeCase) == this))
            {
                YamlMapping[] acts = [.. allCases.Where(nodeCase => nodeCase.Node == diverged.Node
                    && nodeCase.BeganAt <= diverged.BeganAt).Select(nodeCase => ActOf(nodeCase, attempt))
                    .OfType<YamlMapping>().TakeLast(actCount)];
                object?[] mistakes = [.. upgrade.Find("mistakes")?.ItemsOrSelf ?? [], .. acts];
                YamlMapping scripted = upgrade
                    .With("operators", withoutRandom.Entries.Count == 0 ? null : withoutRandom)
                    .With("mistakes", mistakes);
                yield return attempt.Scenario.With("upgrade", scripted);
            }
        }

        static bool IsRandom(YamlEntry entry) =>
            entry.Key.Text is "restores" or "restarts"
                || entry.Key.Text.EndsWith(CrashRateKeySuffix, StringComparison.Ordinal);
    }

    /// <summary>
    /// The restore or crash behind the given node event, as a scripted operator action timed in whole seconds; null if
    /// there was neither.
    /// </summary>
    private static YamlMapping? ActOf(DivergenceCase nodeCase, Attempt attempt)
    {
        ProcessStart? previousProcess = attempt.Outcome.Record!.Measurement.Starts.LastOrDefault(start =>
            start.Node == nodeCase.Node && start.EndedAtSeconds <= nodeCase.BeganAt.TotalSeconds);
        if (previousProcess is null
            || (nodeCase.Kind is not CaseKind.Restore && previousProcess.EndedBy is not StopCause.Crash))
            return null;
        long actSeconds = long.Max(1, (long)previousProcess.EndedAtSeconds);
        YamlMapping act = Yaml.Mapping(("act", nodeCase.Kind is CaseKind.Restore ? ActFormat.Restore : "crash"),
            ("of", Yaml.Mapping(("nodes", Yaml.List(nodeCase.Node)))), ("at", SimDuration.FromSeconds(actSeconds)));
        if (nodeCase.Kind is not CaseKind.Restore) return act;
        // Date the backup to about when the chain was due to reach the restored height.
        long backupSeconds = (long)PlannedLength.TimeOf(nodeCase.StateHeight ?? 0, attempt.Run.Set).TotalSeconds;
        return act.With("backup", SimDuration.FromSeconds(long.Min(long.Max(1, backupSeconds), actSeconds - 1)));
    }
}
