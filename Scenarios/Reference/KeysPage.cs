using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Reference;

/// <summary>The reference page of scenario keys: a table per section, in format order.</summary>
internal sealed class KeysPage
{
    private const string DefaultMark = "Default ";

    private readonly Page page = new("Scenario keys", """
        Every key of a scenario file. Keys in **bold** are required. *Profile* in the default column means that the
        value comes from the scenario's `profile`: see the files under [Built-in profiles](#built-in-profiles). A key
        marked "Only if" has no effect otherwise. For an introduction, see [Describe a network](../write-a-scenario.md).
        """);

    private readonly YamlMapping sections = Profile.Read(InputFile.BuiltIn("Profiles", "mainnet-2025.yaml")).Model;
    private readonly Dictionary<YamlShape, string> headings = [];
    private readonly Dictionary<Field, string> told = [];
    private readonly HashSet<YamlShape> written = [];

    /// <summary>The default of a key in a study, and that of a study's key in other scenarios.</summary>
    private readonly Dictionary<Field, string> otherDefaults = StudyDefaults.All
        .Select(studyDefault => (studyDefault.Path, Text: $"in a study, {studyDefault.InStudy}"))
        .Concat(StudyDefaults.All.Where(studyDefault => studyDefault.StudyPath is not null)
            .Select(
                studyDefault => (Path: studyDefault.StudyPath!, Text: $"outside a study, {studyDefault.Otherwise}")))
        .ToDictionary(entry => KeyPath.FieldAt(ScenarioFormat.Section, entry.Path)!, entry => entry.Text);

    /// <summary>Known once all sections are written.</summary>
    private KeyTypes Types => field ??= new([.. told.Keys.Select(key => Value(key.Shape))]);

    public static string Text()
    {
        KeysPage keys = new();
        keys.Name(ScenarioFormat.File, "");
        keys.page.Heading(KeyTypes.Heading);
        keys.page.DeferredTable(["type", "value"], () => keys.Types.Rows);
        keys.Write(ScenarioFormat.File, null);
        keys.WriteUnestimatedKeys();
        keys.page.Heading("Built-in profiles");
        keys.page.Line("Node counts by role. Each profile's file gives the sources of its values.");
        keys.page.Table(["profile", .. NodesFormat.Roles.Select(role => role.Name), "description"],
            Profile.BuiltIn.Select(ProfileRow));
        return keys.page.ToString();
    }

