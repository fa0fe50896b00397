using System.Text.RegularExpressions;
using FlowSim.HotStuff;
using FlowSim.ProtocolState;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>A parsed image with source positions.</summary>
internal sealed record WrittenImage(
    Image Image, YamlScalar Name, IReadOnlyList<WrittenImageBehaviour> Behaviours, IReadOnlyList<WrittenBug> Bugs)
{
    /// <summary>Consensus parameter overrides; null to use the set's.</summary>
    public WrittenParameter? Parameters { get; init; }

    /// <summary>Processing cost overrides; null to use the set's.</summary>
    internal ImageCosts? Costs { get; init; }

    /// <summary>The image's start-up time as written; null for none.</summary>
    internal YamlNode? StartUp { get; init; }

    /// <summary>Where the image fails to start; null if it starts on every node.</summary>
    internal WrittenStartFailure? StartFailure { get; init; }

    /// <summary>The image's <c>parameters</c> and consensus flags, as keys; null for none.</summary>
    internal YamlMapping? WrittenParameters { get; init; }

    /// <summary>What the image's <c>switches</c> and <c>flags</c> set, as keys; null without either.</summary>
    internal YamlMapping? Switches { get; init; }

    /// <summary>Warnings about its <c>flags</c>.</summary>
    internal IReadOnlyList<string> FlagNotes { get; init; } = [];

    /// <summary>Whether the image has its own value of a flag or constant.</summary>
    internal bool Overrides(Field parameter) => parameter.IsSetIn(WrittenParameters)
        || parameter.IsSetIn(WrittenParameters?.Find(ParameterFormat.Constants.Key));
}

/// <summary>The key <c>fails-to-start</c>.</summary>
/// <param name="Nodes">Null for all.</param>
internal sealed record WrittenStartFailure(SourcePosition At, WrittenSelector? Nodes);

/// <summary>Parsed overrides of a set's parameters.</summary>
internal sealed record WrittenParameter(SourcePosition At, Func<Parameters, Parameters> Apply);

/// <summary>A parsed entry of an image's <c>behaviours</c> (execution rules).</summary>
/// <param name="Condition">The key that selects its blocks; null for all blocks.</param>
/// <param name="ConditionAt">That key's source position.</param>
internal sealed record WrittenImageBehaviour(
    ImageBehaviour Value, YamlScalar Name, Field? Condition, SourcePosition ConditionAt);

/// <summary>An entry of <c>images</c>: a build of the node software.</summary>
internal static class ImageFormat
{
    private const double Billion = 1_000_000_000;
    private const long LastVersion = 1_000_000;

    private static readonly Field<string> Name = new("name", Applies.Always, Scalars.Name, "Unique within the upgrade.",
        isRequired: true);

    private static readonly MappedShape<string, SemanticVersion> SoftwareVersion = new(Scalars.Text, (text, node) =>
        ParseVersion(text) ?? throw node.At.Error($"'{text}' is not a version such as 0.42.1 or 0.42.1-rc.3"));

    private static readonly Field<SemanticVersion> Version = new("version", Applies.Always, SoftwareVersion,
        "The image's semantic version; a leading v is allowed. It does not determine the image's behaviour.",
        isRequired: true);

    private static readonly Field<VersionSupport> Protocol = new("protocol-versions", Applies.Always,
        new MappedShape<IReadOnlyList<long>, VersionSupport>(
            new ListShape<long>("a pair [oldest, newest]", Scalars.Version(LastVersion), 2, 2), SupportedRange),
        "The protocol state versions that the image supports. A spork starts with the newest version that its image "
        + "supports.")
    { DefaultInWords = "flow-go's [0, 2], which can also upgrade the state to version 3" };

    private static readonly Field<VersionSupport> Execution = new("execution-versions", Applies.WithExecutionVersion,
        new MappedShape<IReadOnlyList<long>, VersionSupport>(
            new ListShape<long>("a pair [oldest, newest]", Scalars.Version(LastVersion), 2, 2), SupportedRange),
        "The execution versions that the image supports, if governance sets one.")
    { DefaultInWords = "[0, 0]" };

    private static readonly Field<string> BehaviourName = new("name", Applies.Always, Scalars.Name,
        "Behaviours with the same name deviate from the specified behaviour on the same chunks.", isRequired: true);

