using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Briefing;

/// <summary>What a brief is to be about.</summary>
/// <param name="Inventory">The nodes, and what they are to run.</param>
/// <param name="Playbook">How the network changes.</param>
/// <param name="Window">How long operators have for the nodes that they change themselves.</param>
/// <param name="At">When it is to be, UTC; null if nobody says.</param>
/// <param name="Epoch">The epoch in which it is; null if nobody says.</param>
/// <param name="Profile">The world that the nodes stand in.</param>
/// <param name="Seeds">How often the planned upgrade is simulated.</param>
public sealed partial record BriefOrder(
    Inventory Inventory, Playbook Playbook, SimDuration Window, DateTime? At, EpochAhead? Epoch, string Profile,
    int Seeds)
{
    /// <summary>What of the world's network is the user's own, as keys of <c>network</c>; null for nothing.</summary>
    internal YamlMapping? OwnNetwork { get; init; }

    /// <summary>The height on the real chain; null if it is not known yet.</summary>
    public long? Height { get; init; }

    /// <summary>Where it is announced; null if nobody says.</summary>
    public string? Announced { get; init; }

    /// <summary>Whom operators call; null if nobody says.</summary>
    public string? Contact { get; init; }

    /// <summary>The share of chunks whose result the release changes, in millionths.</summary>
    internal long ChunksAffected { get; init; } = (long)Math.Round(ByHeight.Sensitivity * StudyFormat.Everything);

    /// <summary>The same as a fraction.</summary>
    internal double ChunkShare => ChunksAffected / (double)StudyFormat.Everything;

    /// <summary>The comparison of procedures for an HCU; null before it is made, and under other strategies.</summary>
    internal ProcedureComparison? Comparison { get; init; }

    /// <summary>Whether that comparison is under way, so that the page must not name a timing yet.</summary>
    internal bool IsTimingOpen { get; init; }

    /// <summary>When verification nodes restart in an HCU.</summary>
    internal VerifierTiming Timing { get => field ?? Comparison?.Best ?? VerifierTiming.Spread(Window); init; }

    /// <summary>Which node starts which version, and when.</summary>
    internal FleetSchedule Plan => Playbook.PlanFor(this);

    /// <summary>The same, with the playbook that applies to the nodes' current versions.</summary>
    /// <exception cref="ScenarioException">The strategy cannot reach the target, or has nothing to do.</exception>
    public BriefOrder Checked()
    {
        BriefOrder order = this with { Playbook = Playbook.For(Inventory) };
        return order.Plan.Steps.Count > 0 || Playbook.HasDeadline ? order : throw new ScenarioException(
            $"{Inventory.File}: all nodes run {Inventory.To} already; name another version with --to");
    }

    /// <summary>The same in the user's own network.</summary>
    /// <param name="rtt">The file of round-trip times, from the results folder; null for the profile's.</param>
    /// <param name="placement">The share of nodes in each region, in millionths; null for the profile's.</param>
    public BriefOrder InNetwork(string? rtt, IEnumerable<(string Region, long Share)>? placement) => this with
    {
        OwnNetwork = (rtt, placement) is (null, null) ? null : Yaml.Mapping(
            ("rtt", rtt is null ? null : Yaml.Quoted(rtt)), ("placement", placement is null ? null : Yaml.Mapping() with
            {
                Entries = [.. placement.Select(place => new YamlEntry(Yaml.Quoted(place.Region),
                    Yaml.Word(FormattableString.Invariant($"{place.Share / 1e6m}"))))],
            })),
    };

    /// <summary>The same for a release that changes some share of chunks.</summary>
    /// <param name="option">The option that gives the share, for messages.</param>
    /// <param name="share">The share as in a study: <c>1%</c> or <c>0.01</c>.</param>
    /// <exception cref="ScenarioException">It is no share.</exception>
    public BriefOrder Affecting(string option, string share)
    {
        try
        {
            return this with { ChunksAffected = StudyFormat.Share.Parse(share) };
        }
        catch (FormatException wrong)
        {
            throw new ScenarioException($"{option}: {wrong.Message}");
        }
    }

    /// <summary>How often it is simulated with something otherwise.</summary>
    public int FewerSeeds => (Seeds + 1) / 2;

    /// <summary>The epochs of its world.</summary>
    public EpochLengths Lengths => EpochLengths.Of(World)!;

    /// <summary>Into how many clusters collection nodes are drawn. Few make one: smaller ones stop whenever a node
    /// restarts.</summary>
    public int Clusters => Inventory.Of(Role.Collection).Count() < 12 ? 1
        : PipelineFormat.Section.Read(Pipeline).Spec.Clusters.Count;

    /// <summary>The profile's transactions per second, as it writes them.</summary>
    internal string TransactionRate => ((YamlScalar)((YamlMapping)Pipeline.Find("workload")!).Find("rate")!).Text;

    private YamlMapping Pipeline => (YamlMapping)World.World.Find(WorldFormat.Pipeline.Key)!;

    private Profile World => Format.Profile.Read(InputFile.BuiltIn("Profiles", $"{Profile}.yaml"));

    /// <summary>Where a simulation of some length begins in the real epoch, as keys of <c>state</c>; null if nothing of
    /// the epoch falls into it, or if it would begin while keys are made.</summary>
    internal YamlMapping? FirstState(SimDuration length) => At is { } at && Epoch is { } epoch && HasUsualKeys
        ? epoch.FirstState(at.AddSeconds(-Playbook.MomentIn(this).TotalSeconds), length, Lengths)
        : null;

    /// <summary>Whether keys are made for as long as in the simulated world. Others are not simulated.</summary>
    public bool HasUsualKeys => Epoch is not { IsFallback: false } epoch || Math.Abs(
        (epoch.KeysUntil - epoch.KeysFrom).TotalSeconds / Lengths.SecondsOf(Lengths.KeyViews) - 1) < 0.05;

    /// <summary>The same as it is simulated. In a window of days the same happens more slowly.</summary>
    public BriefOrder Rehearsed => IsShort ? this : this with { Window = SimDuration.FromSeconds(1800) };

    /// <summary>Whether all of it is simulated.</summary>
    public bool IsShort => Window <= SimDuration.FromSeconds(4 * 3600);

    /// <summary>How operators read its times.</summary>
    public Clock Clock => new(Playbook.Moment, At);
}

