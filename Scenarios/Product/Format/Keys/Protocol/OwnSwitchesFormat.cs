using System.Text.RegularExpressions;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Format;

/// <summary>A parsed entry of <c>node-switches</c>.</summary>
/// <param name="Written">The selector's source YAML.</param>
internal sealed record WrittenNodeSwitches(WrittenSelector Nodes, YamlMapping Switches, YamlNode Written);

/// <summary>The pipeline switches that single nodes (<c>node-switches</c>) and images (<c>switches</c>, <c>flags</c>)
/// override. They stay YAML until <see cref="Apply"/> applies them to one node. A switch's reader is the role that it
/// affects.</summary>
internal static class OwnSwitchesFormat
{
    private const string OneLimitReason = "FlowSim validates every block against one limit";

    /// <summary>The switches that all nodes must share, each with the reason that its error gives.</summary>
    private static readonly Dictionary<string, string> RunWide = new()
    {
        ["chunk-alpha"] = "consensus and verification nodes must compute the same chunk assignments",
        ["max-seal-per-block"] = OneLimitReason,
        ["max-guarantee-per-block"] = OneLimitReason,
        ["descendant-approval"] = "it is a rule of the protocol that verification and fork detection both rely on",
        ["reference-block"] = "clients choose it, not nodes",
    };

    private static readonly Setting<PipelineSpec> EmergencySealing = new Settings<PipelineSpec>(RoleSettings.Default)
        .Optional(
        "emergency-sealing", Applies.WithApprovals, Scalars.Truth,
        "Whether these consensus nodes seal old results without approvals when sealing lags by 100 blocks.",
        spec => spec.Sealing.EmergencySealing,
        (spec, isOn) => spec with { Sealing = spec.Sealing with { EmergencySealing = isOn } });

    private static readonly IReadOnlyList<Setting<PipelineSpec>> Settings =
        [EmergencySealing, .. PipelineSwitches.All.Where(setting => !RunWide.ContainsKey(setting.Field.Key))];

    private static readonly Dictionary<string, Role> ReaderRoleByKey =
        Settings.ToDictionary(setting => setting.Field.Key, ReaderOf);

    public static readonly Section<YamlMapping> Section = new("a node's switches", Settings.Fields(), Validate)
    {
        KeyAdvice = entry => RunWide.TryGetValue(entry.Key.Text, out string? why)
            ? $"it cannot differ between nodes, as {why}; write it under 'pipeline.switches'"
            : null,
    };

    public static readonly Field<YamlMapping> ImageSwitches = new("switches", Applies.WithPipeline, Section,
        "Pipeline switches of the nodes that run this image. They override 'switches' and 'node-switches' under "
        + "'pipeline'.")
    { NoEstimateIf = switches => switches.Entries.Count > 0 };

    public static readonly Field<YamlMapping> ImageFlags = new("flags", Applies.Always,
        new MappedShape<YamlMapping, YamlMapping>(Flags.Shape, (consensus, line) => consensus.With(SwitchesIn(line))),
        "Flags of the nodes that run this image, of any role: --name=value, separated by spaces.")
    { NoEstimateIf = _ => true };

    private static readonly Field<WrittenSelector> EntryNodes = new("of", Applies.Always, SelectorFormat.Section,
        "The nodes. If one role reads all the switches, 'role' defaults to it.", isRequired: true);

    private static readonly Field<YamlMapping> EntrySwitches = new("switches", Applies.Always, Section,
        "Their switches. A key that is left out keeps its run-wide value.", isRequired: true);

    private static readonly Section<WrittenNodeSwitches> EntrySection =
        new("an entry of node-switches", [EntryNodes, EntrySwitches], ReadEntry)
        {
            KeyAdvice = entry => entry.Key.Text is "flags" || ReaderRoleByKey.ContainsKey(entry.Key.Text)
                ? "write each as a key under this entry's 'switches', as in 'switches: { chunk-workers: 5 }'"
                : null,
        };

    public static readonly Field<IReadOnlyList<WrittenNodeSwitches>> Key = new("node-switches", Applies.Always,
        new ListShape<WrittenNodeSwitches>("a list of nodes with their switches", EntrySection, minItems: 0,
            maxItems: 100),
        "Overrides 'switches' for some nodes. If two entries give a node the same key, the later one applies.");

    /// <summary>The role that reads a switch or a consensus parameter.</summary>
    public static Role ReaderOf(YamlEntry entry) => ReaderRoleByKey.GetValueOrDefault(entry.Key.Text, Role.Consensus);

