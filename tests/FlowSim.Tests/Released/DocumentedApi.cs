using System.Reflection;
using System.Text.RegularExpressions;
using FlowSim.Tests.Architecture;

namespace FlowSim.Tests.Released;

/// <summary>The types that a library user meets: those in the manual's C#, and those in their signatures.</summary>
internal static class DocumentedApi
{
    private const BindingFlags Declared = BindingFlags.DeclaredOnly | BindingFlags.Instance | BindingFlags.Static
        | BindingFlags.Public | BindingFlags.NonPublic;

    /// <summary>The manual's C# blocks, and the templates of programs.</summary>
    public static IEnumerable<(string File, string Source)> Programs() => Repository.Files(".md")
        .SelectMany(page => Regex.Matches(Repository.Text(page), "(?s)```csharp\n(.*?)```"),
            (page, block) => (page, block.Groups[1].Value))
        .Concat(Repository.Files(".cs.txt").Select(template => (template, Repository.Text(template))));

    /// <summary>The types that those programs name.</summary>
    public static IEnumerable<Type> Roots(IEnumerable<Type> types)
    {
        string code = string.Concat(Programs().Select(program => program.Source));
        HashSet<string> names = new(
            Regex.Matches(Regex.Replace(code, "(?m)(//|^#|^using ).*", ""), @"(?<![.\w])[A-Z]\w+")
                .Select(name => name.Value));
        return types.Where(type => !type.IsNested && names.Contains(type.Name));
    }

    /// <summary>Those of <paramref name="types"/> that the roots reach.</summary>
    /// <remarks>An abstract record reaches its cases, since users match on them.</remarks>
    public static HashSet<Type> Reached(IEnumerable<Type> roots, IReadOnlyCollection<Type> types)
    {
        HashSet<Type> ownTypes = [.. types], seen = [];
        Stack<Type> open = new(roots);
        while (open.TryPop(out Type? type))
        {
            if (!seen.Add(type)) continue;
            foreach (Type next in Next(type, ownTypes).OfType<Type>()) open.Push(next);
        }

        seen.IntersectWith(ownTypes);
        return seen;
    }

    private static IEnumerable<Type?> Next(Type type, HashSet<Type> ownTypes)
    {
        if (type.HasElementType) return [type.GetElementType()];
        if (type.IsGenericParameter) return type.GetGenericParameterConstraints();
        if (type.IsConstructedGenericType) return [type.GetGenericTypeDefinition(), .. type.GenericTypeArguments];
        if (!ownTypes.Contains(type)) return [];
        bool hasCases = type.IsAbstract && type.GetMethod("<Clone>$", Declared) is not null;
        return
        [
            type.BaseType, type.DeclaringType, .. type.GetInterfaces(), .. type.GetGenericArguments(),
            .. type.GetMembers(Declared).SelectMany(Signature),
            .. hasCases ? ownTypes.Where(other => other.BaseType == type) : [],
        ];
    }

    private static IEnumerable<Type> Signature(MemberInfo member) => member switch
    {
        FieldInfo field when field.IsPublic || field.IsFamily || field.IsFamilyOrAssembly => [field.FieldType],
        MethodBase method when method.IsPublic || method.IsFamily || method.IsFamilyOrAssembly =>
            method.GetParameters().Select(parameter => parameter.ParameterType)
                .Concat(method is MethodInfo named ? [named.ReturnType, .. named.GetGenericArguments()] : []),
        _ => [],
    };
}
