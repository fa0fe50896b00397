using System.Text;
using System.Text.RegularExpressions;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;
using static System.FormattableString;

namespace FlowSim.Scenarios.Watching;

/// <summary>A session that an earlier or another <c>watch</c> saved.</summary>
/// <param name="ShownScenario">The scenario that was on the page.</param>
/// <param name="Edits">By scenario.</param>
internal sealed record SavedSession(
    string Path, string Format, DateTime Time, string ShownScenario, OrderedDictionary<string, LiveEdits> Edits)
{
    public string Name => System.IO.Path.GetFileName(Path);

    public string Summary => Invariant($"{Time:yyyy-MM-dd HH:mm}: ") + string.Join(", ",
        Edits.Values.SelectMany(edits => edits.Pins.Select(pin => $"pin {pin.Name}")
            .Concat(edits.Values.Select(value => value.ToString()))
            .Concat(edits.Confirmations.Select(confirmation => $"confirmed on {confirmation.SeedRange}"))
            .Concat(edits.UndoStack.TakeLast(1).Select(point => $"Undo restores {point.Description}"))));
}

/// <summary>Saves a session as a scenario file, with its edits under a key that other commands ignore.</summary>
/// <remarks>Each process writes a file of its own, directly in the results folder, where no command removes or moves
/// one. It replaces only what it last wrote itself.</remarks>
internal sealed class SessionFiles(string resultsFolder, string watchedPath)
{
    public const string Format = "flowsim-session/2";

    private const string SessionKey = YamlText.SharedPrefix + "session", ChecksumPrefix =
        $"# Checksum of {SessionKey}: ";

    private const string OriginKey = YamlText.SharedPrefix + "origin";

    private readonly string prefix = $"{Path.GetFileNameWithoutExtension(watchedPath)}-session-";
    private byte[] lastSavedBytes = [];

    /// <summary>This session's file; null until there is something to save.</summary>
    public string? CurrentPath { get; private set; }

    private string WatchedRelativePath => Path.GetRelativePath(resultsFolder, watchedPath).Replace('\\', '/');

    /// <summary>The saved sessions of the watched file that have any work, newest first.</summary>
    /// <param name="problems">Receives a sentence on each file that cannot be resumed.</param>
    public SavedSession[] Find(List<string> problems) => !Directory.Exists(resultsFolder) ? [] :
    [
        .. Directory.EnumerateFiles(resultsFolder, "*-session-*.yaml")
            .Where(path => Regex.IsMatch(Path.GetFileName(path), $@"^{Regex.Escape(prefix)}\d+\.yaml\z"))
            .Order(StringComparer.Ordinal).Select(path => Read(path, problems)).OfType<SavedSession>()
            .Where(session => session.Edits.Values.Any(edits => edits.HasEdits))
            .OrderByDescending(session => session.Time),
    ];

    /// <summary>An offered session as its file has it now, since another process may have continued it. If the file
    /// was damaged or removed meanwhile, the offered state is all that is left.</summary>
    /// <param name="notices">Receives a sentence if the file has changed.</param>
    public SavedSession ReadAgain(SavedSession offer, List<string> notices)
    {
        SavedSession? saved = Read(offer.Path, problems: []);
        if (saved is null)
            notices.Add($"{offer.Path} is now damaged or gone. Its session was resumed as it was when watch started.");
        else if (saved.Time != offer.Time)
            notices.Add($"{offer.Path} has changed since watch started. Its latest state was resumed.");
        return saved ?? offer;
    }

    /// <summary>Saves the shown draft and all scenarios' edits. No file is created until there are edits.</summary>
    /// <exception cref="IOException">The disk failed or is full; the last saved state is kept.</exception>
    public void Save(LiveDraft draft, OrderedDictionary<string, LiveEdits> editsByScenario)
    {
        if (CurrentPath is null && !editsByScenario.Values.Any(edits => edits.HasEdits)) return;
        YamlMapping scenario =
            LoneScenario.WithPathsMoved(draft.CurrentValues.FinalYaml, draft.File.Files.Pack(), watchedPath,
                Path.Combine(resultsFolder, prefix));
        YamlMapping session = Yaml.Mapping(("format", Format), ("file", Yaml.Quoted(WatchedRelativePath)),
            ("shown", draft.Scenario.Name),
            ("edits", editsByScenario.Select(pair => Yaml.Mapping(("scenario", pair.Key)).With(ToYaml(pair.Value)))));
        string text =
            $"# Written by flowsim watch, which can resume this session ({Format}). 'flowsim run' repeats it.\n"
            + BlockText.Format(Yaml.Mapping(
                ("format", draft.Scenario.Format), ("scenarios", Yaml.List(scenario)), (SessionKey, session)));
        byte[] bytes = Encoding.UTF8.GetBytes($"{text}{ChecksumPrefix}{Hash(text.Split('\n'))}\n");
        // If somebody edited or moved the last file, leave it alone and create another.
        if (!File.Exists(CurrentPath) || !File.ReadAllBytes(CurrentPath).SequenceEqual(lastSavedBytes))
            CurrentPath = Create(bytes);
        else if (!bytes.SequenceEqual(lastSavedBytes)) NewFile.Update(CurrentPath, stream => stream.Write(bytes));
        lastSavedBytes = bytes;
    }

    private string Create(byte[] bytes)
    {
        Directory.CreateDirectory(resultsFolder);
        return Enumerable.Range(1, int.MaxValue)
            .Select(number => Path.Combine(resultsFolder, Invariant($"{prefix}{number}.yaml")))
            .First(path => !Path.Exists(path) && NewFile.TryCreate(path, bytes));
    }