    /// <summary>Applies the switches that a role reads, and leaves out consensus parameters.</summary>
    /// <exception cref="ScenarioException">They contradict each other or the pipeline.</exception>
    public static PipelineSpec Apply(PipelineSpec spec, YamlMapping switches, Role role)
    {
        SectionReader values =
            new(switches with { Entries = [.. switches.Entries.Where(entry => ReaderOf(entry) == role)] });
        return RoleSettings.Read(values, Settings.Read(values, spec));
    }

    /// <summary>Joins the <c>switches</c> and <c>flags</c> of an image's sections into one mapping of keys; null if all
    /// are missing or empty.</summary>
    public static YamlMapping? ReadImageOverrides(params YamlNode?[] sections)
    {
        YamlMapping[] parts =
        [
            .. from section in sections.OfType<YamlMapping>()
               from key in (Field<YamlMapping>[])[ImageSwitches, ImageFlags]
               let value = section.Find(key.Key)
               where value is { IsEmpty: false }
               select key.Read(value),
        ];
        if (parts.Length == 0) return null;
        YamlMapping merged = parts[0] with { Entries = [.. parts.SelectMany(part => part.Entries)] };
        merged.RejectDuplicates();
        return merged;
    }

    /// <summary>Switches in one line, for plans.</summary>
    public static string TextOf(YamlMapping switches) =>
        string.Join(", ", switches.Entries.Select(entry => $"{entry.Key.Text}: {FlowText.Format(entry.Value)}"));

    /// <summary>The role that reads a setting. The pipeline has an immutable record per role, and copying a setting
    /// onto itself recreates only the record that holds it.</summary>
    private static Role ReaderOf(Setting<PipelineSpec> setting)
    {
        PipelineSpec defaults = RoleSettings.Default, copy = setting.Copy(defaults, defaults);
        if (!ReferenceEquals(copy.Sealing, defaults.Sealing)) return Role.Consensus;
        if (!ReferenceEquals(copy.Clusters, defaults.Clusters)) return Role.Collection;
        if (!ReferenceEquals(copy.Execution, defaults.Execution)) return Role.Execution;
        return ReferenceEquals(copy.Access, defaults.Access) ? Role.Verification : Role.Access;
    }

    /// <summary>Validates each value and returns the YAML. Combinations are validated when a node's overrides are
    /// applied.</summary>
    private static YamlMapping Validate(SectionReader section)
    {
        Settings.Read(section, RoleSettings.Default);
        return section.Only(Settings.Fields());
    }

    private static WrittenNodeSwitches ReadEntry(SectionReader section)
    {
        (WrittenSelector selector, YamlMapping switches) = (section.Get(EntryNodes), section.Get(EntrySwitches));
        Role[] readers = [.. switches.Entries.Select(ReaderOf).Distinct()];
        if (selector is { Names: null, Role: null } && readers is [var onlyReader])
            selector = selector with { Role = onlyReader };
        return new WrittenNodeSwitches(selector, switches, section.Node(EntryNodes)!);
    }

    /// <summary>The switches that a line of flags stands for.</summary>
    private static YamlMapping SwitchesIn(YamlNode line)
    {
        RejectKeysWithoutFlag(line);
        List<YamlEntry> entries = [];
        foreach ((RoleFlag flag, YamlScalar value) in Flags.RoleFlags(Yaml.Mapping(("flags", line))))
        {
            bool isPipelineFlag = flag.Section is ["pipeline", ..];
            string? why = isPipelineFlag
                ? RunWide.GetValueOrDefault(flag.Field.Key)
                : $"FlowSim has one '{flag.Section[0]}' section for all of them";
            if (why is not null)
                throw value.At.Error($"--{flag.Name} cannot differ between nodes, as {why}; move it to the scenario's "
                    + "'parameters.flags'");
            entries.Add(new YamlEntry(value with { Text = flag.Field.Key }, flag.ValueOf(value)));
        }

        return new YamlMapping(line.At, entries);
    }

    /// <summary>Rejects a <c>--name</c> that is the key of a switch, but no flag of flow-go.</summary>
    private static void RejectKeysWithoutFlag(YamlNode line)
    {
        const string nameAfterDashes = "(?<=--)[a-z][a-z-]*";
        foreach (Match name in Regex.Matches(FlowText.Format(line), nameAfterDashes))
        {
            if (!ReaderRoleByKey.ContainsKey(name.Value)) continue;
            bool resemblesFlag = RoleFlag.FindIntended(name.Value) is not null;
            if (resemblesFlag) continue;
            bool isChangeableLive = RoleSettings.Throttle.Any(setting => setting.Field.Key == name.Value);
            throw line.At.Error($"flow-go has no flag --{name.Value}; write it as a key under 'switches'"
                + (isChangeableLive
                    ? $", or under the scenario's '{SetConfigFormat.Name}' to change it without a restart" : ""));
        }
    }
}
