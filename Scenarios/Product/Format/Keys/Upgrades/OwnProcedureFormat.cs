using System.Text.Json.Nodes;
using FlowSim.HotStuff;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>A <c>procedure</c> as written.</summary>
/// <param name="Code">The registered procedure.</param>
/// <param name="Within">The time allowed for it; null if it is not written.</param>
internal sealed record WrittenProcedure(UserRule Code, SimDuration? Within, SourcePosition At)
{
    /// <summary>The time allowed for it: <c>within</c>, or else 5 min. A rollout's own length takes
    /// precedence.</summary>
    public SimDuration AllowedTime => Within ?? SimDuration.FromSeconds(300);
}

/// <summary>The keys <c>procedure</c> and <c>procedure-settings</c>, which select an upgrade procedure that a user's C#
/// program has registered, and set its public properties.</summary>
internal static class OwnProcedureFormat
{
    private const string KeyName = "procedure";
    private const string SweepAdvice = "write a set for each procedure";

    private static readonly SimDuration Month = SimDuration.FromSeconds(30 * 86_400);

    private static readonly ScalarShape<UserRule?> RegisteredName = new("the name of a procedure", ParseName,
        () => new JsonObject { ["type"] = "string" }, "a registered name | none", rule => rule?.Name ?? Field.None);

    /// <summary>A setting's value as text. Its type is known only to the procedure.</summary>
    private static readonly ScalarShape<string> SettingValue = new("a number or a duration", text => text,
        () => new JsonObject
        {
            ["anyOf"] = new JsonArray(new JsonObject { ["type"] = "number" }, new JsonObject { ["type"] = "string" }),
        });

    private static readonly Field<UserRule?> Name = new("name", Applies.Always, RegisteredName, "Its registered name.",
        isRequired: true);

    private static readonly Field<SimDuration> Within = new("within", Applies.Always,
        Scalars.Duration(SimDuration.FromSeconds(1), Month),
        "The time that the procedure needs, which the divergence window covers. If it needs more, the run continues, "
            + "with a warning. By default it is a scripted rollout's 'window', or a study's 'over' unless the strategy "
            + "is hcu, or else 5m.");

    private static readonly EitherShape<WrittenProcedure?> Shape = new("a procedure's name, or a mapping with 'name'",
        scalar: new MappedShape<UserRule?, WrittenProcedure?>(RegisteredName,
            (rule, node) => rule is null ? null : new WrittenProcedure(rule, Within: null, node.At)),
        list: null,
        mapping: new Section<WrittenProcedure?>("a procedure", [Name, Within], Build)
        {
            KeyAdvice = entry => SettingNames.Contains(entry.Key.Text)
                ? $"write its settings under '{Settings!.Key}'"
                : null,
        })
    { InReference = "a procedure's name, or a mapping" };

    public static readonly Field<WrittenProcedure?> InRollout = new(KeyName, Applies.Always, Shape,
        "A procedure that your own program registers. It decides when each node restarts.", defaultText: Field.None);

    public static readonly Field<WrittenProcedure?> InStudy = new(KeyName, Applies.Always, Shape,
        "A procedure that your own program registers, which runs in real time. Under hcu, it upgrades the execution "
            + "and verification nodes from the height on. Under other strategies, it replaces the waves.",
        defaultText: Field.None)
    { NoEstimateIf = procedure => procedure is not null, SweepRefusalAdvice = SweepAdvice };

    public static readonly Field<IReadOnlyList<ProcedureSetting>> Settings = new("procedure-settings",
        Applies.InSelectedProcedure,
        new MappedShape<IReadOnlyList<(YamlScalar, string)>, IReadOnlyList<ProcedureSetting>>(
            new TableShape<string>("settings with their numbers or durations", SettingValue, mergesKeys: true),
            (_, node) =>
                [.. ((YamlMapping)node).Entries.Select(ReadSetting)
                    .OrderBy(setting => setting.Name, StringComparer.Ordinal)]),
        "Values for the public properties of procedures, such as { blocks: 100 }. A sweep names one by its path, such "
            + "as upgrade-study.procedure-settings.blocks or upgrade.procedure-settings.blocks.")
    { Rows = ("blocks", SettingField) };

    /// <summary>The names of the registered procedures' settings.</summary>
    private static IEnumerable<string> SettingNames => Hosts.SelectMany(host => host.Settings.Keys).Distinct();

    /// <summary>An instance of each registered procedure, which knows its settings.</summary>
    private static IEnumerable<ProcedureHost> Hosts =>
        RuleRegistry.RegisteredRules<IUpgradeProcedure>().Select(rule => (ProcedureHost)rule.Create());

