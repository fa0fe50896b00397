using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Fits an Answer into eight printed lines. A claim that loses lines is repeated whole in the details, and the
/// last line counts what was cut. That line also names every fork, halt and divergence that no other line does, and
/// every such harm of a set that the verdict offers.</summary>
internal sealed class AnswerFit
{
    public const int MaxLines = 8;

    private readonly AnswerContent content;
    private readonly ScenarioResult result;

    /// <summary>All lines, in the order in which they are printed.</summary>
    private readonly Line[] lines;

    private readonly HashSet<Line> kept;

    /// <param name="result">The result with the sets that the outcomes count.</param>
    public AnswerFit(ScenarioResult result, AnswerContent content)
    {
        (this.result, this.content) = (result, content);
        lines =
        [
            .. Split(Section.Verdict, [content.Opening], Tier.Opening),
            .. Split(Section.Verdict, content.Verdict, Tier.Verdict),
            .. Split(Section.Evidence, content.Evidence, Tier.Evidence),
            .. Split(Section.Evidence, content.Extras, Tier.Extra),
            .. ListOutcomes(),
            .. Split(Section.Reasons, content.Reasons, Tier.Reason),
        ];
        kept = [.. lines];
        if (CountPrinted() > MaxLines) Cut();
    }

    /// <summary>The order in which lines are kept.</summary>
    private enum Tier : byte { Opening, GravestOutcome, Reason, Verdict, Evidence, GraveOutcome, Outcome, Extra }

    /// <summary>The facts that the Answer tells.</summary>
    public Fact[] Facts => [.. lines.Where(kept.Contains).SelectMany(line => line.Facts).Distinct()];

    /// <summary>The rows that a line of the Answer fills in a terminal.</summary>
    public static int CountRows(string line) => TerminalLines.Wrapped(AnswerLines.Indent + line,
        TerminalLines.WidthFor(null), string.Concat(Enumerable.Repeat(AnswerLines.Indent, 3))).Count();

    /// <summary>The claims of the Answer, and then those that the details repeat.</summary>
    public IEnumerable<AnswerClaim> ListClaims()
    {
        IGrouping<RichText, Line>[] claims = [.. lines.GroupBy(line => line.Claim)];
        foreach (IGrouping<RichText, Line> claim in claims.Where(claim => claim.Any(kept.Contains)))
        {
            yield return new(claim.First().Section, claim.All(kept.Contains) ? claim.Key
                : RichText.Join("\n", claim.Where(kept.Contains).Select(line => line.Text)));
        }

        if (DescribeCut() is { } cut) yield return new(Section.Reasons, cut);
        foreach (IGrouping<RichText, Line> claim in claims.Where(claim => !claim.All(kept.Contains)))
            yield return new(Section.Details, claim.Key);
    }

    private static IEnumerable<Line> Split(Section section, IEnumerable<RichText?> claims, Tier tier) =>
        from claim in claims.OfType<RichText>().Where(text => text.Text is not "").Distinct()
        from text in AnswerLines.SplitWithValues(claim)
        select new Line(section, claim, text, tier);

    private IEnumerable<Line> ListOutcomes()
    {
        OutcomeLine[] gravestFirst = [.. content.Outcomes.OrderBy(line => line.Gravity)];
        List<List<OutcomeLine>> lists =
            Outcomes.GroupNeighbours(content.Outcomes, (_, next) => !AnswerLines.IsItem(next.Text.Text));
        foreach (OutcomeLine line in content.Outcomes)
        {
            var claim = RichText.Join("\n", lists.First(list => list.Contains(line)).Select(item => item.Text));
            int place = Array.IndexOf(gravestFirst, line);

            // A heading has no counts, so the gravest of its lines stays with it.
            bool isGravest = place == 0 || (place == 1 && gravestFirst[0].IsHeading && line.Facts is [var first, ..]
                && first.Topic == gravestFirst[0].Facts[0].Topic);
            Tier tier = line.IsHeading || line.Facts.Any(IsGrave) ? Tier.GraveOutcome : Tier.Outcome;
            yield return new(Section.Outcomes, claim, line.Text, isGravest ? Tier.GravestOutcome : tier)
            { Facts = line.Facts, Place = place };
        }
    }

