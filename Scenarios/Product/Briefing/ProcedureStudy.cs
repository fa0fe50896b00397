using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.Briefing;

/// <summary>Builds the scenarios in which <c>flowsim brief</c> compares HCU procedures.</summary>
/// <remarks>The scenarios keep the user's execution nodes, verification nodes and chunk rate. The other roles hardly
/// affect the results and are reduced.</remarks>
/// <param name="share">The share of chunks that the simulated release changes, in millionths.</param>
internal sealed class ProcedureStudy(BriefOrder order, long share)
{
    /// <summary>The names of the parameter sets in <see cref="Precautions"/>.</summary>
    public const string Careful = "careful", Staged = "staged", Restoring = "restores-and-joins";

    public const int PilotSeeds = 8;

    /// <summary>
    /// The time to diagnose a halt. ASSUMPTION: near the mean of the recovery runbook's default. A constant adds no
    /// variance to the comparison.
    /// </summary>
    public static readonly SimDuration Diagnosis = SimDuration.FromSeconds(40 * 60);

    /// <summary>The mean time between restarts, and between restores, of one node in <see cref="Precautions"/>. It is
    /// far shorter than on a real network, so that a run of minutes has some.</summary>
    public static readonly SimDuration Stress = SimDuration.FromSeconds(20 * 60);

    public static readonly SimDuration StagedFor = SimDuration.FromSeconds(5 * 60);

    /// <summary>
    /// The first seed of the pilot runs. The study uses lower seeds, so the pilot's choice of share does not bias it.
    /// </summary>
    private const int PilotFrom = 10_001;

    private const int FewestSeeds = 12, FewestStressSeeds = 4;

    /// <summary>
    /// The pilot scenario: a few runs of the baseline timing, to see whether enough halt at this share of changed
    /// chunks.
    /// </summary>
    public YamlMapping Pilot(VerifierTiming baseline) => Scenario("pilot", "How often does the baseline halt?",
        PilotFrom, PilotSeeds, Mapping(), [Set(baseline.Name, baseline.Written)]);

    /// <summary>The study that compares restart timings for verification nodes.</summary>
    public YamlMapping Timings(IEnumerable<VerifierTiming> timings) => Scenario("procedures",
        "Which timing of the verification nodes' restarts loses the least time?", 1,
        Math.Max(FewestSeeds, 3 * order.Seeds), Mapping(), timings.Select(one => Set(one.Name, one.Written)));

    /// <summary>
    /// The scenario that stress-tests the best restart timing with staged releases, restores and joining nodes.
    /// </summary>
    public YamlMapping Precautions(VerifierTiming best) => Scenario("precautions",
        "Do staging, restores and joins make execution nodes diverge?", 1,
        Math.Clamp(FewestStressSeeds, order.FewerSeeds, order.Seeds),
        best.Written.With("restarts", Mapping(("every", Stress))),
        [
            Set(Careful, null), Set(Staged, Mapping(("rollout", Mapping(("staged", StagedFor))))),
            Set(Restoring, Mapping(("restores", Mapping(("every", Stress))),
                ("joiners", Mapping(("on-old-image", "0%"))))),
        ]).With("decides", List(WindowMetrics.Diverged.Name));

    private static YamlMapping Set(string name, YamlMapping? keys) =>
        Mapping(("name", name), (StudyFormat.Key.Key, keys));

    private int Staked(Role role) => order.Inventory.Of(role).Count(node => node.Weight > 0);

    private YamlMapping Scenario(
        string name, string question, int firstSeed, int seeds, YamlMapping keys, IEnumerable<YamlMapping> sets)
    {
        int early = order.Inventory.Of(Role.Verification).Except(order.Plan.Restarting(Role.Verification))
            .Count(node => node.Weight > 0);
        return Mapping(("name", name), ("question", Quoted(question)), ("profile", order.Profile),
            ("nodes", Mapping(("consensus", 5), ("collection", order.Clusters), ("execution", Staked(Role.Execution)),
                ("verification", Staked(Role.Verification)), ("access", 1))),
            ("pipeline", Mapping(("clusters", order.Clusters), ("workload", Mapping(("rate", order.TransactionRate))),
                ("switches",
                    order.EmergencySealing is true ? Mapping(("emergency-sealing", EmergencyCases.OneNode)) : null))),
            ("seeds", FormattableString.Invariant($"{firstSeed}..{firstSeed + seeds - 1}")),
            ("decides", List(DivergenceMetrics.SealingLost.Name)),
            (StudyFormat.Key.Key, Mapping(("strategies", List(order.Playbook.Name)),
                ("change", Mapping(("chunks-affected", Scalars.Percent.TextOf(share)))),
                ("verifiers", "by-operator"), ("early", early > 0 ? Mapping(("verification", early)) : null),
                ("operators", ByHeight.Scripts), (RunbookFormat.Key, Mapping(("diagnosis", Diagnosis)))).With(keys)),
            ("sets", sets));
    }
}
