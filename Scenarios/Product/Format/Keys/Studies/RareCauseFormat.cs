using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>
/// A study's parsed <c>rare-cause</c>: a rare event that is oversampled by searching (screening) for seeds that
/// schedule it.
/// </summary>
/// <param name="Event">A restore or a restart; an upgrade for <c>unsafe-orderings</c>.</param>
/// <param name="Role">The role of the affected node.</param>
/// <param name="SeedsWithout">The number of seeds without the event; null for the default.</param>
internal sealed record WrittenRareCause(SourcePosition At, CaseKind Event, Role Role, int? SeedsWithout)
{
    public bool IsUnsafeOrderings => Event == CaseKind.Upgrade;

    /// <summary>
    /// Whether seeds are allocated in proportion to each stratum's probability. The file's seeds then all run, and
    /// extra seeds only fill rare strata.
    /// </summary>
    public bool IsByWeight { get; init; }

    /// <summary>The minimum seeds per stratum under proportional allocation; null for the default.</summary>
    public int? MinSeeds { get; init; }
}

/// <summary>Groups a study's seeds into strata by the rare event (<c>rare-cause</c>) that they schedule.</summary>
/// <param name="Probability">The probability that a random seed schedules the cause.</param>
/// <param name="BySeed">The stratum of each screened seed.</param>
internal sealed record SeedStrata(
    WrittenRareCause Cause, double Probability, IReadOnlyDictionary<ulong, Stratum> BySeed)
{
    /// <summary>The seed strata of <c>rare-cause: unsafe-orderings</c>; null if the cause is a single event.</summary>
    public OrderingScreening? Screening { get; init; }

    /// <summary>Each screened seed's stratum, by predicted number of diverged or stuck nodes.</summary>
    public IReadOnlyDictionary<ulong, NodeRange> LostNodes { get; init; } = new Dictionary<ulong, NodeRange>();

    /// <summary>
    /// The seeds listed in the file, which are an ordinary random sample. Empty unless seeds are allocated in
    /// proportion to each stratum's probability.
    /// </summary>
    public IReadOnlySet<ulong> UnscreenedSeeds { get; init; } = new HashSet<ulong>();

    /// <summary>All strata, the most relevant first, and then one for the seeds added on the command line.</summary>
    public IReadOnlyList<(Stratum? Stratum, NodeRange? LostNodes)> All
    {
        get
        {
            (Stratum?, NodeRange?) addedSeeds = (null, null);
            if (Screening is null) return [(Stratum.WithCause, null), (Stratum.WithoutCause, null), addedSeeds];
            return [.. Screening.Strata.Select(stratum => (Stratum.ByOrderings, stratum.LostNodes)), addedSeeds];
        }
    }

    /// <summary>A seed's stratum; null for one that was added on the command line.</summary>
    public Stratum? Find(ulong seed) => BySeed.TryGetValue(seed, out Stratum stratum) ? stratum : null;
}

/// <summary>The <c>rare-cause</c> key of an <c>upgrade-study</c>.</summary>
internal static class RareCauseFormat
{
    private static readonly Field<string> Event = new("event", Applies.Always,
        Scalars.OneOf("an event that seeds can be screened for", ["restore", "restart", "crash", UnsafeOrderings]),
        $"One of the study's random 'restores' or 'restarts', or {UnsafeOrderings}. crash is another word for restart.",
        isRequired: true)
    {
        Synonyms = ["cause", "kind"],
        Example = "restore",
    };

    private static readonly Field<string> RoleName = new("role", Applies.Always,
        Scalars.OneOf("a role", [.. NodesFormat.Roles.Select(role => role.Name)]),
        "The role of the node that has the event.")
    { DefaultInWords = "execution" };

    private static readonly Field<long> SeedsWithout = new("seeds-without", Applies.Always,
        Scalars.WholeNumberIn(1, 1_000_000),
        "The number of additional seeds without the event, which show what diverges anyway.")
    { DefaultInWords = "25% of 'seeds'" };

