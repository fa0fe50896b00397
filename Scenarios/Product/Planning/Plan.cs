using System.Buffers;
using System.Collections;
using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using FlowSim.Analysis.Measures;
using FlowSim.Faults;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Planning;

/// <summary>A run that is to be made: who asks for it, and what decides it.</summary>
/// <param name="Scenario">The question; it also has the warm-up and the expectations.</param>
/// <param name="Set">The parameter set; it also has the epochs the run finishes.</param>
/// <param name="Spec">What the simulator is given.</param>
/// <param name="IsWatched">Whether oracles are to watch.</param>
public sealed record PlannedRun(Scenario Scenario, ParameterSet Set, RunSpec Spec, bool IsWatched)
{
    /// <remarks>They take longer than the plan, and who makes a part of a study needs only some.</remarks>
    private readonly Lazy<(string Asked, string Id)> names = new(() =>
    {
        string asked = RunId.Asked(Spec, Scenario.WarmupViews);
        return (asked, RunId.Recorded(asked, IsWatched));
    });

    /// <summary>The hash of what decides the run, whatever program makes it.</summary>
    public string Asked => names.Value.Asked;

    /// <summary>The run's name on record. Two planned runs may have the same: then they are one run.</summary>
    public string Id => names.Value.Id;

    /// <summary>The scenario as the run's set meets it.</summary>
    internal Scenario Met => Scenario.In(Set);

    /// <summary>When the run is over by its plan.</summary>
    internal SimTime End => PlannedLength.Of(Set, Scenario.Length).End;

    /// <summary>What reports call the run.</summary>
    public RunKey Key => new(Scenario.Name, Set.Name, Spec.Seed);

    /// <summary>What messages call the run.</summary>
    public string Name => FormattableString.Invariant($"{Scenario.Name}, set {Set.Name}, seed {Spec.Seed}");
}

/// <summary>Scenarios to runs: every set under every seed. Pure.</summary>
public static class Plan
{
    /// <summary>All runs of a file: by scenario, then set, then seed.</summary>
    /// <exception cref="ScenarioException">No run can have a metric that is asked for.</exception>
    /// <param name="file">The file.</param>
    /// <param name="isWatched">Whether oracles are to watch.</param>
    public static IReadOnlyList<PlannedRun> Of(ScenarioFile file, bool isWatched = true)
    {
        try
        {
            return RunsOf(file, isWatched);
        }
        catch (ScenarioException first)
        {
            Diagnosis.Offer(first, file.Files);
            throw;
        }
    }

    private static List<PlannedRun> RunsOf(ScenarioFile file, bool isWatched)
    {
        List<PlannedRun> runs = [];
        foreach (Scenario scenario in file.Scenarios)
        {
            Scenario? world = null;
            int first = runs.Count;
            List<ResolvedScenario> bySeed = [];
            foreach (ParameterSet set in scenario.Sets)
            {
                Scenario met = scenario.In(set);
                if (!ReferenceEquals(met, world)) bySeed = Meet(met);
                world = met;
                for (int i = 0; i < scenario.Seeds.Count; i++)
                {
                    RunSpec spec = SpecOf(met, set, scenario.Seeds[i], bySeed[i]);
                    runs.Add(new PlannedRun(scenario, set, spec, isWatched));
                }
            }

            PlanRules.Refuse<PlannedRun[]>([.. runs[first..]]);
        }

        return runs;
    }

    /// <summary>What goes wrong under each seed.</summary>
    private static List<ResolvedScenario> Meet(Scenario world)
    {
        ResolvedScenario any = ResolvedScenario.OfAnySeed(world);
        return [.. world.Seeds.Select(seed => any.IsDrawn ? ResolvedScenario.Under(world, seed) : any)];
    }

