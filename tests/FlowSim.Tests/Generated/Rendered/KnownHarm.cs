namespace FlowSim.Tests.Generated;

/// <summary>A finding that tells of harm in some runs.</summary>
/// <param name="Words">A pattern for the words that tell it.</param>
/// <param name="Columns">The columns of all-runs.csv that mark those runs.</param>
internal sealed record KnownHarm(string Code, string Words, params string[] Columns)
{
    /// <summary>The gravest first.</summary>
    public static readonly KnownHarm[] All =
    [
        new("fork", "forked", "symptom-fork"),
        new("incorrect-seal", "incorrect result was sealed|sealed an incorrect result",
            "symptom-incorrect-seal", "incorrect-seal"),
        new("halt", "halted|stalled (beyond|until the end(?!,))", "symptom-halt", "halted", "recovered-outages"),
        new("outage", "(finalization|execution|sealing) (stall|lost its quorum)",
            "symptom-finalization-stall", "symptom-execution-stall", "symptom-sealing-stall"),
        new("collection-outage", "collection stalled", "symptom-collection-stall"),
        new("epoch-fallback", @"epoch fallback|\bEFM", "symptom-epoch-fallback", "fallback-run"),
        new(FindingCodes.UnapprovedSeals, "sealed unverified", "symptom-unverified-seals"),
        new("unsealed-transactions", "transactions were(?! lost| refused| dropped)", "symptom-unsealed-transactions"),
        new(DropFindings.Code, "were dropped|pools were full", "tx-dropped"),
        new("overload", "overloaded"),
        new("crash-loop", "crash(ed|ing)|exited", "symptom-crash-loop"),
        new("called-off", "called off", "symptom-called-off"),
        new("stuck-nodes", "stuck", "symptom-stuck-nodes", "stuck-nodes"),
        new("nodes-behind", "fell behind", "symptom-nodes-behind"),
        new("off-schedule", "epoch (ran|was on course)", "symptom-off-schedule"),
        new("divergence", "diverged?(?! uncounted)"),
        new("not-activated", "did not complete"),
        new("wrong-rules", "wrong rules|by chance"),
    ];

    public static KnownHarm? Of(string code) => Array.Find(All, harm => TextSearch.Same(harm.Code, code));
}
