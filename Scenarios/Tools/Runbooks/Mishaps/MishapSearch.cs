using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>Tries a plan against mishaps. Each round adds the next sizes of all mishaps to the file, and simulates them
/// together, so that all workers are busy.</summary>
/// <param name="seeds">The seeds of <c>--seeds</c>, of which a mishap gets a part.</param>
internal sealed class MishapSearch(TestedPlan plan, MishapFile file, BriefRuns runs, int seeds)
{
    /// <summary>Null if the simulation was stopped.</summary>
    public IReadOnlyList<MishapTrials>? Run(IEnumerable<PlanMishap> mishaps)
    {
        MishapTrials[] catalogue = [.. mishaps.Select(mishap => new MishapTrials(mishap))];
        for (int round = 1; ; round++)
        {
            MishapTrials[] all = [.. catalogue.SelectMany(trials => trials.WithSequels)];
            foreach (MishapTrials trials in all.Where(trials => trials.NextSizes.Length > 0)) Validate(trials);
            MishapTrials[] open = [.. all.Where(trials => trials.NextSizes.Length > 0)];
            if (open.Length == 0) return catalogue;

            runs.Announce(FormattableString.Invariant($"Round {round}: {Words.Count(open.Length, "mishap")}."));
            ScenarioFile written = file.Write(all.Where(trials => trials.Obstacle is null).Select(ScenarioOf));
            var byName = open.ToDictionary(trials => trials.Mishap.Name);
            if (runs.Simulate(written, run => byName.ContainsKey(run.Scenario.Name), hasConditions: true)
                is not { } simulated) return null;

            foreach (MishapTrials trials in open)
            {
                Record(trials, simulated.FirstOrDefault(scenario => scenario.Scenario.Name == trials.Mishap.Name));
                if (trials is { Obstacle: null, NextSizes: [] }) AddSequels(trials);
            }
        }
    }

    /// <summary>A mishap names its nodes, so a plan that draws its own must keep its seed.</summary>
    private string SeedsOf(PlanMishap mishap) => plan.DrawsNodes
        ? FormattableString.Invariant($"{plan.Run.Spec.Seed}..{plan.Run.Spec.Seed}")
        : FormattableString.Invariant($"1..{(mishap.IsRandom ? (seeds + 1) / 2 : (seeds + 4) / 5)}");

    private YamlMapping ScenarioOf(MishapTrials trials)
    {
        PlanMishap mishap = trials.Mishap;
        IEnumerable<YamlMapping> conditions = trials.BySize.Keys.Concat(trials.NextSizes).Order()
            .Select(index => mishap.Sizes[index]).Select(size => Yaml.Mapping(("name", size.Name)).With(size.Keys));
        return mishap.Scenario.With("name", mishap.Name).With("question", Yaml.Quoted($"{mishap.Title}: what happens?"))
            .With("seeds", SeedsOf(mishap)).With("conditions", conditions);
    }

    /// <summary>A plan's own keys can rule out a mishap, which must not stop the others.</summary>
    private void Validate(MishapTrials trials)
    {
        try
        {
            Plan.Of(file.Parse(ScenarioOf(trials)));
        }
        catch (ScenarioException refusal)
        {
            // What follows the semicolon advises an edit, and the user did not write this file.
            trials.Obstacle = refusal.Problem.Split(';')[0];
        }
    }

    private void Record(MishapTrials trials, ScenarioRuns? simulated)
    {
        if (simulated is null || simulated.Variants.Prepend(simulated).Any(one => one.Completed.Count < one.Planned))
        {
            trials.Obstacle = "a run failed";
            return;
        }

        // A mishap can add nothing to a run that halts anyway.
        var sound = simulated.Measured.Where(run => !Damage.FindAll(run, plan).Any(damage => damage.IsGrave))
            .ToDictionary(run => run.Key.Seed);
        if (sound.Count == 0)
        {
            trials.Obstacle = "the runs fail without it too";
            return;
        }

        PlanMishap mishap = trials.Mishap;
        foreach (int index in trials.NextSizes)
        {
            MishapSize size = mishap.Sizes[index];
            Measurement[] measured = [.. simulated.SelectVariants([size.Name]).Single().Measured
                .Where(run => sound.ContainsKey(run.Key.Seed))];
            trials.BySize[index] = new MishapTrial(mishap.MeasureSize?.Invoke(measured) ?? size.Label,
            [
                .. measured.Select(run =>
                    (run.Key, Damage.FindAdded(run, sound[run.Key.Seed], plan).Where(mishap.Counts).ToArray())),
            ])
            { HasStruck = !mishap.MayNotStrike };
        }
    }

    private void AddSequels(MishapTrials trials)
    {
        PlanMishap mishap = trials.Mishap;
        if (mishap.DependsOnShare && plan.HasSmallShare && trials.FirstDamaged is not 0)
        {
            trials.WithLargerShare = new(mishap with
            {
                Name = $"{mishap.Name}-more-chunks",
                Scenario = TestedPlan.WithLargerShare(mishap.Scenario),
                IsRandom = false,
                DependsOnShare = false,
                Milder = null,
            });
        }

        if (mishap.Remedy is { } remedy && trials.FirstDamaged is not null)
        {
            trials.Remedied = new(new PlanMishap($"{mishap.Name}-remedy", $"{mishap.Title}, with the remedy",
                mishap.Scenario, MishapSize.Once(remedy)));
        }

        if (mishap.Milder is { } milder && trials.Onset is { } onset) trials.Milder = new(milder(onset));
    }
}
