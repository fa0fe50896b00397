using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The runs of one size of a mishap.</summary>
/// <param name="Runs">Each run with the harms that the mishap added, the gravest first.</param>
internal sealed record MishapTrial(string Label, IReadOnlyList<(RunKey Key, Damage[] Added)> Runs)
{
    /// <summary>Whether the mishap struck in any run.</summary>
    public bool HasStruck { get => field || Kind is not null; init; }

    /// <summary>Each harmed run's gravest harm.</summary>
    public IEnumerable<(RunKey Key, Damage Damage)> Gravest => Runs.Where(run => run.Added.Length > 0)
        .Select(run => (run.Key, Damage: run.Added[0])).OrderBy(run => run.Damage.Kind);

    public int Severity => Gravest.Select(run => run.Damage.Severity).DefaultIfEmpty().Max();

    public DamageKind? Kind => Gravest.Select(DamageKind? (run) => run.Damage.Kind).FirstOrDefault();

    /// <summary>The kinds of harm in <see cref="Text"/>.</summary>
    public IEnumerable<DamageKind> ShownKinds => Shown.Select(same => same.Key);

    /// <summary>The gravest harm, such as <c>halt in 3 of 5 runs</c>.</summary>
    public string Text => Kind is null
        ? $"{(HasStruck ? "no harm" : "never struck")} in {Words.Count(Runs.Count, "run")}" : string.Join(", ",
        from same in Shown
        select FormattableString.Invariant(
            $"{same.MaxBy(damage => damage.Size)!.Text} in {same.Count()} of {Words.Count(Runs.Count, "run")}"));

    /// <summary>A halt is never left out. Nor does a stall hide the unverified seals that often end it.</summary>
    private IEnumerable<IGrouping<DamageKind, Damage>> Shown =>
        Gravest.Select(run => run.Damage).Where(damage => damage.IsGrave || damage.Kind == Kind)
            .Concat(Runs.SelectMany(run => run.Added.Skip(1))
                .Where(damage => damage.Kind is DamageKind.UnverifiedSeals && Severity == 1))
            .GroupBy(damage => damage.Kind);
}

/// <summary>What the search has found out about one mishap.</summary>
internal sealed class MishapTrials(PlanMishap mishap)
{
    public PlanMishap Mishap => mishap;

    /// <summary>The trials, by the index of their size.</summary>
    public SortedDictionary<int, MishapTrial> BySize { get; } = [];

    /// <summary>Why the mishap has no result; null if it has one.</summary>
    public string? Obstacle { get; set; } = mishap.Obstacle;

    /// <summary>The same mishap with more changed chunks; null unless that was tried.</summary>
    public MishapTrials? WithLargerShare { get; set; }

    /// <summary>The mishap with its advice followed; null unless that was tried.</summary>
    public MishapTrials? Remedied { get; set; }

    /// <summary>The trials of <see cref="PlanMishap.Milder"/>; null unless that was tried.</summary>
    public MishapTrials? Milder { get; set; }

    /// <summary>The index of the first size that the network does not bear; null if it bears all.</summary>
    public int? Onset => FindFirst(trial => trial.Severity > 0);

    /// <summary>The index of the first size with any harm, even to single nodes; null for none.</summary>
    public int? FirstDamaged => FindFirst(trial => trial.Kind is not null);

    public int[] NextSizes => Obstacle is not null ? [] : SizeSearch.Next(mishap.Sizes.Count, mishap.FirstTries,
        BySize.ToDictionary(trial => trial.Key, trial => trial.Value.Severity));

    /// <summary>Whether the advice prevented the harm without a halt, if that was to be tried.</summary>
    public bool HasRemedy => mishap.Remedy is null || (Remedied is { Obstacle: null } remedied
        && !remedied.BySize[0].Runs.SelectMany(run => run.Added).Any(damage =>
            damage.Kind is DamageKind.Halt || BySize.Values.Any(trial => trial.Kind == damage.Kind)));

    /// <summary>These trials, and all that followed from them.</summary>
    public IEnumerable<MishapTrials> WithSequels => ((MishapTrials?[])[WithLargerShare, Remedied, Milder])
        .OfType<MishapTrials>().SelectMany(sequel => sequel.WithSequels).Prepend(this);

    private int? FindFirst(Func<MishapTrial, bool> isWanted) =>
        BySize.Where(trial => isWanted(trial.Value)).Select(int? (trial) => trial.Key).FirstOrDefault();
}
