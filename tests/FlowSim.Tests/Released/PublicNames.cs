using System.Collections.Immutable;
using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;

namespace FlowSim.Tests.Released;

/// <summary>Lists the types and members that an assembly offers to other programs, one per line.</summary>
/// <remarks>It reads metadata, because reference assemblies cannot be loaded. It leaves out overrides, and the methods
/// that the compiler adds to records.</remarks>
internal sealed class PublicNames(MetadataReader reader) : ISignatureTypeProvider<string, int>
{
    public static string[] In(Stream assembly)
    {
        using PEReader image = new(assembly, PEStreamOptions.PrefetchMetadata | PEStreamOptions.LeaveOpen);
        MetadataReader metadata = image.GetMetadataReader();
        PublicNames names = new(metadata);
        return [.. metadata.TypeDefinitions.Select(metadata.GetTypeDefinition).SelectMany(names.Of)];
    }

    public string GetPrimitiveType(PrimitiveTypeCode typeCode) => typeCode.ToString();

    public string GetTypeFromDefinition(MetadataReader reader, TypeDefinitionHandle handle, byte rawTypeKind) =>
        reader.GetString(reader.GetTypeDefinition(handle).Name);

    public string GetTypeFromReference(MetadataReader reader, TypeReferenceHandle handle, byte rawTypeKind) =>
        reader.GetString(reader.GetTypeReference(handle).Name);

    public string GetTypeFromSpecification(
        MetadataReader reader, int genericContext, TypeSpecificationHandle handle, byte rawTypeKind) =>
        reader.GetTypeSpecification(handle).DecodeSignature(this, genericContext);

    public string GetGenericInstantiation(string genericType, ImmutableArray<string> typeArguments) =>
        $"{genericType.Split('`')[0]}<{string.Join(", ", typeArguments)}>";

    public string GetGenericTypeParameter(int genericContext, int index) => FormattableString.Invariant($"T{index}");

    public string GetGenericMethodParameter(int genericContext, int index) => FormattableString.Invariant($"M{index}");

    public string GetSZArrayType(string elementType) => $"{elementType}[]";

    public string GetArrayType(string elementType, ArrayShape shape) =>
        $"{elementType}[{new string(',', shape.Rank - 1)}]";

    public string GetByReferenceType(string elementType) => $"ref {elementType}";

    public string GetPointerType(string elementType) => $"{elementType}*";

    public string GetFunctionPointerType(MethodSignature<string> signature) => "delegate*";

    public string GetModifiedType(string modifier, string unmodifiedType, bool isRequired) => unmodifiedType;

    public string GetPinnedType(string elementType) => elementType;

    private IEnumerable<string> Of(TypeDefinition type)
    {
        if (VisibleName(type) is not { } name) return [];
        IEnumerable<string> fields = type.GetFields().Select(reader.GetFieldDefinition)
            .Where(field => !field.Attributes.HasFlag(FieldAttributes.SpecialName)
                && (field.Attributes & FieldAttributes.FieldAccessMask)
                is FieldAttributes.Public or FieldAttributes.Family or FieldAttributes.FamORAssem)
            .Select(field => reader.GetString(field.Name));
        ILookup<bool, MethodDefinition> methods =
            type.GetMethods().Select(reader.GetMethodDefinition).Where(IsOffered).ToLookup(IsAccessor);
        IEnumerable<string> properties = methods[true].Select(method => reader.GetString(method.Name).Split('_', 2))
            .GroupBy(parts => parts[1], parts => parts[0])
            .Select(one => $"{one.Key} {{ {string.Join("; ", one.Order(StringComparer.Ordinal))}; }}");
        return [name, .. fields.Concat(properties).Concat(methods[false].Select(Signature))
            .Select(member => $"{name}.{member}")];
    }

    private string? VisibleName(TypeDefinition type) => (type.Attributes & TypeAttributes.VisibilityMask) switch
    {
        _ when reader.GetString(type.Name).StartsWith('<') => null,
        TypeAttributes.Public => $"{reader.GetString(type.Namespace)}.{reader.GetString(type.Name)}",
        TypeAttributes.NestedPublic or TypeAttributes.NestedFamily or TypeAttributes.NestedFamORAssem
            when VisibleName(reader.GetTypeDefinition(type.GetDeclaringType())) is { } outer =>
            $"{outer}.{reader.GetString(type.Name)}",
        _ => null,
    };

    private bool IsOffered(MethodDefinition method) =>
        (method.Attributes & MethodAttributes.MemberAccessMask)
            is MethodAttributes.Public or MethodAttributes.Family or MethodAttributes.FamORAssem
        && (method.Attributes & (MethodAttributes.Virtual | MethodAttributes.NewSlot | MethodAttributes.Static))
            is not MethodAttributes.Virtual
        && (IsAccessor(method) || !method.GetCustomAttributes().Any(IsCompilerGenerated));

    /// <remarks>Those of automatic properties are compiler-generated too. Indexers count as methods.</remarks>
    private bool IsAccessor(MethodDefinition method) => method.Attributes.HasFlag(MethodAttributes.SpecialName)
        && reader.GetString(method.Name).Split('_', 2)
            is ["get" or "set" or "add" or "remove", not ("EqualityContract" or "Item")];

    private bool IsCompilerGenerated(CustomAttributeHandle attribute) =>
        reader.GetCustomAttribute(attribute).Constructor is { Kind: HandleKind.MemberReference } constructor
        && reader.GetMemberReference((MemberReferenceHandle)constructor).Parent
            is { Kind: HandleKind.TypeReference } type
        && GetTypeFromReference(reader, (TypeReferenceHandle)type, 0) is "CompilerGeneratedAttribute";

    private string Signature(MethodDefinition method) =>
        $"{reader.GetString(method.Name)}({string.Join(", ", method.DecodeSignature(this, 0).ParameterTypes)})";
}
