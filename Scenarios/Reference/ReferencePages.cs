using System.CommandLine;
using System.Text;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report;
using FlowSim.Oracles;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Reference;

/// <summary>The reference pages, generated from the definitions in the code.</summary>
public static class ReferencePages
{
    /// <summary>The folder of the pages in the repository.</summary>
    public const string Folder = "docs/reference";

    /// <summary>All pages by file name.</summary>
    /// <param name="root">The command tree.</param>
    public static IReadOnlyList<(string File, string Text)> All(Command root) =>
    [
        ("scenario-keys.md", KeysPage.Text()),
        ("metrics.md", MetricsPage.Text()),
        ("files.md", FilesPage.Text()),
        ("warnings.md", FindingsPage.Text()),
        ("checks.md", ChecksPage.Text()),
        ("commands.md", CommandsPage.Text(root)),
    ];

    /// <summary>The hidden command that writes the pages.</summary>
    public static Command Verb(Command root)
    {
        Command verb = new("docs", $"Regenerate {Folder} in a source checkout.") { Hidden = true };
        verb.SetAction(_ =>
        {
            foreach ((string file, string text) in All(root)) File.WriteAllText(Path.Combine(Folder, file), text);
            return ExitCode.Ok;
        });
        return verb;
    }
}

/// <summary>A Markdown page builder.</summary>
internal sealed class Page
{
    private readonly StringBuilder text = new();

    /// <summary>Starts a page with a do-not-edit notice.</summary>
    public Page(string title, string introduction)
    {
        text.Append("<!-- Written by `flowsim docs` from the definitions in the code. Do not edit. -->\n");
        Line($"# {title}");
        Line(introduction);
    }

    public override string ToString() => text.ToString();

    /// <summary>GitHub's anchor for a heading.</summary>
    public static string Anchor(string heading) => "#" + string.Concat(heading.ToLowerInvariant()
        .Where(c => char.IsAsciiLetterOrDigit(c) || c is ' ' or '-' or '_').Select(c => c == ' ' ? '-' : c));

    public void Heading(string heading) => Line($"## {heading}");

    /// <summary>Appends a paragraph.</summary>
    public void Line(string paragraph) => text.Append(paragraph).Append("\n\n");

    /// <summary>Appends a table, escaping the cells.</summary>
    public void Table(IReadOnlyList<string> heads, IEnumerable<IReadOnlyList<string>> rows)
    {
        Row(heads);
        Row([.. heads.Select(_ => "---")]);
        foreach (IReadOnlyList<string> row in rows) Row([.. row.Select(Cell)]);
        text.Append('\n');
    }

    private static string Cell(string cell) => Quote.Markdown(cell, MarkdownPlace.Cell);

    private void Row(IReadOnlyList<string> cells) => text.Append("| ").AppendJoin(" | ", cells).Append(" |\n");
}

/// <summary>The reference page of scenario keys: a table per section, in format order.</summary>
internal sealed class KeysPage
{
    private const string DefaultMark = "Default ";

    private readonly Page page = new("Scenario keys", """
        Every key of a scenario file. Keys in **bold** are required. *Profile* in the default column means that the
        value comes from the scenario's `profile`: see the files under [Built-in profiles](#built-in-profiles). For an
        introduction, see [Describe a network](../write-a-scenario.md).
        """);

    private readonly YamlMapping world = Profile.Read(InputFile.BuiltIn("Profiles", "mainnet-2025.yaml")).World;
    private readonly Dictionary<Shape, string> headings = [];
    private readonly Dictionary<Field, string> told = [];
    private readonly HashSet<Shape> written = [];

    /// <summary>The default of a key in a study, and that of a study's key in other scenarios.</summary>
    private readonly Dictionary<Field, string> otherDefaults = StudyDefaults.All
        .Select(one => (one.Path, Text: $"in a study, {one.InStudy}"))
        .Concat(StudyDefaults.All.Where(one => one.StudyPath is not null)
            .Select(one => (Path: one.StudyPath!, Text: $"outside a study, {one.Otherwise}")))
        .ToDictionary(one => KeyPath.FieldAt(ScenarioFormat.Section, one.Path)!, one => one.Text);

    public static string Text()
    {
        KeysPage keys = new();
        keys.Name(ScenarioFormat.File, "");
        keys.Write(ScenarioFormat.File, null);
        keys.WriteUnestimatedKeys();
        keys.page.Heading("Built-in profiles");
        keys.page.Line("Node counts by role. Each profile's file gives the sources of its values.");
        keys.page.Table(["profile", .. NodesFormat.Roles.Select(role => role.Name), "description"],
            Profile.BuiltIn.Select(WorldRow));
        return keys.page.ToString();
    }

