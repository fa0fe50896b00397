namespace FlowSim.Scenarios.Format;

/// <summary>What a correct plan for an upgrade strategy consists of, as YAML fragments. Upgrade studies and briefs
/// both write their scenarios from it.</summary>
/// <param name="Name">The strategy's name in scenarios.</param>
internal sealed record StrategySetup(string Name)
{
    /// <summary>Blocks before a boundary in which it can no longer change; mainnet's 1,000 would not fit a short run.
    /// </summary>
    private const string Freeze = "{ at: 1s, freeze-period: 10 }";

    private const string Announced = "at: 20s";

    public static readonly StrategySetup Hcu = new("hcu")
    {
        Governance = Boundary,
        StopsAtActivation = [Role.Execution, Role.Verification],
        // Verifiers that restart at any other time check some blocks by the wrong rules.
        Options = ", verifiers: like-execution",
    };

    public static readonly StrategySetup ProtocolVersion = new("protocol-version")
    {
        Governance = change => Invariant(
            $"{{ {Announced}, protocol-version: {{ version: 3, view: {change.Activation} }} }}"),
        OldSupport = ", protocol-versions: [0, 2]",
        NewSupport = ", protocol-versions: [0, 3]",
        Condition = _ => ", protocol-version: 3",
    };

    public static readonly StrategySetup Rolling = new("rolling") { HasActivation = false };

    /// <summary>The strategies that a study can plan.</summary>
    public static readonly IReadOnlyList<StrategySetup> All =
    [
        Hcu, ProtocolVersion, Rolling,
        new("component-versions")
        {
            Governance = change => Invariant(
                $"{{ {Announced}, execution-version: {{ version: 1, view: {change.Activation} }} }}"),
            NewSupport = ", execution-versions: [0, 1]",
            Condition = _ => ", execution-version: 1",
        },
        new("beacon-flag")
        {
            Governance = Boundary,
            Options = ", flips: at-height",
            Condition = change => $", from-version: {change.Version}",
        },
        new("compiled-height") { Condition = change => Invariant($", from-height: {change.Activation}") },
        new("compiled-time") { Condition = change => $", from-time: {Reading.GoDuration.Format(change.Time)}" },
    ];

    /// <summary>The entries of <c>governance</c>; empty if nothing is announced, so that no node ever stops as too
    /// old and waits for a release.</summary>
    public Func<PlannedChange, string> Governance { get; private init; } = _ => "";

    /// <summary>Keys of <c>strategy</c> after its name, without which even a flawless upgrade diverges.</summary>
    public string Options { get; private init; } = "";

    /// <summary>Keys of the old image after its name and version.</summary>
    public string OldSupport { get; private init; } = "";

    /// <summary>Roles that must keep the old image until they stop at the activation height.</summary>
    public IReadOnlyList<Role> StopsAtActivation { get; private init; } = [];

    /// <summary>Whether somebody chooses where the rules change. Else the network's own results are the reference.
    /// </summary>
    public bool HasActivation { get; private init; } = true;

    private string NewSupport { get; init; } = "";

    private Func<PlannedChange, string> Condition { get; init; } = _ => "";

    /// <summary>Keys of the new image after its name and version.</summary>
    public string NewImage(PlannedChange change) => Invariant(
        $"{NewSupport}, behaviours: [ {{ name: new-rules, sensitivity: {change.ChunksAffected:0.#########}")
        + $"{DifferenceFormat.Yaml(change.Difference)}{Condition(change)} }} ]";

    private static string Boundary(PlannedChange change) => Invariant(
        $"{Freeze}, {{ {Announced}, version-boundary: {{ height: {change.Activation}, version: {change.Version} }} }}");

    private static string Invariant(FormattableString text) => FormattableString.Invariant(text);
}

/// <summary>A change of the execution rules.</summary>
/// <param name="Version">The version of the new image.</param>
/// <param name="Activation">The first height or view under the new rules.</param>
/// <param name="ChunksAffected">The share of chunks whose result changes.</param>
internal sealed record PlannedChange(string Version, long Activation, double ChunksAffected)
{
    /// <summary>When that height or view is planned: the first block timestamp under the new rules.</summary>
    public SimDuration Time { get; init; }

    /// <summary>How an affected chunk differs.</summary>
    public Difference Difference { get; init; }
}