    private static readonly Field<string> Allocation = new("allocation", Applies.Always,
        Scalars.OneOf("an allocation", ["equal", ByWeight]),
        $"For {UnsafeOrderings}. equal: 'seeds' in each stratum. {ByWeight}: 'seeds' in all, which bounds the total "
            + "risk best.")
    { DefaultInWords = "equal" };

    private static readonly Field<long> MinSeeds = new("min-seeds", Applies.Always, Scalars.WholeNumberIn(1, 1_000_000),
        $"With {ByWeight}, rare strata are filled up to this many seeds.")
    { DefaultInWords = "5% of 'seeds'" };

    private const string ByWeight = "by-weight";
    private const string UnsafeOrderings = "unsafe-orderings";
    private const string Expected = $"{UnsafeOrderings}, or an event such as {{ event: restore }}";

    private static readonly MappedShape<string, WrittenRareCause> ShortForm = new(
        Scalars.OneOf("a rare cause", [UnsafeOrderings], adviseOn: _ => $"write {Expected}"),
        (_, node) => new WrittenRareCause(node.At, CaseKind.Upgrade, Role.Execution, SeedsWithout: null));

    public static readonly Field<WrittenRareCause> Key = new("rare-cause", Applies.Always,
        new EitherShape<WrittenRareCause>(Expected, scalar: ShortForm, list: null,
            mapping: new Section<WrittenRareCause>("a rare cause",
                [Event, RoleName, SeedsWithout, Allocation, MinSeeds], Build)),
        $"Estimates small risks per upgrade from screened seeds. With {UnsafeOrderings}, "
            + "each of 'seeds' is replaced by one "
            + "seed per stratum, by the number of execution nodes that are predicted to diverge or get stuck. With an "
            + "event, each is replaced by a seed under which the event occurs.", defaultText: "none")
    { SharedBecause = "it chooses the seeds, which all sets share" };

    private static WrittenRareCause Build(SectionReader section)
    {
        bool isByWeight = section.GetOrDefault(Allocation, "") is ByWeight;
        if (section.Get(Event) is UnsafeOrderings) return ReadUnsafeOrderings(section, isByWeight);
        if (section.Has(Allocation) || section.Has(MinSeeds))
            throw section.Error(
                $"only 'event: {UnsafeOrderings}' has 'allocation' and 'min-seeds'; for this event, set the runs "
                + "with 'seeds' and 'seeds-without'", section.Has(Allocation) ? Allocation : MinSeeds);
        string roleName = section.GetOrDefault(RoleName, NodesFormat.NameOf(Role.Execution));
        Role role = NodesFormat.Roles.First(entry => entry.Name == roleName).Role;
        CaseKind kind = section.Get(Event) is "restore" ? CaseKind.Restore : CaseKind.Restart;
        if (kind is CaseKind.Restore && role is Role.Consensus or Role.Collection)
            throw section.Error($"{roleName} nodes are never restored, as they would contradict their own votes; write "
                + "execution, verification or access, or 'event: restart'", RoleName);
        return new WrittenRareCause(section.At, kind, role, section.Has(SeedsWithout) ? (int)section.Get(SeedsWithout)
            : null);
    }

    private static WrittenRareCause ReadUnsafeOrderings(SectionReader section, bool isByWeight)
    {
        if (section.GetOrDefault(RoleName, "execution") is not "execution")
            throw section.Error($"{UnsafeOrderings} screens execution nodes only; remove 'role'", RoleName);
        if (section.Has(SeedsWithout))
            throw section
                .Error($"{UnsafeOrderings} has no 'seeds-without'; write 'allocation: {ByWeight}' for more runs in the "
                + "common strata", SeedsWithout);
        if (section.Has(MinSeeds) && !isByWeight)
            throw section.Error($"'min-seeds' needs 'allocation: {ByWeight}'", MinSeeds);
        return new WrittenRareCause(section.At, CaseKind.Upgrade, Role.Execution, SeedsWithout: null)
        {
            IsByWeight = isByWeight,
            MinSeeds = section.Has(MinSeeds) ? (int)section.Get(MinSeeds) : null,
        };
    }
}
