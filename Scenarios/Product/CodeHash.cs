using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;

namespace FlowSim.Scenarios;

/// <summary>The hash of a user's compiled code.</summary>
/// <remarks>It covers the type's whole assembly and the libraries beside it that it uses, but not FlowSim, which
/// <see cref="Build.Hash"/> covers. Debug information is left out, so comments and the folder do not matter.</remarks>
internal static class CodeHash
{
    /// <summary>Loaded code never changes, and hashing it reads megabytes.</summary>
    private static readonly ConditionalWeakTable<Type, string> Hashes = [];

    /// <summary>SHA-256 in lower-case hexadecimal.</summary>
    public static string Get(Type type) => Hashes.GetValue(type, Compute);

    /// <summary>An assembly's file path.</summary>
    /// <exception cref="ScenarioException">The assembly is bundled or native.</exception>
    [UnconditionalSuppressMessage("SingleFile", "IL3000", Justification = "An empty location is refused")]
    public static string FileOf(Assembly assembly) => assembly.Location is { Length: > 0 } file
        ? file
        : throw new ScenarioException($"{assembly.GetName().Name} has no assembly file, so its rules cannot be "
            + "identified; build it with PublishAot=false and PublishSingleFile=false");

    private static string Compute(Type type)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(Encoding.UTF8.GetBytes(type.ToString()));
        AppendAssembly(hash, FileOf(type.Assembly), new HashSet<string>());
        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }

    private static void AppendAssembly(IncrementalHash hash, string file, HashSet<string> seen)
    {
        if (!seen.Add(file)) return;
        using PEReader image = new(File.OpenRead(file));
        MetadataReader metadata = image.GetMetadataReader();

        // Clear the module id (MVID), which also depends on debug information.
        byte[] tables = [.. image.GetMetadata().GetContent()];
        byte[] id = metadata.GetGuid(metadata.GetModuleDefinition().Mvid).ToByteArray();
        tables.AsSpan(tables.AsSpan().IndexOf(id), id.Length).Clear();
        hash.AppendData(tables);
        foreach (MethodDefinitionHandle method in metadata.MethodDefinitions)
        {
            int address = metadata.GetMethodDefinition(method).RelativeVirtualAddress;
            bool hasBody = address > 0;
            if (!hasBody) continue;
            hash.AppendData(image.GetSectionData(address).GetContent(0, image.GetMethodBody(address).Size).AsSpan());
        }

        foreach (AssemblyReferenceHandle reference in metadata.AssemblyReferences)
        {
            string name = metadata.GetString(metadata.GetAssemblyReference(reference).Name);
            string siblingFile = Path.Combine(Path.GetDirectoryName(file)!, $"{name}.dll");
            if (!IsFlowSim(name) && File.Exists(siblingFile)) AppendAssembly(hash, siblingFile, seen);
        }
    }

    private static bool IsFlowSim(string assembly) => assembly is Build.Executable
        or "FlowSim.Simulator" or "FlowSim.Analysis" or "FlowSim.Product" or "FlowSim.Tools" or "FlowSim.Evidence";
}
