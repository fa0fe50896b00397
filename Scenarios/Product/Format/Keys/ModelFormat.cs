using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The sections of the network model. A profile defines them, and a scenario overrides some. So they are kept
/// as YAML (<see cref="UnreadShape"/>), and parsed only once the layers are merged.</summary>
internal static class ModelFormat
{
    public static readonly Field<YamlNode> Nodes = new("nodes", Applies.Always, new UnreadShape(NodesFormat.Shape),
        "Number of nodes per role, or the path of your own list (id, role, weight, region, operator).");

    public static readonly Field<YamlNode> Network = new("network", Applies.Always,
        new UnreadShape(NetworkFormat.Section), "Latency, bandwidth and message sizes.");

    public static readonly Field<YamlNode> Processing = new("processing", Applies.Always,
        new UnreadShape(ProcessingFormat.Section), "Processing time of each step on a node.");

    public static readonly Field<YamlNode> Pipeline = new("pipeline", Applies.Always,
        new UnreadShape(PipelineFormat.Section),
        "The transaction pipeline, from clients to seals. Without it, blocks are empty and only consensus is "
        + "simulated. A scenario that has only consensus nodes does not take the profile's pipeline.");

    public static readonly Field<YamlNode> Protocol = new("protocol", Applies.Always,
        new UnreadShape(ProtocolFormat.Section),
        "Simulates the protocol state and epoch transitions on the chain; needs a pipeline. Without this key, epochs "
        + "and their participants are fixed, even if the profile has a protocol section.");

    public static readonly Field<YamlNode> Epoch = new("epoch", Applies.Always,
        new UnreadShape(EpochFormat.Section), "Epoch length and target timing.");

    public static readonly Field<YamlNode> Parameters = new("parameters", Applies.Always,
        ParameterFormat.UnsplitSection,
        "Base parameters of every set; unset ones have flow-go's defaults.");

    public static readonly IReadOnlyList<Field<YamlNode>> Fields =
        [Nodes, Network, Processing, Pipeline, Protocol, Epoch, Parameters];

    /// <summary>The sections that describe the network: all but <c>parameters</c>, which the user chooses.</summary>
    public static readonly IReadOnlyList<Field<YamlNode>> Assumable = [.. Fields.Where(field => field != Parameters)];
}

/// <summary>A named network model, kept as YAML so that scenarios can override its keys.</summary>
/// <param name="Model">The model's sections.</param>
/// <param name="Calibrations">The processing costs that were fitted.</param>
/// <param name="Assumed">The uncertain assumptions.</param>
internal sealed record Profile(string Name, YamlMapping Model, IReadOnlyList<ProfileCalibration> Calibrations,
    IReadOnlyList<Assumption> Assumed)
{
    /// <summary>The outages of a typical week; null if unknown.</summary>
    public WrittenOutage? Outages { get; init; }

    /// <summary>Those outages as written, for layers that override some of their keys.</summary>
    internal YamlNode? OutageKeys { get; init; }

    /// <summary>The roles whose node count is assumed rather than sourced.</summary>
    internal IReadOnlyList<Role> AssumedCounts { get; init; } = [];

    /// <summary>False if the profile's network has no cruise control, and so no epoch schedule.</summary>
    internal bool HasSchedule { get; init; } = true;

    /// <summary>Names of the built-in profiles, from the Profiles folder.</summary>
    public static readonly IReadOnlyList<string> BuiltIn = InputFile.BuiltInNames("Profiles", ".yaml");

    private static readonly ConcurrentDictionary<string, Profile> Parsed = new();

    public static Profile Read(InputFile file) => ProfileFormat.Section.Read(YamlText.Parse(file));

    /// <summary>A built-in profile, parsed once per process.</summary>
    internal static Profile Named(string name) =>
        Parsed.GetOrAdd(name, static name => Read(InputFile.BuiltIn("Profiles", $"{name}.yaml")));
}

/// <summary>A profile file.</summary>
internal static class ProfileFormat
{
    private static readonly Field<long> Version = new("format", Applies.Always, Scalars.WholeNumberIn(2, 2),
        "Version of the format.", isRequired: true);

    private static readonly Field<string> Name = new("profile", Applies.Always, Scalars.Name, "The profile's name.",
        isRequired: true);

