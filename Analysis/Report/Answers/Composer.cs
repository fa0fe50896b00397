using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Orders the claims of all topics into one statement, and that into the parts of an answer.</summary>
internal static class Composer
{
    /// <summary>Composes a statement. Of the topics that may lead, the first with a conclusion gives that, and the
    /// first with a table gives the key table.</summary>
    /// <param name="result">The result, with the labels of its arms.</param>
    public static Statement Of(ScenarioResult result, IEnumerable<Claims?> topics, Diagnostic[] diagnostics)
    {
        Claims[] all = [.. topics.OfType<Claims>().OrderBy(one => (!Leads(one), one.Topic))];
        Claims? lead = all.FirstOrDefault(Leads);
        bool tellsOutcomes = AnswerForm.IsOfOutcomes(result);
        AnswerClaim[] problems = tellsOutcomes ? [] : [.. GravestProblems.Of(result, diagnostics, lead)];
        return new Statement
        {
            Claims =
            [
                .. SymptomClaims.Leading(result, diagnostics, lead?.Favoured ?? []),
                .. all.SelectMany(topic => Ranked(topic, lead), Unrepeated).Concat(problems).Select(Needed)
                    .OrderBy(claim => claim.Rank).DistinctBy(claim => (claim.Sentence, ConditionOf(claim))),
                .. SymptomClaims.Untold(result, diagnostics, tellsOutcomes),
            ],
            Size = all.Select(one => one.Size).FirstOrDefault(size => size is not null) ?? "",
            Key = all.Where(one => one.MayLead && one.Tables.Count > 0).MinBy(one => one.Topic)?.Key,
            Tables = [.. all.OrderBy(one => !one.MayLead).SelectMany(one => one.Tables)],
            Values = [.. all.SelectMany(one => one.Values)],
            Diagnostics = diagnostics,
            Source = result,
        };

        AnswerClaim Unrepeated(Claims topic, AnswerClaim claim) => claim.Place is ClaimPlace.Answer
            && topic.Finding is { } code && problems.Any(one => one.Place is not ClaimPlace.Details && one.Code == code)
                ? claim with { Place = ClaimPlace.Details }
                : claim;

        // Advice on the seeds that a verdict needs has another rank, and stays.
        AnswerClaim Needed(AnswerClaim claim) =>
            claim is { Rank: ClaimRank.Caveat, Label: ContrastText.Seeds } && !all.Any(topic => topic.DependsOnSeeds)
                ? claim with { Place = ClaimPlace.Details }
                : claim;

        // Two conditions may have the same meaning, and each keeps its row.
        string? ConditionOf(AnswerClaim claim) =>
            result.Conditions.FirstOrDefault(condition => condition == claim.Label);
    }

    public static AnswerParts PartsOf(Statement statement)
    {
        ScenarioResult source = statement.Source ?? FindingCatalogue.Frame([]);
        ScenarioResult result = new ArmLabels(source).Labelled();
        IEnumerable<LabelledLine> assumptions = statement.Claims.Where(claim => claim.Place is ClaimPlace.Assumptions)
            .OrderBy(claim => claim.Topic is not Topic.Model).GroupBy(claim => claim.Label!)
            .Select(row => new LabelledLine(row.Key, Paragraph(row)));
        Outcomes outcomes = new(result, statement.Diagnostics);
        OutcomeAnswer? told = AnswerForm.IsOfOutcomes(result) ? new(outcomes) : null;
        KeyTable? results = KeyLegend.AddedTo(ResultsTable.Of(result, statement, new SetDescriptions(source)));
        IReadOnlyList<LabelledLine> sets = results?.Sets ?? [];
        if (!HasResults(statement, told)) results = null;
        return new AnswerParts(statement.Title,
            [.. statement.Diagnostics.Where(one => one.Severity is FindingSeverity.Error).Select(one => one.Line)],
            LinesOf(statement), results, new OutcomeTable(outcomes, told is not null).Table(),
            [.. assumptions], [.. NextSteps.Of(result, statement, told)])
        { Sets = sets, Bounds = [.. BoundLines.Of(result)], Decision = DecisionOf(statement) };
    }

