using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Report;

/// <summary>
/// A table or chart row with the divergence rate for some kinds of node event (cases), such as restarts.
/// </summary>
/// <param name="Kinds">The kinds of event; several only if none has a divergence or a stuck node.</param>
/// <param name="Groups">The combinations of old or new image and state that the row covers; empty for all.</param>
internal sealed record CaseRow(Role Role, CaseKind[] Kinds, CaseGroup[] Groups)
{
    /// <summary>Whether per-group rows follow this row.</summary>
    public bool IsSplit { get; init; }

    public string KindLabel => string.Join(", ", Kinds.Select(DivergenceTable.Label));

    /// <summary>The label of the row's image and state group; null if the row covers all groups.</summary>
    public string? GroupLabel => Groups switch
    {
        [] => null,
        [var only] => only.Label,
        _ => "others",
    };

    /// <summary>The row label, such as <c>restore: new image, old state</c>.</summary>
    public RichText Label => GroupLabel is { } group ? KindLabel + PlainTable.GroupMark + group : KindLabel;

    /// <summary>The per-kind or per-group rates that this row pools, for one arm.</summary>
    public KindRate[] PartsIn(DivergenceArm arm) =>
    [
        .. Kinds.Select(arm.Find(Role)!.Find).OfType<KindRate>().SelectMany(rate => Groups.Length == 0 ? [rate]
            : rate.Groups.Where(part => Groups.Contains(part.Group!.Value))),
    ];

    /// <summary>This row's rate in an arm; null without cases.</summary>
    public KindRate? RateIn(DivergenceArm arm) => arm.PoolRates(PartsIn(arm), Role, Kinds, Groups);
}

/// <summary>Selects the rows of the divergence table, and labels their groups and structural zeros.</summary>
internal static class DivergenceRows
{
    /// <summary>Describes a rate that is zero because no node could diverge. The assumption must always go with
    /// it.</summary>
    public const string ByConstruction = $"{DivergenceValues.ByDesign}, assuming no bug";

    /// <summary>The cell for such a zero.</summary>
    public const string Zero = $"0 {DivergenceValues.ByDesign}";

    /// <summary>
    /// Replaces the divergence rate of nodes on the old version when it would duplicate the rate of upgraded nodes.
    /// </summary>
    public const string SeeUpgrade = "see upgrade";

    public static KeyCell ZeroCell(FormattedValue value) => new(Zero) { Value = value, IsZeroByConstruction = true };

    /// <summary>
    /// The table's rows by role, the main role first. Unless <paramref name="isDetailed"/>, another role appears only
    /// if one of its nodes diverged or is stuck.
    /// </summary>
    public static IEnumerable<(Role Role, CaseRow[] Rows)> List(
        DivergenceResult result, IReadOnlyList<DivergenceArm> arms, bool isDetailed) =>
        from role in arms[0].Roles.Select(divergence => divergence.Role).OrderBy(role => role != result.MainRole)
        where isDetailed || role == result.MainRole
            || arms.Any(arm => arm.Find(role) is { Nodes.Events: > 0 } or { Stuck.Events: > 0 })
        select (role, ListRows(role, arms, isDetailed, isMainRole: role == result.MainRole));

    private static CaseRow[] ListRows(Role role, IReadOnlyList<DivergenceArm> arms, bool isDetailed, bool isMainRole)
    {
        // A rate that only refers to the rate of upgraded nodes gets a row only if it has stuck nodes to show.
        CaseRow[] kinds = [.. Enum.GetValues<CaseKind>().Select(kind => new CaseRow(role, [kind], []))
            .Where(row => arms.Any(arm => row.RateIn(arm) is { RepeatsUpgrades: false } or { Stuck: > 0 }))];
        if (isDetailed) return [.. kinds.SelectMany(row => SplitByGroup(row, arms, isDetailed))];
        if (isMainRole) return [.. MergeUneventful(kinds, arms).SelectMany(row => SplitByGroup(row, arms, isDetailed))];
        return [.. kinds.Where(row => arms.Any(arm => row.RateIn(arm)?.Diverged.Events > 0))];
    }

