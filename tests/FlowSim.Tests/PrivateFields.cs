using System.Reflection;

namespace FlowSim.Tests;

/// <summary>Reads state that the product has no reason to expose, such as how much a class keeps in memory.</summary>
internal static class PrivateFields
{
    public static T ReadStatic<T>(Type type, string name) => (T)Find(type, name).GetValue(null)!;

    /// <summary>The total number of entries in some of an object's collections.</summary>
    public static int CountEntries(object owner, params string[] names) => names
        .Select(name => Find(owner.GetType(), name).GetValue(owner)!)
        .Sum(entries => (int)entries.GetType().GetProperty("Count")!.GetValue(entries)!);

    private static FieldInfo Find(Type type, string name) =>
        type.GetField(name, BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static)
        ?? throw new MissingFieldException(type.Name, name);
}
