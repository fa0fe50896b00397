using System.Text.RegularExpressions;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static FlowSim.Scenarios.Calibration.YamlEdit;

namespace FlowSim.Scenarios.Calibration;

/// <summary>The profile that <c>fit</c> writes: the one it started from, with the measured view time and node count,
/// and with the best-fitting alternative for each assumption that the data contradict. Only the alternatives that
/// remain possible stay under <c>assumed</c>.</summary>
/// <param name="original">The profile that the fit started from.</param>
/// <param name="path">Where the new one is written.</param>
/// <param name="source">The names of the data files.</param>
/// <param name="known">What the data show without simulation.</param>
/// <param name="fit">What the data say about each assumption; null if they test none.</param>
internal sealed class FittedProfile(YamlMapping original, string path, string source, KnownNetwork known, Fit? fit)
{
    private const string Warning = "DOES NOT REPRODUCE THE DATA";

    private IReadOnlyList<AssumptionTest> Findings => fit?.Findings ?? [];

    private string OriginalName => ((YamlScalar)original.Find("profile")!).Text;

    /// <summary>The profile's name: the file name, reduced to the allowed characters.</summary>
    private string Name
    {
        get
        {
            const int MaxLength = 80;
            string file = Path.GetFileNameWithoutExtension(path).ToLowerInvariant();
            string name = Regex.Replace(file[Math.Max(0, file.Length - MaxLength)..], "[^a-z0-9]+", "-").Trim('-');
            return char.IsAsciiLetter(name[0]) ? name : $"data-{name}";
        }
    }

    /// <summary>The fitted profile's YAML text, with explanatory comments.</summary>
    public string ToYamlText(YamlMapping parameters, FitResult result)
    {
        YamlMapping profile = Build(parameters);
        if (result.Check is { IsReproduced: false })
            profile = profile.With("description", Yaml.Word($"{Warning}. {Description}"));
        string[] comments =
        [
            .. result.Check is { IsReproduced: false } ? [$"WARNING: THIS PROFILE {Warning}."] : (string[])[],
            $"Written by 'flowsim fit' from {source}. To use it, write in a scenario:",
            $"  profile: {Quote.Yaml(Path.GetFileName(path))}",
            FitText.DescribeReproduction(result),
            $"Values that are not listed here come from {OriginalName}, which names their sources.",
            FormattableString.Invariant($"- epoch: view time {known.ViewSeconds:F4} s ({known.ViewTimeSource})"),
            FormattableString.Invariant($"- nodes.consensus: {known.Leaders} ({known.LeadersSource})"),
            $"- parameters: {FitText.DescribeParameters(result)}",
            .. Findings.Select(finding => $"- {finding.Assumption.Name}: " + finding.Verdict switch
            {
                AssumptionVerdict.Open => "open; see 'assumed'",
                AssumptionVerdict.Settled => FitText.FormatVerdict(finding),
                _ => $"{FitText.FormatVerdict(finding)}; this profile uses "
                    + finding.Assumption.Choices[finding.ChoiceInProfile].Name,
            }),
        ];
        return string.Concat(comments.Select(Comment)) + BlockText.Format(profile);
    }

    /// <summary>The profile with the given node parameters.</summary>
    public YamlMapping Build(YamlMapping parameters)
    {
        YamlMapping profile = original.With("profile", Name).With("description", Description);
        YamlScalar leaders = Yaml.Word(FormattableString.Invariant($"{known.Leaders}"));
        profile = MergeSection(profile, "nodes", Yaml.Mapping(("consensus", leaders)));
        profile = profile.With("epoch", WithMeasuredDuration((YamlMapping)profile.Find("epoch")!));
        if (parameters.Entries.Count > 0) profile = profile.With(ModelFormat.Parameters.Key, parameters);
        List<YamlNode> calibrations = [.. profile.Find("calibration") is { } node ? node.ItemsOrSelf : []];
        foreach (AssumptionTest finding in Findings.Where(finding => finding.Verdict == AssumptionVerdict.Contradicted))
        {
            foreach (YamlEntry section in SectionsOf(finding))
            {
                if (section.Key.Text is not "processing")
                {
                    profile = MergeSection(profile, section.Key.Text, section.Value);
                    continue;
                }

                // A fitted processing time moves from `processing` to a calibration, which names its source.
                foreach (YamlEntry cost in ((YamlMapping)section.Value).Entries)
                {
                    calibrations.RemoveAll(yaml => HasText(((YamlMapping)yaml).Find("constant"), cost.Key.Text));
                    calibrations.Add(Yaml.Mapping(("constant", cost.Key), ("cost", WithBestMedian(finding, cost.Value)),
                        ("fitted-on", Yaml.Word($"{source}: {FitText.FormatVerdict(finding)}")),
                        ("predicts", Yaml.Word(FitText.DescribePredictions(fit!)))));
                    if (profile.Find("processing") is YamlMapping costs)
                        profile = profile.With("processing", costs.With(cost.Key.Text, null));
                }
            }
        }

        if (calibrations.Count > 0) profile = profile.With("calibration", calibrations);
        YamlNode[] openAssumptions = [.. profile.Find("assumed") is YamlList assumed
            ? assumed.Items.Cast<YamlMapping>().Select(KeepOpenAlternatives).OfType<YamlNode>() : []];
        return profile.With("assumed", openAssumptions);
    }

