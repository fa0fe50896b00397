using FlowSim.Analysis.Comparison;
using FlowSim.Faults;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The scenario key <c>divergence-window</c>: the period, and optionally the blocks, in which divergence
/// counts. A case is a restart or restore of a node, which is then observed for a follow-up time. Only the expansion of
/// an upgrade study writes <c>overtime</c>, <c>bug-memory</c> and <c>pause</c>.</summary>
internal static class DivergenceWindowFormat
{
    private static readonly string FollowUpText = GoDuration.Format(DivergenceWindow.FollowUp);

    private static readonly Field<Window> During = new("during", Applies.Always, WindowFormat.Shape,
        "The period in which counted cases begin.", isRequired: true);

    private static readonly Field<long> LastHeight = new("last-height", Applies.Always,
        Scalars.WholeNumberIn(1, 1_000_000_000_000),
        "The last block whose result counts, whenever it is executed. A run of a fixed time lasts until "
            + $"{FollowUpText} after the last progress on these blocks.", isRequired: true);

    private static readonly Field<DivergenceWindow> Overtime = new("overtime", Applies.Always,
        new Section<DivergenceWindow>("the overtime of a window", [During, LastHeight], ReadWindowOfBlocks),
        "Written by 'flowsim plan --expand'. Runs wait for this longer window, but count only what the nodes of "
            + "'restarts' with 'for' do with the blocks of the shorter one.")
    { IsGenerated = true };

    private static readonly Field<long> BugMemory = new("bug-memory", Applies.Always,
        Scalars.WholeNumberIn(0, 1_000_000_000_000),
        "Written by 'flowsim plan --expand'. This many of the last blocks count "
            + "only as far as the 'memory' of a set's own bug reaches.", defaultText: "0")
    { IsGenerated = true };

    private static readonly Field<SimDuration> Pause = new("pause", Applies.Always,
        Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(366 * 86_400)),
        "Written by 'flowsim plan --expand'. This much of the period only waits for a spork's root, so reports leave "
            + "it out of the time observed.", defaultText: "0s")
    { IsGenerated = true };

    public static readonly Field<DivergenceWindow> Key = new("divergence-window", Applies.Always,
        new EitherShape<DivergenceWindow>(WindowFormat.Shape.Expected,
            scalar: new MappedShape<Window, DivergenceWindow>(WindowFormat.Shape, ReadWindowOfTime),
            list: null,
            mapping: new Section<DivergenceWindow>(
                "a window of blocks", [During, LastHeight, Overtime, BugMemory, Pause], Build)),
        $"The period in which divergence is counted, such as 0s..10m. Restarts and restores in its last {FollowUpText} "
            + "are not counted, unless it has a 'last-height', which an 'upgrade-study' derives. Default: around the "
            + "planned steps of the upgrade, whatever the duration.");

    /// <summary>The YAML value for <see cref="Key"/>: a period, or a mapping if there is a last height.</summary>
    public static object ToYaml(DivergenceWindow window)
    {
        string during = WindowFormat.Format(new Window(window.From, window.Until));
        if (window.LastHeight is not { } lastHeight) return during;
        return Yaml.Mapping((During.Key, during), (LastHeight.Key, lastHeight),
            (Overtime.Key, window.Overtime is { } overtime ? ToYaml(overtime) : null),
            (BugMemory.Key, window.BugMemory > 0 ? window.BugMemory : null),
            (Pause.Key, window.Pause > SimDuration.Zero ? window.Pause : null));
    }

    private static DivergenceWindow Build(SectionReader section)
    {
        DivergenceWindow window = ReadWindowOfBlocks(section) with
        {
            Overtime = section.Has(Overtime) ? section.Get(Overtime) : null,
            BugMemory = (ulong)section.GetOrDefault(BugMemory, 0),
            Pause = section.GetOrDefault(Pause, SimDuration.Zero),
        };
        if (window.Overtime?.Until < window.Until || window.Overtime?.LastHeight < window.LastHeight)
            throw section.Error("'overtime' ends before the window does; lengthen it, or remove it", Overtime);
        if (window.BugMemory >= window.LastHeight)
            throw section.Error("'bug-memory' must be less than 'last-height'", BugMemory);
        if (window.Pause > window.Until - window.From)
            throw section.Error("'pause' is longer than 'during'; shorten it, or remove it", Pause);
        return window;
    }

    private static DivergenceWindow ReadWindowOfBlocks(SectionReader section) =>
        RequireEnd(section.Get(During), section.Node(During)!) with { LastHeight = (ulong)section.Get(LastHeight) };

    private static DivergenceWindow ReadWindowOfTime(Window window, YamlNode written)
    {
        if (window.Until != SimTime.Never && window.Until - window.From <= DivergenceWindow.FollowUp)
            throw written.At
                .Error($"the window must be longer than {FollowUpText}, the follow-up time of its last case");
        return RequireEnd(window, written);
    }

    private static DivergenceWindow RequireEnd(Window window, YamlNode written) => window.Until == SimTime.Never
        ? throw written.At.Error("the window needs an end, or rates would depend on the duration; write the end "
            + "after '..', or remove the key to get the default window")
        : new DivergenceWindow(window.From, window.Until);
}
