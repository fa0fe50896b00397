using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Records;

/// <summary>The plan of one version of a scenario, stored so that later builds need not derive it.</summary>
/// <param name="Key">A hash of the scenario's inputs and the planner. Commands may store different runs under one key,
/// which are merged.</param>
/// <param name="Name">The scenario's name in its file.</param>
/// <param name="Files">The scenario file, what was read of the files that it references, and its profile.</param>
/// <param name="Designs">The planner's decisions for the base case and each variant, by name.</param>
/// <param name="Runs">Each run's <see cref="RunId.First128Bits"/>, seed, variant and set, separated by spaces.</param>
/// <param name="IsSearch">Whether the sets are the proposals of a <c>tune</c> search.</param>
/// <param name="Release">The release that planned the files, and whose defaults they therefore have.</param>
internal sealed partial record StoredPlan(string Key, string Name, PackedFiles Files,
    Dictionary<string, StoredDesign> Designs, HashSet<string> Runs, bool IsSearch, Version Release)
{
    public const string Format = "flowsim-plan/2";

    /// <summary>A plan for each scenario that has some of the runs.</summary>
    public static StoredPlan[] Create(ScenarioFile file, IEnumerable<PlannedRun> runs, bool isSearch = false) =>
    [
        .. runs.GroupBy(run => run.Scenario.NameInFile)
            .Select(group => Of(file, group.Key, group.Select(run => (run.Id, run.Key)), isSearch)),
    ];

    public static StoredPlan Of(
        ScenarioFile file, string name, IEnumerable<(string Id, RunKey Key)> runs, bool isSearch)
    {
        PackedFiles files = Pack(file, name);
        return new StoredPlan(KeyOf(file, name, files), name, files,
            VariantsOf(file, name).ToDictionary(scenario => scenario.Name, scenario => StoredDesign.Of(file, scenario)),
            runs.Select(run => FormattableString.Invariant($"{RunId.First128Bits(run.Id):x32} {run.Key.Seed} ")
                    + $"{Uri.EscapeDataString(run.Key.Scenario)} {Uri.EscapeDataString(run.Key.Set)}")
                .ToHashSet(), isSearch, StoredReading.Release);
    }

    /// <summary>The <see cref="Key"/> of a scenario's plan.</summary>
    public static string KeyOf(ScenarioFile file, string name) => KeyOf(file, name, Pack(file, name));

    /// <summary>Parses what <see cref="Serialize"/> wrote.</summary>
    /// <exception cref="InvalidDataException">The bytes are damaged or of a newer format.</exception>
    public static StoredPlan Read(byte[] bytes)
    {
        if (StoredFormat.IsNewer(bytes, Format)) throw new InvalidDataException(StoredFormat.NewerMessage);
        try
        {
            // Git and file transfers may change or add line endings.
            if (Encoding.ASCII.GetString(bytes).TrimEnd().Split(' ', 3) is [var format, var checksum, var json]
                && checksum == Hash(Encoding.ASCII.GetBytes(json)) && PlanMigration.Migrate(format, json) is { } text
                && JsonSerializer.Deserialize(text, PlanJson.Default.StoredPlan) is { } plan) return plan;
        }
        catch (JsonException)
        {
            // Reported below, like a wrong checksum.
        }

        throw new InvalidDataException("the plan is damaged");
    }

    /// <summary>One line: the format, a checksum and JSON.</summary>
    public byte[] Serialize()
    {
        byte[] json = JsonSerializer.SerializeToUtf8Bytes(this, PlanJson.Default.StoredPlan);
        return [.. Encoding.ASCII.GetBytes($"{Format} {Hash(json)} "), .. json, (byte)'\n'];
    }

    /// <summary>Adds the runs, variants and seeds of another part of this plan.</summary>
    /// <returns>Whether anything was new.</returns>
    public bool Merge(StoredPlan part)
    {
        bool isNew = !Runs.IsSupersetOf(part.Runs);
        Runs.UnionWith(part.Runs);
        foreach ((string variant, StoredDesign design) in part.Designs)
        {
            // Keep the design with more seeds.
            if (Designs.TryGetValue(variant, out StoredDesign? known)
                && (known.Seeds?.Length ?? 0) >= (design.Seeds?.Length ?? 0)) continue;
            (Designs[variant], isNew) = (design, true);
        }

        return isNew;
    }

    /// <summary>The planned runs. One that was planned with and without invariant checks has two ids.</summary>
    public IEnumerable<(UInt128 Id, RunKey Key)> Ids()
    {
        foreach (string run in Runs)
        {
            if (run.Split(' ') is [var id, var seedText, var variant, var set]
                && ulong.TryParse(seedText, NumberStyles.None, CultureInfo.InvariantCulture, out ulong seed))
                yield return (RunId.First128Bits(id),
                    new(Uri.UnescapeDataString(variant), Uri.UnescapeDataString(set), seed));
        }
    }

    /// <summary>Whether the scenario in a file is still the one that was planned: its text is equal, and so are the
    /// parts of referenced files that it reads.</summary>
    public bool Matches(ScenarioFile file)
    {
        if (ScenarioTextOf(file.Files.Root, Name) != ScenarioTextOf(SourceFiles.Unpack(Files).Root, Name)) return false;
        return file.Files.Pack().Included.All(pair => IsUnchanged(pair.Key, pair.Value));

        // The plan stores a referenced file either whole, or only the excerpt that was read.
        bool IsUnchanged(string reference, byte[] wholeFile)
        {
            if (!Files.Included.TryGetValue(reference, out byte[]? stored)) return true; // The plan did not use it.
            return TextOf(stored) == TextOf(wholeFile) || TextOf(stored) == TextOf(file.Files.Excerpt(reference, Name));
        }

        // Git may have converted the line ends. Latin-1 keeps all other bytes.
        static string TextOf(byte[] bytes) => Encoding.Latin1.GetString(bytes).Replace("\r\n", "\n");
    }

    /// <summary>The scenario as it was planned, with its variants: its conditions, and those that its key
    /// <c>challenge</c> lists to test the verdict.</summary>
    public ScenarioFile Load()
    {
        // Seeds need no screening for a rare cause, as the stored designs have the chosen ones.
        var file = ScenarioFile.ParseUnscreened(SourceFiles.Unpack(Files), variantNames: [], onlyScenario: Name);
        return file with
        {
            Scenarios = [.. file.Scenarios.Select(
                scenario => Designs.GetValueOrDefault(scenario.Name)?.ApplyTo(scenario) ?? scenario)],
        };
    }

    private static Scenario[] VariantsOf(ScenarioFile file, string name) =>
        [.. file.Scenarios.Where(scenario => scenario.NameInFile == name)];

    private static PackedFiles Pack(ScenarioFile file, string name)
    {
        SortedDictionary<string, byte[]> included = new(StringComparer.Ordinal);
        foreach (string reference in file.Files.Pack().Included.Keys)
            included.Add(reference, file.Files.Excerpt(reference, name));
        string profile = VariantsOf(file, name)[0].Profile;
        if (Profile.BuiltIn.Contains(profile))
            included.TryAdd(profile, InputFile.BuiltIn("Profiles", $"{profile}.yaml").Bytes);
        return new PackedFiles(Path.GetFileName(file.Name), file.Files.Root.Bytes, included);
    }

    private static string KeyOf(ScenarioFile file, string name, PackedFiles files)
    {
        Scenario[] variants = VariantsOf(file, name);
        string[] inputs =
        [
            Build.ProgramHash, files.Name, FormattableString.Invariant($"{variants[0].Format}"),
            ScenarioTextOf(file.Files.Root, name), .. files.Included.Values.Select(bytes => Hash(bytes)),
            .. OwnRules.UsedByScenarios(variants).Select(rule => rule.Code),
        ];
        return Hash(Encoding.UTF8.GetBytes(string.Join('\n', inputs)));
    }

    private static string ScenarioTextOf(InputFile file, string name) =>
        BlockText.Format(LoneScenario.Read(file, name));

    private static string Hash(ReadOnlySpan<byte> bytes) => Convert.ToHexStringLower(SHA256.HashData(bytes))[..16];

    [JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, UseStringEnumConverter = true,
        RespectNullableAnnotations = true, RespectRequiredConstructorParameters = true)]
    [JsonSerializable(typeof(StoredPlan))]
    private sealed partial class PlanJson : JsonSerializerContext;
}
