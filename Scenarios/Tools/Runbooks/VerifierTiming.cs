using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>When operators restart their verification nodes in an HCU. In flow-go, these nodes do not stop
/// automatically.</summary>
/// <param name="Name">The set's name in the study.</param>
/// <param name="Before">How long before the upgrade height the restarts begin.</param>
/// <param name="After">How long after the height they end.</param>
internal sealed record VerifierTiming(string Name, SimDuration Before, SimDuration After)
{
    /// <summary>The default waits of a drain, as for the scenario key <c>drain</c>.</summary>
    private static readonly Upgrades.Drain DrainTimes = DrainFormat.Key.Read(Yaml.Mapping())!.Spec;

    /// <summary>The drain: execution nodes wait at the height, and verifiers restart once the last old block is
    /// sealed.</summary>
    public static readonly VerifierTiming Drain = new("drain", SimDuration.Zero, DrainTimes.Window) { Drains = true };

    private static readonly SimDuration ScriptedPeriod = SimDuration.FromSeconds(10);

    /// <summary>
    /// The cap on the simulated window in which verification nodes restart. A longer window would take longer to
    /// simulate. It would also leave more chunks without a verifier on the right version, so capping a window
    /// understates its risk.
    /// </summary>
    private static readonly SimDuration LongestSpread = SimDuration.FromSeconds(600);

    /// <summary>
    /// Whether the restart period is so short that scripts must watch the height and restart all nodes at once.
    /// </summary>
    public bool IsScripted => Drains || Before + After <= ScriptedPeriod;

    /// <summary>Whether this is the <see cref="Drain"/>, whose period begins at that seal instead of at the
    /// height.</summary>
    public bool Drains { get; private init; }

    /// <summary>The timing in words, such as <c>within 10 s after the height</c>.</summary>
    public string Text
    {
        get
        {
            if (Drains) return $"within {Words.Time(After)} after the last old seal, while execution waits";
            if (Before == SimDuration.Zero) return $"within {Words.Time(After)} after the height";
            if (After == SimDuration.Zero) return $"in the last {Words.Time(Before)} before the height";
            return $"from {Words.Time(Before)} before the height to {Words.Time(After)} after it";
        }
    }

    /// <summary>The timing as an <c>upgrade-study</c> setting.</summary>
    public YamlMapping StudySettings => Drains ? Yaml.Mapping((DrainFormat.Key.Key, Yaml.Mapping(("window", After))))
        : Yaml.Mapping(("verifier-restarts", Yaml.Mapping(("before", Before), ("after", After))));

    /// <summary>Restarts at random times in a window that is centred on the upgrade height.</summary>
    public static VerifierTiming Spread(SimDuration window) => new("spread", window.Times(1, 2), window.Times(1, 2));

    /// <summary>The procedure <c>spread</c> in a request's window.</summary>
    public static VerifierTiming SpreadFor(RunbookRequest request) =>
        Spread(SimDuration.Min(request.Window, LongestSpread));

    /// <summary>The restart timings that <c>flowsim brief</c> compares, the baseline first.</summary>
    public static IReadOnlyList<VerifierTiming> Candidates(RunbookRequest request) =>
    [
        SpreadFor(request),
        new("together", Before: ScriptedPeriod, After: SimDuration.Zero),
        new("at-height", Before: SimDuration.Zero, After: ScriptedPeriod), Drain,
    ];
}
