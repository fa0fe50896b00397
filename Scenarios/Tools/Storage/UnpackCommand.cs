using System.IO.Compression;
using System.Security.Cryptography;
using FlowSim.HotStuff;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Storage;

/// <summary>The <c>unpack</c> command: extracts a bundle, verifies every file, and prints the next steps.</summary>
/// <param name="output">Receives a summary.</param>
internal sealed class UnpackCommand(string zipPath, TextWriter output)
{
    /// <summary>Unpacks into a new folder, which appears whole or not at all.</summary>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    /// <exception cref="ScenarioException">This is no bundle, or it is damaged; nothing was written.</exception>
    public int Run(string folder)
    {
        if (!File.Exists(zipPath)) throw new ScenarioException($"{zipPath}: file not found");
        if (folder.Length == 0 || Path.Exists(folder))
            throw new ScenarioException($"'{folder}' already exists; name a new folder with --to");
        NewFile.RemoveLeftoversOf(Path.TrimEndingDirectorySeparator(folder));
        string staging = NewFile.TemporaryPathFor(Path.TrimEndingDirectorySeparator(folder));
        Bundle bundle;
        try
        {
            using ZipArchive archive = ZipFile.OpenRead(zipPath);
            bundle = ReadManifest(archive);
            foreach (ZipArchiveEntry entry in archive.Entries) Extract(entry, bundle, staging);
            Directory.Move(staging, folder);
        }
        catch (InvalidDataException broken)
        {
            throw CreateError($"not a zip file, or damaged ({InputFile.OneLine(broken.Message)}); get a new copy");
        }
        finally
        {
            if (Directory.Exists(staging)) Directory.Delete(staging, recursive: true);
        }

        PrintNextSteps(bundle, folder);
        return ExitCode.Ok;
    }

    private ScenarioException CreateError(string problem) => new($"{zipPath}: {problem}");

    /// <summary>Reads the manifest, and checks that the archive has exactly the listed files and no path traversal.
    /// </summary>
    private Bundle ReadManifest(ZipArchive archive)
    {
        if (archive.GetEntry(Bundle.ManifestName) is { } manifest && Bundle.HasOtherVersion(TextOf(manifest)))
            throw CreateError(
                $"this bundle was packed by another version of FlowSim, which {Build.Name} cannot read; update "
                + "FlowSim");
        if (archive.GetEntry(Bundle.ManifestName) is not { } entry || Bundle.Read(TextOf(entry)) is not { } bundle)
            throw CreateError(
                $"not a FlowSim bundle: it has no valid {Bundle.ManifestName}; create one with 'flowsim pack'");
        string[] names =
            [.. archive.Entries.Select(archiveEntry => archiveEntry.FullName)
                .Where(name => name is not Bundle.ManifestName)];
        if (names.FirstOrDefault(EscapesFolder) is { } outside)
            throw CreateError($"'{outside}' points outside the bundle's folder; do not trust this file");
        bool IsListedAndPresentOnce(string name) =>
            bundle.Checksums.ContainsKey(name) && names.Count(other => other == name) == 1;
        if (names.Concat(bundle.Checksums.Keys).FirstOrDefault(name => !IsListedAndPresentOnce(name)) is { } mismatched)
            throw CreateError($"'{mismatched}' is missing, or not listed in {Bundle.ManifestName}; get a new copy");
        if (!bundle.Checksums.ContainsKey(bundle.Scenario))
            throw CreateError($"'{bundle.Scenario}', its scenario file, is missing; get a new copy");
        return bundle;
    }

    private static bool EscapesFolder(string name) => name.AsSpan().ContainsAny('\\', ':')
        || name.Split('/').Any(part => part is "" or "." or "..");

    private void Extract(ZipArchiveEntry entry, Bundle bundle, string folder)
    {
        byte[] bytes = BytesOf(entry);
        if (entry.FullName is not Bundle.ManifestName && bundle.Checksums[entry.FullName]
            != Convert.ToHexStringLower(SHA256.HashData(bytes)))
            throw CreateError($"'{entry.FullName}' is damaged; get a new copy");
        string path = Path.Combine(folder, entry.FullName);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllBytes(path, bytes);
        // The next search replaces these files, and must know whether they were edited since.
        if (SavedSearch.IsFileOfSearch(path)) OwnFiles.Record(path);
    }

    private static string TextOf(ZipArchiveEntry entry) => System.Text.Encoding.UTF8.GetString(BytesOf(entry));

    private static byte[] BytesOf(ZipArchiveEntry entry)
    {
        using Stream content = entry.Open();
        using MemoryStream bytes = new();
        content.CopyTo(bytes);
        return bytes.ToArray();
    }

    /// <summary>The rules of a host program that the bundle's scenarios use; null if they cannot be read.</summary>
    private static UserRule[]? RulesOf(Bundle bundle, string folder) =>
        StoredReading.ReadAs(bundle.BuildHash, () => StoredScenarioFiles.TryRead(() =>
        {
            SourceFiles files = new(Path.Combine(folder, bundle.Scenario));
            WrittenSize.Validate(YamlText.Parse(files.Root), 0, []);
            return OwnRules.UsedByScenarios(ScenarioFile.ParseUnscreened(files, []).Scenarios);
        }));

    private void PrintNextSteps(Bundle bundle, string folder)
    {
        bool hasSameSimulator = bundle.BuildHash == Build.Hash;
        string buildKind = bundle.BuildName == Build.Name ? "this build" : "a build with the same simulator";
        string QuotePath(string entry) =>
            Quote.Argument(Path.Combine(folder, entry.Replace('/', Path.DirectorySeparatorChar)));
        string outOption = $"--out {QuotePath(bundle.ResultsPath)}";
        string arguments = $"{QuotePath(bundle.Scenario)} {outOption}";
        output.Write($"{folder}: {bundle.Scenario} with {bundle.RunsText}; all checksums match\n");
        string recordsCommand = $"flowsim records {outOption} --program {Build.ShortOf(bundle.BuildHash)}";
        if (RulesOf(bundle, folder) is [_, ..] rules)
        {
            output.Write($"""
                simulated by {bundle.BuildName} with {OwnRules.Describe(rules)}, which the bundle lacks
                  show the results:            {recordsCommand}
                  to simulate again, get the sender's program and give it the arguments: run {arguments} --fresh

                """);
            return;
        }

        output.Write(hasSameSimulator
            ? $"""
                simulated by {buildKind}, {bundle.BuildName}
                  show the results:            {CommandHint.Executable} run {arguments}
                  simulate again and compare:  {CommandHint.Executable} run {arguments} --fresh

                """
            : $"""
                simulated by another build, {bundle.BuildName}; this is {Build.Name}
                  show its results:            {recordsCommand}
                  simulate with this build:    {CommandHint.Executable} {(bundle.HasBaseline
                      ? "check" : "run")} {arguments}

                """);
    }
}
