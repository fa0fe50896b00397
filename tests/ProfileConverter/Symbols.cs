using System.Reflection;
using System.Reflection.Emit;
using System.Text.Json;

namespace FlowSim.ProfileConverter;

/// <summary>Finds the types and methods that a text profile names.</summary>
internal sealed class Symbols(IReadOnlyList<Assembly> assemblies)
{
    private const BindingFlags Declared = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance
        | BindingFlags.Static | BindingFlags.DeclaredOnly;

    /// <summary>The type argument of generic code that all reference types share. The runtime has it in its core
    /// library, but the compiler looks for it in an assembly of this name.</summary>
    private static readonly Type SharedArgument = AssemblyBuilder
        .DefineDynamicAssembly(new AssemblyName("System.Private.Canon"), AssemblyBuilderAccess.Run)
        .DefineDynamicModule("canon").DefineType("System.__Canon", TypeAttributes.Public).CreateType();

    /// <summary>FlowSim's assemblies, and the packages that runs and reports spend time in.</summary>
    private static readonly string[] ProgramFiles =
        ["FlowSim.*.dll", "System.IO.Hashing.dll", "CsvHelper.dll", "YamlDotNet.dll"];

    /// <summary>A type of each such assembly of the framework.</summary>
    private static readonly Type[] FrameworkTypes =
        [typeof(object), typeof(Enumerable), typeof(Stack<>), typeof(JsonSerializer)];

    private readonly Dictionary<string, Type?> types = [];

    /// <summary>Loads the assemblies of a built program.</summary>
    public static Symbols Load(string folder) => new(
    [
        .. ProgramFiles.SelectMany(pattern => Directory.GetFiles(folder, pattern)).Select(Assembly.LoadFrom),
        .. FrameworkTypes.Select(type => type.Assembly),
    ]);

    /// <summary>Null if no method or several fit, or if it is generic: the text omits its type arguments.</summary>
    /// <param name="codeSize">The length of its IL, which tells overloads apart.</param>
    public MethodBase? FindMethod(string fullName, int codeSize)
    {
        // Constructors and explicit implementations have dots in their own names, so any dot may end the type's.
        for (int dot = fullName.LastIndexOf('.'); dot > 0; dot = fullName.LastIndexOf('.', dot - 1))
        {
            if (FindType(fullName[..dot]) is not { } type) continue;
            MethodBase[] fitting = [.. type.GetMember(fullName[(dot + 1)..], Declared).OfType<MethodBase>()
                .Where(method => method.GetMethodBody()?.GetILAsByteArray()?.Length == codeSize)];
            return fitting is [{ ContainsGenericParameters: false } only] ? only : null;
        }

        return null;
    }

    /// <summary>Finds a type by a name with or without assemblies; null if there is none.</summary>
    public Type? FindType(string name)
    {
        if (!types.TryGetValue(name, out Type? type)) types[name] = type = ParseType(name);
        return type;
    }

    private Type? ParseType(string name)
    {
        try
        {
            return Type.GetType(name, FindAssembly, (assembly, plainName, _) => FindDefinition(assembly, plainName));
        }
        catch (Exception unusable) when (unusable is ArgumentException or IOException or TypeLoadException)
        {
            // The shared argument meets no constraint, and a type may need an assembly that is not loaded.
            return null;
        }
    }

    private Assembly? FindAssembly(AssemblyName wanted) =>
        assemblies.FirstOrDefault(assembly => assembly.GetName().Name == wanted.Name);

    private Type? FindDefinition(Assembly? assembly, string name)
    {
        if (name == SharedArgument.FullName) return SharedArgument;
        if (assembly is not null) return assembly.GetType(name);

        // Several assemblies can have a type of one name, such as those that the C# compiler generates.
        Type[] found = [.. assemblies.Select(candidate => candidate.GetType(name)).OfType<Type>().Distinct()];
        return found is [Type only] ? only : null;
    }
}
