using System.IO;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>Every set in every world, as tables and as a file.</summary>
public static class RobustnessTable
{
    public static readonly IReadOnlyList<Column<(RobustnessStudy Study, string Set, SetThere There)>> Columns =
    [
        new("scenario", "The scenario.", row => row.Study.Scenario),
        new("metric", "The first metric that decides.", row => row.Study.Metric.Name),
        new("unit", "Its unit.", row => row.Study.Metric.Unit),
        new("set", "The parameter set.", row => row.Set),
        new("condition", "The condition; `calm` is the scenario without any of them.",
            row => row.There.World.Condition),
        new("instead", "What holds in place of what is assumed; empty for nothing.", row => row.There.World.Instead),
        new("runs", "Runs of the set there.", row => row.There.Figure.Runs),
        new("n", "Those in which the metric was measured.", row => row.There.Figure.Estimate?.N ?? 0),
        new("typical", "The median run; of what should never happen, the mean number per run.",
            row => row.There.Figure.Estimate?.Value),
        new("low", "Lower end of its interval. " + CompareCsv.CountCaveat, row => row.There.Figure.Estimate?.Low),
        new("high", "Upper end.", row => row.There.Figure.Estimate?.High),
        new("better", "The best of the sets that are shown to be better there; empty for none.",
            row => row.There.Better?.Set),
        new("limits", "`out` if the set breaks a limit there.", row => row.There.IsOut ? "out" : null),
    ];

    /// <summary>A row per set: its usual case and its worst one.</summary>
    public static SummaryTable OfSets(RobustnessStudy study) => new("",
        ["set", "calm, as assumed", "worst case", "where", "another set is better"],
        [
            .. study.Sets.Select(IReadOnlyList<string> (set) =>
            [
                set.Set, RobustnessText.Figure(study, set.There[0]), RobustnessText.Figure(study, set.Worst),
                set.Worst.World.Name,
                FormattableString.Invariant($"in {set.Lost.Count} of {set.There.Count} worlds"),
            ]),
        ],
        ["better there, or within a limit that this set breaks; each world is judged for itself"]);

    /// <summary>A row per world.</summary>
    public static SummaryTable OfWorlds(RobustnessStudy study) => new(
        FormattableString.Invariant($"{study.Scenario}: {study.Metric.Heading}, world by world ({study.Seeds} seeds)"),
        ["condition", "instead", .. study.Sets.Select(set => set.Set)],
        [
            .. study.Worlds.Select(IReadOnlyList<string> (world) =>
            [
                world.Condition, world.Instead,
                .. study.Sets.Select(set => set.There.FirstOrDefault(there => there.World == world) is { } there
                    ? Cell(study, there)
                    : "-"),
            ]),
        ],
        ["(x): set x is shown to be better there; (out): the set breaks a limit there"]);

    /// <summary>Writes a line per set and world.</summary>
    public static void WriteCsv(TextWriter text, RobustnessStudy study) => CsvFormat.Write(text, Columns,
        study.Sets.SelectMany(set => set.There.Select(there => (study, set.Set, there))));

    private static string Cell(RobustnessStudy study, SetThere there)
    {
        string[] marks =
            [.. ((string?[])[there.Better?.Set, there.IsOut ? "out" : null]).OfType<string>()];
        return RobustnessText.Figure(study, there) + (marks.Length > 0 ? $" ({string.Join(", ", marks)})" : "");
    }
}

/// <summary>Whether the set to take is the same in every world, and what each set comes to in its worst one.</summary>
public static class RobustnessText
{
    /// <summary>What it takes to turn the answer, and the worst cases.</summary>
    /// <param name="study">The study.</param>
    /// <param name="ahead">The set that the answer names; null for none.</param>
    public static IReadOnlyList<string> Of(RobustnessStudy study, string? ahead)
    {
        SetInWorlds? named = Find(study, ahead);
        string[] worst = [.. study.Sets.Select(set =>
            $"{set.Set} {Figure(study, set.Worst)} ({set.Worst.World.Name})")];
        return
        [
            .. named is null || study.Sets.Count < 2 ? (string[])[] : [Stands(study, named)],
            $"worst case, {study.Metric.Called}: {string.Join("; ", worst)}",
        ];
    }

    /// <summary>The world that turns the answer, for a message; null for none.</summary>
    public static string? Turned(RobustnessStudy study, string? ahead) =>
        Find(study, ahead) is { Lost.Count: > 0 } set ? $"{study.Scenario}: {Stands(study, set)}" : null;

    /// <summary>What a set comes to in a world, with its unit.</summary>
    internal static string Figure(RobustnessStudy study, SetThere there) =>
        there.Broken.All > 0 ? there.Broken.Text(there.Figure.Runs)
        : there.Figure.Estimate is not { } estimate ? "not measured"
        : $"{estimate.ToValueText(study.Metric.Decimals)} {study.Metric.Unit}";

    private static SetInWorlds? Find(RobustnessStudy study, string? name) =>
        study.Sets.FirstOrDefault(set => string.Equals(set.Set, name, StringComparison.Ordinal));

    private static string Stands(RobustnessStudy study, SetInWorlds set)
    {
        int worlds = set.There.Count;
        if (set.Lost is not [var first, ..] lost)
            return FormattableString.Invariant($"{set.Set} stands: in none of {worlds} worlds is another set shown ")
                + "to be better";
        string mostly = study.Seeds < SequentialTest.FewestForMean ? "mostly " : "";
        string why = first.Better is not { } better ? "it breaks a limit there"
            : first.Broken.All > 0 ? $"the chain {first.Broken.Text(first.Figure.Runs)}, and not with {better.Set}"
            : $"{better.Set} is {mostly}better there, {Answer.Exchange(study.Metric, better, first.Figure)}";
        return FormattableString.Invariant($"{set.Set} stands in {worlds - lost.Count} of {worlds} worlds; to turn ")
            + $"that it takes {first.World.Name}: {why}";
    }
}
