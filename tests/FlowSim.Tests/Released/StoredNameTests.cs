using System.Reflection;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using FlowSim.Tests.Architecture;

namespace FlowSim.Tests.Released;

/// <summary>The compiler does not know that C# names reach run IDs, stored files, JSON, CSV and the page's scripts.
/// </summary>
/// <remarks>The snapshot has no other C# name, so a rename must leave it as it is.</remarks>
public sealed class StoredNameTests
{
    private const string Snapshot = "tests/FlowSim.Tests/Released/stored-names.txt";

    private const BindingFlags Declared = BindingFlags.DeclaredOnly | BindingFlags.Public | BindingFlags.NonPublic;

    private static readonly Type[] Types =
        [.. ProductAssemblies.All.SelectMany(assembly => assembly.GetTypes()).Where(SourceMap.IsOwn)];

    /// <summary>The types whose cases are printed or stored by name.</summary>
    private static readonly (string Label, Type Base)[] Families =
    [
        ("byzantine", typeof(ByzantineBehaviour)), ("chart", typeof(Chart)), ("command", typeof(NodeCommand)),
        ("error", typeof(Exception)), ("invariant", typeof(Oracle)), ("job", typeof(Job)),
        ("notice", typeof(Notice)), ("service-event", typeof(ServiceEvent)),
    ];

    [Test]
    public void The_names_that_leave_the_program_are_the_listed_ones()
    {
        string[] lines = [.. ListHashed().Concat(ListJson()).Concat(ListCases()).Concat(ListColumns()).Distinct()
            .Where(line => line is not "json:").Order(StringComparer.Ordinal)];
        string path = Path.Combine(Repository.Root, Snapshot);
        if (Environment.GetEnvironmentVariable(Wording.UpdateVariable) is "1")
            File.WriteAllText(path, string.Concat(lines.Select(line => line + "\n")));
        string[] listed = [.. File.ReadAllLines(path).SelectMany(SplitColumns)];
        Assert.That(listed.Except(lines).Select(line => $"- {line}")
            .Concat(lines.Except(listed).Select(line => $"+ {line}")), Is.Empty, $"""
            Keep a renamed name with [StoredAs] or [JsonPropertyName]. For a new one, update {Snapshot}:
            dotnet test -e {Wording.UpdateVariable}=1 --filter {nameof(StoredNameTests)}
            """);
    }

    private static IEnumerable<string> ListHashed() =>
        from type in RunIdTests.Inputs().Concat(typeof(RunId).GetNestedTypes(Declared).Where(IsWritten))
        let fields = type.GetFields(Declared | BindingFlags.Instance).Select(StoredAsAttribute.NameOf)
        select Line($"run-id {ReleasedMembers.NameOf(type)}", fields.Order(StringComparer.Ordinal));

    /// <summary>A line for each kind of object, and for the constants of each writer of records.</summary>
    private static IEnumerable<string> ListJson()
    {
        foreach (Type type in Types.Where(type => type.IsSubclassOf(typeof(JsonSerializerContext))))
        {
            object? context = type.GetProperty("Default")!.GetValue(null);
            foreach (JsonTypeInfo shape in type.GetProperties().Select(property => property.GetValue(context))
                .OfType<JsonTypeInfo>().Where(shape => shape.Properties.Count > 0))
            {
                // An ignored property has no getter.
                yield return Line("json", shape.Properties.Where(field => field.Get is not null)
                    .Select(field => field.Name));
            }
        }

        foreach (Type writer in Types.Where(type => type.Name.EndsWith("Json", StringComparison.Ordinal)))
        {
            yield return Line("json", writer.GetFields(Declared | BindingFlags.Static).Where(field => field.IsLiteral)
                .Select(field => field.GetRawConstantValue()).OfType<string>());
        }
    }

    /// <summary>Any enum may be printed, and records store some by number.</summary>
    private static IEnumerable<string> ListCases() =>
    [
        .. Types.Where(type => type.IsEnum).Select(type => Line("enum", type
            .GetFields(BindingFlags.Public | BindingFlags.Static)
            .Select(field => FormattableString.Invariant($"{field.Name}={field.GetRawConstantValue()}")))),
        .. from family in Families
           from type in Types
           where type.IsSubclassOf(family.Base) && !type.IsAbstract
           select $"{family.Label} {StoredAsAttribute.NameOf(type)}",
    ];

    /// <summary>The metrics, and the columns and fields that the reference of the data files lists.</summary>
    private static IEnumerable<string> ListColumns() =>
    [
        .. MetricCatalogue.All.Select(metric => $"metric {metric.Name}"),
        .. Repository.Text("docs/reference/files.md").Split('\n')
            .Where(row => row.StartsWith("| `", StringComparison.Ordinal))
            .SelectMany(row => SplitColumns($"column {row.Split('|')[1].Trim().Replace("`", "")}")),
    ];

    /// <summary>Which columns share a row is only the page's layout.</summary>
    private static IEnumerable<string> SplitColumns(string line) => line.StartsWith("column ", StringComparison.Ordinal)
        ? line.Replace(", ", "\ncolumn ").Split('\n')
        : [line];

    private static bool IsWritten(Type type) => !type.Name.StartsWith('<');

    private static string Line(string label, IEnumerable<string> names) => string.Join(' ', [$"{label}:", .. names]);
}