    private void Cut()
    {
        kept.Clear();
        kept.UnionWith(lines.Where(line => line.Tier is Tier.Opening));
        Line[] verdict = Array.FindAll(lines, line => line.Tier is Tier.Verdict);
        kept.UnionWith(verdict.Take(1));

        // The verdict's heading says nothing without its first item.
        if (verdict is [_, var item, ..] && AnswerLines.IsItem(item.Text.Text)) kept.Add(item);

        // Thresholds are found by causing harm, so each condition's comes before the harms' lines.
        if (result.Curve is { SeeksThresholds: true })
        {
            foreach (Line line in verdict.Where(line => AnswerLines.IsItem(line.Text.Text))) TryKeep(line);
        }

        foreach (IGrouping<Tier, Line> tier in lines.Except(kept).ToArray().OrderBy(line => (line.Tier, line.Place))
            .GroupBy(line => line.Tier))
        {
            // Within a tier, a shorter line never takes the place of a graver one.
            foreach (Line line in tier)
            {
                if (!TryKeep(line)) break;
            }
        }
    }

    private bool TryKeep(Line line)
    {
        // An item needs its heading, and a heading that is no sentence needs an item.
        Line[] claim = Array.FindAll(lines, other => other.Claim.Equals(line.Claim));
        int index = Array.IndexOf(claim, line);
        List<Line> added = [line];
        if (AnswerLines.IsItem(line.Text.Text))
            added.AddRange(claim[..index].Where(other => !AnswerLines.IsItem(other.Text.Text)).TakeLast(1));
        else if (line.Text.Text.EndsWith(':')) added.AddRange(claim.Skip(index + 1).Take(1));
        added.RemoveAll(kept.Contains);
        kept.UnionWith(added);
        if (CountPrinted() <= MaxLines) return true;
        kept.ExceptWith(added);
        return false;
    }

    private int CountPrinted() =>
        kept.Select(line => line.Text.Text).Append(DescribeCut()).OfType<string>()
            .SelectMany(AnswerLines.Split).Sum(CountRows);

    /// <summary>The Answer's last line; null if nothing was cut.</summary>
    private string? DescribeCut()
    {
        if (kept.Count == lines.Length) return null;
        HashSet<(string, FindingScope)> told = [.. Facts.Select(fact => (NameOf(fact), fact.Scope))];
        Places places = new(result, new DisplayNames(result, marksNotInFlowGo: false));
        IEnumerable<string> harms = lines.SelectMany(line => line.Facts)
            .Where(fact => fact.Rank is not null && !told.Contains((NameOf(fact), fact.Scope)))
            .Where(fact => !content.NamesDivergedSets || fact.DivergedRole is null).OrderBy(fact => fact.Rank)
            .GroupBy(NameOf).Where(same => same.Any(IsGrave))
            .Select(same => same.Key + places.Locate([.. same.Select(fact => fact.Scope)]));
        string count = $"--details has {Strings.Count(lines.Length - kept.Count, "more line")}.";
        return string.Join("; ", harms) is [_, ..] also ? $"Also, {also}; {count}" : count;

        // The stalls of all stages have one topic.
        static string NameOf(Fact fact) => fact.IsFatal ? fact.Topic : fact.Label;
    }

    private bool IsGrave(Fact fact) => fact.IsFatal || (fact is { Rank: not null, Scope.Set: { } set }
        && (content.Recommended.Contains(set) || set == content.NextChoice));

    /// <param name="claim">The whole claim that it is a line of.</param>
    private sealed class Line(Section section, RichText claim, RichText text, Tier tier)
    {
        public Section Section => section;

        public RichText Claim => claim;

        public RichText Text => text;

        public Tier Tier => tier;

        public IReadOnlyList<Fact> Facts { get; init; } = [];

        /// <summary>Orders the lines of a tier.</summary>
        public int Place { get; init; }
    }
}