    /// <summary>Whether a scenario selects a procedure anywhere, also in a set or a variant.</summary>
    public static bool IsSelectedAnywhere(YamlNode? scenario) => scenario switch
    {
        YamlMapping keys => keys.Find(KeyName) is YamlMapping or YamlScalar { IsEmpty: false, Text: not Field.None }
            || keys.Entries.Any(entry => IsSelectedAnywhere(entry.Value)
                || EntryPaths.FindByName(entry.Key.Text)?.Steps.Any(step => step.Field == InRollout) is true),
        YamlList list => list.Items.Any(IsSelectedAnywhere),
        _ => false,
    };

    /// <summary>A procedure with only the settings that it declares, so that others do not change its runs'
    /// IDs.</summary>
    public static Procedure WithOwnSettings(Procedure procedure, IReadOnlyList<ProcedureSetting> settings)
    {
        // The procedure of stored runs may not be registered here, so its declarations are unknown.
        if (RuleRegistry.IsPlaceholder(procedure.Code)) return procedure with { Settings = settings };
        bool IsDeclared(ProcedureSetting setting) =>
            ((ProcedureHost)procedure.Code.Create()).Settings.ContainsKey(setting.Name);
        return procedure with { Settings = [.. settings.Where(IsDeclared)] };
    }

    private static WrittenProcedure? Build(SectionReader section)
    {
        if (section.Get(Name) is not { } rule) return null;
        return new WrittenProcedure(rule, section.Has(Within) ? section.Get(Within) : null, section.At);
    }

    /// <summary>A setting as a key that a sweep can vary.</summary>
    private static Field SettingField(string name) => new Field<string>(name, Applies.Always, SettingValue,
        "A procedure's setting.")
    { Label = MetricFormatter.Capitalized(name.Replace('-', ' ')) };

    /// <summary>If a sweep's unknown parameter ends with a procedure's setting, the paths to write; else
    /// null.</summary>
    public static string? AdviceOnUnknownParameter(string parameter) =>
        parameter.Split('.')[^1] is var name && SettingNames.Contains(name)
            ? $"write 'upgrade-study.{Settings.Key}.{name}' in a study, or else 'upgrade.{Settings.Key}.{name}'"
            : null;

    private static UserRule? ParseName(string text)
    {
        UserRule[] registered = [.. RuleRegistry.RegisteredRules<IUpgradeProcedure>()];
        string[] names = [.. registered.Select(rule => rule.Name)];
        if (Suggestions.FindSame(text, names) is { } name) return registered[Array.IndexOf(names, name)];
        if (Suggestions.IsSame(text, Field.None)) return null;
        if (StoredReading.IsActive) return RuleRegistry.CreatePlaceholder(text) with { IsProcedure = true };
        string howToRegister = registered.Length > 0
            ? $"this program has {string.Join(", ", names)}. Register others with "
            : "run your own program, as in 'dotnet run own-procedure.cs -- run FILE', which registers it with ";
        string drainHint = text is "drain" ? ". The built-in drain has its own key, 'drain'" : "";
        throw new FormatException($"unknown procedure '{text}'; {howToRegister}"
            + $"rules.{nameof(RuleRegistry.Procedure)}<YourProcedure>(\"{text}\"); 'flowsim new own-procedure' writes "
            + $"an example{drainHint}");
    }

    /// <summary>Reads a value as every procedure that has the setting declares it.</summary>
    private static ProcedureSetting ReadSetting(YamlEntry entry)
    {
        string name = entry.Key.Text;
        Type[] types = [.. Hosts.Select(host => host.Settings.GetValueOrDefault(name)?.PropertyType).OfType<Type>()];
        // The value is read for every type, so that one which any procedure cannot take is an error.
        if (types.Length > 0) return new ProcedureSetting(name, types.Select(ValueAs).ToArray()[0]);
        // If no procedure is registered, accept the setting, so that the unknown procedure is the error reported.
        if (!Hosts.Any() || StoredReading.IsActive)
        {
            bool isNumber = Scalars.Real(double.MinValue, double.MaxValue).Accepts(entry.Value);
            return new ProcedureSetting(name, ValueAs(isNumber ? typeof(double) : typeof(TimeSpan)));
        }

        throw entry.Key.At.Error($"no procedure has the setting '{name}'; " + (SettingNames.Any()
            ? Suggestions.ListAllowed(name, [.. SettingNames])
            : "declare it in the procedure's class, as in 'public int Blocks { get; set; } = 100;'"));

        double ValueAs(Type type) => Type.GetTypeCode(type) switch
        {
            TypeCode.Int32 => Scalars.WholeNumberIn(int.MinValue, int.MaxValue).Read(entry.Value),
            // A setting is stored as a double, which is exact up to 2^53.
            TypeCode.Int64 => Scalars.WholeNumberIn(-(1L << 53), 1L << 53).Read(entry.Value),
            TypeCode.Double => Scalars.Real(double.MinValue, double.MaxValue).Read(entry.Value),
            _ => Scalars.Duration(SimDuration.Zero, Month).Read(entry.Value).TotalSeconds,
        };
    }
}
