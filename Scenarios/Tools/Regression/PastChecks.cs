namespace FlowSim.Scenarios.Regression;

/// <summary>One check of a scenario in the history.</summary>
internal sealed record PastCheck(DateOnly Date, HistoryEntry.Checked Stored);

/// <summary>One parameter set's results in a past check.</summary>
internal sealed record PastSet(PastCheck Check, HistoryEntry.OfSet Stored);

/// <summary>Indexes a history of checks, to find a parameter set's pool: the runs with new seeds of all checks in which
/// a set had the same inputs and simulator, whatever its name.</summary>
internal sealed class PastChecks
{
    /// <summary>Both lookups are in the order in which the checks ran. That differs from the order of their dates if an
    /// old date was checked again.</summary>
    private readonly ILookup<string, PastCheck> checksByScenario;

    private readonly ILookup<string?, PastSet> setsByInputHash;

    public PastChecks(IReadOnlyList<HistoryEntry> entries)
    {
        PastCheck[] checks = HistoryMigration.Migrate([.. entries
            .SelectMany(entry => entry.AllChecks(), (entry, check) => new PastCheck(entry.Night, check))
            .OrderBy(check => check.Stored.Order)]);
        checksByScenario = checks.ToLookup(check => check.Stored.Scenario);
        setsByInputHash = checks.SelectMany(check => check.Stored.Sets, (check, set) => new PastSet(check, set))
            .ToLookup(set => set.Stored.RunInputs);
    }

    /// <summary>The stored word for what changed between two checks; null for nothing.</summary>
    public static string? NameWhatChanged(bool scenarioDiffers, bool simulatorDiffers) =>
        (scenarioDiffers, simulatorDiffers) switch
        {
            (true, true) => "scenario and simulator",
            (true, false) => "scenario",
            (false, true) => "simulator",
            _ => null,
        };

    /// <summary>The checks of a scenario, in the order in which they ran.</summary>
    public IEnumerable<PastCheck> ChecksOf(string scenario) => checksByScenario[scenario];

    /// <summary>The new seeds of all checks with a set's inputs and simulator.</summary>
    public SetPool PoolFor(PastSet current) => Pool(current, _ => true);

    /// <summary>The part of a set's pool from checks that also had the set's current expectations.</summary>
    public SetPool PoolUnderSameExpectations(PastSet current) =>
        Pool(current, set => set.Expectations == current.Stored.Expectations);

    /// <summary>The set's pooled runs from its own date only, which several checks of that date may have
    /// added.</summary>
    public IReadOnlyList<HistoryEntry.Run> RunsOnItsDate(PastSet set) => new SetPool(
        [.. FindWithSameInputs(set).Where(pastSet => pastSet.Check.Date == set.Check.Date)], change: null).Runs;

    /// <summary>For each date, a scenario's last check, with the counterpart of each current set in it, or null. A
    /// renamed scenario or set is recognized by its inputs.</summary>
    /// <param name="current">The sets of the scenario's current check.</param>
    public IEnumerable<(PastCheck Check, PastSet?[] Sets)> LastCheckPerDate(PastSet[] current)
    {
        string name = current[0].Check.Stored.Scenario;
        IEnumerable<PastCheck> related =
            current.SelectMany(set => setsByInputHash[set.Stored.RunInputs], (_, set) => set.Check);
        return ChecksOf(name).Concat(related).GroupBy(check => check.Date).OrderBy(date => date.Key)
            // A check under the current name is preferred, and then the latest.
            .Select(date => date.MaxBy(check => (check.Stored.Scenario == name, check.Stored.Order))!)
            .Select(check => (check, Array.ConvertAll(current, set => FindCounterpart(check, set.Stored))));

        PastSet? FindCounterpart(PastCheck check, HistoryEntry.OfSet set)
        {
            // In another scenario, the same name may stand for an unrelated set.
            HistoryEntry.OfSet? found = (check.Stored.Scenario == name ? check.Stored.Find(set.Set) : null)
                ?? check.Stored.Sets.FirstOrDefault(ofSet => ofSet.RunInputs == set.RunInputs);
            return found is null ? null : new PastSet(check, found);
        }
    }

    private IEnumerable<PastSet> FindWithSameInputs(PastSet set) =>
        setsByInputHash[set.Stored.RunInputs]
            .Where(pastSet => pastSet.Check.Stored.Simulator == set.Check.Stored.Simulator);

    private SetPool Pool(PastSet current, Func<HistoryEntry.OfSet, bool> isIncluded)
    {
        PastSet[] members = [.. FindWithSameInputs(current).Where(set => isIncluded(set.Stored))];
        HistoryEntry.Checked firstPooled = members.FirstOrDefault(set => set.Stored.HasNewSeeds, current).Check.Stored;
        // To say why the pool starts there, find the last earlier check with other inputs or another simulator.
        HistoryEntry.Checked? lastExcluded = ChecksOf(current.Check.Stored.Scenario)
            .Concat(ChecksOf(firstPooled.Scenario))
            .Select(check => check.Stored)
            .Where(check => check.Order < firstPooled.Order && ChangeSince(check) is not null)
            .MaxBy(check => check.Order);
        // Without one, the first member may have replaced a check that is no longer stored, and says what changed.
        return new SetPool(members, lastExcluded is null ? members[0].Check.Stored.Replaces
            : ChangeSince(lastExcluded));

        string? ChangeSince(HistoryEntry.Checked check) => NameWhatChanged(
            !check.Sets.Any(set => set.RunInputs == current.Stored.RunInputs && isIncluded(set)),
            check.Simulator != firstPooled.Simulator);
    }
}

/// <summary>The runs with new seeds from all checks of a set that had the same inputs and simulator.</summary>
/// <param name="members">The pooled sets, in the order in which they ran.</param>
internal sealed class SetPool(PastSet[] members, string? change)
{
    /// <summary>What changed (scenario, simulator or both) before the first pooled seed; null if nothing did.
    /// </summary>
    public string? Change => change;

    /// <summary>The dates that added new seeds, in order.</summary>
    public IReadOnlyList<DateOnly> Dates { get; } =
        [.. members.Where(set => set.Stored.HasNewSeeds).Select(set => set.Check.Date).Distinct().Order()];

    /// <summary>The finished runs. A seed counts once, by its latest result, however many checks or sets ran it.
    /// </summary>
    public IReadOnlyList<HistoryEntry.Run> Runs { get; } =
        [.. Enumerable.Reverse(members).SelectMany(set => set.Stored.NewSeeds).DistinctBy(run => run.Seed)];

    /// <summary>The seeds that no check finished.</summary>
    public IReadOnlyList<(DateOnly Night, ulong Seed)> Unfinished => field ??=
    [
        .. members.SelectMany(set => set.Stored.Unfinished ?? [], (set, seed) => (set.Check.Date, Seed: seed))
            .ExceptBy(Runs.Select(run => run.Seed), run => run.Seed),
    ];
}