    private static RunSpec SpecOf(Scenario scenario, ParameterSet set, ulong seed, ResolvedScenario resolved) => new()
    {
        Seed = seed,
        Nodes = resolved.Nodes,
        Network = scenario.Network,
        Processing = scenario.Processing,
        Pipeline = scenario.Pipeline is { Spec: var pipeline }
            ? pipeline with { Deviations = resolved.Deviations, EmergencySealers = resolved.EmergencySealers }
            : null,
        Protocol = scenario.Protocol is { Spec: var protocol }
            ? set.Epoch.Begin(protocol) with { Governance = resolved.Governance }
            : null,
        Upgrade = resolved.Upgrade,
        Epochs = set.Timeline.Epochs,
        LeadersInTurn = Turns.Of(set.Epoch.Leaders, resolved.Nodes, seed),
        Parameters = set.Parameters,
        ImageParameters = SettingParameters.OfImages(scenario.Upgrade, set.Parameters),
        AgreedParameters = SettingParameters.OfGovernance(scenario.Protocol, set.Parameters),
        Stop = set.Timeline.Stop,
        LinkFaults = resolved.LinkFaults,
        NodeFaults = resolved.NodeFaults,
        Outages = resolved.Outages,
        Liars = resolved.Liars,
    };
}

/// <summary>Which runs of a plan are meant; null means all.</summary>
public sealed record Selection(string? Scenario, string? Set, ulong? Seed)
{
    /// <summary>Only so many seeds of each scenario, from the first on; null for all.</summary>
    public int? FirstSeeds { get; init; }

    /// <summary>Whether runs of a scenario may match.</summary>
    public bool IsOf(Scenario scenario) =>
        Scenario is null || string.Equals(Scenario, scenario.Name, StringComparison.Ordinal);

    /// <summary>The runs that match, in the order of the plan. Those in other worlds have to be named.</summary>
    /// <exception cref="ScenarioException">Nothing matches.</exception>
    public IReadOnlyList<PlannedRun> Of(IReadOnlyList<PlannedRun> runs)
    {
        IReadOnlyList<PlannedRun> left = Scenario is null
            ? [.. runs.Where(run => run.Scenario.World is null)]
            : Keep(runs, "--scenario", Scenario, run => run.Scenario.Name);
        left = Keep(left, "--set", Set, run => run.Set.Name);
        if (FirstSeeds is { } most)
            left = [.. left.Where(run => run.Scenario.Seeds.Take(most).Contains(run.Spec.Seed))];
        string? seed = Seed?.ToString(CultureInfo.InvariantCulture);
        return Keep(left, "--seed", seed, run => run.Spec.Seed.ToString(CultureInfo.InvariantCulture));
    }

    private static IReadOnlyList<PlannedRun> Keep(
        IReadOnlyList<PlannedRun> runs, string option, string? wanted, Func<PlannedRun, string> name)
    {
        if (wanted is null) return runs;
        List<PlannedRun> kept = [];
        List<string> names = [];
        foreach (PlannedRun run in runs)
        {
            string candidate = name(run);
            if (string.Equals(candidate, wanted, StringComparison.Ordinal)) kept.Add(run);
            if (!names.Contains(candidate)) names.Add(candidate);
        }

        return kept.Count > 0
            ? kept
            : throw new ScenarioException(
                $"{option} {wanted} matches no run; {Nearest.Allowed(wanted, names, "flowsim plan")}");
    }
}

/// <summary>Names of runs: SHA-256 in lower-case hexadecimal of all that decides them.</summary>
/// <remarks>
/// The file that asks for a run is no part of it, nor are the names of scenario and set. So a run is made once, whoever
/// asks for it.
/// </remarks>
public static class RunId
{
    /// <summary>What is asked of any program: the same in every version that knows the same specification.</summary>
    /// <param name="spec">What the simulator is given.</param>
    /// <param name="warmupViews">First views that the measurement leaves out.</param>
    public static string Asked(RunSpec spec, ulong warmupViews) => Hash(new Question(spec, warmupViews));

    /// <summary>The name of its record by this program.</summary>
    /// <param name="asked">What is asked.</param>
    /// <param name="isWatched">Whether oracles watch: a watched run must not take an unwatched one for its own.</param>
    public static string Recorded(string asked, bool isWatched) => Hash(new Deciding(Build.Hash, asked, isWatched));

    private static string Hash(object of) => Convert.ToHexStringLower(SHA256.HashData(CanonicalForm.Json(of)));

