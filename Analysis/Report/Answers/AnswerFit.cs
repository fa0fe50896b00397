using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Fits an Answer into eight printed lines. A claim that loses lines is repeated whole in the details, and the
/// last line counts what was cut. That line also names every set with a fork, a halt or a divergence that no other
/// line does.</summary>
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
        foreach (IGrouping<object, Line> claim in lines.Where(kept.Contains).GroupBy(line => line.Claim))
            yield return new(claim.First().Section, Join(claim));
        if (DescribeCut() is { } cut) yield return new(Section.Reasons, cut);
        foreach (IGrouping<object, Line> claim in lines.GroupBy(line => line.Claim))
        {
            if (!claim.All(kept.Contains)) yield return new(Section.Details, Join(claim));
        }

        static RichText Join(IEnumerable<Line> lines) => RichText.Join("\n", lines.Select(line => line.Text));
    }

    private static IEnumerable<Line> Split(Section section, IEnumerable<RichText?> claims, Tier tier) =>
        from claim in claims.OfType<RichText>().Where(text => text.Text is not "").Distinct()
        let identity = new object()
        from text in claim.SplitLines()
        select new Line(section, identity, text, tier);

    private IEnumerable<Line> ListOutcomes()
    {
        OutcomeLine[] gravestFirst = [.. content.Outcomes.OrderBy(line => line.Gravity)];
        object claim = new();
        foreach (OutcomeLine line in content.Outcomes)
        {
            if (!AnswerLines.IsItem(line.Text.Text)) claim = new();
            int place = Array.IndexOf(gravestFirst, line);

            // A heading has no counts, so the gravest of its lines stays with it.
            bool isGravest = place == 0 || (place == 1 && gravestFirst[0].IsHeading && line.Facts is [var first, ..]
                && first.Topic == gravestFirst[0].Facts[0].Topic);
            bool isGrave = line.IsHeading || line.Facts.Any(fact =>
                fact.IsFatal || (fact.Rank is not null && content.Recommended.Contains(fact.Scope.Set)));
            Tier tier = isGrave ? Tier.GraveOutcome : Tier.Outcome;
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
        Line heading = lines.First(other => other.Claim == line.Claim);
        Line[] items = [.. lines.Where(other => other.Claim == line.Claim).Skip(1)];
        List<Line> added = [line];
        if (AnswerLines.IsItem(line.Text.Text)) added.Add(heading);
        else if (line.Text.Text.EndsWith(':')) added.AddRange(items.Take(1));
        added.RemoveAll(kept.Contains);
        kept.UnionWith(added);
        if (CountPrinted() <= MaxLines) return true;
        kept.ExceptWith(added);
        return false;
    }

    private int CountPrinted() =>
        kept.Select(line => line.Text.Text).Append(DescribeCut()).OfType<string>().Sum(CountRows);

    /// <summary>The Answer's last line; null if nothing was cut.</summary>
    private string? DescribeCut()
    {
        if (kept.Count == lines.Length) return null;
        HashSet<(string, FindingScope)> told = [.. Facts.Select(fact => (fact.Topic, fact.Scope))];
        Places places = new(result, new DisplayNames(result, marksNotInFlowGo: false));
        IEnumerable<string> harms = lines.SelectMany(line => line.Facts)
            .Where(fact => fact.IsFatal && !told.Contains((fact.Topic, fact.Scope)))
            .Where(fact => !content.NamesDivergedSets || fact.DivergedRole is null).OrderBy(fact => fact.Rank)
            .GroupBy(fact => fact.Topic, (topic, same) => topic + places.Locate([.. same.Select(fact => fact.Scope)]));
        string count = $"--details has {Strings.Count(lines.Length - kept.Count, "more line")}.";
        return harms.Any() ? $"Also, {string.Join("; ", harms)}. {count}" : count;
    }

    /// <param name="Claim">Identifies the claim that it is a line of.</param>
    private sealed record Line(Section Section, object Claim, RichText Text, Tier Tier)
    {
        public IReadOnlyList<Fact> Facts { get; init; } = [];

        /// <summary>Orders the lines of a tier.</summary>
        public int Place { get; init; }
    }
}