    private string Description => $"{OriginalName}, fitted to {source}.";

    /// <summary>A processing time with the best-fitting median.</summary>
    private static YamlNode WithBestMedian(AssumptionTest finding, YamlNode cost)
    {
        if (finding.Range is not { Likeliest: var seconds }) return cost;
        YamlScalar median = Yaml.Word(FormattableString.Invariant($"{1000 * seconds:0.###}ms"));
        // The time is a constant, or a distribution of the form { KIND: { median: … } }.
        if (cost is not YamlMapping { Entries: [{ Value: YamlMapping parameters } kind] }) return median;
        return Yaml.Mapping((kind.Key.Text, parameters.With("median", median)));
    }

    /// <summary>
    /// A profile's assumption, reduced to the alternatives that the data do not rule out; null if none is left.
    /// </summary>
    private YamlMapping? KeepOpenAlternatives(YamlMapping assumption)
    {
        AssumptionTest? finding =
            Findings.FirstOrDefault(indication => HasText(assumption.Find("name"), indication.Assumption.Name));
        if (finding is null) return assumption;
        // Alternative i is choice i + 1, as choice 0 is the assumption itself. Evidence above 1 rejects a choice.
        YamlNode[] remaining = [.. ((YamlList)assumption.Find("instead")!).Items.Where((_, i) =>
            i + 1 != finding.ChoiceInProfile && finding.EvidenceAgainst[i + 1] <= 1)];
        return remaining.Length == 0 ? null : assumption.With("instead", remaining);
    }

    /// <summary>
    /// The profile sections that an assumption's chosen alternative overrides. Faults are left out, as a profile has
    /// none.
    /// </summary>
    private IEnumerable<YamlEntry> SectionsOf(AssumptionTest finding)
    {
        if (finding.ChoiceInProfile == 0) return [];
        YamlMapping assumption = ((YamlList)original.Find("assumed")!).Items.Cast<YamlMapping>()
            .First(mapping => HasText(mapping.Find("name"), finding.Assumption.Name));
        var alternative = (YamlMapping)((YamlList)assumption.Find("instead")!).Items[finding.ChoiceInProfile - 1];
        return alternative.Entries.Where(entry => ModelFormat.Fields.Any(field => HasText(entry.Key, field.Key)));
    }

    private YamlMapping WithMeasuredDuration(YamlMapping epoch)
    {
        double views = EpochFormat.Section.Read(epoch).Views;
        string length = FormattableString.Invariant($"{Math.Max(1, Math.Round(views * known.ViewSeconds)):0}s");
        return epoch.With("target-view-time", null).With("target-duration", length);
    }

    private static YamlMapping MergeSection(YamlMapping profile, string key, YamlNode overrides)
    {
        YamlShape shape = ModelFormat.Fields.First(field => field.Key == key).Shape;
        return profile.With(key, profile.Find(key) is { } existing ? shape.Merge(existing, overrides) : overrides);
    }
}

/// <summary>Reads and comments the YAML that <c>fit</c> and <c>relive</c> write.</summary>
internal static class YamlEdit
{
    public static bool HasText(YamlNode? node, string text) => node is YamlScalar scalar && scalar.Text == text;

    /// <summary>A YAML comment that stays on one line, whatever a file name in it contains.</summary>
    public static string Comment(string text) =>
        "# " + string.Concat(text.ReplaceLineEndings(" ")
            .Select(character => char.IsControl(character) ? ' ' : character)) + "\n";
}
