using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;
using System.Text.RegularExpressions;

namespace FlowSim.Tests.Architecture;

/// <summary>The source files of the product's types, and of its methods as the debug information has them.</summary>
internal static class SourceMap
{
    private const string Root = "flowsim/";

    /// <summary>Methods with source lines, lambdas and iterators included, and their paths in the repository.</summary>
    public static IReadOnlyList<(MethodBase Method, string File)> Methods { get; } =
        [.. ProductAssemblies.All.SelectMany(Read)];

    private static readonly Dictionary<(Module, int), string> Files =
        Methods.ToDictionary(entry => (entry.Method.Module, entry.Method.MetadataToken), method => method.File);

    public static string[] Sources { get; } =
        [.. Repository.Files(".cs").Where(path => !path.StartsWith("tests/", StringComparison.Ordinal))];

    /// <summary>The product's top-level types.</summary>
    public static Type[] Types { get; } = [.. ProductAssemblies.All.SelectMany(assembly => assembly.GetTypes())
        .Where(type => IsOwn(type) && !type.IsNested)];

    /// <summary>Enums and interfaces have no debug information, so types are found in the text.</summary>
    private static readonly ILookup<string, string> FilesByType = Sources
        .SelectMany(path => TypesIn(Repository.Text(path)), (path, type) => (path, type))
        .ToLookup(declared => declared.type, declared => declared.path);

    /// <summary>The files that declare a top-level type; a partial one has several.</summary>
    public static IEnumerable<string> FilesOf(Type type) =>
        FilesByType[type.FullName!.Split('`')[0] + (type.IsGenericType ? "<" : "")];

    public static bool IsOwn(Type type) => type.Namespace?.StartsWith("FlowSim", StringComparison.Ordinal) == true
        && !Outermost(type).Name.StartsWith('<');

    public static Type Outermost(Type type) => type.DeclaringType is { } outer ? Outermost(outer) : type;

    /// <summary>Null for a member without source lines, and for one of another library.</summary>
    public static string? FileOf(MemberInfo member) => Files.GetValueOrDefault((member.Module, member.MetadataToken));

    private static IEnumerable<string> TypesIn(string source)
    {
        string space = Regex.Match(source, @"^namespace ([\w.]+);", RegexOptions.Multiline).Groups[1].Value;
        return Regex.Matches(source,
            @"^(?:[a-z]+ )*(?:(?:class|struct|record|interface|enum) ([A-Z]\w*<?)|delegate .*? (?<1>\w+<?)(?:\w+>)?\()",
            RegexOptions.Multiline).Select(match => $"{space}.{match.Groups[1].Value}");
    }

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