    /// <summary>The Answer: the leading topic's lines with its drawbacks, then the problems, and then the rest.
    /// </summary>
    public static string[] LinesOf(Statement statement)
    {
        Topic? lead = statement.Of(ClaimRank.Conclusion).FirstOrDefault()?.Topic;
        return [.. statement.Claims.Where(claim => claim is { Place: <= ClaimPlace.Answer, Sentence: not "" })
            .OrderBy(Position).SelectMany(claim => AnswerLines.Of(claim.Sentence))];

        (ClaimPlace, int) Position(AnswerClaim claim) => claim switch
        {
            { Place: < ClaimPlace.Conclusion } => (claim.Place, 0),
            { Code: not null } => (ClaimPlace.Conclusion, 2),
            // A search's drawbacks can be those of its second proposal, which its details introduce.
            { Rank: ClaimRank.Outline } when statement.Source?.Tune is not null => (ClaimPlace.Answer, 1),
            { Place: ClaimPlace.Conclusion } or { Rank: ClaimRank.Outline } when claim.Topic == lead =>
                (ClaimPlace.Conclusion, 0),
            _ => (claim.Place, 1),
        };
    }

    public static AnswerDetails DetailsOf(Statement statement)
    {
        ScenarioResult result = new ArmLabels(statement.Source ?? FindingCatalogue.Frame([])).Labelled();
        ILookup<bool, string> isNote = statement.Claims
            .Where(claim => claim.Place is ClaimPlace.Details)
            .ToLookup(claim => claim.Rank >= ClaimRank.Caveat, claim =>
                (claim.Label is null ? "" : $"{claim.Label}: ") + AnswerLines.InOneLine(claim.Sentence));
        OutcomeAnswer? told = AnswerForm.IsOfOutcomes(result) ? new(new Outcomes(result, statement.Diagnostics)) : null;
        IEnumerable<string> values = HasResults(statement, told) ? [] : statement.Values.Select(one => one.Text);
        return new AnswerDetails(
            [.. isNote[false].Prepend(statement.Size).Concat(values).Where(text => text.Length > 0)],
            [.. statement.Tables.Where(table => table is { Blocks: [], Rows: [_, ..] })
                .Select(table => table with { Notes = [] })],
            [.. statement.Diagnostics.SelectMany(one => ProblemScopes.BySet(result, one).LinesByScope(result))],
            [.. statement.Tables.SelectMany(table => table.Notes).Union(isNote[true])])
        { Blocks = [.. statement.Tables.SelectMany(table => table.Blocks)] };
    }

    /// <summary>If the outcomes answer the question, only the details have Results. A single run keeps its timeline.
    /// </summary>
    private static bool HasResults(Statement statement, OutcomeAnswer? told) =>
        told is null or { ComparesMetrics: true } || statement.Context.Story is not null;

    /// <summary>The Answer without its evidence and details: the conclusion, its qualifiers, the grave problems
    /// and the alternatives.</summary>
    private static string[] DecisionOf(Statement statement) => LinesOf(statement with
    {
        Claims = [.. statement.Claims.Where(claim =>
            claim is { Place: <= ClaimPlace.Conclusion, IsEvidence: false } or { IsAlternative: true })],
    });

    private static string Paragraph(IEnumerable<AnswerClaim> claims) =>
        string.Join(' ', claims.Select(claim => claim.Sentence));

    private static bool Leads(Claims topic) => topic.MayLead && topic.Has(ClaimRank.Conclusion);

    /// <summary>If Results has the outcomes of new rules, the study's values are only in the details.</summary>
    private static ClaimPlace DemotedPlace(AnswerClaim claim, Claims? lead) =>
        lead is { Key: not null, Topic: Topic.Rules } && claim.Topic is Topic.Study && claim.Content.Figures.Any()
            ? ClaimPlace.Details
            : ClaimPlace.Answer;

    /// <summary>A topic's claims in their final ranks. Any other conclusion than the leading one is a detail, and
    /// takes its qualifiers along.</summary>
    private static IEnumerable<AnswerClaim> Ranked(Claims topic, Claims? lead) =>
        from claim in topic.All
        orderby claim.Rank
        let isDemoted = !ReferenceEquals(topic, lead) && topic.Has(ClaimRank.Conclusion)
            && claim.Rank <= ClaimRank.Qualifier
        select claim with
        {
            Rank = isDemoted ? ClaimRank.Detail : claim.Rank,
            Place = isDemoted ? DemotedPlace(claim, lead) : claim.Place,
            Sets = claim.Rank is ClaimRank.Conclusion ? [.. topic.Favoured.Distinct()] : [],
        };
}