    private void WriteUnestimatedKeys()
    {
        page.Heading("Keys that rule out the estimate");
        page.Line("An arm of an upgrade study that uses one of these keys has no "
            + "[estimate from the schedule](../rare-causes.md#the-estimate-from-the-schedule).");
        IEnumerable<InputPath> inputs = InputList.InStudies
            .Where(input => input.IsOfStudy && input.Field.CanPreventEstimate);
        page.Line(string.Join('\n', inputs.Select(input => $"- `{input.Path}`")));
    }

    private static string[] WorldRow(string profile)
    {
        YamlMapping file = (YamlMapping)YamlText.Parse(InputFile.BuiltIn("Profiles", $"{profile}.yaml"));
        YamlMapping nodes = (YamlMapping)file.Find(WorldFormat.Nodes.Key)!;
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
    private void Name(Shape section, string path)
    {
        string own = Capital(section.Expected);
        if (!headings.TryAdd(section, path.Length == 0 ? own : path))
        {
            if (!headings.ContainsValue(own)) headings[section] = own;
            return;
        }

        foreach (Field field in section.Fields.Where(field => IsHome(section, field)))
        {
            foreach (Shape inner in Sections(field.Shape))
            {
                Name(inner, section == ScenarioFormat.File ? ""
                    : path.Length == 0 ? field.Key : $"{path}.{field.Key}");
            }
        }
    }

    private void Write(Shape section, YamlNode? profile)
    {
        string heading = headings[section];
        page.Heading(heading);
        Field[] known = [.. section.Fields.Where(told.ContainsKey)];
        Field[] fresh = [.. section.Fields.Except(known)];
        if (fresh.Length > 0)
            page.Table(["key", "value", "default", "meaning"], fresh.Select(field => Row(field, profile)));
        foreach (IGrouping<string, Field> same in known.GroupBy(field => told[field]))
            page.Line($"Also, as in {Link(same.Key)}: {string.Join(", ", same.Select(field => $"`{field.Key}`"))}.");
        foreach (Field field in fresh) told[field] = heading;
        foreach (Field field in fresh.Where(field => IsHome(section, field)))
        {
            foreach (Shape inner in Sections(field.Shape))
            {
                if (written.Add(inner))
                    Write(inner, section == ScenarioFormat.File ? world : Under(profile, field));
            }
        }
    }

    /// <summary>
    /// Whether to document a key's nested keys under this section. Some keys that a set or condition overrides are
    /// documented only under the scenario.
    /// </summary>
    private static bool IsHome(Shape section, Field field) =>
        (section != SetFormat.Section && section != OtherWorldFormat.Section)
        || field.Key is not ("state" or "upgrade" or "upgrade-study" or "outages" or "faults" or "liars");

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

        if (field.Condition?.OnlyIf is { } condition) meaning += $" Takes effect only if {condition}.";
        if (InputList.All.FirstOrDefault(input => input.Field == field && input.Refusal is null) is
            { IsOfStudy: true, Names: [.. { Length: > 0 } names, _] })
            meaning += $" Short name in a study: {string.Join(" or ", names)}.";
        bool isRequired = field.IsRequired && usual.Length == 0;
        if (otherDefaults.TryGetValue(field, out string? other))
            usual = usual.Length == 0 ? other : $"{usual}; {other}";
        return [isRequired ? $"**`{field.Key}`**" : $"`{field.Key}`", Value(field.Shape), usual, meaning];
    }

    private string Value(Shape shape)
    {
        Shape[] sections = [.. Sections(shape)];
        if (sections.Length == 0)
            return shape.Expected is "a metric" ? "[a metric](metrics.md)" : shape.Allowed;
        string links = string.Join(", ", sections.Select(section => Link(headings[section])));
        bool isOnly = sections is [{ } only] && only.Expected == shape.Expected;
        return isOnly ? links : $"{shape.Allowed}: {links}";
    }

    private static YamlNode? Under(YamlNode? profile, Field field) => (profile as YamlMapping)?.Find(field.Key);

    /// <summary>The sections that a value of this shape may contain, looking inside wrappers such as lists.</summary>
    private static IEnumerable<Shape> Sections(Shape shape) =>
        shape.Fields.Count > 0 ? [shape] : shape.Inner.SelectMany(Sections).Distinct();

    private static string Link(string heading) => $"[{heading}]({Page.Anchor(heading)})";

    private static string Capital(string text) => char.ToUpperInvariant(text[0]) + text[1..];
}

