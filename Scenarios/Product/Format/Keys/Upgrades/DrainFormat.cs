using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>A <c>drain</c> as written, and as parsed. <see cref="DrainFormat.Find"/> adds its version
/// boundary.</summary>
internal sealed record WrittenDrain(YamlMapping Written, Drain Spec);

/// <summary>The key <c>drain</c> of an <c>upgrade</c> or an <c>upgrade-study</c>: a procedure in which execution pauses
/// at the upgrade height, verification nodes upgrade once the old blocks are sealed, and execution nodes upgrade last.
/// Its hazards are operators' mistakes, which are off by default.</summary>
internal static class DrainFormat
{
    private static readonly SimDuration MaxDuration = SimDuration.FromSeconds(12 * 3_600);

    private static readonly Field<SimDuration> Window = new("window", Applies.Always,
        Scalars.Duration(SimDuration.Zero, MaxDuration),
        "Each verification node restarts at a random time within this period after the last old block is sealed. "
            + "ASSUMPTION.", defaultText: "1m");

    private static readonly Field<SimDuration> Deadline = new("deadline", Applies.Always,
        Scalars.Duration(SimDuration.FromSeconds(1), MaxDuration),
        "If nothing is sealed for this long while an execution node waits at the height, the window opens anyway. "
            + "This long after it opens, but at most 5 min so that no transactions expire, execution nodes upgrade "
            + "even if old verification nodes could halt sealing, and one consensus node restarts with emergency "
            + "sealing. A longer 'grace' extends that wait.", defaultText: "15m");

    private static readonly Field<SimDuration> Grace = new("grace", Applies.Always,
        Scalars.Duration(SimDuration.Zero, MaxDuration),
        "This long after the window, execution nodes upgrade if too few verification nodes are old or offline to "
            + "halt sealing.", defaultText: "1m");

    private static readonly Field<long> LostStops = new("lost-stops", Applies.Always, Scalars.WholeNumberIn(0, 10_000),
        "Hazard: this many execution nodes restart after the version beacon, which erases their manual stop. Nobody "
            + "sets it again unless the boundary changes. They exit at the height, and return after the swap delay "
            + "with the old image and --pause-execution.", defaultText: "0");

    private static readonly Field<long> AutoUpgrades = new("auto-upgrades", Applies.Always,
        Scalars.WholeNumberIn(0, 10_000),
        "Hazard: this many more lose the stop, and return with the new image. If one executes a block before its "
            + "turn, one consensus node restarts with emergency sealing.", defaultText: "0");

    private static readonly Field<long> AbsentVerifiers = new("absent-verifiers", Applies.Always,
        Scalars.WholeNumberIn(0, 10_000),
        "Hazard: the operators of this many verification nodes are absent.", defaultText: "0");

    private static readonly Field<SimDuration> AbsentFor = new("absent-for", Applies.WithAbsentVerifiers,
        Scalars.Duration(SimDuration.FromSeconds(1), MaxDuration), "How late those operators are. ASSUMPTION.",
        defaultText: "10m");

    private static readonly Field<long> RestartsOnChange = new("restarts-on-change", Applies.Always,
        Scalars.WholeNumberIn(0, 10_000),
        "Hazard, if 'governance' moves or deletes the boundary: this many execution nodes restart, one at a time, "
            + "instead of getting the stop again. They then have none.", defaultText: "0")
    { SweepRefusalAdvice = NeverInStudyMessage };

    private static readonly Field<long> MissedChanges = new("missed-changes", Applies.Always,
        Scalars.WholeNumberIn(0, 10_000),
        "Hazard: the operators of this many more miss that change. If the node stops at the former height, they "
            + "restart it after the swap delay, and send the stop again.", defaultText: "0")
    { SweepRefusalAdvice = NeverInStudyMessage };

    /// <summary>Why a study takes none of <see cref="BoundaryChangeHazards"/>.</summary>
    public const string NeverInStudyMessage =
        "a study never moves its boundary, so this hazard cannot occur; remove it, or "
        + "add the move to 'governance' in the output of 'flowsim plan FILE --expand'";

    /// <summary>The hazards that need a boundary that moves.</summary>
    public static readonly Field[] BoundaryChangeHazards = [RestartsOnChange, MissedChanges];

    private static readonly Field[] Keys =
        [Window, Deadline, Grace, LostStops, AutoUpgrades, AbsentVerifiers, AbsentFor, RestartsOnChange, MissedChanges];

    public static readonly Field<WrittenDrain?> Key = new("drain", Applies.UnderHcu,
        StudyFormat.OrNone("{ window: 1m }", new Section<WrittenDrain?>("a drain", Keys, Build)),
        "Under hcu: execution nodes stop executing at the height but stay up, verification nodes restart once the last "
            + "old block is sealed, and execution nodes upgrade last. It prevents halts only where every consensus "
            + "node requires approvals. Its times are never compressed. In a study it implies 'verifiers: "
            + "by-operator', and replaces 'verifier-restarts'.", defaultText: "none")
    { NoEstimateIf = drain => drain is not null };

    /// <summary>The drain at the first boundary that governance sets; null without a drain.</summary>
    public static Drain? Find(WrittenUpgrade upgrade, WrittenProtocol? protocol) =>
        upgrade.Drain is { Spec: var drain } ? drain with { Boundary = BoundariesEverSet(protocol).FirstOrDefault() }
            : null;

    /// <summary>The heights of the boundaries that governance sets and does not delete.</summary>
    public static IEnumerable<Height> StandingBoundaryHeights(WrittenProtocol? protocol)
    {
        SortedSet<Height> heights = [];
        foreach (WrittenGovernance act in (protocol?.Governance ?? []).OrderBy(act => act.Time))
        {
            if (act.Call is ContractCall.SetBoundary set) heights.Add(set.Boundary.Height);
            else if (act.Call is ContractCall.DeleteBoundary deleted) heights.Remove(deleted.Height);
        }

        return heights;
    }

    public static IEnumerable<VersionBoundary> BoundariesEverSet(WrittenProtocol? protocol) => (protocol?.Governance
        ?? [])
        .OrderBy(act => act.Time).Select(act => act.Call).OfType<ContractCall.SetBoundary>()
        .Select(set => set.Boundary);

    private static WrittenDrain Build(SectionReader section)
    {
        T OrDefault<T>(Field<T> key) => section.Has(key) ? section.Get(key) : key.Read(Yaml.Word(key.Default!));
        YamlMapping written =
            section.Only(Keys).With(Window.Key, section.Node(Window) ?? Yaml.At(section.At, Window.Default));
        return new WrittenDrain(written,
            new Drain(OrDefault(Window), OrDefault(Deadline), OrDefault(Grace))
            {
                LostStops = (int)OrDefault(LostStops),
                AutoUpgrades = (int)OrDefault(AutoUpgrades),
                Absent = (int)OrDefault(AbsentVerifiers),
                AbsentFor = OrDefault(AbsentFor),
                RestartsOnChange = (int)OrDefault(RestartsOnChange),
                MissedChanges = (int)OrDefault(MissedChanges),
            });
    }
}
