using System.CommandLine;
using System.CommandLine.Completions;
using System.Reflection;

namespace FlowSim.Tests.Released;

/// <summary>The names that this build offers to other programs, as the lines of an archive's <c>surface.txt</c>.
/// </summary>
internal static class Surface
{
    private static readonly Lazy<string[]> All = new(() => [.. Collect()]);

    public static IEnumerable<string> Lines() => All.Value;

    private static IEnumerable<string> Collect()
    {
        (HashSet<string> keys, HashSet<string> values) = Release.Allowed(Scenarios.SchemaTests.Usual);
        return ((IEnumerable<string>)[
            .. CommandLine.Verbs.Subcommands.Where(verb => !verb.Hidden).SelectMany(Of),
            .. ExitCode.All.Select(code => FormattableString.Invariant($"exit {code.Code}")),
            .. typeof(ExitCode).GetFields(BindingFlags.Public | BindingFlags.Static).Where(code => code.IsLiteral)
                .Select(code => $"word exit {code.Name} = {code.GetRawConstantValue()}"),
            .. keys.Select(key => $"key {key}"),
            .. values.Select(value => $"value {value}"),
            .. MetricCatalogue.WithPeriods.Select(metric => $"metric {metric.Heading}"),
            .. Words<VerdictKind>("verdict", CompareTable.Name),
            .. Words<RejoinClass>("class", ClassMetrics.NameOf),
            .. Words<Detector>("detected-by", DivergenceCsv.NameOf),
            .. Words<Role>("role", NodesFormat.NameOf),
            .. Words<CensoringKind>("figure", censoring => CsvFormat.FormatValue(new CensoredValue(1.5, censoring))),
            .. ((int[][])[[2, 2, 0], [1, 2, 0], [0, 2, 0], [0, 2, 2], [1, 1, 0]]).Select(seeds =>
                $"word scoreboard met, run, idle {string.Join(", ", seeds)} of 2 = "
                + new GridScore("", [], "", seeds[0], seeds[1], 2) { VacuousSeeds = seeds[2] }.Verdict),
        ]).Order(StringComparer.Ordinal);
    }

    private static IEnumerable<string> Of(Command verb) =>
    [
        string.Join(' ', ["command", verb.Name, .. verb.Arguments.Select(argument => argument.Name)]),
        .. verb.Options.SelectMany(option => option.Aliases.Append(option.Name))
            .Select(flag => $"flag {verb.Name} {flag}"),
        .. verb.Arguments.SelectMany(argument => argument.GetCompletions(CompletionContext.Empty)
            .Select(choice => $"choice {verb.Name} {argument.Name} = {choice.Label}")),
    ];

    /// <remarks>With the number of each member: run records store some enums as numbers.</remarks>
    private static IEnumerable<string> Words<T>(string column, Func<T, string> word) where T : struct, Enum =>
        Enum.GetValues<T>().Select(value => $"word {column} {value} ({value:D}) = {word(value)}");
}