    private static readonly Field<double> Sensitivity = new("sensitivity", Applies.Always, Scalars.Real(0, 1),
        "Probability that a chunk gets a different result: 0 never, 1 always.", isRequired: true)
    { Synonyms = ["chunks-affected", "chance"] };

    internal static readonly Field<bool> SystemChunk = new("system-chunk", Applies.WithExecutingRoles, Scalars.Truth,
        "Whether the rules change every block's system chunk, as a new system transaction does. The share of affected "
        + "chunks then applies to the others.", defaultText: "false")
    { NoEstimateIf = isOn => isOn };

    internal static readonly Field<long> ForProtocol = new("protocol-version", Applies.Always,
        Scalars.Version(LastVersion), "Applies only to blocks with this protocol state version.",
        defaultText: "all blocks")
    {
        // The gap of 'when-ready' includes this one.
        Gaps = [ConditionGap("protocol-version", "protocol-version",
            "whose execution does not depend on the protocol version yet",
            run => run.Upgrade?.Strategy is not WhenReadyUpgrade
                && HasBehaviour(run, entry => entry.ProtocolVersion is not null))],
    };

    internal static readonly Field<long> ForExecution = new("execution-version", Applies.Always,
        Scalars.Version(LastVersion), "Applies only to blocks with this execution version.", defaultText: "all blocks")
    {
        Gaps = [ConditionGap("component-versions", "execution-version",
            "whose protocol state has a field for that version that nothing reads yet",
            run => run.Protocol?.Governance
                .Any(act => act.Call is ContractCall.Emit { Event: ServiceEvent.ExecutionVersionUpgrade }) is true)],
    };

    internal static readonly Field<long> FromHeight = new("from-height", Applies.Always,
        Scalars.WholeNumberIn(1, 1_000_000_000_000), "Applies from this compiled-in height on.",
        defaultText: "all blocks")
    {
        Gaps = [ConditionGap("compiled-height", "from-height", "where only access nodes have compiled-in heights",
            run => HasBehaviour(run, entry => entry.FromHeight is not null))],
    };

    private static readonly ScalarShape<SimDuration> SinceStart =
        Scalars.Duration(SimDuration.FromSeconds(1), SimDuration.FromSeconds(366 * 86_400));

    internal static readonly Field<SimDuration> FromTime = new("from-time", Applies.Always,
        new ScalarShape<SimDuration>(SinceStart.Expected, text => Regex.IsMatch(text, @"^(\d{4}-\d\d-|\d{9,}\z)")
                ? throw new FormatException($"'{text}' is a date or a Unix time, but a run has no calendar; write the "
                    + "time since its start, such as 10m")
                : SinceStart.Parse(text),
            () => SinceStart.Schema(isPartial: false), SinceStart.Allowed, GoDuration.Format)
        { InReference = SinceStart.InReference },
        "Applies to blocks with this compiled-in timestamp or a later one, counted from the start of the run.",
        defaultText: "all blocks")
    { Synonyms = ["from-timestamp", "timestamp"] };

    internal static readonly Field<SemanticVersion> FromVersion = new("from-version", Applies.Always, SoftwareVersion,
        "Applies to blocks for which the version beacon requires this software version or a newer one.",
        defaultText: "all blocks")
    {
        Gaps = [ConditionGap("beacon-flag", "from-version", "where no execution rule depends on the beacon yet",
            run => HasBehaviour(run, entry => entry.FromVersion is not null))],
    };

    /// <summary>The keys that restrict a behaviour to some blocks; each upgrade strategy reads at most one.</summary>
    private static readonly Field[] Conditions = [ForProtocol, ForExecution, FromHeight, FromTime, FromVersion];

    private static readonly Field<IReadOnlyList<WrittenImageBehaviour>> Behaviours = new("behaviours", Applies.Always,
        new ListShape<WrittenImageBehaviour>("a list of behaviours", new Section<WrittenImageBehaviour>(
            "an image behaviour", [BehaviourName, Sensitivity, SystemChunk, DifferenceFormat.Key, .. Conditions],
            ReadBehaviour), 0, 100),
        "How the image executes and verifies chunks. The first matching entry applies, but under compiled-height and "
        + "compiled-time all do. Without one, the image keeps the original rules.")
    { Assumption = Assumes.ChangedChunks };

    private static readonly Field<IReadOnlyList<WrittenBug>> Bugs = new("bugs", Applies.InExecutingImage,
        new ListShape<WrittenBug>("a list of bugs", BugFormat.Section, 0, 100),
        "Bugs: unintended deviations from the image's behaviours. The correct result is computed without them.")
    { Assumption = Assumes.Bug };

