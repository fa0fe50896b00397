using FlowSim.Network;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The options from which <c>flowsim brief</c> plans an upgrade. They come first,
/// then what follows from them (the schedule and versions), the methods that set options, and the values of the network
/// profile.</summary>
/// <param name="Inventory">The nodes and their target version.</param>
/// <param name="Strategy">The upgrade strategy.</param>
/// <param name="Window">The time that operators have to restart their nodes.</param>
/// <param name="Profile">The name of the network profile.</param>
/// <param name="Seeds">The number of seeds for the planned upgrade.</param>
internal sealed record RunbookRequest(
    Inventory Inventory, StrategyRunbook Strategy, SimDuration Window, string Profile, int Seeds)
{
    /// <summary>What the user says of the real upgrade.</summary>
    public Occasion Occasion { get => field ?? new(ProfileLengths); init; }

    /// <summary>The user's overrides for the profile's <c>network</c> section; null if there are none.</summary>
    internal YamlMapping? OwnNetwork { get; init; }

    /// <summary>The share of chunks whose result the release changes, in millionths.</summary>
    internal long ChunksAffected { get; init; } =
        (long)Math.Round(ByHeight.DefaultChangedShare * StudyFormat.OneInMillionths);

    /// <summary><see cref="ChunksAffected"/> as a fraction.</summary>
    internal double ChunkShare => ChunksAffected / (double)StudyFormat.OneInMillionths;

    /// <summary>Whether every system chunk changes; <see cref="ChunksAffected"/> is then of the others.</summary>
    internal bool ChangesSystemChunk { get; init; }

    /// <summary>Whether the user gave or measured the share.</summary>
    internal bool IsShareKnown { get => field || ReplaySummary is not null; private init; }

    /// <summary>The upper confidence limit of a measured share, in millionths; 0 without a log.</summary>
    internal long MaxChunksAffected { get; private init; }

    /// <summary>What the replay log showed, as a sentence; null without a log.</summary>
    internal string? ReplaySummary { get; init; }

    /// <summary>Whether a consensus node has emergency sealing; null if unknown.</summary>
    internal bool? EmergencySealing { get; init; }

    /// <summary>How long an execution node loads its state at each start; null if a ledger service keeps it.</summary>
    internal SimDuration? StateLoadTime { get; init; }

    /// <summary>The <c>switches</c> of the scenarios. One node with emergency sealing is enough, as the others accept
    /// its seals.</summary>
    internal YamlMapping Switches => Yaml.Mapping(("ledger", StateLoadTime is null ? "service" : "in-process"),
        ("emergency-sealing", EmergencySealing is true ? Yaml.Mapping(("role", "consensus"), ("count", 1)) : null));

    /// <summary>Their <c>processing</c> section; null for the profile's.</summary>
    internal YamlMapping? LoadingKeys => StateLoadTime is { } time ? Yaml.Mapping(("load-state", time)) : null;

    /// <summary>The share of chunks in which a rolling upgrade should find a bug, in millionths; null for the smallest
    /// that the window allows.</summary>
    internal long? BugShare { get; init; }

    /// <summary>The runs of the HCU procedures, or of the chosen one; null until then, and under other strategies.
    /// </summary>
    internal ProcedureComparison? Comparison { get; init; }

    /// <summary>The HCU procedure that the user chose, so that none are compared; otherwise null.</summary>
    internal VerifierTiming? ChosenTiming { get; init; }

    /// <summary>The HCU procedure if none are compared; otherwise null. Where seals do not wait for verifiers, their
    /// timing changes nothing, so the plan has the one that needs no script.</summary>
    internal VerifierTiming? FixedTiming => ChosenTiming ?? (RequiresApprovals ? null : VerifierTiming.SpreadFor(this));

    /// <summary>When verification nodes restart in an HCU.</summary>
    internal VerifierTiming Timing
    {
        get => field ?? FixedTiming ?? Comparison?.Best ?? VerifierTiming.Spread(ByHeight.UsedWindow(this));
        init;
    }

    /// <summary>Whether nodes leave a version one by one, which is then taken to be faulty.</summary>
    internal bool IsRollingDowngrade => Strategy is NodeByNode and not ByProtocolVersion && Inventory.IsDowngrade;

    internal RestartRule RestartRule => new(Inventory, Clusters);

    /// <summary>Which node starts which version, and when.</summary>
    internal FleetSchedule Plan => Strategy.PlanFor(this);

    /// <summary>A copy with the upgrade strategy that applies to the nodes' current versions.</summary>
    /// <exception cref="ScenarioException">The strategy cannot reach the target, or has nothing to do.</exception>
    public RunbookRequest Validated()
    {
        RunbookRequest request = this with { Strategy = Strategy.For(Inventory) };
        return request.Plan.Steps.Count > 0 || Strategy.HasDeadline ? request : throw new ScenarioException(
            $"{Inventory.File}: all nodes run {Inventory.Target} already; name another version with --to");
    }

    /// <summary>A copy with the user's round-trip times and node placement.</summary>
    /// <param name="rtt">The file of round-trip times, relative to the results folder; null for the profile's.</param>
    /// <param name="placement">The share of nodes in each region, in millionths; null for the profile's.</param>
    public RunbookRequest WithNetwork(string? rtt, IEnumerable<(string Region, long Share)>? placement)
    {
        if (rtt is null && placement is null) return this with { OwnNetwork = null };
        YamlMapping? shares = placement is null ? null : Yaml.Mapping() with { Entries = [.. placement.Select(Entry)] };
        YamlScalar? rttFile = rtt is null ? null : Yaml.Quoted(rtt);
        return this with { OwnNetwork = Yaml.Mapping(("rtt", rttFile), ("placement", shares)) };

        static YamlEntry Entry((string Region, long Share) place) =>
            new(Yaml.Quoted(place.Region), Yaml.Word(FormattableString.Invariant($"{place.Share / 1e6m}")));
    }

    /// <summary>A copy for a release that changes the given share of chunks.</summary>
    /// <param name="option">The option that gives the share, for messages.</param>
    /// <param name="share">The share as in a study: <c>1%</c> or <c>0.01</c>.</param>
    /// <exception cref="ScenarioException">The text is not a valid share.</exception>
    public RunbookRequest WithChangedShare(string option, string share)
    {
        try
        {
            return this with { ChunksAffected = ShareFormat.Share.Parse(share), IsShareKnown = true };
        }
        catch (FormatException invalid)
        {
            throw new ScenarioException($"{option}: {invalid.Message}");
        }
    }

    /// <summary>A copy for the release that a replay log measured.</summary>
    internal RunbookRequest WithReplayLog(ReplayLog log, string name) => this with
    {
        ChunksAffected = log.Share,
        MaxChunksAffected = Math.Max(log.User.High, log.System.High),
        ChangesSystemChunk = log.ChangesSystemChunk,
        ReplaySummary = log.Describe(name),
    };

    /// <summary>The profile's epoch lengths.</summary>
    public EpochLengths ProfileLengths => EpochLengths.Of(NamedProfile)!;

    /// <summary>
    /// The number of collection clusters. Fewer than 12 collection nodes form a single cluster, since smaller clusters
    /// would stall on every restart.
    /// </summary>
    public int Clusters => Inventory.NodesOf(Role.Collection).Count() < 12 ? 1
        : PipelineFormat.Section.Read(Pipeline).Spec.Clusters.Count;

    /// <summary>The profile's transactions per second, verbatim.</summary>
    internal string TransactionRate => ((YamlScalar)((YamlMapping)Pipeline.Find("workload")!).Find("rate")!).Text;

    /// <summary>The profile's pipeline, with this network's clusters.</summary>
    internal PipelineSpec PipelineSpec => PipelineFormat.Section.Read(Pipeline.With("clusters", Clusters)).Spec;

    /// <summary>The profile's share of consensus nodes that require no approvals, in millionths.</summary>
    internal long ShareWithoutApprovals => PipelineFormat.Section.Read(Pipeline).ShareWithoutApprovals;

    /// <summary>Whether all consensus nodes require approvals. Only then can verifiers stop a seal.</summary>
    internal bool RequiresApprovals => ShareWithoutApprovals == 0;

    /// <summary>The profile's processing times.</summary>
    internal ProcessingSpec Processing => Layers.Read(ProcessingFormat.Section, Pipeline.At,
        [NamedProfile.Model.Find(ModelFormat.Processing.Key),
            .. NamedProfile.Calibrations.Select(calibration => calibration.Layer)]);

    private YamlMapping Pipeline => (YamlMapping)NamedProfile.Model.Find(ModelFormat.Pipeline.Key)!;

    private Profile NamedProfile => Format.Profile.Named(Profile);

    /// <summary>
    /// The scenario's <c>state</c> section, which places a run in the real epoch. Null if the DKG is not simulated, or
    /// where <c>EpochAhead.FirstState</c> gives null.
    /// </summary>
    internal YamlMapping? FirstState(SimDuration length) =>
        Occasion is { At: { } at, Epoch: { } epoch } && HasProfileDkgLength
        ? epoch.FirstState(at.AddSeconds(-Strategy.MomentIn(this).TotalSeconds), length, ProfileLengths)
        : null;

    /// <summary>
    /// Whether the real DKG lasts as long as the profile's, within 5%. If not, the DKG is not simulated.
    /// </summary>
    private bool HasProfileDkgLength => Occasion.Epoch is not { IsFallback: false } epoch || Math.Abs(
        (epoch.DkgEnd - epoch.DkgStart).TotalSeconds / ProfileLengths.SecondsOf(ProfileLengths.DkgViews) - 1) < 0.05;

    /// <summary>Whether the restart window is at most 4 h, and so is never compressed.</summary>
    public bool HasShortWindow => Window <= BriefClock.LongestUncompressed;
}
