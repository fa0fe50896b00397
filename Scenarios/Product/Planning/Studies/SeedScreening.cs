using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Faults;
using FlowSim.Scenarios.Format;
using FlowSim.Specs;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>
/// Screens seeds: replaces a study's seeds with a sample stratified by its rare event (<c>rare-cause</c>).
/// </summary>
/// <remarks>A seed s from the file has the candidates s, s + <see cref="Stride"/>, s + 2 <see cref="Stride"/> and so
/// on; the first one in the stratum is used. Different seeds thus give independent samples, and adding seeds does not
/// change existing ones.</remarks>
internal static class SeedScreening
{
    public const ulong Stride = 100_000_000;

    /// <summary>
    /// The number of random draws that seed screening may use, a few seconds of work. Every command and shard repeats
    /// the screening; workers do not.
    /// </summary>
    private const double MaxDraws = 2e8;

    /// <summary>
    /// The lowest event probability that can be screened. It keeps seeds below 2^53, which JSON and CSV readers parse
    /// exactly.
    /// </summary>
    private const double MinProbability = 2.5e-7;

    /// <summary>An event with at least this probability is common enough to need no screening.</summary>
    private const double CommonProbability = 0.2;

    /// <summary>Above this probability, screening is refused.</summary>
    private const double MaxProbability = 0.99;

    /// <summary>Whether screening could have derived this seed from a seed below one million.</summary>
    public static bool IsCandidate(ulong seed) => seed >= Stride && seed % Stride < 1_000_000;

    /// <summary>Returns the scenario with screened seeds, or unchanged if it has no rare cause.</summary>
    /// <param name="scenario">An expanded study.</param>
    /// <param name="cause">Its rare cause; null for none.</param>
    /// <param name="fileSeeds">The seeds in its file.</param>
    /// <param name="extraSeeds">Seeds from the command line, which run unscreened and are excluded from risk estimates.
    /// </param>
    /// <exception cref="ScenarioException">The cause never occurs, nearly always does, or is too rare.</exception>
    public static Scenario Screen(
        Scenario scenario, WrittenRareCause? cause, IReadOnlyList<ulong> fileSeeds, IReadOnlyList<ulong> extraSeeds)
    {
        if (cause is null) return scenario;
        if (fileSeeds.Max() >= Stride)
            throw cause.At.Error(Invariant($"with 'rare-cause', 'seeds' must be below {Stride:N0}; to repeat one ")
                + "screened run, pass its seed to --seed");
        // The rare cause is either a restart or restore, or else an unsafe order of upgrade events.
        if (!cause.IsUnsafeOrderings) return ScreenForEvent(scenario, cause, fileSeeds, extraSeeds);
        (SeedStrata strata, ulong[] seeds) = OrderingStrata.Build(scenario, cause, fileSeeds);
        return WithStrata(scenario, strata, seeds.Union(extraSeeds));
    }

    private static Scenario WithStrata(Scenario scenario, SeedStrata strata, IEnumerable<ulong> seeds) =>
        scenario with { Seeds = [.. seeds], HasBareSeed = false, Study = scenario.Study! with { Strata = strata } };

    private static Scenario ScreenForEvent(
        Scenario scenario, WrittenRareCause cause, IReadOnlyList<ulong> fileSeeds, IReadOnlyList<ulong> extraSeeds)
    {
        EventScreen?[] screens = [.. scenario.Sets.Select(set => ScreenOf(scenario, set, cause))];
        EventScreen screen = screens.OfType<EventScreen>().FirstOrDefault() ?? throw cause.At.Error(
            $"this study has no {KeyOf(cause)}; add for instance '{KeyOf(cause)}: {{ every: 90d }}' beside "
            + "'rare-cause'");
        // The chance of at least one event of a Poisson process. By default, a quarter as many seeds lack the event.
        double probability = 1 - DeterministicMath.Exp(-Math.Min(screen.ExpectedEvents, 100));
        int seedsWithout = cause.SeedsWithout ?? (fileSeeds.Count + 3) / 4;
        Validate(cause, screen, probability, fileSeeds, seedsWithout);
        List<(ulong Seed, Stratum Stratum)> seeds = [];
        foreach ((int i, ulong seed) in fileSeeds.Index())
        {
            seeds.Add((FindCandidate(screen, seed, hasEvent: true), Stratum.WithCause));
            // Interleave the two strata, so that the first few seeds cover both.
            if (i < seedsWithout) seeds.Add((FindCandidate(screen, seed, hasEvent: false), Stratum.WithoutCause));
        }

        foreach ((ParameterSet set, EventScreen? screenOfSet) in scenario.Sets.Zip(screens))
        {
            if (screenOfSet is null || !AgreesOnStrata(screenOfSet))
                throw set.At.Error($"'rare-cause' screens the seeds once for all sets, but '{set.Name}' has other "
                    + $"{KeyOf(cause)} or other DKG periods than the rest; give all sets the same 'every', "
                    + "'phase' and 'across', or write a second scenario");
        }

        string frequencyText = RareCauseText.Occurrence(cause.Event, cause.Role, probability);
        string rarityNote =
            $"{frequencyText}, which is not rare; without 'rare-cause' the study also reports rates by case and role";
        SeedStrata strata = new(cause, probability, seeds.ToDictionary(entry => entry.Seed, seed => seed.Stratum));
        ScenarioNotes notes = scenario.Notes;
        return WithStrata(scenario, strata, seeds.Select(entry => entry.Seed).Union(extraSeeds)) with
        {
            Notes = probability < CommonProbability ? notes : notes with { Remarks = [.. notes.Remarks, rarityNote] },
        };

        // Whether a set has the same event rate as the screened one, and the event under the same seeds.
        bool AgreesOnStrata(EventScreen other)
        {
            if (Math.Abs(other.ExpectedEvents / screen.ExpectedEvents - 1) > 1e-9) return false;
            return seeds.TrueForAll(entry => other.IsDueUnder(entry.Seed) == (entry.Stratum == Stratum.WithCause));
        }
    }

