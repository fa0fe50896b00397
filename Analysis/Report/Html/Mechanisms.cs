using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Html;

/// <summary>A table of upgrade mechanisms, whose cells open the node timeline of a run.</summary>
/// <param name="Title">The tab label.</param>
/// <param name="Heading">The card title.</param>
/// <param name="Columns">The mechanisms.</param>
internal sealed record Mechanisms(
    string Title, string Heading, IReadOnlyList<string> Columns, IReadOnlyList<MechanismRow> Rows) : Chart
{
    /// <summary>The overview of a study of orderings: the table of limitations, and a tab with the table of all
    /// orderings.</summary>
    public static Overview OverviewOf(LimitationsResult result)
    {
        string[] columns = [.. result.Mechanisms.Select(mechanism => mechanism.Name)];
        IReadOnlyList<MechanismRow> rows = LimitationsTables.SummaryRows(result);
        Mechanisms table =
            new("Limitations", "The four limitations of height-coordinated upgrades (HCUs)", columns, rows);
        return new Overview([], [table])
        {
            More = [new Mechanisms("Orderings",
                Invariant($"All {Ordering.All.Count} orderings; in brackets the limitation that a divergence shows"),
                columns, LimitationsTables.Orderings(result, _ => true))],
        };
    }
}