    private static readonly Field<string> Description = new("description", Applies.Always, Scalars.Text,
        "The network that the profile models.", isRequired: true);

    private static readonly Field<IReadOnlyList<ProfileCalibration>> CalibrationField = new("calibration",
        Applies.Always,
        CalibrationFormat.Shape, "A fitted processing time and the data it was fitted to, or a list of them.");

    private static readonly Field<WrittenOutage> Outages = new("outages", Applies.Always, OutageFormat.Section,
        "The outages of a typical week, used by scenarios with 'outages: ordinary'.");

    private static readonly Field<IReadOnlyList<Role>> AssumedCounts = new("assumed-counts", Applies.Always,
        new ListShape<Role>("a list of roles", Choices.Define("a role", NodesFormat.Roles),
            minItems: 0, maxItems: NodesFormat.Roles.Count),
        "The roles whose number of nodes is an assumption. Upgrade studies say so.");

    public static readonly Section<Profile> Section = new("a profile",
        [
            Version, Name, Description, .. ModelFormat.Fields, CalibrationField, AssumptionFormat.Assumed, Outages,
            AssumedCounts,
        ],
        Build);

    private static Profile Build(SectionReader reader)
    {
        // Layer validates a section, although it is parsed only later.
        foreach (Field<YamlNode> field in ModelFormat.Fields) reader.Layer(field);
        YamlMapping sections = reader.Only(ModelFormat.Fields);
        IReadOnlyList<ProfileCalibration> calibrations = reader.GetOrDefault(CalibrationField, []);
        foreach (ProfileCalibration calibration in calibrations)
        {
            if (sections.Find(ModelFormat.Processing.Key) is YamlMapping processing
                && processing.Find(calibration.Constant.Text) is { } duplicate)
                throw duplicate.At.Error(
                    $"'{calibration.Constant.Text}' is already set under 'calibration'; remove it here");
        }

        if (reader.GetOrDefault(AssumptionFormat.Assumed, []).SelectMany(assumption => assumption.Instead)
            .FirstOrDefault(variant => variant.Study is not null) is { Study.At: var study })
            throw study.Error("a profile has no 'upgrade-study'; move this assumption to the scenario");
        return new Profile(reader.Get(Name), sections, calibrations, reader.GetOrDefault(AssumptionFormat.Assumed, []))
        {
            Outages = reader.GetOrDefault(Outages, null!),
            OutageKeys = reader.Node(Outages),
            AssumedCounts = reader.GetOrDefault(AssumedCounts, []),
            HasSchedule = HasCruiseControl(sections),
        };
    }

    private static bool HasCruiseControl(YamlMapping sections)
    {
        YamlMapping? parameters = sections.Find(ModelFormat.Parameters.Key) as YamlMapping;
        return parameters?.Find(ParameterFormat.Enabled.Key) is not { } enabled || Scalars.Truth.Read(enabled);
    }
}

/// <summary>The name of a built-in profile, or the path of a profile file.</summary>
internal static class ProfileName
{
    private static readonly ScalarShape<string> BuiltIn = Scalars.OneOf("a profile", Profile.BuiltIn);

    public static readonly ScalarShape<string> Shape = new("a profile", text => IsPath(text) ? text : BuiltInOf(text),
        () => new JsonObject
        {
            ["anyOf"] = new JsonArray(BuiltIn.Schema(isPartial: false),
                new JsonObject { ["type"] = "string", ["pattern"] = @"\.yaml$" }),
        },
        $"{BuiltIn.Allowed}, or the path of a file ending in .yaml");

    public static bool IsPath(string text) => text.EndsWith(".yaml", StringComparison.Ordinal);

    /// <summary>Looks up a built-in profile name, ignoring case.</summary>
    /// <exception cref="FormatException">There is no such profile.</exception>
    private static string BuiltInOf(string text) => Suggestions.FindSame(text, Profile.BuiltIn)
        ?? throw new FormatException($"'{text}' is not a profile; "
            + Suggestions.ListAllowed(text, Profile.BuiltIn, "flowsim schema"));
}

