using System.Text;
using System.Threading;
using FlowSim.Analysis.Report.Page;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Briefing;

/// <summary>The verb <c>brief</c>: a page for operators about an upgrade of their nodes.</summary>
/// <remarks>It writes an ordinary scenario file, and makes its runs as <c>run</c> does.</remarks>
/// <param name="order">What it is about.</param>
/// <param name="options">How runs are made, and where results go; its file is the node list.</param>
/// <param name="output">Gets progress and answers.</param>
/// <param name="error">Gets everything that is wrong.</param>
/// <param name="columns">Width of the terminal; null if output goes elsewhere.</param>
public sealed class BriefCommand(
    BriefOrder order, RunOptions options, TextWriter output, TextWriter error, int? columns)
{
    private readonly TextWriter error = TextWriter.Synchronized(error);
    private readonly BriefOrder order = order.Checked();

    /// <summary>Makes the runs that are missing, and writes the page.</summary>
    /// <param name="command">The command line, for the head of the scenario file.</param>
    /// <param name="cancel">Stops soon; finished runs stay.</param>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    public int Run(string command, CancellationToken cancel)
    {
        string name = $"{Path.GetFileNameWithoutExtension(options.File)}-{order.Playbook.Name}.yaml";
        string file = Path.Combine(options.Out, name);
        // The folder says what is wrong with it before anything is written there.
        ResultsFolder folder = new(options.Out, line => error.Write(line + "\n"), hasFigures: false);
        if (order.Plan.Steps.Count == 0)
        {
            Sheet done = BriefSheet.Done(order);
            output.Write($"{done.Title}\n\n{done.Parts[0].Question} {done.Parts[0].Answer}\n"
                + $"{string.Join('\n', done.Small)}\n\nRunbook: {folder.Write(file, done, "brief")}\n");
            return ExitCode.Ok;
        }

        IReadOnlyList<Rehearsal> rehearsals = order.Playbook.Rehearsals(order.Rehearsed);
        WriteFirst(file, folder);
        Made made = Make(file, command, rehearsals, isContinued: false, cancel);
        if (made.Folder is null || !made.Outcomes.ContainsKey(rehearsals[0].Name)) return made.Code;
        Outcome[] outcomes = [.. rehearsals.Select(one => made.Outcomes.GetValueOrDefault(one.Name)).OfType<Outcome>()];
        Rehearsal[] trials =
            [.. Trouble.Of(order, outcomes).Select(trouble => trouble.Trial()).OfType<Rehearsal>()];
        if (made.Code == ExitCode.Ok && trials.Length > 0)
        {
            output.Write("\nSome runs halted or lost a node. Simulating the runbook's recovery steps on them.\n");
            made = Make(file, command, [.. rehearsals, .. trials], isContinued: true, cancel);
            if (made.Folder is null) return made.Code;
        }

        Sheet sheet = new BriefSheet(order, outcomes, made.Outcomes).Make();
        output.Write("\n");
        foreach (SheetPart part in sheet.Parts.Where(part => part.IsSimulated
            || part.Question.Equals(BriefSheet.MayHalt, StringComparison.Ordinal)))
            output.Write($"{part.Question} {part.Answer}\n");
        if (order is { Announced: null } or { Contact: null })
            output.Write("\nThe runbook has blanks to fill in; --announced and --call set them.\n");
        output.Write($"\nRunbook: {made.Folder.Write(file, sheet, "brief")} (as Markdown: brief.md)\n"
            + $"Simulation report: {made.Page}\nScenarios: {file}\n");
        return made.Code;
    }

    /// <summary>Says who does what, and writes all of the page that takes no simulation: somebody may need it now.
    /// </summary>
    private void WriteFirst(string file, ResultsFolder folder)
    {
        Sheet sheet = new BriefSheet(order, [], new Dictionary<string, Outcome>(StringComparer.Ordinal)).Make();
        output.Write($"{sheet.Title}\n\n{sheet.Lead}\n{string.Join('\n', BriefSheet.Fleet(order.Plan))}\n\n");
        if (order.Plan.Boundary is { } boundary) output.Write($"Governance: Set the version boundary to {boundary}.\n");
        foreach (string line in Duties.Lines(order)) output.Write($"{line}\n");
        foreach (SheetPart part in sheet.Parts.Where(part => part.Question.Equals(LateNodes.MaySet,
            StringComparison.Ordinal))) output.Write($"\n{part.Question} {part.Answer}\n");
        output.Write($"\nRunbook: {folder.Write(file, sheet, "brief")} (simulation results will be added)\n\n");
    }

    /// <summary>Writes the scenario file and makes what it lacks.</summary>
    private Made Make(string file, string command, IReadOnlyList<Rehearsal> rehearsals, bool isContinued,
        CancellationToken cancel)
    {
        string nodes = Path.GetRelativePath(options.Out, options.File).Replace('\\', '/');
        string text = Rehearsal.FileOf(order, command, nodes, rehearsals);
        NewFile.Replace(file, stream => stream.Write(Encoding.UTF8.GetBytes(text)));
        Dictionary<string, Outcome> outcomes = new(StringComparer.Ordinal);
        ResultsFolder? results = null;
        Batch batch = new(ScenarioFile.Load(file), options with { File = file }, output, error, columns)
        {
            // It is for those who look further, and told last.
            TellsPage = false,
            IsContinued = isContinued,
        };
        foreach (OnRecord on in batch.Simulate(batch.Plan, cancel))
        {
            results = batch.Folder;
            Rehearsal rehearsal = rehearsals.First(one => one.Name.Equals(on.Scenario.Name, StringComparison.Ordinal));
            outcomes[rehearsal.Name] = new Outcome(rehearsal, on.Measured);
            batch.Page.Add(Evaluation.Of(on));
        }

        return new Made(batch.Finish(), outcomes, results, batch.PageFile);
    }

    /// <summary>What the runs of a file came to.</summary>
    /// <param name="Code">One of <see cref="ExitCode"/>.</param>
    /// <param name="Outcomes">By scenario.</param>
    /// <param name="Folder">Where results go; null if there are none.</param>
    /// <param name="Page">The page of the scenarios.</param>
    private sealed record Made(int Code, IReadOnlyDictionary<string, Outcome> Outcomes, ResultsFolder? Folder,
        string? Page);
}

