using System.Reflection;

namespace FlowSim.Kernel;

/// <summary>Fixes the name under which a type or field is hashed into run IDs or read by the HTML report's scripts, so
/// that renaming it in C# changes neither.</summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Struct | AttributeTargets.Field, Inherited = false)]
internal sealed class StoredAsAttribute(string name) : Attribute
{
    public string Name => name;

    /// <summary>The attribute's name for a member or, without one, its name in the source.</summary>
    public static string NameOf(MemberInfo member)
    {
        if (member.GetCustomAttribute<StoredAsAttribute>()?.Name is { } stored) return stored;

        // The compiler calls a property's field <Name>k__BackingField.
        return member.Name[0] == '<' ? member.Name[1..member.Name.IndexOf('>')] : member.Name;
    }
}
