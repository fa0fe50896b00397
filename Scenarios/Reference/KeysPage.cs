using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Reference;

/// <summary>The reference page of scenario keys: a table per section (a YAML mapping with known keys), in format
/// order.</summary>
/// <remarks>A first pass gives each section a heading, and a second writes the tables. A key that several sections have
/// is defined in the first, and linked from the others.</remarks>
internal sealed class KeysPage
{
    /// <summary>A nested section with at most this many keys is listed in its parent's table.</summary>
    private const int MaxInlineKeys = 3;

    private readonly Page page = new("Scenario keys", """
        The keys of a scenario file. Keys in **bold** are required in their section. `spike.chance` is the key `chance`
        under `spike`, or in each entry of a list. A key with further keys links to them. *Profile* in the default
        column means that the value comes from the scenario's [`profile`](#built-in-profiles). For an introduction, see
        [Describe a network](../write-a-scenario.md).

        A meaning begins with the type of the value, unless the default or the link shows it. `flowsim plan` gives the
        range of a value that it refuses, and [names the keys that have no effect](input-rules.md#keys-without-effect).
        For a mechanism marked *Not in flow-go*, it says what flow-go does instead. Keys that only FlowSim writes, as in
        `plan --expand`, are described in `flowsim schema`.

        The default of a key marked *Decisive* can decide an answer. If your file omits it, the answer names its value
        after "Assumed".
        """);

    /// <summary>A built-in profile, which shows which keys get their default from profiles.</summary>
    private readonly YamlMapping profileValues = Profile.Read(InputFile.BuiltIn("Profiles", "mainnet-2025.yaml")).Model;
    private readonly Dictionary<YamlShape, string> headings = [];
    private readonly HashSet<YamlShape> reusedSections = [];

    /// <summary>A link to where each key is defined.</summary>
    private readonly Dictionary<Field, string> linkByDefinedKey = [];
    private readonly HashSet<YamlShape> writtenSections = [];

    /// <summary>For each key whose default differs in an upgrade study, the remark for its default column: "in a study,
    /// X" for an ordinary key, and "outside a study, Y" for the study's matching key.</summary>
    private readonly Dictionary<Field, string> otherDefaults = StudyDefaults.All
        .Select(studyDefault => (studyDefault.Path, Text: $"in a study, {studyDefault.InStudy}"))
        .Concat(StudyDefaults.All.Where(studyDefault => studyDefault.StudyPath is not null)
            .Select(
                studyDefault => (Path: studyDefault.StudyPath!, Text: $"outside a study, {studyDefault.OutsideStudy}")))
        .ToDictionary(entry => KeyPath.FieldAt(ScenarioFormat.Section, entry.Path)!, entry => entry.Text);

    public static string Text()
    {
        KeysPage keys = new();
        keys.AssignHeadings(ScenarioFormat.File, path: "");
        keys.page.Heading(KeyTypes.Heading);
        keys.page.Table(["type", "value"],
            KeyTypes.All.Select(string[] (type) => [type.Name, DescribeValue(type.Shape)]));
        keys.WriteSection(ScenarioFormat.File, profileValue: null);
        keys.WriteShortNames();
        keys.WriteUnestimatedKeys();
        keys.page.Heading("Built-in profiles");
        keys.page.Paragraph("Node counts by role. Each profile's file gives the sources of its values.");
        keys.page.Table(["profile", .. NodesFormat.Roles.Select(role => role.Name), "description"],
            Profile.BuiltIn.Select(ProfileRow));
        return keys.page.ToString();
    }

    private void WriteShortNames()
    {
        page.Heading("Short names in a study");
        (string Name, string Path)[] aliases = [.. InputList.All
            .Where(input => input is { BelongsToStudy: true, WhyNotSweepable: null })
            .SelectMany(input => input.Names.SkipLast(1)
                .Select(name => (Name: name, Path: input.Path.Replace("upgrade-study.", ""))))];
        page.Paragraph("In an upgrade study, the last part of each of these paths is its "
            + "[short name](sets.md#vary-any-input): "
            + $"{FormatList(aliases.Where(IsLastPart).Select(alias => alias.Path))}.");
        IEnumerable<string> others =
            aliases.Where(alias => !IsLastPart(alias)).Select(alias => $"`{alias.Name}` (`{alias.Path}`)");
        page.Paragraph($"The other short names are {string.Join(", ", others)}.");

        static bool IsLastPart((string Name, string Path) alias) => alias.Path.Split('.')[^1] == alias.Name;
    }

