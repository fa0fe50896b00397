using System.Reflection;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Released;

/// <summary>A new optional input changes the id of no existing run.</summary>
public sealed class RunIdTests
{
    private static readonly HashSet<string> NoMembers = [];

    /// <summary>The expected hashes were computed with the assemblies of those releases. If one differs, a member was
    /// renamed or <see cref="ReleasedMembers"/> was edited: undo that.</summary>
    [TestCase("f6adba19", "0d88f6ec89fecc3a")]
    [TestCase("0.2.0", "fb972ac37694b1fa")]
    public void Every_released_type_has_its_released_text(string release, string hash)
    {
        IReadOnlySet<string> members =
            release is "0.2.0" ? ReleasedMembers.OfRelease020 : ReleasedMembers.OfThirdRelease;
        HashSet<string> names = new(members.Select(name => name[..name.LastIndexOf('.')]));
        byte[] texts = [.. Inputs().Where(type => !type.IsAbstract && names.Contains(ReleasedMembers.NameOf(type)))
            .OrderBy(ReleasedMembers.NameOf, StringComparer.Ordinal).Select(RuntimeHelpers.GetUninitializedObject)
            .SelectMany(blank => release is "0.2.0" ? CanonicalForm.Json(blank) : CanonicalForm.Json(blank, members))];
        Assert.That(Convert.ToHexStringLower(SHA256.HashData(texts))[..16], Is.EqualTo(hash));
    }

    /// <summary>For a release that knew no member, each one is new.</summary>
    [Test]
    public void Any_new_member_at_its_default_leaves_no_trace()
    {
        Type[] types = [.. Inputs().Where(type => !type.IsAbstract)];
        Assert.That(types, Has.Length.GreaterThan(100));
        foreach (Type type in types)
        {
            object blank = RuntimeHelpers.GetUninitializedObject(type);
            Assert.That(Members(blank), Is.EqualTo(["type"]), type.Name);
            foreach (FieldInfo list in Fields(type).Where(field => ItemOf(field) is not null))
                list.SetValue(blank, Array.CreateInstance(ItemOf(list)!, 0));
            Assert.That(Members(blank), Is.EqualTo(["type"]), $"{type.Name} with empty lists");
        }
    }

    [Test]
    public void Any_new_member_with_another_value_changes_the_text() => Assert.That(
        Variants.Of(typeof(RunSpec))
            .Select(entry => Encoding.UTF8.GetString(CanonicalForm.Json(entry.Value!, NoMembers)))
            .CountBy(text => text).Select(text => text.Value), Has.All.EqualTo(1));

    [Test]
    public void Zero_is_no_default_where_null_is_possible()
    {
        ProtocolSpec blank = (ProtocolSpec)RuntimeHelpers.GetUninitializedObject(typeof(ProtocolSpec));
        Assert.That(Members(blank with { FirstStakingViews = 0 }), Is.EqualTo(["type", "FirstStakingViews"]));
    }

    /// <remarks>No run is valid with an empty <see cref="RunSpec.ImageProcessing"/>.</remarks>
    [Test]
    public void A_new_list_is_not_nullable()
    {
        NullabilityInfoContext context = new();
        Assert.That(
            from type in Inputs()
            from field in Fields(type)
            where ItemOf(field) is not null && context.Create(field).ReadState is NullabilityState.Nullable
            let name = $"{ReleasedMembers.NameOf(type)}.{StoredAsAttribute.NameOf(field)}"
            where !ReleasedMembers.OfRelease020.Contains(name)
            select name, Is.EqualTo(["RunSpec.ImageProcessing"]),
            "null and an empty list would share a run id: make the list's default empty");
    }

    private static string[] Members(object value) =>
        [.. JsonNode.Parse(CanonicalForm.Json(value, NoMembers))!.AsObject().Select(member => member.Key)];

    private static FieldInfo[] Fields(Type type) => type.GetFields(
        BindingFlags.Instance | BindingFlags.DeclaredOnly | BindingFlags.Public | BindingFlags.NonPublic);

    private static Type? ItemOf(FieldInfo field) => field.FieldType.IsArray ? field.FieldType.GetElementType()
        : field.FieldType.IsGenericType && field.FieldType.GetGenericTypeDefinition() == typeof(IReadOnlyList<>)
            ? field.FieldType.GetGenericArguments()[0]
            : null;

    /// <summary>All types that a <see cref="RunSpec"/> can store member by member.</summary>
    internal static HashSet<Type> Inputs()
    {
        HashSet<Type> found = [];
        Add(typeof(RunSpec));
        return found;

        void Add(Type type)
        {
            foreach (Type part in type.IsArray ? [type.GetElementType()!] : type.GetGenericArguments()) Add(part);
            if (type.Assembly != typeof(RunSpec).Assembly || type.IsEnum || type.IsArray || type == typeof(Quantiles)
                || type == typeof(NodeSet) || !found.Add(type)) return;
            foreach (Type other in Fields(type).Select(field => field.FieldType).Concat(Variants.CasesOf(type)))
                Add(other);
            Add(type.BaseType!);
        }
    }
}
