namespace FlowSim.Scenarios.Planning;

/// <summary>A part of a study for one machine among several: each Nth run, so that dear and cheap ones mix.</summary>
/// <param name="Number">Which part, from 1 on.</param>
/// <param name="Count">How many there are.</param>
public readonly record struct Shard(int Number, int Count)
{
    /// <summary>More than any queue takes as one job.</summary>
    public const int Most = 100_000;

    /// <summary>Reads what was given to <c>--shard</c>.</summary>
    /// <exception cref="ScenarioException">It is no part.</exception>
    public static Shard Read(string text)
    {
        string[] parts = text.Split('/');
        if (parts.Length != 2 || !IsNumber(parts[0], out int number) || !IsNumber(parts[1], out int count))
            throw new ScenarioException(
                $"--shard: '{text}' is not a shard; write its number and the total, as in 3/40");
        if (count is 0 or > Most)
            throw new ScenarioException(FormattableString.Invariant(
                $"--shard: a study has 1 to {Most} shards, not {parts[1]}"));
        if (number == 0 || number > count)
            throw new ScenarioException($"--shard: there is no shard {parts[0]} of {parts[1]}; the first is "
                + $"1/{count}, the last {count}/{count}");
        return new Shard(number, count);
    }

    /// <summary>Refuses runs of a search: which come next hangs on those before.</summary>
    /// <exception cref="ScenarioException">There are some.</exception>
    public static void RefuseSearches(IReadOnlyList<PlannedRun> runs)
    {
        if (runs.FirstOrDefault(run => run.Scenario.Tune is not null) is { } one)
            throw new ScenarioException($"{one.Scenario.Name}: a 'tune' search cannot be sharded, because each step "
                + "depends on the one before; select another scenario with --scenario, or run it without shards");
    }

    /// <summary>The part of a run.</summary>
    /// <param name="place">Its place among the runs, from 0 on.</param>
    /// <param name="count">How many parts there are.</param>
    public static int NumberOf(int place, int count) => place % count + 1;

    /// <summary>The runs of this part.</summary>
    public IReadOnlyList<PlannedRun> Of(IReadOnlyList<PlannedRun> runs)
    {
        (int number, int count) = this;
        return [.. runs.Where((_, place) => NumberOf(place, count) == number)];
    }

    public override string ToString() => FormattableString.Invariant($"{Number}/{Count}");

    private static bool IsNumber(string text, out int number) =>
        int.TryParse(text.Trim(), NumberStyles.None, CultureInfo.InvariantCulture, out number);
}
