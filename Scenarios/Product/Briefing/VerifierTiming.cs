using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Briefing;

/// <summary>When operators restart their verification nodes in an HCU. In flow-go, these nodes do not stop
/// automatically.</summary>
/// <param name="Name">The set's name in the study.</param>
/// <param name="Before">How long before the upgrade height the restarts begin.</param>
/// <param name="After">How long after the height they end.</param>
internal sealed record VerifierTiming(string Name, SimDuration Before, SimDuration After)
{
    private static readonly SimDuration Burst = SimDuration.FromSeconds(10);

    /// <summary>
    /// The cap on the simulated window in which verification nodes restart. A longer window would take longer to
    /// simulate. It would also leave more chunks without a verifier on the right version, so capping a window
    /// understates its risk.
    /// </summary>
    private static readonly SimDuration LongestSpread = SimDuration.FromSeconds(600);

    /// <summary>
    /// Whether the restart period is so short that scripts must watch the height and restart all nodes at once.
    /// </summary>
    public bool IsScripted => Before + After <= Burst;

    /// <summary>The timing in words, such as <c>within 10 s after the height</c>.</summary>
    public string Text => Before == SimDuration.Zero ? $"within {Words.Time(After)} after the height"
        : After == SimDuration.Zero ? $"in the last {Words.Time(Before)} before the height"
        : $"from {Words.Time(Before)} before the height to {Words.Time(After)} after it";

    /// <summary>The timing as an <c>upgrade-study</c> setting.</summary>
    public YamlMapping Written =>
        Yaml.Mapping(("verifier-restarts", Yaml.Mapping(("before", Before), ("after", After))));

    /// <summary>Restarts at random times in a window that is centred on the upgrade height.</summary>
    public static VerifierTiming Spread(SimDuration window) => new("spread", window.Times(1, 2), window.Times(1, 2));

    /// <summary>The restart timings that <c>flowsim brief</c> compares, the baseline first.</summary>
    public static IReadOnlyList<VerifierTiming> Candidates(BriefOrder order) =>
    [
        Spread(SimDuration.Min(order.Window, LongestSpread)),
        new("together", Burst, SimDuration.Zero), new("at-height", SimDuration.Zero, Burst),
    ];
}