    private static readonly Field<IReadOnlyList<MessageFormat>> Messages = new("messages", Applies.WithSenders,
        WireFormat.Shape,
        "Message types whose wire format the image changes. Images that cannot read the format drop these messages.");

    private static readonly Field[] ParameterKeys =
        [.. ParameterFormat.ImageSection.Fields, OwnSwitchesFormat.ImageFlags];

    private static readonly Field<YamlMapping> ParametersKey = new("parameters", Applies.Always,
        new Section<YamlMapping>(ParameterFormat.ImageSection.Expected, ParameterKeys, at => at.Only(ParameterKeys)),
        "Flags and constants of consensus nodes that run this image; they override the parameter set. To roll out "
        + "flags, roll out an image with the same version.");

    private static readonly Field<long> Schema = new("schema", Applies.Always, Scalars.WholeNumberIn(0, LastVersion),
        "Database schema version. An image does not start on a database with a newer schema.")
    { DefaultInWords = "0" };

    private static readonly Field<IReadOnlyList<SemanticVersion>> PassesOver = new("passes-over",
        Applies.WithVersionControl,
        new ListShape<SemanticVersion>("a list of versions", SoftwareVersion, 1, 100),
        "Versions whose boundaries access nodes with this image ignore when they execute scripts. flow-go has such a "
        + "compatibility list built in; v0.48.0 and v0.50.0 to v0.52.0 were released with their own version on it.");

    internal static readonly Field<ImageCosts> Costs = new("processing", Applies.Always, ImageCosts.Section,
        "Processing times of nodes that run this image: a factor such as 1.5x multiplies the scenario's time, and a "
        + "duration replaces it.")
    { DefaultInWords = "the scenario's times", NoEstimateIf = costs => costs.Written.Entries.Count > 0 };

    internal static readonly Field<Quantiles> StartUp = new("start-up", Applies.Always, Distributions.OfLongDurations,
        "Time that a node with this image stays offline at every restart, in addition to the operator's downtime. "
        + "Drawn once per node.", defaultText: "0s")
    { NoEstimateIf = _ => true, Synonyms = ["startup", "start-up-time", "startup-time"] };

    internal static readonly Field<WrittenStartFailure?> FailsToStart = new("fails-to-start", Applies.WithFailedStarts,
        new EitherShape<WrittenStartFailure?>("true, false or a node selector",
            scalar: new MappedShape<bool, WrittenStartFailure?>(Scalars.Truth,
                (fails, node) => fails ? new(node.At, Nodes: null) : null),
            list: null,
            mapping: new MappedShape<WrittenSelector, WrittenStartFailure?>(SelectorFormat.Section,
                (nodes, node) => new(node.At, nodes))),
        "Whether the image fails to start, on all nodes or on the selected ones. Such a node stays offline until it "
        + "restarts with another image, and raises the alert 'node-failure'.", defaultText: "false");

    public static readonly Section<WrittenImage> Section = new("an image",
        [Name, Version, Protocol, Execution, Behaviours, Bugs, Messages, Schema, ParametersKey, PassesOver, Costs,
            StartUp, FailsToStart, OwnSwitchesFormat.ImageSwitches, OwnSwitchesFormat.ImageFlags],
        Build)
    { KeyAdvice = KeyHints.InImage };

