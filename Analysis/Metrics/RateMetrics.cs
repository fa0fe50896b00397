using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>A divergence rate: the share of some kinds of case, such as restores, in which the node diverged.</summary>
/// <remarks>A case (<see cref="DivergenceCase"/>) is one occasion for one node to diverge, such as a restart.</remarks>
/// <param name="Noun">The word for one case, as in "per restore".</param>
/// <param name="Column">The part of the headings in all-runs.csv that names the cases.</param>
/// <param name="Group">Restricts the cases by whether the image and the state were old or new; null for all.</param>
internal sealed record RatePerCase(
    string Noun, string Column, CaseKind[] Kinds, Role Role = Role.Execution, CaseGroup? Group = null)
{
    /// <summary>The rate's heading in tables, such as "per restore among access nodes (new image, old
    /// state)".</summary>
    public string Heading => HeadingOf(Noun, Role, Group);

    /// <summary>What follows the noun in that heading.</summary>
    public string Qualifier => Heading[$"per {Noun}".Length..];

    /// <summary>The heading of its cases in all-runs.csv.</summary>
    public string CasesColumnHeading => Slug($"{RateMetrics.NameOf(Role)} {Column} {Group?.Label}");

    /// <summary>Whether only exposed starts count: those after which the node used the wrong rules.</summary>
    public bool CountsOnlyExposed { get; init; }

    /// <summary>Whether the rate mixes risky cases with harmless ones that keep recurring, so that a longer observation
    /// window lowers it.</summary>
    public bool DependsOnWindow => !CountsOnlyExposed && Group is null && Kinds.Any(kind => kind.Traits().Recurs);

    public MetricDefinition Metric { get; init; } = WindowMetrics.DefineShare(
        Slug($"{(Role is Role.Execution ? "" : RateMetrics.NameOf(Role))} diverged per {Noun} {Group?.Label}"),
        $"divergence {HeadingOf(Noun, Role, Group)}",
        $"The share of the {RateMetrics.NameOf(Role)} nodes' {ListKinds(Kinds)} cases{GroupSuffix(Group)} in which the "
        + "node diverged.");

    public bool Includes(DivergenceCase nodeCase) =>
        nodeCase.Role == Role && Kinds.Contains(nodeCase.Kind) && (Group is null || nodeCase.Group == Group);

    private static string HeadingOf(string noun, Role role, CaseGroup? group)
    {
        string roleSuffix = role is Role.Execution ? "" : $" among {RateMetrics.NameOf(role)} nodes";
        return $"per {noun}{roleSuffix}{GroupSuffix(group)}";
    }

    private static string GroupSuffix(CaseGroup? group) => group is { } caseGroup ? $" ({caseGroup.Label})" : "";

    private static string Slug(string words) =>
        string.Join('-', words.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries));

    private static string ListKinds(CaseKind[] kinds) =>
        string.Join(", ", kinds.Select(kind => $"`{RateMetrics.NameOf(kind)}`"));
}

/// <summary>The rates of a divergence result, as metrics. Each is a ratio of sums over runs, not a mean of the runs'
/// ratios. Runs have them only if their scenario names them, so they change no other verdict.</summary>
/// <remarks>Each list of rates per case contains the one before: <see cref="AlwaysExported"/>,
/// <see cref="OfExecutionNodes"/>, <see cref="ByRoleAndGroup"/>. <see cref="All"/> adds <see cref="ExposedStart"/>, and
/// the shares of nodes and of runs, which are not per case.</remarks>
internal static class RateMetrics
{
    public static readonly RatePerCase Rejoin = new("rejoin", "rejoins", CaseKinds.Rejoins);

    public static readonly RatePerCase Upgrade = new("node upgrade", "upgrades", [CaseKind.Upgrade]);

    public static readonly RatePerCase Outdated = new("outdated node", "outdated", [CaseKind.OldVersion]);

    public static readonly RatePerCase ExposedStart =
        new("exposed start", "exposed-starts", [.. Enum.GetValues<CaseKind>().Where(kind => kind.Traits().IsStart)])
        {
            CountsOnlyExposed = true,
            Metric = WindowMetrics.DefineShare("diverged-per-exposed-start", "risk per exposed start",
                "The share of the execution nodes' exposed starts in which the node diverged. Under a cold bug, every "
                + "start of the faulty image is exposed. It is not measured under `rolling`, or with another bug."),
        };