    /// <summary>The lines that <c>plan</c> prints about the screening, if any.</summary>
    public static IEnumerable<string> DescribeScreening(Scenario scenario)
    {
        if (scenario.Study?.Strata is not { Cause: var cause } strata) yield break;
        if (strata.Screening is { } screening)
        {
            foreach (string sentence in RareCauseText.Sentences(screening)) yield return sentence;
            // Only proportional allocation keeps the file's seeds as an ordinary sample.
            int keptSeeds = strata.UnscreenedSeeds.Count;
            if (keptSeeds > 0)
            {
                IEnumerable<string> counts = screening.Strata.Select(stratum =>
                    Invariant($"{strata.LostNodes.Values.Count(stratum.LostNodes.Equals)}"));
                int addedSeeds = strata.BySeed.Count - keptSeeds;
                yield return $"Seeds by stratum: {string.Join(", ", counts)}"
                    + Invariant($" (the file's {keptSeeds}, and {addedSeeds} that fill up rare strata).");
            }
            else if (screening.Strata.Count > 1)
            {
                int seedsPerStratum = strata.BySeed.Count / screening.Strata.Count;
                yield return Invariant($"Screened seeds: {seedsPerStratum} in each stratum.");
            }

            yield break;
        }

        int seedsWithCause = strata.BySeed.Values.Count(stratum => stratum == Stratum.WithCause);
        yield return $"Rare cause: {RareCauseText.Occurrence(cause.Event, cause.Role, strata.Probability)}. "
            + Invariant($"Screened seeds: {seedsWithCause} with it, {strata.BySeed.Count - seedsWithCause} without.");
    }

    /// <summary>The test for whether a seed schedules the rare event; null if the set has no such event.</summary>
    private static EventScreen? ScreenOf(Scenario scenario, ParameterSet set, WrittenRareCause cause)
    {
        RunSpec spec = Plan.CreatePlannerForSet(scenario, set, checksInvariants: false)(scenario.Seeds[0]).Spec;
        Window period = new(scenario.DivergenceWindow!.From, scenario.DivergenceWindow.LatestCountedStart);
        return cause.Event == CaseKind.Restore
            ? EventScreen.OfRestores(spec, cause.Role, period)
            : EventScreen.OfCrashes(spec, cause.Role, period);
    }

    private static void Validate(
        WrittenRareCause cause, EventScreen screen, double probability, IReadOnlyList<ulong> fileSeeds,
        int seedsWithout)
    {
        if (screen.NodeCount == 0)
            throw cause.At.Error($"the network has no {NodesFormat.NameOf(cause.Role)} nodes; write another 'role'");
        if (screen.ExpectedEvents == 0)
            throw cause.At.Error($"no {KeyOf(cause)} can occur in 'divergence-window'; write a longer window");
        if (seedsWithout > fileSeeds.Count)
            throw cause.At.Error(Invariant($"'seeds-without' can be at most the number of 'seeds', {fileSeeds.Count}"));
        string frequencyText = RareCauseText.Occurrence(cause.Event, cause.Role, probability);
        if (probability > MaxProbability)
            throw cause.At
                .Error($"{frequencyText}, which is not rare; remove 'rare-cause', or write a longer 'every' under "
                + $"'{KeyOf(cause)}'");
        string rescalingAdvice =
            $"write a shorter 'every' under '{KeyOf(cause)}' and scale the result: a small risk is "
            + "proportional to the rate";
        if (probability < MinProbability)
            throw cause.At.Error($"{frequencyText}, and the limit of screening is "
                + $"{RareCauseText.Chance(MinProbability)}; {rescalingAdvice}");
        long maxSeeds = (long)(MaxDraws * probability / screen.NodeCount);
        if (fileSeeds.Count > maxSeeds)
            throw cause.At
                .Error(Invariant($"{frequencyText}, so screening for {fileSeeds.Count:N0} seeds would take too long; ")
                + (maxSeeds > 0 ? Invariant($"use at most {maxSeeds:N0} seeds, or ") : "") + rescalingAdvice);
    }

    private static ulong FindCandidate(EventScreen screen, ulong seed, bool hasEvent)
    {
        while (screen.IsDueUnder(seed) != hasEvent) seed += Stride;
        return seed;
    }

    private static string KeyOf(WrittenRareCause cause) => cause.Event == CaseKind.Restore ? "restores" : "restarts";
}