    private static WrittenImage Build(SectionReader at)
    {
        VersionSupport support = at.GetOrDefault(Protocol, VersionSupport.FlowGo);
        IReadOnlyList<WrittenImageBehaviour> behaviours = at.GetOrDefault(Behaviours, []);
        VersionSupport execution = at.GetOrDefault(Execution, default);
        foreach (WrittenImageBehaviour entry in behaviours) RejectUnused(entry, support, execution);
        YamlMapping switchKeys = at.Only([OwnSwitchesFormat.ImageSwitches, OwnSwitchesFormat.ImageFlags]);
        YamlMapping? switches = OwnSwitchesFormat.ReadImageOverrides(switchKeys, at.Node(ParametersKey));
        YamlMapping? parameterKeys = ReadParameterKeys(at);
        WrittenParameter? parameters =
            parameterKeys is null ? null : new(parameterKeys.At, ParameterFormat.ImageSection.Read(parameterKeys));
        if (parameters?.Apply(Parameters.Shipped).Rules?.Activation is { Version: var firstVersion }
            && !support.Reads(firstVersion))
            throw at.Error(FormattableString
                .Invariant($"the image's rules apply from protocol version {firstVersion}, which ")
                + "it does not support; add that version to 'protocol-versions'", ParametersKey);
        IReadOnlyList<WrittenBug> bugs = at.GetOrDefault(Bugs, []);
        Image image = new(at.Get(Name), at.Get(Version), support,
            [.. behaviours.Select(entry => entry.Value)], (int)at.GetOrDefault(Schema, 0))
        {
            Execution = execution,
            Bugs = [.. bugs.Select(bug => bug.Value)],
            Messages = at.GetOrDefault(Messages, []),
            PassesOver = at.GetOrDefault(PassesOver, []),
            StartUp = at.GetOrDefault(StartUp, null!),
            HasSwitches = switches is not null,
        };
        return new WrittenImage(image, at.GetWithPosition(Name), behaviours, bugs)
        {
            Parameters = parameters,
            Costs = at.GetOrDefault(Costs, null!) is { Written.Entries.Count: > 0 } costs ? costs : null,
            StartUp = at.Node(StartUp),
            StartFailure = at.GetOrDefault(FailsToStart, null),
            WrittenParameters = parameterKeys,
            Switches = switches,
            FlagNotes =
                [.. Format.Flags.Notes(switchKeys), .. Format.Flags.Notes(at.GetOrDefault(ParametersKey, null!))],
        };
    }

    /// <summary>The consensus parameters among an image's <c>parameters</c> and <c>flags</c>; null for none.</summary>
    private static YamlMapping? ReadParameterKeys(SectionReader at)
    {
        YamlMapping line = at.Only([OwnSwitchesFormat.ImageFlags]);
        YamlMapping written = at.GetOrDefault(ParametersKey, new YamlMapping(at.At, []));
        YamlMapping keys = Format.Flags.Expand(written with { Entries = [.. written.Entries, .. line.Entries] });
        // An empty 'parameters' section is kept, because the run IDs of earlier releases include it.
        bool isEmptySection = at.Has(ParametersKey) && written.Entries.Count == 0;
        return keys.Entries.Count > 0 || isEmptySection ? keys : null;
    }

    /// <summary>Parses <c>0.49.0</c>, <c>v0.49.0</c> or <c>registry/execution:v0.49.0</c>; null if invalid.</summary>
    public static SemanticVersion? ParseVersion(string text) =>
        SemanticVersion
            .Parse(Regex.Replace(Keyboard.Normalize(text).Split("@sha256:")[0], "^(.*:)?[vV]?(?=[0-9])", ""));

    /// <summary>Rejects an image behaviour (execution rule) that could never apply to any block.</summary>
    private static void RejectUnused(WrittenImageBehaviour entry, VersionSupport support, VersionSupport execution)
    {
        if (entry.Value.ProtocolVersion is { } version && !support.Reads(version))
            throw entry.ConditionAt.Error("the image does not support protocol state version "
                + FormattableString.Invariant($"{version} and exits at such a block; allowed: {support.Oldest} to ")
                + FormattableString.Invariant($"{support.NewestRead} (see protocol-versions)"));
        if (entry.Value.ExecutionVersion is { } required && !execution.Reads(required))
            throw entry.ConditionAt.Error("the image does not support execution version "
                + FormattableString.Invariant($"{required} and exits at such a block; allowed: {execution.Oldest} to ")
                + FormattableString.Invariant($"{execution.NewestRead} (see execution-versions)"));
    }

    private static VersionSupport SupportedRange(IReadOnlyList<long> range, YamlNode node) => range[0] <= range[1]
        ? new VersionSupport((ulong)range[0], (ulong)range[1], (ulong)range[1])
        : throw node.At.Error("the range is reversed; write [oldest, newest]");