/// <summary>What a brief is to be about.</summary>
/// <param name="Inventory">The nodes, and what they are to run.</param>
/// <param name="Playbook">How the network changes.</param>
/// <param name="Window">How long operators have for the nodes that they change themselves.</param>
/// <param name="At">When it is to be, UTC; null if nobody says.</param>
/// <param name="Epoch">The epoch in which it is; null if nobody says.</param>
/// <param name="Profile">The world that the nodes stand in.</param>
/// <param name="Seeds">How often the planned upgrade is simulated.</param>
public sealed partial record BriefOrder(
    Inventory Inventory, Playbook Playbook, SimDuration Window, DateTime? At, EpochAhead? Epoch, string Profile,
    int Seeds)
{
    /// <summary>What of the world's network is the user's own, as keys of <c>network</c>; null for nothing.</summary>
    internal YamlMapping? OwnNetwork { get; init; }

    /// <summary>The height on the real chain; null if it is not known yet.</summary>
    public long? Height { get; init; }

    /// <summary>Where it is announced; null if nobody says.</summary>
    public string? Announced { get; init; }

    /// <summary>Whom operators call; null if nobody says.</summary>
    public string? Contact { get; init; }

    /// <summary>Which node starts which version, and when.</summary>
    internal FleetSchedule Plan => Playbook.PlanFor(this);

    /// <summary>The same, with the playbook that applies to the nodes' current versions.</summary>
    /// <exception cref="ScenarioException">The strategy cannot reach the target, or has nothing to do.</exception>
    public BriefOrder Checked()
    {
        BriefOrder order = this with { Playbook = Playbook.For(Inventory) };
        return order.Plan.Steps.Count > 0 || Playbook.HasDeadline ? order : throw new ScenarioException(
            $"{Inventory.File}: all nodes run {Inventory.To} already; name another version with --to");
    }

    /// <summary>The same in the user's own network.</summary>
    /// <param name="rtt">The file of round-trip times, from the results folder; null for the profile's.</param>
    /// <param name="placement">The share of nodes in each region, in millionths; null for the profile's.</param>
    public BriefOrder InNetwork(string? rtt, IEnumerable<(string Region, long Share)>? placement) => this with
    {
        OwnNetwork = (rtt, placement) is (null, null) ? null : Yaml.Mapping(
            ("rtt", rtt is null ? null : Yaml.Quoted(rtt)), ("placement", placement is null ? null : Yaml.Mapping() with
            {
                Entries = [.. placement.Select(place => new YamlEntry(Yaml.Quoted(place.Region),
                    Yaml.Word(FormattableString.Invariant($"{place.Share / 1e6m}"))))],
            })),
    };

    /// <summary>How often it is simulated with something otherwise.</summary>
    public int FewerSeeds => (Seeds + 1) / 2;

    /// <summary>The epochs of its world.</summary>
    public EpochLengths Lengths => EpochLengths.Of(World)!;

    /// <summary>Into how many clusters collection nodes are drawn. Few make one: smaller ones stop whenever a node
    /// restarts.</summary>
    public int Clusters => Inventory.Of(Role.Collection).Count() < 12 ? 1
        : PipelineFormat.Section.Read(World.World.Find(WorldFormat.Pipeline.Key)!).Spec.Clusters.Count;

    private Profile World => Format.Profile.Read(InputFile.BuiltIn("Profiles", $"{Profile}.yaml"));

    /// <summary>Where a simulation of some length begins in the real epoch, as keys of <c>state</c>; null if nothing of
    /// the epoch falls into it, or if it would begin while keys are made.</summary>
    internal YamlMapping? FirstState(SimDuration length) => At is { } at && Epoch is { } epoch && HasUsualKeys
        ? epoch.FirstState(at.AddSeconds(-Playbook.MomentIn(this).TotalSeconds), length, Lengths)
        : null;

    /// <summary>Whether keys are made for as long as in the simulated world. Others are not simulated.</summary>
    public bool HasUsualKeys => Epoch is not { IsFallback: false } epoch || Math.Abs(
        (epoch.KeysUntil - epoch.KeysFrom).TotalSeconds / Lengths.SecondsOf(Lengths.KeyViews) - 1) < 0.05;

    /// <summary>The same as it is simulated. In a window of days the same happens more slowly.</summary>
    public BriefOrder Rehearsed => IsShort ? this : this with { Window = SimDuration.FromSeconds(1800) };

    /// <summary>Whether all of it is simulated.</summary>
    public bool IsShort => Window <= SimDuration.FromSeconds(4 * 3600);

    /// <summary>How operators read its times.</summary>
    public Clock Clock => new(Playbook.Moment, At);
}

