using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>The rollout keys that time restarts within a wave, which is its pace: a <c>window</c>, or operators'
/// <c>habits</c>.</summary>
internal static class PaceFormat
{
    private const long Million = 1_000_000;

    private static readonly Field<long> Prompt = new("prompt", Applies.Always, Scalars.Percent,
        "Share of nodes that upgrade after a median of 4 hours. ASSUMPTION.");
    private static readonly Field<long> Normal = new("normal", Applies.Always, Scalars.Percent,
        "Share of nodes that upgrade after a median of 2 days. ASSUMPTION.");
    private static readonly Field<long> Laggard = new("laggard", Applies.Always, Scalars.Percent,
        "Share of nodes that upgrade after a median of 10 days. ASSUMPTION.");

    internal static readonly Field<SimDuration> Deadline = new("deadline", Applies.Always,
        Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(366 * 86_400)),
        "A node that would upgrade more than this long after its wave began is never upgraded.", defaultText: "none");

    internal static readonly Field<long> CompressedBy = new("compressed-by", Applies.Always,
        Scalars.WholeNumberIn(1, CompressionFormat.LargestFactor),
        "Divides the three medians. 'flowsim plan --expand' writes it for a compressed study.", defaultText: "1")
    { IsGenerated = true };

    /// <summary>All ways to time a wave's restarts. By default they are simultaneous.</summary>
    public static readonly IReadOnlyList<PaceKind> Kinds =
    [
        PaceKind.Of("window", Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(366 * 86_400)),
            "Each node of a wave restarts at a random time within this window.",
            length => new Pace.Window(length), defaultInWords: "0s: all at once"),
        PaceKind.Of("habits",
            new Section<Pace>("habits", [Prompt, Normal, Laggard, Deadline, CompressedBy], ReadHabits),
            "An alternative to 'window': shares of nodes by operator response time. The remaining nodes are never "
            + "upgraded.",
            habits => habits),
    ];

    /// <summary>Reads how a wave's restarts are timed; simultaneous by default.</summary>
    /// <exception cref="ScenarioException">Two paces are given.</exception>
    public static Pace Read(SectionReader section, IReadOnlyList<PaceKind> kinds)
    {
        PaceKind? chosen = null;
        foreach (PaceKind kind in kinds)
        {
            if (!section.Has(kind.Key)) continue;
            if (chosen is not null)
                throw section.Error($"'{kind.Key.Key}' and '{chosen.Key.Key}' are mutually exclusive; keep one",
                    kind.Key);
            chosen = kind;
        }

        return chosen?.Read(section) ?? Pace.AtOnce;
    }

    private static Pace.Habits ReadHabits(SectionReader section)
    {
        List<AdoptionClass> adoptions = [];
        long totalPerMillion = 0;
        (Field<long>, Quantiles)[] delays =
            [(Prompt, AdoptionClass.Prompt), (Normal, AdoptionClass.Normal), (Laggard, AdoptionClass.Laggard)];
        foreach ((Field<long> field, Quantiles delay) in delays)
        {
            long share = section.GetOrDefault(field, 0);
            totalPerMillion += share;
            if (totalPerMillion > Million)
                throw section.Error(FormattableString
                    .Invariant($"the habits add up to {totalPerMillion / 10_000m:0.####}% of the ")
                    + "nodes; at most 100%", field);
            if (share == 0) continue;
            adoptions.Add(new AdoptionClass(share, delay.DividedBy(section.GetOrDefault(CompressedBy, 1))));
        }

        return adoptions.Count > 0
            ? new Pace.Habits(adoptions) { Deadline = section.Has(Deadline) ? section.Get(Deadline) : null }
            : throw section.Error("all shares under 'habits' are 0; write for instance { prompt: 60% }");
    }
}