    private static WrittenImageBehaviour ReadBehaviour(SectionReader at)
    {
        Field[] conditions = [.. Conditions.Where(at.Has)];
        if (conditions.Length > 1)
            throw at.Error($"'{conditions[0].Key}' and '{conditions[1].Key}' are mutually exclusive; keep one",
                conditions[1]);
        Field? condition = conditions.FirstOrDefault();
        var behaviour = new ImageBehaviour(at.Has(ForProtocol) ? (ulong)at.Get(ForProtocol) : null,
            new Behaviour(Mix64.OfText(at.Get(BehaviourName)), (long)Math.Round(at.Get(Sensitivity) * Billion))
            {
                Difference = at.GetOrDefault(DifferenceFormat.Key, default),
                ChangesSystemChunk = at.GetOrDefault(SystemChunk, false),
            })
        {
            ExecutionVersion = at.Has(ForExecution) ? (ulong)at.Get(ForExecution) : null,
            FromHeight = at.Has(FromHeight) ? new Height((ulong)at.Get(FromHeight)) : null,
            FromTime = at.Has(FromTime) ? SimTime.Zero + at.Get(FromTime) : null,
            FromVersion = at.GetOrDefault(FromVersion, null!),
        };
        return new WrittenImageBehaviour(behaviour, at.GetWithPosition(BehaviourName), condition,
            at.Node(condition ?? BehaviourName)!.At);
    }

    /// <summary>The gap of a key that restricts a behaviour to some blocks, named after its strategy.</summary>
    private static FlowGoGap ConditionGap(string strategy, string key, string clause, Func<RunSpec, bool> isUsedBy) =>
        new(strategy, clause, isUsedBy) { Assumes = [$"each block's rules follow from '{key}'"] };

    private static bool HasBehaviour(RunSpec run, Func<ImageBehaviour, bool> test) =>
        run.Upgrade?.Images.Any(image => image.Behaviours.Any(test)) is true;
}

/// <summary>A reference to an image by name.</summary>
internal static class ImageName
{
    /// <summary>Parses an image name, which is looked up once all images are known.</summary>
    public static readonly MappedShape<string, YamlScalar> Shape = Scalars.WithPosition(Scalars.Name);

    /// <summary>The index of the named image.</summary>
    /// <exception cref="ScenarioException">There is no such image.</exception>
    public static int IndexOf(YamlScalar name, IReadOnlyList<Image> images)
    {
        List<string> names = [.. images.Select(image => image.Name)];
        int index = names.IndexOf(name.Text);
        if (index >= 0) return index;
        throw name.At.Error($"there is no image '{name.Text}'; {Suggestions.ListAllowed(name.Text, names)}");
    }
}

/// <summary>An entry of an image's <c>messages</c>: a kind of message whose format it changes.</summary>
internal static class WireFormat
{
    private const int MaxFormatVersion = 1_000;

    private static readonly Field<MessageKind> Kind = new("kind", Applies.Always, Choices.Define("a message type",
        Array.ConvertAll(Enum.GetValues<MessageKind>(),
            kind => (JsonNamingPolicy.KebabCaseLower.ConvertName(kind.ToString()), kind))), "The message type.",
            isRequired: true);

    private static readonly Field<long> Sends = new("sends", Applies.Always,
        Scalars.WholeNumberIn(MessageFormat.First, MaxFormatVersion),
        "The format version that the image sends. Images without an entry send and read format 1.", isRequired: true);

    private static readonly Field<IReadOnlyList<long>> Reads = new("reads", Applies.Always,
        new ListShape<long>("a pair [oldest, newest]", Scalars.WholeNumberIn(MessageFormat.First, MaxFormatVersion), 2,
            2),
        "The format versions that the image reads; it drops others.")
    { DefaultInWords = "1 up to the version that it sends" };

    private static readonly Section<MessageFormat> Section = new("a message type", [Kind, Sends, Reads], Build);

    public static readonly YamlShape<IReadOnlyList<MessageFormat>> Shape =
        new MappedShape<IReadOnlyList<MessageFormat>, IReadOnlyList<MessageFormat>>(
            new ListShape<MessageFormat>("a list of message types", Section, 0, 100), (formats, node) =>
                formats.DistinctBy(format => format.Kind).Count() == formats.Count
                    ? formats
                    : throw node.At.Error("a message type is listed twice; keep one"));

    private static MessageFormat Build(SectionReader at)
    {
        int sends = (int)at.Get(Sends);
        IReadOnlyList<long> reads = at.GetOrDefault(Reads, [MessageFormat.First, sends]);
        (int oldestRead, int newestRead) = ((int)reads[0], (int)reads[1]);
        if (sends < oldestRead || sends > newestRead)
            throw at.Error("nodes with this image could not read each other's messages; 'reads' must include the "
                + "format under 'sends'", Reads);
        return new MessageFormat(at.Get(Kind), sends, oldestRead, newestRead);
    }
}
