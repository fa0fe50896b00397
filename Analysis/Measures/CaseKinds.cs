namespace FlowSim.Analysis.Measures;

/// <summary>The properties and wording of a <see cref="CaseKind"/>, a kind of event after which a node may
/// diverge.</summary>
/// <param name="IsStart">Whether the case begins with a new process.</param>
/// <param name="IsRejoin">Whether the node returns to the network, or enters it, without a planned upgrade.</param>
/// <param name="Recurs">Whether such cases keep occurring at their own rate for as long as a run lasts.</param>
/// <param name="Noun">The word for one case in a count, such as "restore".</param>
/// <param name="PhraseForMany">Ends a sentence on several nodes that diverged: "after restores".</param>
/// <param name="PhraseForOne">Follows one node that diverged, and precedes its image's name: "after a restart
/// on".</param>
internal sealed record CaseTraits(bool IsStart, bool IsRejoin, bool Recurs, string Noun, string PhraseForMany,
    string PhraseForOne);

/// <summary>The table of the kinds of divergence case. Every list of kinds is derived from it.</summary>
internal static class CaseKinds
{
    public static CaseKind[] Rejoins => [.. Enum.GetValues<CaseKind>().Where(kind => kind.Traits().IsRejoin)];

    public static CaseTraits Traits(this CaseKind kind) => Table[(int)kind];

    private static readonly CaseTraits[] Table = [.. Enum.GetValues<CaseKind>().Select(DefineTraits)];

    private static CaseTraits DefineTraits(CaseKind kind) => kind switch
    {
        CaseKind.Upgrade => new(IsStart: true, IsRejoin: false, Recurs: false,
            "upgrade", "after upgrades", "after a switch to"),
        CaseKind.Restart => new(IsStart: true, IsRejoin: true, Recurs: true,
            "restart", "after restarts", "after a restart on"),
        CaseKind.Restore => new(IsStart: true, IsRejoin: true, Recurs: true,
            "restore", "after restores", "after a restore from a backup, on"),
        CaseKind.Copy => new(IsStart: true, IsRejoin: true, Recurs: true,
            "copy case", "after copies", "after copying another node's database, on"),
        CaseKind.Join => new(IsStart: true, IsRejoin: true, Recurs: false,
            "join", "after joins", "after joining on"),
        CaseKind.OldVersion => new(IsStart: false, IsRejoin: false, Recurs: false,
            "old-version case", "on the old version", "by passing the activation on"),
        CaseKind.FirstStart => new(IsStart: true, IsRejoin: false, Recurs: false,
            "first-start case", "for a cause that they had from the start", "on the initial"),
        _ => throw new ArgumentOutOfRangeException(nameof(kind)),
    };
}