/// <summary>The reference page of metrics and their comparison criteria.</summary>
internal static class MetricsPage
{
    public static string Text()
    {
        Page page = new("Metrics", """
            The metrics of a run. Use these names in `expect`, `margins` and `compare --metrics`; they are also the
            columns of `all-runs.csv`. The terminal shows the metrics in **bold**; the files have all of them.
            Capitals in a name are a placeholder: `CLASS-exposed` stands for names such as `restored-backup-exposed`.

            Two sets are equivalent in a metric if they differ by less than its *equivalence margin*. A percentage is
            relative to the baseline set's median (for a count of failures, its mean), and `margins` overrides the
            default. *No direction* means that neither higher nor lower is better: `compare` then says `differs`
            instead of `better` or `worse`. The last column names the corresponding Prometheus metric of flow-go.
            """);
        List<MetricDefinition> others = [.. MetricCatalogue.Known.Except(RateMetrics.All)];
        foreach ((string heading, IReadOnlyList<MetricDefinition> metrics) in Groups)
        {
            Write(page, heading, metrics);
            others.RemoveAll(metrics.Contains);
        }

        page.Line("For the rate per case of another role, put the role first, as in "
            + "`verification-diverged-per-rejoin`. For restarts, restores, copies and joins by "
            + "[image and state](../divergence.md#image-and-state), append these, as in "
            + "`diverged-per-restore-new-image-old-state`. Without an activation, append only the image.");
        if (others.Count > 0) Write(page, "Others", others);
        Write(page, "Periods", [PeriodMetrics.RecoveryLength]);
        page.Line("Every quantile of a latency also has a value in each [period](../statistics.md#periods). Append "
            + "`:before`, `:during`, `:recovery` or `:after` to its name, as in `wait-to-finality-p99:after`.");
        page.Heading("Classes of starts");
        page.Table(["`CLASS` in a metric's name", "meaning"], MetricFamilies.Classes);
        return page.ToString();
    }

    private static readonly (string Heading, IReadOnlyList<MetricDefinition> Metrics)[] Groups =
    [
        ("Health", About(MetricTopic.Health)),
        ("Transaction latency", About(MetricTopic.Latency)),
        ("Consensus", About(MetricTopic.Consensus)),
        ("Transactions, execution and seals", About(MetricTopic.Pipeline)),
        ("Load and lost transactions", About(MetricTopic.Load)),
        ("Epochs and membership", About(MetricTopic.Epochs)),
        ("Upgrades", About(MetricTopic.Upgrades)),
        ("Recovery", About(MetricTopic.Recovery)),
        ("Halt risk", About(MetricTopic.HaltRisk)),
        ("Upgrade studies: means within the divergence window, in arms.csv", WindowMetrics.All),
        ("Exposure and risk: in every answer on an upgrade, and compared if the scenario names them",
            ExposureMetrics.All),
        ("Divergence rates: pooled over runs, and compared if the scenario names them", RateMetrics.Listed),
    ];

    private static MetricDefinition[] About(MetricTopic topic) =>
        [.. MetricTable.Entries.Where(entry => entry.Topic == topic).SelectMany(entry => entry.Metrics)];

    private static void Write(Page page, string heading, IEnumerable<MetricDefinition> metrics)
    {
        page.Heading(heading);
        page.Table(["metric", "unit", "meaning", "if the run ends first", "good", "equivalence margin",
            "in flow-go"],
            MetricFamilies.Rows(metrics));
    }
}

/// <summary>The reference page of invariants.</summary>
internal static class ChecksPage
{
    /// <summary>A scenario that enables every invariant check.</summary>
    private const string World = """
        format: 2
        scenarios:
          - name: checks
            question: Which checks are there?
            profile: mainnet-2025
            nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }
            epoch: { views: 1000, target-view-time: 800ms }
            pipeline: { clusters: 1 }
            protocol: { staking-views: 800, dkg-phase-views: 20, safety-threshold: 20, extension-views: 100 }
            seeds: 1
            duration: { time: 1s }
            sets: [ { name: base } ]
        """;

    public static string Text()
    {
        Page page = new("Checks", """
            Invariants that hold in every correct run, whatever faults are injected. They are checked during the
            simulation. A violation ends the run with a message that begins with the name of the check, the time, the
            node and the view. See also [Exit codes](commands.md#exit-codes).
            """);
        RunSpec all = Plan.Of(ScenarioFile.Of("checks", World))[0].Spec;
        HashSet<string> told = [];
        Write("Consensus", all with { Protocol = null, Pipeline = null });
        Write("Epochs and the protocol state", all with { Pipeline = null });
        Write("Transactions, execution and seals", all);
        return page.ToString();

        void Write(string heading, RunSpec run)
        {
            page.Heading(heading);
            page.Table(["check", "invariant"], OracleCatalogue.Explain(run).Where(oracle => told.Add(oracle.Name))
                .Select(IReadOnlyList<string> (oracle) => [$"`{oracle.Name}`", oracle.Meaning]));
        }
    }
}