    private sealed record Question(RunSpec Spec, ulong WarmupViews);

    /// <summary>Equal values give equal records.</summary>
    private sealed record Deciding(string Build, string Asked, bool IsWatched);
}

/// <summary>An object as text: equal texts are equal objects.</summary>
/// <remarks>
/// The text has every value that the object stores, found by reflection, so that nobody can forget one here.
/// Each object stands under the name of its type, its values in the ordinal order of their names.
/// </remarks>
public static class CanonicalForm
{
    private static readonly ConcurrentDictionary<Type, Stored[]> StoredBy = new();

    /// <summary>UTF-8 JSON without white space.</summary>
    public static byte[] Json(object value)
    {
        ArrayBufferWriter<byte> buffer = new();
        using (Utf8JsonWriter json = new(buffer)) Write(json, value);
        return buffer.WrittenSpan.ToArray();
    }

    private static void Write(Utf8JsonWriter json, object? value)
    {
        switch (value)
        {
            case null:
                json.WriteNullValue();
                break;
            case long number:
                json.WriteNumberValue(number);
                break;
            case IConvertible scalar:
                json.WriteStringValue(scalar.ToString(CultureInfo.InvariantCulture));
                break;
            case Quantiles quantiles:
                json.WriteStringValue(HashOf(quantiles));
                break;
            case NodeSet nodes:
                json.WriteStringValue(string.Join(' ', nodes.Members.ToArray()));
                break;
            case IList list:
                json.WriteStartArray();
                foreach (object? item in list) Write(json, item);
                json.WriteEndArray();
                break;
            default:
                WriteObject(json, value);
                break;
        }
    }

    private static void WriteObject(Utf8JsonWriter json, object value)
    {
        Type type = value.GetType();
        json.WriteStartObject();
        json.WriteString("type", type.Name);
        foreach (Stored stored in StoredBy.GetOrAdd(type, StoredIn))
        {
            json.WritePropertyName(stored.Name);
            Write(json, stored.Field.GetValue(value));
        }

        json.WriteEndObject();
    }

    /// <summary>What objects of a type store, in their base types too.</summary>
    /// <exception cref="NotSupportedException">The type is not FlowSim's own: nobody knows which of its fields matter.
    /// </exception>
    [UnconditionalSuppressMessage("Trimming", "IL2070", Justification = "fields.xml keeps them, and no others pass")]
    private static Stored[] StoredIn(Type type)
    {
        Assembly simulator = typeof(RunSpec).Assembly;
        // Who adds a strategy in a program of their own compiles that one.
        bool isAdded = type.BaseType?.Assembly == simulator && type.Assembly != typeof(RunId).Assembly;
        if (type.Assembly != simulator && type.DeclaringType != typeof(RunId) && !isAdded)
            throw new NotSupportedException($"what decides a run cannot store a {type}");
        List<Stored> stored = [];
        for (Type? level = type; level is not null; level = level.BaseType)
        {
            foreach (FieldInfo field in level.GetFields(BindingFlags.Instance | BindingFlags.DeclaredOnly
                | BindingFlags.Public | BindingFlags.NonPublic))
                stored.Add(new Stored(NameOf(field), field));
        }

        stored.Sort((a, b) => string.CompareOrdinal(a.Name, b.Name));
        return [.. stored];
    }

    /// <summary>The name that the source gives: a property's field is called &lt;Name&gt;k__BackingField.</summary>
    private static string NameOf(FieldInfo field) =>
        field.Name[0] == '<' ? field.Name[1..field.Name.IndexOf('>', StringComparison.Ordinal)] : field.Name;

    /// <summary>A distribution's table, which is what decides a draw, as a hash.</summary>
    private static string HashOf(Quantiles quantiles)
    {
        using IncrementalHash hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(MemoryMarshal.AsBytes(quantiles.Body));
        hash.AppendData(MemoryMarshal.AsBytes(quantiles.Tail));
        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }

    /// <summary>A value that an object stores, and its name.</summary>
    private readonly record struct Stored(string Name, FieldInfo Field);
}
