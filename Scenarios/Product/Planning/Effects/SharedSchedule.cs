using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Tests whether a key moves a study's schedule. The schedule reserves time even for events that do not
/// happen, so a key that is otherwise unused can still change the runs.</summary>
internal static class SharedSchedule
{
    /// <summary>Whether the study has another schedule without a key, or cannot be planned.</summary>
    /// <param name="variants">The study as written, and then under its variants.</param>
    /// <param name="resolve">Plans a changed scenario; null if it is refused.</param>
    public static bool DependsOn(
        IReadOnlyList<Scenario> variants, KeyVerdict verdict, Func<WrittenScenario, Scenario?> resolve)
    {
        Scenario study = variants[0];
        if (verdict.Writers[0] is { Writer: KeyWriter.Challenge, Name: var challenge })
            return !HaveSameSchedule(study, variants.First(scenario => scenario.Variant == challenge));
        WrittenScenario without;
        try
        {
            without = ScenarioFormat.Section
                .Read(WithoutKeys(study.Inputs!.Text.Source!, verdict.Origins, verdict.Key.IsTableRow));
        }
        catch (ScenarioException)
        {
            return true;
        }

        return resolve(without) is not { } other || !HaveSameSchedule(study, other);
    }

    /// <summary>Whether a set or variant writes a key to compare its values, and all runs of that comparison still have
    /// the same schedule.</summary>
    public static bool IsSameInAll(IReadOnlyList<Scenario> variants, KeyVerdict verdict) =>
        verdict.Writers[0].Writer switch
        {
            KeyWriter.Scenario or KeyWriter.Challenge => false,
            KeyWriter.Set when variants[0].Inputs!.Text.Sets.Count == 1 => false,
            _ => EpochsOf(variants[0]).Count == 1 && variants.All(scenario => HaveSameSchedule(variants[0], scenario)),
        };

    private static bool HaveSameSchedule(Scenario scenario, Scenario other) =>
        ScheduleTimesOf(scenario) == ScheduleTimesOf(other) && EpochsOf(scenario).SetEquals(EpochsOf(other));

    private static (SimTime?, RunLength, SimTime?, SimTime?, int?) ScheduleTimesOf(
        Scenario study) => (study.Study?.Activation,
        study.Length, study.DivergenceWindow?.From, study.DivergenceWindow?.Until, study.Compression?.Factor);

    private static HashSet<(ulong, ulong?, ulong?, ulong?)> EpochsOf(Scenario study) =>
    [
        .. from set in study.Sets
           let protocol = (set.Protocol ?? study.Protocol)?.Spec
           select (set.Epoch.Views, set.Epoch.State?.Views, protocol?.StakingViews, protocol?.DkgPhaseViews),
    ];

    /// <summary>A scenario without some keys, and without the rows of its sweep that write them.</summary>
    /// <param name="areRows">Whether the keys are rows of a table, which must not be left empty.</param>
    private static YamlMapping WithoutKeys(YamlMapping scenario, HashSet<(SourcePosition At, string)> origins,
        bool areRows)
    {
        if (scenario.Find(SweepFormat.Sweep.Key) is YamlMapping sweep)
        {
            YamlEntry[] rows = [.. sweep.Entries
                .Where(row => !row.Value.ItemsOrSelf.Any(level => origins.Any(origin => origin.At == level.At)))];
            scenario = scenario.With(SweepFormat.Sweep.Key, rows.Length == 0 ? null : sweep with { Entries = rows });
        }

        return (YamlMapping)Pruned(scenario);

        bool IsRemoved(YamlEntry entry) => origins.Contains((entry.Value.At, entry.Key.Text))
            || (areRows && entry.Value is YamlMapping { Entries: [var only] }
                && origins.Contains((only.Value.At, only.Key.Text)));

        YamlNode Pruned(YamlNode node) => node switch
        {
            YamlList list => list with { Items = [.. list.Items.Select(Pruned)] },
            YamlMapping mapping => mapping with
            {
                Entries = [.. mapping.Entries.Where(entry => !IsRemoved(entry))
                    .Select(entry => entry with { Value = Pruned(entry.Value) })],
            },
            _ => node,
        };
    }
}