/// <summary>Times as operators read them: by the clock if the day is known, and else from a moment on.</summary>
/// <param name="Moment">The moment that times count from, as in <c>the height</c>.</param>
/// <param name="At">When it is expected, UTC; null if nobody says.</param>
public sealed record Clock(string Moment, DateTime? At)
{
    /// <summary>Reads <c>2027-01-13 14:00</c>.</summary>
    /// <exception cref="ScenarioException">It is none.</exception>
    public static DateTime? Read(string option, string? text) => text is null ? null
        : DateTime.TryParseExact(
            text, "yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture, DateTimeStyles.None, out DateTime at)
            ? at
            : throw new ScenarioException(
                $"{option}: '{text}' is not a UTC date and time such as \"2027-01-13 14:00\"");

    /// <summary>For instance <c>at 14:00</c>, or <c>5 min after the height</c>.</summary>
    public string Text(SimDuration after) =>
        At is null && after != SimDuration.Zero ? Since(after, Moment) : $"at {Since(after, Moment)}";

    /// <summary>For instance <c>13:45</c>, or <c>15 min before the height</c>.</summary>
    public string Time(SimDuration after) => Since(after, Moment);

    /// <summary>For instance <c>from 13:55 to 14:05</c>, or <c>from the height to 5 min after it</c>.</summary>
    public string Text(SimDuration from, SimDuration until) => $"from {Since(from, Moment)} to {Since(until, "it")}";

    private string Since(SimDuration after, string moment) => At is { } at
        ? at + TimeSpan.FromSeconds(after.TotalSeconds) is var time && time.Date == at.Date
            ? time.ToString("HH:mm", CultureInfo.InvariantCulture)
            : time.ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture)
        : after == SimDuration.Zero ? moment
        : after < SimDuration.Zero ? $"{Words.Time(SimDuration.Zero - after)} before {moment}"
        : $"{Words.Time(after)} after {moment}";
}
