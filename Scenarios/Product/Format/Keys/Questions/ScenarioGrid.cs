using FlowSim.Analysis.Comparison;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>Expands a grid into one parameter set per strategy, test case and share of affected chunks.</summary>
internal sealed record ScenarioGrid(WrittenGrid Grid)
{
    private const double Billion = 1_000_000_000;

    /// <summary>Reads a scenario section, applying the overrides of a grid column and row.</summary>
    public delegate T? LayeredReader<T>(params IReadOnlyList<YamlNode?> overrides);

    /// <summary>
    /// Whether the images keep their own shares of affected chunks, because the grid lists no <c>sensitivities</c>. The
    /// share in the cell names is then only a label.
    /// </summary>
    internal bool KeepsSensitivities { get; private init; }

    /// <summary>
    /// Builds the grid. If it lists no <c>sensitivities</c> (shares of affected chunks), cell names use the share that
    /// all image behaviours have in common. That label is 0 without behaviours, and "as written" if their shares
    /// differ.
    /// </summary>
    internal static ScenarioGrid Of(WrittenGrid grid, LayeredReader<WrittenUpgrade> readUpgrade)
    {
        if (grid.Sensitivities.Count > 0) return new ScenarioGrid(grid);
        long[] shares =
        [
            .. (from strategy in grid.Strategies
                from gridCase in grid.Cases
                from image in readUpgrade(strategy.Upgrade, gridCase.Upgrade)?.Images ?? []
                from entry in image.Behaviours
                select entry.Behaviour.SensitivityPerBillion).Distinct(),
        ];
        double label = shares.Length > 1 ? GridStudy.AsWritten : shares.FirstOrDefault() / Billion;
        return new ScenarioGrid(grid with { Sensitivities = [label] }) { KeepsSensitivities = true };
    }

    /// <summary>The name of the parameter set for a strategy, grid case and sensitivity.</summary>
    public static string CellName(GridLayer strategy, GridLayer gridCase, double sensitivity) =>
        $"{strategy.Name.Text}+{gridCase.Name.Text}+{GridStudy.LabelOf(sensitivity)}";

    /// <summary>Splits a cell name into strategy, case and sensitivity, none of which contains '+'.</summary>
    public static IReadOnlyList<string> SplitCellName(string cell) => cell.Split('+');

    /// <summary>The strategy in the name of an upgrade study's arm, <c>strategy+all+sensitivity</c>; null for another
    /// name. A baseline file stores only that name.</summary>
    internal static string? StoredStrategy(string set) =>
        SplitCellName(set) is [var strategy, "all", _] ? strategy : null;

    /// <summary>All cells as sets: by strategy, then case, then sensitivity.</summary>
    public IReadOnlyList<ParameterSet> Cells(
        ParameterSet basis, LayeredReader<WrittenProtocol> readProtocol, LayeredReader<WrittenUpgrade> readUpgrade)
    {
        List<ParameterSet> cells = [];
        foreach (GridLayer strategy in Grid.Strategies)
        {
            foreach (GridLayer gridCase in Grid.Cases)
            {
                WrittenUpgrade cellUpgrade = readUpgrade(strategy.Upgrade, gridCase.Upgrade)
                    ?? throw strategy.Name.At.Error(
                        "this strategy has no 'images'; add them here or under the scenario's 'upgrade'");
                cells.AddRange(Grid.Sensitivities.Select(sensitivity => basis with
                {
                    Name = CellName(strategy, gridCase, sensitivity),
                    Cell = [strategy.Name.Text, gridCase.Name.Text, GridStudy.LabelOf(sensitivity)],
                    Protocol = readProtocol(strategy.Protocol, gridCase.Protocol),
                    Upgrade = WithChances(cellUpgrade, KeepsSensitivities ? null : sensitivity, gridCase.BugChance),
                    Faults = gridCase.Faults,
                }));
            }
        }

        return cells;
    }

    /// <summary>Overrides the sensitivity of all images' behaviours, and the chance of all their bugs; null keeps
    /// them.</summary>
    private static WrittenUpgrade WithChances(WrittenUpgrade upgrade, double? sensitivity, double? bugChance)
    {
        if (sensitivity is not null) RejectSystemChunkBehaviours(upgrade);
        long? sensitivityPerBillion = sensitivity is { } share ? (long)Math.Round(share * Billion) : null;
        long? bugsPerBillion = bugChance is { } chance ? (long)Math.Round(chance * Billion) : null;
        return upgrade with
        {
            Images = [.. upgrade.Images.Select(image => image with
            {
                Behaviours = [.. image.Behaviours.Select(entry => sensitivityPerBillion is { } replacement
                    ? entry with { Behaviour = entry.Behaviour with { SensitivityPerBillion = replacement } }
                    : entry)],
                Bugs = [.. image.Bugs.Select(bug =>
                    bug with { ChancePerBillion = bugsPerBillion ?? bug.ChancePerBillion })],
            })],
        };
    }

    private static void RejectSystemChunkBehaviours(WrittenUpgrade upgrade)
    {
        foreach (WrittenImageBehaviour behaviour in upgrade.WrittenImages.SelectMany(image => image.Behaviours))
        {
            if (behaviour.Value.Behaviour.ChangesSystemChunk)
                throw behaviour.Name.At.Error(
                    "a grid's 'sensitivities' apply to all chunks alike; remove them, or 'system-chunk'");
        }
    }
}