    private static YamlMapping ToYaml(LiveEdits edits) => Yaml.Mapping(
        ("content", edits.ScenarioHash), ("runs", edits.RunsHash),
        ("values", edits.Values.Select(value => Yaml.Mapping(("control", value.Control.Id),
            ("anchor", value.Control.Anchor), ("label", value.Control.Label),
            ("of-set", value.Control.ChangesCandidate), ("value", Yaml.Quoted(value.Text))))),
        ("from", edits.BaseName), ("from-keys", edits.BaseKeys), ("candidate", ToYaml(edits.Candidate)),
        ("pins", edits.Pins.Select(ToYaml)),
        ("confirmations", edits.Confirmations.Select(confirmation =>
            Yaml.Mapping(("seeds", confirmation.SeedRange), ("inputs", confirmation.InputsHash)))),
        ("tried", edits.TriedHashes),
        ("undo", edits.UndoStack.Select(point => ToYaml(point.Edits).With("pin-index", point.PinIndex))));

    private static YamlMapping? ToYaml(NamedSet? set) => set?.YamlWithName.With(OriginKey, set.Origin is { } origin
        ? Yaml.Mapping(("name", Yaml.Quoted(origin.Name)), ("keys", Yaml.Quoted(origin.KeysText)))
        : null);

    /// <summary>The checksum of the session's key, without blank lines and comments. It is needed because a truncated
    /// session may still be valid YAML.</summary>
    private static string Hash(string[] lines) => LiveDraft.Hash(lines
        .SkipWhile(line => !line.StartsWith($"{SessionKey}:", StringComparison.Ordinal))
        .Where(line => line.Length > 0 && !line.StartsWith('#')));

    /// <summary>Null for another file's session, a newer format, or a damaged file.</summary>
    private SavedSession? Read(string path, List<string> problems)
    {
        try
        {
            var file = InputFile.Of(path, File.ReadAllBytes(path));
            string[] lines = file.Text.ReplaceLineEndings("\n").Split('\n');
            string checksum = lines.LastOrDefault(line => line.StartsWith(ChecksumPrefix, StringComparison.Ordinal))
                ?? throw new ScenarioException("it is cut short, as the checksum at its end is missing");
            YamlNode session = Require(YamlText.ParseWhole(file), SessionKey);
            string format = TextOf(session, "format");
            if (!SessionMigration.CanRead(format)) throw new ScenarioException($"its format is not {Format}");
            OrderedDictionary<string, LiveEdits> editsByScenario = [];
            foreach (YamlNode edits in Require(session, "edits").ItemsOrSelf)
                editsByScenario[TextOf(edits, "scenario")] = ReadEdits(edits);
            if (checksum != ChecksumPrefix + Hash(lines))
                throw new ScenarioException($"'{SessionKey}' does not match its checksum");
            if (!FileNames.Comparer.Equals(TextOf(session, "file"), WatchedRelativePath)) return null;
            return new SavedSession(
                path, format, File.GetLastWriteTime(path), TextOf(session, "shown"), editsByScenario);
        }
        catch (Exception failed) when (failed is ScenarioException or IOException or UnauthorizedAccessException)
        {
            string why = failed is ScenarioException { At: not null } invalid ? invalid.Problem : failed.Message;
            problems.Add($"{path} cannot be resumed: {InputFile.OneLine(why)}.");
            return null;
        }
    }

    private static LiveEdits ReadEdits(YamlNode keys) => new()
    {
        ScenarioHash = (Find(keys, "content") as YamlScalar)?.Text,
        RunsHash = (Find(keys, "runs") as YamlScalar)?.Text,
        Values = [.. LiveControl.Entries(Find(keys, "values")).Select(ReadValue)],
        BaseName = (Find(keys, "from") as YamlScalar)?.Text,
        BaseKeys = (Find(keys, "from-keys") as YamlScalar)?.Text,
        Candidate = Find(keys, "candidate") is { } candidate ? ReadSet(candidate) : null,
        Pins = [.. LiveControl.Entries(Find(keys, "pins")).Select(ReadSet)],
        Confirmations =
        [
            .. from confirmation in LiveControl.Entries(Find(keys, "confirmations"))
               let seeds = SeedsFormat.Shape.Read(Require(confirmation, "seeds"))
               select new SeedConfirmation(seeds[0], seeds.Count, TextOf(confirmation, "inputs")),
        ],
        TriedHashes = [.. LiveControl.Entries(Find(keys, "tried")).Select(FlowText.FormatWithBraces)],
        UndoStack = [.. LiveControl.Entries(Find(keys, "undo")).Select(point => new DiscardedEdits(ReadEdits(point),
            (int)Scalars.WholeNumberIn(0, int.MaxValue).Read(Require(point, "pin-index"))))],
    };

    /// <summary>Reads a value with a placeholder control, which <see cref="EditAdoption"/> replaces with the real
    /// one.</summary>
    private static ControlValue ReadValue(YamlNode value) => new(
        new LiveControl(TextOf(value, "control"), TextOf(value, "label"), Read: _ => "", Write: (keys, _) => keys)
        {
            Anchor = TextOf(value, "anchor"),
            ChangesCandidate = Find(value, "of-set") is not null,
        }, TextOf(value, "value"));

    private static NamedSet ReadSet(YamlNode set) =>
        new(TextOf(set, "name"), ((YamlMapping)set).With("name", null).With(OriginKey, null))
        {
            Origin = Find(set, OriginKey) is { } origin ? new(TextOf(origin, "name"), TextOf(origin, "keys")) : null,
        };

    private static YamlNode? Find(YamlNode keys, string key) => (keys as YamlMapping)?.Find(key);

    private static YamlNode Require(YamlNode keys, string key) => Find(keys, key) ?? throw keys.At.Error($"no '{key}'");

    private static string TextOf(YamlNode keys, string key) => FlowText.FormatWithBraces(Require(keys, key));
}
