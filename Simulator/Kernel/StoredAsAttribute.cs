using System.Reflection;

namespace FlowSim.Kernel;

/// <summary>The name that run IDs or the page's scripts have for a type or field, if C# calls it otherwise.</summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Struct | AttributeTargets.Field, Inherited = false)]
internal sealed class StoredAsAttribute(string name) : Attribute
{
    public string Name => name;

    /// <summary>The pinned name, or else that in the source: a property's field is &lt;Name&gt;k__BackingField.
    /// </summary>
    public static string NameOf(MemberInfo member) => member.GetCustomAttribute<StoredAsAttribute>()?.Name
        ?? (member.Name[0] == '<' ? member.Name[1..member.Name.IndexOf('>')] : member.Name);
}