    /// <summary>
    /// Explains the rates that are zero by construction (no node could diverge), one sentence per reason.
    /// </summary>
    public static IEnumerable<string> ExplainZeros(
        IReadOnlyList<CaseRow> rows, IReadOnlyList<DivergenceArm> arms, bool namesArms) =>
        from arm in arms
        from row in rows
        where row.RateIn(arm) is { ByConstruction: not null, RepeatsUpgrades: false, Diverged.Total: > 0 }
        from part in row.PartsIn(arm)
        group arm.Name by part.ByConstruction!.Value into names
        orderby names.Key
        select namesArms
            ? $"Under {Strings.Joined(names.Distinct(), "and")}, {Explain(names.Key)}."
            : $"{MetricFormatter.Capitalized(Explain(names.Key))}.";

    public static string Explain(StructuralZero reason) => reason switch
    {
        StructuralZero.SameRules => "the release changes no result",
        StructuralZero.RulesFollowVersion => "each block's version decides its rules, and the old image stops in time",
        StructuralZero.NewImageHasBothRules => "the new image applies the old rules to old blocks",
        StructuralZero.SwapAtBoundary => "nodes swap images only at the boundary",
        StructuralZero.NotStaged => "no image is staged, so a restart adds no risk to the node's other cases",
        StructuralZero.ImageFitsState => "only the new image with old state can apply the wrong rules",
        StructuralZero.VersionRanges => "a node stops at a block for which its image is too old or too new",
        _ => throw new ArgumentOutOfRangeException(nameof(reason)),
    };

    /// <summary>Whether a row has a divergence or a stuck node in any arm.</summary>
    public static bool IsNotable(CaseRow row, IReadOnlyList<DivergenceArm> arms) =>
        arms.Any(arm => row.RateIn(arm) is { Diverged.Events: > 0 } or { Stuck: > 0 });

    /// <summary>
    /// Merges rows without diverged or stuck nodes, but never a measured zero with a zero by construction.
    /// </summary>
    private static IEnumerable<CaseRow> MergeUneventful(CaseRow[] rows, IReadOnlyList<DivergenceArm> arms)
    {
        return rows.GroupBy(MergeKey)
            .Select(same => same.First() with { Kinds = [.. same.SelectMany(row => row.Kinds)] });

        // A row's own label keeps it apart. Other rows merge if the same arms have a zero by construction.
        string MergeKey(CaseRow row)
        {
            if (IsNotable(row, arms) || row.Kinds is [CaseKind.OldVersion]) return row.KindLabel;
            return string.Concat(arms.Select(arm => row.RateIn(arm)?.ByConstruction is null ? '0' : '1'));
        }
    }

    /// <summary>A row, followed by any rows for its groups. The summary pools the uneventful groups as
    /// "others".</summary>
    private static CaseRow[] SplitByGroup(CaseRow row, IReadOnlyList<DivergenceArm> arms, bool isDetailed)
    {
        bool isSplit = IsNotable(row, arms) || (isDetailed && row.Role is not (Role.Consensus or Role.Collection));
        if (!isSplit) return [row with { IsSplit = false }];
        CaseRow[] groups = [.. arms.SelectMany(arm => row.RateIn(arm)?.Groups ?? [])
            .Where(rate => rate.Diverged.Total + rate.Stuck > 0).Select(rate => rate.Group!.Value).Distinct()
            .OrderBy(KindRate.Rank).Select(group => row with { Groups = [group] })];
        CaseRow[] listed = [.. groups.Where(group => isDetailed || IsNotable(group, arms))];
        CaseGroup[] others = [.. groups.Except(listed).SelectMany(group => group.Groups)];
        CaseRow[] rows = [row with { IsSplit = groups.Length > 0 }, .. listed];
        return others is [] ? rows : [.. rows, row with { Groups = others }];
    }
}