    /// <summary>The rates whose counts are always in all-runs.csv.</summary>
    public static readonly IReadOnlyList<RatePerCase> AlwaysExported = [Rejoin, Upgrade, Outdated];

    /// <summary>The execution nodes' rates, whatever their image and state.</summary>
    public static readonly IReadOnlyList<RatePerCase> OfExecutionNodes =
    [
        .. AlwaysExported, new("restart", "restarts", [CaseKind.Restart]),
        new("restore", "restores", [CaseKind.Restore]),
        new("copy", "copies", [CaseKind.Copy]), new("join", "joins", [CaseKind.Join]),
        new("first start", "first-starts", [CaseKind.FirstStart]),
    ];

    /// <summary>Each combination of image and state. The state is null in a run that plans no change of the
    /// rules.</summary>
    private static readonly CaseGroup[] Groups =
    [
        new(IsImageNew: true, IsStateOld: true), new(IsImageNew: true, IsStateOld: false),
        new(IsImageNew: false, IsStateOld: true), new(IsImageNew: false, IsStateOld: false),
        new(IsImageNew: true, IsStateOld: null), new(IsImageNew: false, IsStateOld: null),
    ];

    /// <summary>The rates of <see cref="OfExecutionNodes"/> for each role, execution first, and each kind of rejoin
    /// also by image and state.</summary>
    public static readonly IReadOnlyList<RatePerCase> ByRoleAndGroup =
    [
        .. from role in Enum.GetValues<Role>().OrderBy(role => role != Role.Execution)
           from rate in OfExecutionNodes
           from caseGroup in ListGroups(rate)
           select (role, caseGroup) is (Role.Execution, null) ? rate
               : new RatePerCase(rate.Noun, rate.Column, rate.Kinds, role, caseGroup),
    ];

    /// <summary>The share of diverged nodes in each role but execution and verification, whose shares are among the
    /// <see cref="WindowMetrics"/>.</summary>
    private static readonly (Role Role, MetricDefinition Metric)[] NodeShares =
    [
        .. from role in Enum.GetValues<Role>().Except([Role.Execution, Role.Verification])
           let name = NameOf(role)
           select (role, WindowMetrics.DefineShare($"diverged-{name}-share", $"diverged {name} nodes",
               $"Share of the {name} nodes that diverged. A node counts once.")),
    ];

    public static readonly MetricDefinition DivergedRun = WindowMetrics
        .DefineShare("diverged-run", "runs with a divergence",
        "1 if a node of any role diverged, and otherwise 0.");

    public static readonly MetricDefinition FallbackRun = WindowMetrics.DefineShare("fallback-run",
        "runs in epoch fallback mode", "1 if the network had entered epoch fallback mode, and otherwise 0.");

    /// <summary>The metrics that the manual's reference lists. It omits the rates by role and group, whose names follow
    /// a pattern.</summary>
    public static readonly IReadOnlyList<MetricDefinition> InReference =
        [.. OfExecutionNodes.Select(rate => rate.Metric), DivergedRun, FallbackRun,
            .. NodeShares.Select(entry => entry.Metric)];

    public static readonly IReadOnlyList<MetricDefinition> All =
        [.. ByRoleAndGroup.Select(rate => rate.Metric).Union(InReference), ExposedStart.Metric];

    private static readonly HashSet<string> Names = new(All.Select(metric => metric.Name));

    private static readonly Dictionary<string, RatePerCase> ByName =
        ByRoleAndGroup.Append(ExposedStart).ToDictionary(rate => rate.Metric.Name);

    public static bool IsRate(string metric) => Names.Contains(metric);

    /// <summary>The rate per case that a metric stands for; null for any other metric.</summary>
    public static RatePerCase? Find(string metric) => ByName.GetValueOrDefault(metric);

    /// <summary>The role of one of the <see cref="NodeShares"/>; null for any other metric.</summary>
    public static Role? RoleOfShare(string metric) => NodeShares
        .Where(entry => entry.Metric.Name == metric).Select(entry => (Role?)entry.Role)
        .FirstOrDefault();

    public static string NameOf(Enum value) =>
        System.Text.Json.JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());

    /// <summary>The groups that a rate is split into: null for all cases together and, for a single kind of rejoin,
    /// each of the <see cref="Groups"/>.</summary>
    private static IEnumerable<CaseGroup?> ListGroups(RatePerCase rate) =>
        rate.Kinds is [var only] && only.Traits().IsRejoin ? [null, .. Groups] : [null];
}
