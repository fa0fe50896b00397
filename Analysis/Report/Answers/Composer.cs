using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Orders the claims of all topics into one statement. It drops none, and reads none of their text.</summary>
internal static class Composer
{
    /// <summary>Composes a statement. Of the topics that may lead, the first with a conclusion gives that, and the
    /// first with a table gives the key table.</summary>
    /// <param name="result">The result, with the labels of its arms.</param>
    public static Statement Of(ScenarioResult result, IEnumerable<Claims?> topics, bool isShort)
    {
        Claims[] all = [.. topics.OfType<Claims>().OrderBy(one => (!Leads(one), one.Topic))];
        Claims? lead = all.FirstOrDefault(Leads);
        Diagnostic[] diagnostics = FindingCatalogue.Of(result, isShort);
        (Diagnostic[] symptoms, Diagnostic[] untold) =
            SymptomClaims.Split(result, diagnostics, lead?.Favoured ?? [], isShort);
        return new Statement("")
        {
            Claims =
            [
                .. symptoms.Select(SymptomClaims.ClaimOf),
                .. all.SelectMany(topic => Ranked(topic, lead)).OrderBy(claim => claim.Rank)
                    .DistinctBy(claim => claim.Sentence, StringComparer.Ordinal),
            ],
            Size = all.Select(one => one.Size).FirstOrDefault(size => size is not null) ?? "",
            Key = all.Where(one => one.MayLead && one.Tables.Count > 0).MinBy(one => one.Topic)?.Key,
            Tables = [.. all.OrderBy(one => !one.MayLead).SelectMany(one => one.Tables)],
            Diagnostics = diagnostics,
            Symptoms = symptoms,
            Untold = untold,
        };
    }

    private static bool Leads(Claims topic) => topic.MayLead && topic.Has(ClaimRank.Conclusion);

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
            Sets = claim.Rank is ClaimRank.Conclusion ? [.. topic.Favoured.Distinct(StringComparer.Ordinal)] : [],
        };
}