    private void WriteUnestimatedKeys()
    {
        page.Heading("Keys that rule out the estimate");
        page.Line("An arm of an upgrade study that uses one of these keys has no "
            + "[estimate from the schedule](../rare-causes.md#the-estimate-from-the-schedule).");
        IEnumerable<InputPath> inputs = InputList.InStudies
            .Where(input => input.BelongsToStudy && input.Field.CanPreventEstimate);
        page.Line(string.Join('\n', inputs.Select(input => $"- `{input.Path}`")));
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
    private void Name(YamlShape section, string path)
    {
        string own = Capital(section.Expected);
        if (!headings.TryAdd(section, path.Length == 0 ? own : path))
        {
            if (!headings.ContainsValue(own)) headings[section] = own;
            return;
        }

        foreach (Field field in section.Fields.Where(field => IsHome(section, field)))
        {
            foreach (YamlShape inner in Sections(field.Shape))
            {
                Name(inner, section == ScenarioFormat.File ? ""
                    : path.Length == 0 ? field.Key : $"{path}.{field.Key}");
            }
        }
    }

    private void Write(YamlShape section, YamlNode? profile)
    {
        string heading = headings[section];
        page.Heading(heading);
        Field[] known = [.. section.Fields.Where(told.ContainsKey)];
        Field[] fresh = [.. section.Fields.Except(known)];
        if (fresh.Length > 0)
            page.DeferredTable(["key", "value", "default", "meaning"], () => Rows(fresh, profile));
        foreach (IGrouping<string, Field> same in known.GroupBy(field => told[field]))
            page.Line($"Also, as in {Link(same.Key)}: {string.Join(", ", same.Select(field => $"`{field.Key}`"))}.");
        foreach (Field field in fresh) told[field] = heading;
        foreach (Field field in fresh.Where(field => IsHome(section, field)))
        {
            foreach (YamlShape inner in Sections(field.Shape))
            {
                if (written.Add(inner))
                    Write(inner, section == ScenarioFormat.File ? sections : Under(profile, field));
            }
        }
    }

    /// <summary>
    /// Whether to document a key's nested keys under this section. Some keys that a set or condition overrides are
    /// documented only under the scenario.
    /// </summary>
    private static bool IsHome(YamlShape section, Field field) =>
        (section != SetFormat.Section && section != VariantFormat.Section)
        || field.Key is not ("state" or "upgrade" or "upgrade-study" or "outages" or "faults" or "liars");

    /// <summary>Keys that differ only in their names, such as one for each role, share a row.</summary>
    private IEnumerable<string[]> Rows(Field[] fields, YamlNode? profile) => fields
        .Select(field => Row(field, profile))
        .GroupBy(row => string.Join('|', row[1..]))
        .Select(string[] (same) => [string.Join(", ", same.Select(row => row[0])), .. same.First()[1..]]);

    private string[] Row(Field field, YamlNode? profile)
    {
        string meaning = field.Description;
        string usual = "";
        int mark = meaning.IndexOf(DefaultMark, StringComparison.Ordinal);
        if (mark >= 0)
        {
            int end = meaning.IndexOf(". ", mark, StringComparison.Ordinal);
            if (end < 0) end = meaning.Length - 1;
            usual = meaning[(mark + DefaultMark.Length)..end];
            if (Under(profile, field) is not null) usual = $"*profile*, else {usual}";
            meaning = (meaning[..mark] + meaning[(end + 1)..].TrimStart()).TrimEnd();
        }
        else if (Under(profile, field) is not null)
        {
            usual = "*profile*";
        }

        if (field.Condition?.OnlyIf is { } condition) meaning += $" Only if {condition}.";
        if (InputList.All.FirstOrDefault(input => input.Field == field && input.Refusal is null) is
            { BelongsToStudy: true, Names: [.. { Length: > 0 } names, _] })
            meaning += $" Short name in a study: {string.Join(" or ", names)}.";
        bool isRequired = field.IsRequired && usual.Length == 0;
        if (otherDefaults.TryGetValue(field, out string? other))
            usual = usual.Length == 0 ? other : $"{usual}; {other}";
        string key = isRequired ? $"**`{field.Key}`**" : $"`{field.Key}`";
        return [key, Types.Shortened(Value(field.Shape)), usual, meaning];
    }

    private string Value(YamlShape shape)
    {
        YamlShape[] sections = [.. Sections(shape)];
        if (sections.Length == 0)
            return shape.Expected is "a metric" ? "[a metric](metrics.md)" : shape.Allowed;
        string links = string.Join(", ", sections.Select(section => Link(headings[section])));
        bool isOnly = sections is [{ } only] && only.Expected == shape.Expected;
        return isOnly ? links : $"{shape.Allowed}: {links}";
    }

    private static YamlNode? Under(YamlNode? profile, Field field) => (profile as YamlMapping)?.Find(field.Key);

    /// <summary>The sections that a value of this shape may contain, looking inside wrappers such as lists.</summary>
    private static IEnumerable<YamlShape> Sections(YamlShape shape) =>
        shape.Fields.Count > 0 ? [shape] : shape.Inner.SelectMany(Sections).Distinct();

    private static string Link(string heading) => $"[{heading}]({Page.Anchor(heading)})";

    private static string Capital(string text) => char.ToUpperInvariant(text[0]) + text[1..];
}
