using System.Text.Json.Serialization;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.ProtocolState;
using static FlowSim.Analysis.Report.Html.RunReplay;

namespace FlowSim.Analysis.Report.Html;

/// <summary>
/// Each arm's divergences in the observation window, for drilling down from a set to a run, node and block. Times are
/// simulated, as on the timeline.
/// </summary>
/// <param name="From">The start of the window in seconds.</param>
/// <param name="Until">The end of the window in seconds.</param>
/// <param name="Arms">The arms, in the order of the result.</param>
internal sealed record DivergenceList(double From, double Until, IReadOnlyList<ListedArm> Arms)
{
    /// <summary>The most divergences listed per arm, role and kind; divergence-cases.csv lists all.</summary>
    private const int MaxListedPerKind = 200;

    /// <summary>Whether stall lengths are withheld because time compression distorts them.</summary>
    public bool WithholdsStalls { get; private init; }

    public static DivergenceList Of(DivergenceResult result)
    {
        DivergenceWindow window = result.Window;
        return new(window.From.TotalSeconds / window.CompressionFactor,
            window.Until.TotalSeconds / window.CompressionFactor,
            [.. result.Arms.Select(ListArm)])
        { WithholdsStalls = result.Compression?.Withheld.Contains(TimedEstimate.Stalls) ?? false };
    }

    private static ListedArm ListArm(DivergenceArm arm)
    {
        var kinds = arm.Cases.Where(windowed => windowed.DivergedInWindow)
            .GroupBy(windowed => (windowed.Case.Role, windowed.Case.Kind)).ToArray();
        IEnumerable<ListedCase> cases = kinds.SelectMany(kind => kind.Take(MaxListedPerKind))
            .OrderBy(windowed => windowed.Run.Seed).ThenBy(windowed => windowed.Case.Divergence!.At)
            .Select(ListedCase.Of);
        return new(arm.Name, arm.Scenario, arm.Set, IsCut: kinds.Any(kind => kind.Count() > MaxListedPerKind),
            [.. cases]);
    }
}

/// <summary>An arm's divergences. If <c>IsCut</c>, the list covers only the first seeds.</summary>
internal sealed record ListedArm(string Name, string Scenario, string Set, bool IsCut, IReadOnlyList<ListedCase> Cases);

/// <summary>A divergence in the run of a seed.</summary>
internal sealed record ListedCase(ulong Seed, DrawnDivergence Divergence)
{
    /// <summary>When it diverged in real seconds; null without time compression.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? RealAt { get; private init; }

    public static ListedCase Of(WindowedCase windowed) =>
        new(windowed.Run.Seed, DrawnDivergence.Of((windowed.Simulated ?? windowed).Case))
        {
            RealAt = windowed.Simulated is null ? null : ToSeconds(windowed.Case.Divergence!.At),
        };
}

/// <summary>
/// A node's first block with an incorrect result. Times are in seconds, and null for what did not happen.
/// </summary>
/// <param name="Kind">The node event that it followed, such as a restart, which began at
/// <paramref name="Began"/>.</param>
/// <param name="By">The check that detected it.</param>
internal sealed record DrawnDivergence(string Node, string Role, string Kind, double Began, double At, ulong Height,
    double? Detected, string? By, double? Repaired)
{
    public static DrawnDivergence Of(DivergenceCase nodeCase)
    {
        NodeDivergence divergence = nodeCase.Divergence!;
        return new DrawnDivergence(nodeCase.Node, Strings.NameOf(nodeCase.Role), DivergenceTable.Label(nodeCase.Kind),
            ToSeconds(nodeCase.BeganAt)!.Value, ToSeconds(divergence.At)!.Value, divergence.Height,
            ToSeconds(divergence.DetectedAt),
            divergence.DetectedAt is null ? null : DivergenceCsv.NameOf(divergence.DetectedBy),
            ToSeconds(divergence.RepairedAt));
    }
}

/// <summary>A labelled period on the node timeline, in seconds.</summary>
internal sealed record DrawnPeriod(string Label, string Story, double From, double Until)
{
    /// <summary>Whether the period marks a failure.</summary>
    public bool IsBad { get; init; }

    /// <summary>The label for a narrow period; empty for none.</summary>
    public string Narrow { get; init; } = "";
}

/// <summary>What the node timeline shows of a run besides its processes.</summary>
/// <param name="Switchovers">When new epochs began.</param>
/// <param name="Rollouts">The waves of each rollout. Simultaneous rollouts of different roles are merged.</param>
/// <param name="Divergences">All divergences, in the window or not.</param>
internal sealed record RunEvents(IReadOnlyList<DrawnPeriod> Phases, IReadOnlyList<double> Switchovers,
    IReadOnlyList<IReadOnlyList<DrawnPeriod>> Rollouts, IReadOnlyList<DrawnDivergence> Divergences)
{
    public static RunEvents Of(PlayedRun run)
    {
        (IReadOnlyList<EpochPeriod> epochs, DivergenceLog? log) = (run.Epochs(), run.Run.Divergence);
        return new RunEvents(
            [.. epochs.Select((period, i) => PhaseOf(period, i + 1 < epochs.Count ? epochs[i + 1].From : run.End))],
            [.. run.Switchovers.Select(at => ToSeconds(at)!.Value)],
            log is null ? [] : [.. RolloutsOf(log, run.End)],
            [.. (log?.Cases ?? []).Where(nodeCase => nodeCase.Divergence is not null).Select(DrawnDivergence.Of)]);
    }

    private static DrawnPeriod PhaseOf(EpochPeriod period, SimTime until) =>
        new(period.Label, period.Text, ToSeconds(period.From)!.Value, ToSeconds(until)!.Value)
        {
            IsBad = period.Phase is EpochPhase.Fallback,
        };

    /// <summary>
    /// Each rollout's waves, with simultaneous rollouts merged. A role with few nodes skips waves, so its rollout may
    /// start at a later wave.
    /// </summary>
    private static IEnumerable<IReadOnlyList<DrawnPeriod>> RolloutsOf(DivergenceLog log, SimTime end)
    {
        List<DrawnPeriod[]> drawn = [];
        IEnumerable<DrawnPeriod[]> rollouts = log.Waves.Where(wave => wave.From < end).GroupBy(wave => wave.Rollout)
            .Select(rollout => rollout.Select(wave => WaveOf(wave, end)).ToArray());
        foreach (DrawnPeriod[] waves in rollouts.OrderByDescending(waves => waves.Length))
        {
            if (!drawn.Any(other => Covers(other, waves))) drawn.Add(waves);
        }

        return drawn.OrderBy(waves => waves[0].From);

        static bool Covers(DrawnPeriod[] rollout, DrawnPeriod[] other) =>
            other[^1].Until <= rollout[^1].Until + Tolerance(rollout[^1])
            && other.All(wave => rollout.Any(period => Math.Abs(period.From - wave.From) <= Tolerance(period)));

        static double Tolerance(DrawnPeriod wave) => (wave.Until - wave.From) / 10;
    }

    private static DrawnPeriod WaveOf(WavePeriod wave, SimTime end)
    {
        string number = (wave.Wave + 1).ToString(CultureInfo.InvariantCulture), name = $"wave {number}";
        return new DrawnPeriod(name, $"Rollout, {name}", ToSeconds(wave.From)!.Value,
            ToSeconds(wave.Until ?? end)!.Value)
        { Narrow = number };
    }
}