/// <summary>A processing cost of a profile that was fitted to a measurement.</summary>
/// <param name="Constant">The fitted key of <c>processing</c>.</param>
/// <param name="Cost">The fitted cost, unparsed.</param>
/// <param name="FittedOn">The published measurement, and the model's value for it.</param>
/// <param name="Predicts">Measurements held out from the fit.</param>
internal sealed record ProfileCalibration(YamlScalar Constant, YamlNode Cost, string FittedOn, string Predicts)
{
    /// <summary>
    /// The fitted processing time as a YAML entry of <c>processing</c>. The profile's own <c>processing</c> section
    /// does not repeat it.
    /// </summary>
    public YamlMapping Layer => new(Constant.At, [new YamlEntry(Constant, Cost)]);

    public string Written => FlowText.Format(Cost);
}

/// <summary>The <c>calibration</c> section of a profile.</summary>
internal static class CalibrationFormat
{
    private static readonly Field<YamlScalar> Constant = new("constant", Applies.Always, Scalars.WithPosition(
        Scalars.OneOf("a processing step", ProcessingFormat.CostKeys)),
        "The key of 'processing' that was fitted. Do not also set it there.", isRequired: true);

    private static readonly Field<YamlNode> Cost = new("cost", Applies.Always,
        new UnreadShape(Distributions.OfDurations), "The fitted processing time.", isRequired: true);

    private static readonly Field<string> FittedOn = new("fitted-on", Applies.Always, Scalars.Text,
        "The published measurement, and the model's value for it.", isRequired: true);

    private static readonly Field<string> Predicts = new("predicts", Applies.Always, Scalars.Text,
        "Measurements that were not used in the fit, including those that the model misses.", isRequired: true);

    public static readonly Section<ProfileCalibration> Section = new("calibration",
        [Constant, Cost, FittedOn, Predicts],
        reader =>
            new ProfileCalibration(reader.Get(Constant), reader.Get(Cost), reader.Get(FittedOn), reader.Get(Predicts)));

    /// <summary>One calibration, or a list of them.</summary>
    public static readonly YamlShape<IReadOnlyList<ProfileCalibration>> Shape =
        new EitherShape<IReadOnlyList<ProfileCalibration>>(
            "a calibration, or a list of calibrations",
            scalar: null,
            list: new ListShape<ProfileCalibration>("a list of calibrations", Section, minItems: 1, maxItems: 10),
            mapping: new MappedShape<ProfileCalibration, IReadOnlyList<ProfileCalibration>>(Section,
                (calibration, _) => [calibration]));
}

/// <summary>An assumed or fitted model input, with its alternatives.</summary>
/// <param name="Name">What is assumed.</param>
/// <param name="Because">Why it is uncertain, and why the alternatives suffice.</param>
/// <param name="Instead">The alternative model variants.</param>
internal sealed record Assumption(YamlScalar Name, string Because, IReadOnlyList<ModelVariant> Instead)
{
    /// <summary>The assumption's name in sentences.</summary>
    internal string Label { get; init; } = Name.Text;

    /// <summary>Variants that are not tested, but can be selected by name.</summary>
    internal IReadOnlyList<ModelVariant> Unlisted { get; init; } = [];

    /// <summary>Whether the highest alternative value was lowered to fit the study's observation window.</summary>
    internal bool IsCapped { get; init; }
}

/// <summary>The <c>assumed</c> section of a profile or a scenario.</summary>
internal static class AssumptionFormat
{
    private static readonly Field<YamlScalar> Name = new("name", Applies.Always,
        Scalars.WithPosition(Scalars.Name),
        "The name of the assumption. A scenario's entry replaces the profile's entry with the same name.",
        isRequired: true);

    private static readonly Field<string> Because = new("because", Applies.Always, Scalars.Text,
        "Why the assumption is uncertain, and why the alternatives cover the plausible range.", isRequired: true);

    private static readonly Field<IReadOnlyList<ModelVariant>> Instead = new("instead", Applies.Always,
        new ListShape<ModelVariant>("a list of at least one model variant", VariantFormat.Section, minItems: 1,
            maxItems: 20),
        "Alternatives to the assumption: both ends of a range, or any other model variants.", isRequired: true);

