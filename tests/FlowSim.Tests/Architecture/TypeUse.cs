using System.Reflection;
using System.Text.RegularExpressions;
using static FlowSim.Tests.Architecture.SourceMap;

namespace FlowSim.Tests.Architecture;

/// <summary>A source file's use of a top-level type of the product. What exists only for earlier releases, in the
/// Compatibility folders, is left out on both sides.</summary>
/// <param name="User">The path of the file that uses the type.</param>
/// <param name="Home">The path of a file that declares it.</param>
internal sealed record TypeUse(string User, Type Type, string Home)
{
    /// <summary>The compiler copies constants and enum values to where they are used, and leaves no reference. So
    /// these are the texts that reach them: <c>Type.Constant</c>, and a type's full name after <c>using</c>.</summary>
    private static readonly ILookup<string, Type> ByConstant =
        (from type in ProductAssemblies.All.SelectMany(assembly => assembly.GetTypes()).Where(IsOwn)
         from field in type.GetFields(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic)
         where field.IsLiteral && !field.IsPrivate
         from text in (string[])[$"{type.Name}.{field.Name}", type.FullName!.Replace('+', '.')]
         select (text, type)).ToLookup(constant => constant.text, constant => constant.type);

    /// <summary>The uses by the files below a folder.</summary>
    public static TypeUse[] Below(string folder) =>
    [
        .. (from use in InCompiledCode().Concat(OfConstants(folder))
            where use.File.StartsWith(folder, StringComparison.Ordinal) && !IsLegacy(use.File) && IsOwn(use.Type)
            from home in FilesOf(Outermost(use.Type))
            where !IsLegacy(home)
            select new TypeUse(use.File, Outermost(use.Type), home)).Distinct(),
    ];

    public override string ToString() => $"{User} uses {Type.Name} of {Home}";

    /// <summary>Of a partial type, only the methods can be traced to their files.</summary>
    private static IEnumerable<(string File, Type Type)> InCompiledCode()
    {
        HashSet<Type> partial = [.. Types.Where(type => FilesOf(type).Count() > 1)];
        IEnumerable<(string, Type)> ofTypes = Types.Except(partial)
            .SelectMany(References.Of, (user, used) => (FilesOf(user).Single(), used));
        return Methods.Where(user => partial.Contains(Outermost(user.Method.DeclaringType!)))
            .SelectMany(user => References.Of(user.Method), (user, used) => (user.File, used)).Concat(ofTypes);
    }

    private static IEnumerable<(string File, Type Type)> OfConstants(string folder) =>
        from file in Sources.Where(path => path.StartsWith(folder, StringComparison.Ordinal))
        let code = Regex.Replace(Repository.Text(file), @"(?m)^\s*//.*", "")
        from match in Regex.Matches(code, @"(?m)^using (?:static|\w+ =) ([\w.]+);|\b(?=(?<1>\w+\.\w+))")
        from type in ByConstant[match.Groups[1].Value]
        select (file, type);

    private static bool IsLegacy(string path) => Path.GetFileName(Path.GetDirectoryName(path)) is "Compatibility";
}
