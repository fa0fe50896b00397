using System.IO.Compression;
using System.Security.Cryptography;
using FlowSim.Analysis.Report;
using FlowSim.HotStuff;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Storage;

/// <summary>The <c>unpack</c> command: extracts a bundle, verifies every file, and prints the next steps.</summary>
/// <param name="output">Receives a summary.</param>
internal sealed class UnpackCommand(string zip, TextWriter output)
{
    /// <summary>Unpacks into a new folder, which appears whole or not at all.</summary>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    /// <exception cref="ScenarioException">This is no bundle, or it is damaged; nothing was written.</exception>
    public int Run(string folder)
    {
        if (!File.Exists(zip)) throw new ScenarioException($"{zip}: file not found");
        if (folder.Length == 0 || Path.Exists(folder))
            throw new ScenarioException($"'{folder}' already exists; name a new folder with --to");
        NewFile.RemoveLeftoversOf(Path.TrimEndingDirectorySeparator(folder));
        string staging = NewFile.Beside(Path.TrimEndingDirectorySeparator(folder));
        Bundle bundle;
        try
        {
            using ZipArchive archive = ZipFile.OpenRead(zip);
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

        Print(bundle, folder);
        return ExitCode.Ok;
    }

    private ScenarioException CreateError(string what) => new($"{zip}: {what}");

    /// <summary>Reads the manifest, and checks that the archive has exactly the listed files and no path traversal.
    /// </summary>
    private Bundle ReadManifest(ZipArchive archive)
    {
        if (archive.GetEntry(Bundle.Name) is { } newer && Bundle.HasOtherVersion(TextOf(newer)))
            throw CreateError(
                $"this bundle was packed by another version of FlowSim, which {Build.Name} cannot read; update "
                + "FlowSim");
        if (archive.GetEntry(Bundle.Name) is not { } entry || Bundle.Read(TextOf(entry)) is not { } bundle)
            throw CreateError($"not a FlowSim bundle: it has no valid {Bundle.Name}; create one with 'flowsim pack'");
        string[] names =
            [.. archive.Entries.Select(archiveEntry => archiveEntry.FullName).Where(name => name is not Bundle.Name)];
        if (names.FirstOrDefault(EscapesFolder) is { } outside)
            throw CreateError($"'{outside}' points outside the bundle's folder; do not trust this file");
        bool IsListedAndPresentOnce(string name) =>
            bundle.Sums.ContainsKey(name) && names.Count(other => other == name) == 1;
        if (names.Concat(bundle.Sums.Keys).FirstOrDefault(name => !IsListedAndPresentOnce(name)) is { } mismatched)
            throw CreateError($"'{mismatched}' is missing, or not listed in {Bundle.Name}; get a new copy");
        if (!bundle.Sums.ContainsKey(bundle.Scenario))
            throw CreateError($"'{bundle.Scenario}', its scenario file, is missing; get a new copy");
        return bundle;
    }

    private static bool EscapesFolder(string name) => name.AsSpan().ContainsAny('\\', ':')
        || name.Split('/').Any(part => part is "" or "." or "..");

    private void Extract(ZipArchiveEntry entry, Bundle bundle, string folder)
    {
        byte[] bytes = BytesOf(entry);
        if (entry.FullName is not Bundle.Name && bundle.Sums[entry.FullName]
            != Convert.ToHexStringLower(SHA256.HashData(bytes)))
            throw CreateError($"'{entry.FullName}' is damaged; get a new copy");
        string path = Path.Combine(folder, entry.FullName);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllBytes(path, bytes);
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
        StoredReading.ReadAs(bundle.Sources, () => StoredScenarioFiles.OrNothing(() =>
        {
            SourceFiles files = new(Path.Combine(folder, bundle.Scenario));
            WrittenSize.Validate(YamlText.Parse(files.Root), 0, []);
            return OwnRules.In(ScenarioFile.ParseUnscreened(files, []).Scenarios);
        }));

    private void Print(Bundle bundle, string folder)
    {
        bool hasSameSimulator = bundle.Sources == Build.Hash;
        string whose = bundle.BuildName == Build.Name ? "this build" : "a build with the same simulator";
        string QuotePath(string entry) =>
            Quote.Argument(Path.Combine(folder, entry.Replace('/', Path.DirectorySeparatorChar)));
        string results = $"--out {QuotePath(bundle.Results)}";
        string words = $"{QuotePath(bundle.Scenario)} {results}";
        output.Write($"{folder}: {bundle.Scenario} with {bundle.RunsText}; all checksums match\n");
        string records = $"flowsim records {results} --program {Build.ShortOf(bundle.Sources)}";
        if (RulesOf(bundle, folder) is [_, ..] rules)
        {
            output.Write($"""
                simulated by {bundle.BuildName} with {OwnRules.Text(rules)}, which the bundle lacks
                  show the results:            {records}
                  to simulate again, get the sender's program and give it the arguments: run {words} --fresh

                """);
            return;
        }

        output.Write(hasSameSimulator
            ? $"""
                simulated by {whose}, {bundle.BuildName}
                  show the results:            {CommandHint.Executable} run {words}
                  simulate again and compare:  {CommandHint.Executable} run {words} --fresh

                """
            : $"""
                simulated by another build, {bundle.BuildName}; this is {Build.Name}
                  show its results:            {records}
                  simulate with this build:    {CommandHint.Executable} {(bundle.HasBaseline ? "check" : "run")} {words}

                """);
    }
}
