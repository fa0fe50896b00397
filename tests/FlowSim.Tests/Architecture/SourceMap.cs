using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;

namespace FlowSim.Tests.Tidy;

/// <summary>The source file of every method of the product, from the embedded debug information.</summary>
internal static class SourceMap
{
    private const string Root = "flowsim/";

    /// <summary>Methods with source lines, lambdas and iterators included, and their paths in the repository.</summary>
    public static IReadOnlyList<(MethodBase Method, string File)> Methods { get; } =
        [.. ProductAssemblies.All.SelectMany(Read)];

    private static readonly Dictionary<(Module, int), string> Files =
        Methods.ToDictionary(one => (one.Method.Module, one.Method.MetadataToken), one => one.File);

    /// <summary>Null for a member without source lines, and for one of another library.</summary>
    public static string? FileOf(MemberInfo member) => Files.GetValueOrDefault((member.Module, member.MetadataToken));

    private static List<(MethodBase, string)> Read(Assembly assembly)
    {
        using PEReader image = new(File.OpenRead(assembly.Location));
        using MetadataReaderProvider embedded = image.ReadEmbeddedPortablePdbDebugDirectoryData(
            image.ReadDebugDirectory().First(entry => entry.Type == DebugDirectoryEntryType.EmbeddedPortablePdb));
        MetadataReader pdb = embedded.GetMetadataReader();
        return
        [
            .. from handle in pdb.MethodDebugInformation
               from point in pdb.GetMethodDebugInformation(handle).GetSequencePoints().Take(1)
               let path = pdb.GetString(pdb.GetDocument(point.Document).Name)
               select (assembly.ManifestModule.ResolveMethod(MetadataTokens.GetToken(handle.ToDefinitionHandle()))!,
                   path[(path.IndexOf(Root, StringComparison.Ordinal) + Root.Length)..]),
        ];
    }
}