    private void WriteUnestimatedKeys()
    {
        page.Heading("Keys that rule out the estimate");
        IEnumerable<InputPath> inputs = InputList.InStudies
            .Where(input => input.BelongsToStudy && input.Field.CanPreventEstimate);
        page.Paragraph("An arm of an upgrade study that uses one of these keys has no "
            + "[estimate from the schedule](../rare-causes.md#the-estimate-from-the-schedule): "
            + $"{FormatList(inputs.Select(input => input.Path))}.");
    }

    private static string[] ProfileRow(string profile)
    {
        YamlMapping file = (YamlMapping)YamlText.Parse(InputFile.BuiltIn("Profiles", $"{profile}.yaml"));
        YamlMapping nodes = (YamlMapping)file.Find(ModelFormat.Nodes.Key)!;
        return
        [
            $"[{profile}](../../Scenarios/Profiles/{profile}.yaml)",
            .. NodesFormat.Roles.Select(role => (nodes.Find(role.Name) as YamlScalar)?.Text ?? "0"),
            ((YamlScalar)file.Find("description")!).Text,
        ];
    }

    /// <summary>
    /// Assigns headings recursively: a section's key path, or its own name if several keys lead to it.
    /// </summary>
    private void AssignHeadings(YamlShape section, string path)
    {
        string ownName = Capitalize(section.Expected);
        if (!headings.TryAdd(section, path.Length == 0 ? ownName : path))
        {
            reusedSections.Add(section);
            if (!headings.ContainsValue(ownName)) headings[section] = ownName;
            return;
        }

        foreach (Field field in ListedFieldsOf(section).Where(field => DocumentsNestedKeys(section, field)))
        {
            // Paths start inside a scenario, not at the top of the file.
            string innerPath = path.Length == 0 ? field.Key : $"{path}.{field.Key}";
            if (section == ScenarioFormat.File) innerPath = "";
            foreach (YamlShape inner in SectionsIn(field.Shape)) AssignHeadings(inner, innerPath);
        }
    }

    private void WriteSection(YamlShape section, YamlNode? profileValue)
    {
        string heading = headings[section];
        page.Heading(heading);
        List<Key> newKeys = [], repeatedKeys = [];
        foreach (Key key in KeysOf(section, profileValue, prefix: ""))
        {
            if (linkByDefinedKey.TryAdd(key.Field, $"[{headings[key.Section]}]({Page.Anchor(heading)})"))
                newKeys.Add(key);
            else repeatedKeys.Add(key);
        }

        if (section == ImageCosts.Section)
        {
            page.Paragraph($"The keys of {Link(headings[ProcessingFormat.Section])}, except `cores`. Each takes a "
                + $"[factor or short time]({Page.Anchor(KeyTypes.Heading)}).");
            return;
        }

        if (newKeys.Count > 0) page.Table(["key", "default", "meaning"], Rows(newKeys));
        IEnumerable<string> repeated = repeatedKeys.GroupBy(key => linkByDefinedKey[key.Field])
            .Select(same => $"As in {same.Key}: {FormatList(same.Select(key => key.Path))}.");
        if (repeatedKeys.Count > 0) page.Paragraph(string.Join(' ', repeated));
        foreach (Key key in newKeys.Where(key => DocumentsNestedKeys(key.Section, key.Field)))
        {
            foreach (YamlShape inner in SectionsIn(key.Field.Shape).Where(inner => !IsInline(inner)))
            {
                if (writtenSections.Add(inner))
                    WriteSection(inner, section == ScenarioFormat.File ? profileValues : key.ProfileValue);
            }
        }
    }

    /// <summary>A section's keys, each followed by the keys of its inline sections, as <c>spike</c> is by
    /// <c>spike.chance</c>.</summary>
    private IEnumerable<Key> KeysOf(YamlShape section, YamlNode? profileValue, string prefix) =>
        ListedFieldsOf(section).Select(field => new Key(section, field, prefix, ProfileValueOf(profileValue, field)))
            .SelectMany(key => SectionsIn(key.Field.Shape).Where(IsInline)
                .SelectMany(inner => KeysOf(inner, key.ProfileValue, $"{key.Path}.")).Prepend(key));

    private bool IsInline(YamlShape section) =>
        section.Fields.Count <= MaxInlineKeys && !reusedSections.Contains(section) && headings[section].Contains('.');