    private static readonly Section<Assumption> Section = new("an assumption",
        [Name, Because, Instead, VariantFormat.OverridesSets], reader =>
    {
        Assumption assumption = new(reader.Get(Name), reader.Get(Because), [.. reader.Get(Instead).Select(variant =>
            reader.GetOrDefault(VariantFormat.OverridesSets, false) ? variant with { OverridesSets = true }
                : variant)]);
        ScenarioFormat.RejectSameNames("variant", assumption.Instead, variant => variant.Name);
        if (assumption.Instead.FirstOrDefault(variant => variant.Chance is not null) is { Chance.At: var chance })
            throw chance.Error("only a condition has a 'chance'; remove it, or move this entry under 'conditions'");
        return assumption;
    });

    public static readonly Field<IReadOnlyList<Assumption>> Assumed = new("assumed", Applies.Always,
        new MappedShape<IReadOnlyList<Assumption>, IReadOnlyList<Assumption>>(
            new ListShape<Assumption>("a list of assumptions", Section, minItems: 0, maxItems: 100), (assumptions, _) =>
            {
                ScenarioFormat.RejectSameNames("assumption", assumptions, assumption => assumption.Name);
                return assumptions;
            }),
        "Assumed or fitted model inputs and their alternatives; 'flowsim sensitivity' varies them.");
}

/// <summary>A model variant: a varied assumption, or an entry of <c>conditions</c>.</summary>
/// <param name="Name">Unique within its list.</param>
/// <param name="Model">Overrides of the model's sections.</param>
/// <param name="Faults">Faults in addition to the scenario's.</param>
/// <param name="Liars">Byzantine nodes in addition to the scenario's.</param>
internal sealed record ModelVariant(
    YamlScalar Name, YamlMapping Model, IReadOnlyList<WrittenFault> Faults, IReadOnlyList<WrittenByzantine> Liars)
{
    /// <summary>Overrides of the scenario's <c>upgrade-study</c>, or null.</summary>
    internal YamlNode? Study { get; init; }

    /// <summary>All overrides, as keys of a scenario.</summary>
    internal YamlMapping Keys => Model.With(StudyFormat.Key.Key, Study);

    /// <summary>Whether the variant's values take precedence over those of the sets.</summary>
    internal bool OverridesSets { get; init; }

    /// <summary>The live changes that the variant adds to the scenario's or set's live changes.</summary>
    internal IReadOnlyList<WrittenLiveChange> LiveChanges { get; init; } = [];

    /// <summary>The keys <c>faults</c>, <c>liars</c> and <c>set-config</c> as written.</summary>
    internal IReadOnlyList<YamlEntry> Additions { get; init; } = [];

    /// <summary>The <see cref="Additions"/> that are <c>[]</c>, and so remove the entries of the lower
    /// layers.</summary>
    internal IEnumerable<string> ClearedKeys =>
        Additions.Where(entry => entry.Value.IsEmpty).Select(entry => entry.Key.Text);

    /// <summary>The lower layers' <c>faults</c> or <c>liars</c> plus this variant's; empty if the variant writes
    /// <c>[]</c>.</summary>
    internal IEnumerable<YamlMapping> ApplyTo(string key, IEnumerable<YamlMapping> lowerLayers)
    {
        if (ClearedKeys.Contains(key)) return [];
        YamlNode? added = (Model with { Entries = Additions }).Find(key);
        return lowerLayers.Concat(added?.ItemsOrSelf.OfType<YamlMapping>() ?? []);
    }

    /// <summary>The lower layers' live changes plus this variant's; empty if the variant writes <c>[]</c>.</summary>
    internal IReadOnlyList<WrittenLiveChange> ApplyTo(IReadOnlyList<WrittenLiveChange> lowerLayers) =>
        ClearedKeys.Contains(SetConfigFormat.Name) ? [] : [.. lowerLayers, .. LiveChanges];

    /// <summary>Whether the variant was generated by varying a study input, rather than written in a file.</summary>
    internal bool IsInput { get; init; }

    /// <summary>Applies a varied input that has a value for each set; otherwise null.</summary>
    internal Func<WrittenScenario, WrittenScenario>? Rewrite { get; init; }

    /// <summary>The phrase that identifies this variant in a sentence about results, such as <c>at 10 d</c>.</summary>
    internal string Phrase { get; init; } = $"with {Name.Text}";

    /// <summary>
    /// The probability that this condition occurs in an upgrade, in millionths, and where it is written; null for none.
    /// </summary>
    internal (long Share, SourcePosition At)? Chance { get; init; }
}
