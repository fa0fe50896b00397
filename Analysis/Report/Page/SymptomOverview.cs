using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Page;

/// <summary>Adds symptoms to any overview: their cards come first, and a set that has some is never green.</summary>
/// <param name="leading">The sets whose symptoms come first.</param>
internal sealed class SymptomOverview(ScenarioResult result, IReadOnlyList<string> leading)
{
    private const int MostCards = 4;

    /// <summary>Puts first the symptoms of the set that the key numbers describe, and of the leading sets. If those
    /// have none, the gravest other symptom comes last.</summary>
    public Overview AddedTo(Overview overview, IEnumerable<string> rivals)
    {
        string[] described = [.. overview.Numbers.Select(one => one.Set).OfType<string>()
            .Distinct(StringComparer.Ordinal)];
        string? subject = described is [var only] ? only : null;
        // One set's third metric gives way to a second symptom.
        int kept = subject is null || result.IsOfCruiseControl ? overview.Numbers.Count : MostCards / 2;
        ScopedSymptom[] own = [.. Of(described.Where(IsSubject).Union(leading, StringComparer.Ordinal)).Where(Counts)];
        KeyNumber[] first = Cards([.. own.Where(one => !HasCard(one))], Math.Max(1, MostCards - kept));
        return overview with
        {
            Numbers =
            [
                .. first, .. overview.Numbers.Take(Math.Max(kept, MostCards - first.Length)).Select(Marked),
                .. own.Length == 0 && overview.Numbers.Count < MostCards ? Cards(Of(rivals), 1) : [],
            ],
            Charts = [.. overview.Charts.Select(Unpraised)],
            More = [.. overview.More.Select(Unpraised)],
        };

        bool IsSubject(string? set) => string.Equals(set, subject, StringComparison.Ordinal);

        bool HasCard(ScopedSymptom one) =>
            IsSubject(one.Scope.Set) && overview.Numbers.Any(number => number.Tells == one.Symptom.Kind);

        KeyNumber Marked(KeyNumber number)
        {
            string label = subject is null && number.Set is { } set ? SymptomLabel.Of(Of([set]).Where(Counts)) : "";
            return number with
            {
                Note = $"{label}\n{number.Note}".Trim(),
                Tone = number.Tone is Tone.Good && own.Length + label.Length > 0 ? Tone.Plain : number.Tone,
            };
        }

        KeyNumber[] Cards(ScopedSymptom[] symptoms, int most)
        {
            ScopedSymptom[][] kinds = [.. symptoms.OrderBy(one => (!IsSubject(one.Scope.Set), one.Symptom.Kind))
                .ThenByDescending(one => (double)one.Symptom.Each.Count / one.Symptom.OfRuns)
                .GroupBy(one => one.Symptom.Kind, (_, all) => all.ToArray())];
            return [.. kinds.Take(most).Select((same, i) => Card(same, i == most - 1 ? [.. kinds.Skip(most)] : []))];
        }
    }

    /// <summary>What a condition does to every compared set counts against none.</summary>
    private bool Counts(ScopedSymptom one) =>
        one.Scope.Condition is null || result.Sets.Count == 1 || !result.AllSetsHave(one);

    /// <summary>In a table of orderings, failing cells are the result. Only what all have needs telling.</summary>
    private ScopedSymptom[] Of(IEnumerable<string> sets) =>
    [
        .. SymptomLabel.Primary(sets.SelectMany(set => result.SymptomsOf(set)))
            .Where(one => result.Limitations is null || result.AllSetsHave(one)),
    ];

    /// <param name="same">The samples with one kind of symptom, the one to show first.</param>
    /// <param name="others">The kinds that have no room for a card.</param>
    private KeyNumber Card(ScopedSymptom[] same, ScopedSymptom[][] others)
    {
        SharedSymptom symptom = same[0].Symptom;
        string place = Place(same[0].Scope) + (same.Length > 1 ? Invariant($", and {same.Length - 1} more") : "");
        string also = string.Join(", ", others.Select(kind => SymptomLabel.InFull(kind)));
        return new KeyNumber(Digits.Capitalized(SymptomText.Clause(symptom).Text),
            Invariant($"{symptom.Each.Count} of {Strings.Count(symptom.OfRuns, "run")}"),
            $"{place}\n{(others.Length > 0 ? $"also {also}" : "")}".Trim())
        { Tone = Tone.Bad, Tells = symptom.Kind };
    }

    private string Place(FindingScope scope)
    {
        string? set = result.Arms.FirstOrDefault(arm => arm.Set.Equals(scope.Set, StringComparison.Ordinal))?.Label;
        return ((result.Sets.Count > 1 ? set ?? scope.Set : "") + FindingText.Where(result, scope)).Trim();
    }

    /// <summary>Adds to each green verdict the symptoms that its set has and a rival lacks.</summary>
    private Panel Unpraised(Panel panel) => panel is not Intervals chart ? panel : chart with
    {
        Facets = [.. chart.Facets.Select(facet => facet with { Rows = [.. facet.Rows.Select(Unpraised)] })],
    };

    private ChartRow Unpraised(ChartRow row) => row is { Tone: Tone.Good, Marks: [{ Set: { } set }, ..] }
        && SymptomLabel.Of(result.AvoidableSymptomsOf(set)) is { Length: > 0 } label
            ? row with { Badge = $"{row.Badge}; {label}", Tone = Tone.Bad }
            : row;
}
