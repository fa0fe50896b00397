using System.Buffers;
using System.Collections;
using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using FlowSim.Faults;
using FlowSim.HotStuff;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Planning;

/// <summary>Names of runs: SHA-256 in lower-case hexadecimal of all that decides them.</summary>
/// <remarks>
/// The file that asks for a run is no part of it, nor are the names of scenario and set. So a run is made once, whoever
/// asks for it.
/// </remarks>
public static class RunId
{
    /// <summary>What is asked of any program: the same in every version that knows the same specification.</summary>
    /// <param name="spec">What the simulator is given.</param>
    /// <param name="warmupViews">First views that the measurement leaves out.</param>
    public static string Asked(RunSpec spec, ulong warmupViews) => Hash(new Question(spec, warmupViews));

    /// <summary>The same as release f6adba19 computed it. It differs only for a run with a protocol or an upgrade.
    /// </summary>
    internal static string AskedByThirdRelease(RunSpec spec, ulong warmupViews) => Convert.ToHexStringLower(
        SHA256.HashData(CanonicalForm.Json(new Question(spec, warmupViews), ReleasedMembers.Third)));

    /// <summary>The name of its record by this program.</summary>
    /// <param name="asked">What is asked.</param>
    /// <param name="isWatched">Whether oracles watch: a watched run must not take an unwatched one for its own.</param>
    public static string Recorded(string asked, bool isWatched) => Recorded(Build.Hash, asked, isWatched);

    /// <summary>The name of its record by any build.</summary>
    internal static string Recorded(string build, string asked, bool isWatched) =>
        Hash(new Deciding(build, asked, isWatched));

    /// <summary>The first 128 bits of an id, for indexes of millions of runs.</summary>
    internal static UInt128 Short(string id) =>
        UInt128.TryParse(id.AsSpan(0, Math.Min(32, id.Length)), NumberStyles.AllowHexSpecifier, null, out UInt128 key)
            ? key
            : default;

    private static string Hash(object of) => Convert.ToHexStringLower(SHA256.HashData(CanonicalForm.Json(of)));

    private sealed record Question(RunSpec Spec, ulong WarmupViews);

    /// <summary>Equal values give equal records.</summary>
    private sealed record Deciding(string Build, string Asked, bool IsWatched);
}

/// <summary>An object as text: equal texts are equal objects.</summary>
/// <remarks>
/// The text has every value that the object stores, found by reflection, so that nobody can forget one here.
/// Each object stands under the name of its type, its values in the ordinal order of their names.
/// A member at its default (null, zero, false or an empty list) is left out, so a new optional input changes no
/// existing text. The exceptions are the <see cref="ReleasedMembers"/>, and the types of other assemblies.
/// </remarks>
public static class CanonicalForm
{
    private static readonly ConcurrentDictionary<Type, Stored[]> StoredBy = new();

    /// <summary>All runs of a scenario share their distributions, and hashing those is most of the work.</summary>
    private static readonly ConditionalWeakTable<Quantiles, string> Hashes = [];

    /// <summary>UTF-8 JSON without white space.</summary>
    public static byte[] Json(object value) => Json(value, ReleasedMembers.Fourth);

    /// <summary>The text that a release wrote.</summary>
    /// <param name="value">The object.</param>
    /// <param name="released">The members that it wrote even at their default.</param>
    internal static byte[] Json(object value, IReadOnlySet<string> released)
    {
        ArrayBufferWriter<byte> buffer = new();
        using (Utf8JsonWriter json = new(buffer)) Write(json, value, released);
        return buffer.WrittenSpan.ToArray();
    }

