using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Text;

/// <summary>Reports data that is missing from another build's stored runs.</summary>
internal static class NotStoredText
{
    /// <summary>The kinds of missing data that affect a given report file.</summary>
    public static NotStored[] SelectForFile(IEnumerable<NotStored> gaps, string file) =>
    [
        .. gaps.Where(gap => gap switch
        {
            NotStored.ControllerTerms => file is "views.csv",
            // Without stored views, views.csv has no rows.
            NotStored.Views => file is "views.csv" or "summary.md" or "result.json",
            NotStored.DivergenceCases or NotStored.CaseStates or NotStored.BlockShares => file is not "views.csv",
            NotStored.TransactionFates or NotStored.UnfinishedWaits or NotStored.RunInputs =>
                file is "summary.md" or "result.json",
            _ => true,
        }),
    ];

    /// <summary>One sentence for each kind of missing data.</summary>
    public static string[] Lines(IEnumerable<NotStored> gaps) => [.. gaps.Select(gap => "Not stored: " + gap switch
    {
        NotStored.ScenarioFile => "the scenario file. No file was found that plans exactly these runs, so conditions, "
            + "limits, maps and divergence rates are missing, and verdicts may differ from the original report. Pass "
            + "the file, as it was simulated, with --file.",
        NotStored.TimeCompression => "the time compression. All times are simulated seconds; if the study was "
            + "compressed, they are not real times.",
        NotStored.Search => "the search's recommendation. Its proposals are compared as ordinary sets.",
        NotStored.Seeds => "which seeds the answer was for. It uses those of the scenario file; runs.csv and "
            + "compare.csv also have runs under other seeds.",
        NotStored.Runs => "some planned runs, which were not simulated or are damaged.",
        NotStored.DivergenceCases => "the cases behind divergence rates. Only the process starts are shown.",
        NotStored.CaseStates => "stuck nodes, and each case's image and state. A node that never worked again counts "
            + "as not diverged.",
        NotStored.ViolationCause => "why runs violated an invariant. They count as protocol violations, but may be "
            + "internal errors of that build.",
        NotStored.Views => "the views of runs that were simulated in shards.",
        NotStored.ControllerTerms => "the terms of cruise control, the timeouts and the offline nodes of each view.",
        NotStored.BlockShares => "block-share-min, so a rule that excludes honest leaders shows no such drawback.",
        NotStored.TransactionFates => "the fates of transactions, and tx-lost. A loss may show only as a latency, and "
            + "counts against no set.",
        NotStored.UnfinishedWaits => "which waits did not finish, so charts over time leave out the stored waits.",
        NotStored.RunInputs => "the runs' exact inputs. They were matched with the file by scenario, set and seed, so "
            + "an edit since then may be unnoticed.",
        _ => throw new ArgumentOutOfRangeException(nameof(gaps)),
    })];

    /// <summary>The <c>not-stored</c> cell: the JSON names of the missing data, separated by spaces.</summary>
    internal static string Cell(IEnumerable<NotStored> gaps) => string.Join(' ', gaps.Select(Strings.NameOf));
}
