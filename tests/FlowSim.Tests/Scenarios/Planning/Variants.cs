using System.Reflection;
using System.Runtime.CompilerServices;

namespace FlowSim.Tests.Scenarios;

/// <summary>Example values of any type of a specification, each unlike the first in one place.</summary>
/// <remarks>
/// Objects are made without their constructors and filled through their properties, so that a new type or property
/// needs no example here. Of a family of types there is each case.
/// </remarks>
internal static class Variants
{
    /// <summary>Types whose values have no properties to fill.</summary>
    private static readonly Dictionary<Type, object[]> Whole = new()
    {
        [typeof(string)] = ["a", "b"],
        [typeof(bool)] = [false, true],
        [typeof(double)] = [1.5, 1.25],
        [typeof(Quantiles)] = [Quantiles.Constant(1), Quantiles.Uniform(1, 2)],
        [typeof(NodeSet)] = [new NodeSet(3, [0]), new NodeSet(3, [1]), new NodeSet(3, [0, 1])],
        [typeof(SemanticVersion)] = [SemanticVersion.Parse("1.0.0")!, SemanticVersion.Parse("1.0.0-a")!],
        [typeof(UserRule)] =
        [
            new UserRule("a", "first", () => 0), new UserRule("b", "first", () => 0),
            new UserRule("a", "edited", () => 0),
        ],
        [typeof(RuleActivation)] =
        [
            new RuleActivation(1, ConsensusRules.FlowGo), new RuleActivation(2, ConsensusRules.FlowGo),
            new RuleActivation(1, new ConsensusRules { BroadcastsQc = true }),
        ],
    };

    /// <summary>The values, with the place of the change: the first is the example that the others differ from.
    /// </summary>
    public static IEnumerable<(string Change, object? Value)> Of(Type type)
    {
        if (Nullable.GetUnderlyingType(type) is { } inner) return Of(inner).Append(("null", null));
        if (Whole.TryGetValue(type, out object[]? values)) return values.Select(value => ($"{value}", (object?)value));
        if (type.IsEnum) return Enum.GetValues(type).Cast<object>().Select(value => ($"{value}", (object?)value));
        if (type.IsPrimitive)
            return new[] { 1, 2 }.Select(number => ($"{number}",
                (object?)Convert.ChangeType(number, type, CultureInfo.InvariantCulture)));
        if (type.IsGenericType) return Lists(type.GetGenericArguments().Single());
        return type.IsAbstract ? Cases(type) : Filled(type);
    }

    /// <summary>The cases of a family, those of a nested family too.</summary>
    public static IEnumerable<Type> CasesOf(Type family) =>
        typeof(RunSpec).Assembly.GetTypes().Where(type => !type.IsAbstract && type.IsSubclassOf(family));

    private static IEnumerable<(string, object?)> Cases(Type family) =>
        CasesOf(family).SelectMany(type => Filled(type).Select(case_ => ($"{type.Name}.{case_.Item1}", case_.Item2)));

    private static IEnumerable<(string, object?)> Lists(Type item)
    {
        (string Change, object? Value)[] items = [.. Of(item)];
        yield return ("", ListOf(item, items[0].Value));
        yield return ("empty", ListOf(item));
        yield return ("twice", ListOf(item, items[0].Value, items[0].Value));
        foreach ((string change, object? value) in items.Skip(1)) yield return ($"[{change}]", ListOf(item, value));
    }

    private static Array ListOf(Type item, params object?[] values)
    {
        var list = Array.CreateInstance(item, values.Length);
        for (int i = 0; i < values.Length; i++) list.SetValue(values[i], i);
        return list;
    }

    private static IEnumerable<(string, object?)> Filled(Type type)
    {
        BindingFlags access = BindingFlags.Instance | BindingFlags.Public
            | (type == typeof(RunSpec) ? BindingFlags.NonPublic : default);
        PropertyInfo[] properties = [.. type.GetProperties(access).Where(property => property.CanWrite)];
        object?[] first = [.. properties.Select(property => Of(property.PropertyType).First().Value)];
        yield return ("", Made(type, properties, first));
        for (int i = 0; i < properties.Length; i++)
        {
            foreach ((string change, object? value) in Of(properties[i].PropertyType).Skip(1))
            {
                object?[] changed = [.. first];
                changed[i] = value;
                yield return ($"{properties[i].Name}.{change}", Made(type, properties, changed));
            }
        }
    }

    private static object Made(Type type, PropertyInfo[] properties, object?[] values)
    {
        object made = RuntimeHelpers.GetUninitializedObject(type);
        for (int i = 0; i < properties.Length; i++) properties[i].SetValue(made, values[i]);
        return made;
    }
}