    /// <summary>
    /// Whether to document a key's nested keys under this section. Some keys that a set or condition overrides are
    /// documented only under the scenario.
    /// </summary>
    private static bool DocumentsNestedKeys(YamlShape section, Field field) =>
        (section != SetFormat.Section && section != VariantFormat.Section)
        || field.Key is not ("state" or "upgrade" or "upgrade-study" or "outages" or "faults" or "liars");

    /// <summary>Keys that differ only in their names, such as one for each role, share a row.</summary>
    private IEnumerable<string[]> Rows(IEnumerable<Key> keys) => keys
        .GroupBy(key => key.Prefix + string.Join('|', Row(key)[1..]), Row)
        .Select(string[] (same) => [string.Join(", ", same.Select(row => row[0])), .. same.First()[1..]]);

    private string[] Row(Key key)
    {
        Field field = key.Field;
        string meaning = field.Definition;
        // Without the role's name, the keys of all roles read alike and share a row.
        string? role = NodesFormat.Roles.Select(role => role.Name)
            .FirstOrDefault(name => field.Key == name || field.Key == $"{name}-nodes");
        if (role is not null) meaning = meaning.Replace($"of {role} nodes", "of this role's nodes");
        string defaultText = (key.ProfileValue, field.DefaultInWords) switch
        {
            (null, var words) => words ?? "",
            (_, null) => "*profile*",
            (_, var words) => $"*profile*, else {words}",
        };
        if (TypeOf(field) is { } type) meaning = $"*{type}:* {meaning}";
        if (field.Gaps.Count > 0) meaning += $" *Not in flow-go:* {FormatList(field.Gaps.Select(gap => gap.Name))}.";
        if (field.Assumption is not null) meaning += " *Decisive.*";
        bool isRequired = field.IsRequired && defaultText.Length == 0;
        if (otherDefaults.TryGetValue(field, out string? otherDefault))
            defaultText = defaultText.Length == 0 ? otherDefault : $"{defaultText}; {otherDefault}";
        string name = isRequired ? $"**`{key.Path}`**" : $"`{key.Path}`";
        if (HeadingsIn(field.Shape) is not [var first, .. var others]) return [name, defaultText, meaning];
        meaning += string.Concat(others.Select(heading => $" See also {Link(heading)}."));
        return [$"[{name}]({Page.Anchor(first)})", defaultText, meaning];
    }

    /// <summary>The values that a key takes, by the name of their type if it has one; null if the key's default or its
    /// nested keys show them.</summary>
    private static string? TypeOf(Field field)
    {
        if (SectionsIn(field.Shape).ToArray() is [var only] && only.Expected == field.Shape.Expected) return null;
        string values = DescribeValue(field.Shape);
        bool hasLiteralDefault = field.DefaultInWords is "true" or "false" or [>= '0' and <= '9', ..];
        if (hasLiteralDefault && KeyTypes.Plain.Any(shape => DescribeValue(shape) == values)) return null;
        string? name = KeyTypes.All.FirstOrDefault(type => DescribeValue(type.Shape) == values).Name;
        return name is null ? values : $"[{name}]({Page.Anchor(KeyTypes.Heading)})";
    }

    private static string DescribeValue(YamlShape shape) => (shape.InReference ?? shape.Allowed).Replace(" | ", ", ");

    /// <summary>The headings of the tables that have the keys of a value of this shape.</summary>
    private string[] HeadingsIn(YamlShape shape) =>
        [.. SectionsIn(shape).Where(section => !IsInline(section)).Select(section => headings[section])];

    private static IEnumerable<Field> ListedFieldsOf(YamlShape section) =>
        section.Fields.Where(field => !field.IsGenerated);

    private static YamlNode? ProfileValueOf(YamlNode? profile, Field field) =>
        (profile as YamlMapping)?.Find(field.Key);

    /// <summary>The sections that a value of this shape may contain, looking inside wrappers such as lists.</summary>
    private static IEnumerable<YamlShape> SectionsIn(YamlShape shape) =>
        shape.Fields.Count > 0 ? [shape] : shape.Inner.SelectMany(SectionsIn).Distinct();

    private static string Link(string heading) => $"[{heading}]({Page.Anchor(heading)})";

    private static string Capitalize(string text) => char.ToUpperInvariant(text[0]) + text[1..];

    private static string FormatList(IEnumerable<string> names) => string.Join(", ", names.Select(name => $"`{name}`"));

    /// <param name="Prefix">The path from the table's section to the key's own.</param>
    private sealed record Key(YamlShape Section, Field Field, string Prefix, YamlNode? ProfileValue)
    {
        public string Path => Prefix + Field.Key;
    }
}