    private static void Write(Utf8JsonWriter json, object? value, IReadOnlySet<string> released)
    {
        switch (value)
        {
            case null:
                json.WriteNullValue();
                break;
            case long number:
                json.WriteNumberValue(number);
                break;
            case IConvertible scalar:
                json.WriteStringValue(scalar.ToString(CultureInfo.InvariantCulture));
                break;
            case Quantiles quantiles:
                json.WriteStringValue(Hashes.GetValue(quantiles, HashOf));
                break;
            case NodeSet nodes:
                json.WriteStringValue(string.Join(' ', nodes.Members.ToArray()));
                break;
            case IList list:
                json.WriteStartArray();
                foreach (object? item in list) Write(json, item, released);
                json.WriteEndArray();
                break;
            default:
                WriteObject(json, value, released);
                break;
        }
    }

    private static void WriteObject(Utf8JsonWriter json, object value, IReadOnlySet<string> released)
    {
        Type type = value.GetType();
        json.WriteStartObject();
        json.WriteString("type", type.Name);
        foreach (Stored stored in StoredBy.GetOrAdd(type, StoredIn))
        {
            object? inner = stored.Field.GetValue(value);
            if (stored.Member is { } member && !released.Contains(member) && IsDefault(stored.Field, inner)) continue;
            json.WritePropertyName(stored.Name);
            Write(json, inner, released);
        }

        json.WriteEndObject();
    }

    /// <remarks>The declared type decides: zero is a value like any other where null is possible.</remarks>
    private static bool IsDefault(FieldInfo field, object? value) => value switch
    {
        null or IList { Count: 0 } => true,
        _ when !field.FieldType.IsValueType || Nullable.GetUnderlyingType(field.FieldType) is not null => false,
        IConvertible scalar => scalar.ToDouble(CultureInfo.InvariantCulture) == 0,
        _ => StoredBy.GetOrAdd(value.GetType(), StoredIn)
            .All(part => IsDefault(part.Field, part.Field.GetValue(value))),
    };

    /// <summary>What objects of a type store, in their base types too.</summary>
    /// <exception cref="NotSupportedException">The type is not FlowSim's own: nobody knows which of its fields matter.
    /// </exception>
    [UnconditionalSuppressMessage("Trimming", "IL2070", Justification = "fields.xml keeps them, and no others pass")]
    private static Stored[] StoredIn(Type type)
    {
        Assembly simulator = typeof(RunSpec).Assembly;
        // Who adds a strategy in a program of their own compiles that one.
        bool isAdded = type.BaseType?.Assembly == simulator && type.Assembly != typeof(RunId).Assembly;
        if (type.Assembly != simulator && type.DeclaringType != typeof(RunId) && !isAdded)
            throw new NotSupportedException($"what decides a run cannot store a {type}");
        List<Stored> stored = [];
        for (Type? level = type; level is not null; level = level.BaseType)
        {
            foreach (FieldInfo field in level.GetFields(BindingFlags.Instance | BindingFlags.DeclaredOnly
                | BindingFlags.Public | BindingFlags.NonPublic))
            {
                // The hash of a user's code stands for it.
                if (level == typeof(UserRule) && NameOf(field) is nameof(UserRule.Create)) continue;
                stored.Add(new Stored(NameOf(field), field,
                    level.Assembly == simulator ? $"{ReleasedMembers.NameOf(level)}.{NameOf(field)}" : null));
            }
        }

        stored.Sort((a, b) => string.CompareOrdinal(a.Name, b.Name));
        return [.. stored];
    }

    /// <summary>The name that the source gives: a property's field is called &lt;Name&gt;k__BackingField.</summary>
    private static string NameOf(FieldInfo field) =>
        field.Name[0] == '<' ? field.Name[1..field.Name.IndexOf('>', StringComparison.Ordinal)] : field.Name;

    /// <summary>A distribution's table, which is what decides a draw, as a hash.</summary>
    private static string HashOf(Quantiles quantiles)
    {
        using IncrementalHash hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(MemoryMarshal.AsBytes(quantiles.Body));
        hash.AppendData(MemoryMarshal.AsBytes(quantiles.Tail));
        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }

    /// <summary>A value that an object stores, and its name; for the simulator's types also with the type's name.
    /// </summary>
    private readonly record struct Stored(string Name, FieldInfo Field, string? Member);
}