/// <summary>Times as operators read them: by the clock if the day is known, and else from a moment on.</summary>
/// <param name="Moment">The moment that times count from, as in <c>the height</c>.</param>
/// <param name="At">When it is expected, UTC; null if nobody says.</param>
public sealed record Clock(string Moment, DateTime? At)
{
    /// <summary>Reads <c>2027-01-13 14:00</c>.</summary>
    /// <exception cref="ScenarioException">It is none.</exception>
    public static DateTime? Read(string option, string? text) => text is null ? null
        : DateTime.TryParseExact(
            text, "yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture, DateTimeStyles.None, out DateTime at)
            ? at
            : throw new ScenarioException(
                $"{option}: '{text}' is not a UTC date and time such as \"2027-01-13 14:00\"");

    /// <summary>For instance <c>at 14:00</c>, or <c>5 min after the height</c>.</summary>
    public string Text(SimDuration after) =>
        At is null && after != SimDuration.Zero ? Since(after, Moment) : $"at {Since(after, Moment)}";

    /// <summary>For instance <c>13:45</c>, or <c>15 min before the height</c>.</summary>
    public string Time(SimDuration after) => Since(after, Moment);

    /// <summary>For instance <c>from 13:55 to 14:05</c>, or <c>from the height to 5 min after it</c>.</summary>
    public string Text(SimDuration from, SimDuration until) => $"from {Since(from, Moment)} to {Since(until, "it")}";

    private string Since(SimDuration after, string moment) => At is { } at
        ? at + TimeSpan.FromSeconds(after.TotalSeconds) is var time && time.Date == at.Date
            ? time.ToString("HH:mm", CultureInfo.InvariantCulture)
            : time.ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture)
        : after == SimDuration.Zero ? moment
        : after < SimDuration.Zero ? $"{Words.Time(SimDuration.Zero - after)} before {moment}"
        : $"{Words.Time(after)} after {moment}";
}
