using System.Text.Json;

namespace FlowSim.Tests.Generated;

/// <summary>The judged runs of one set under one condition.</summary>
/// <param name="Set">The set's name in result.json.</param>
/// <param name="Row">Its label in the tables.</param>
/// <param name="Condition">Null for the base case.</param>
internal sealed record JudgedSample(string Set, string Row, string? Condition, IReadOnlyList<TraceJudge> Runs)
{
    public IEnumerable<ClearSymptom> Clear => Runs.SelectMany(run => run.Clear)
        .Where(symptom => !symptom.NeedsAllRuns || Runs.All(run => run.Clear.Any(same => same.Kind == symptom.Kind)));

    /// <summary>Whether any symptom would be a false alarm.</summary>
    public bool IsHealthy => Runs.All(run => run.Possible.Count == 0);

    public bool MayHave(SymptomKind kind) => Runs.Any(run => run.Possible.Contains(kind));

    public override string ToString() => Condition is null ? Set : $"{Set} under {Condition}";
}

/// <summary>Runs a scenario as a user does, and compares the answer with the traces of its runs.</summary>
internal sealed class AnswerAudit
{
    private readonly JsonElement result;
    private readonly SeenAnswer answer;

    public AnswerAudit(TroubledScenario scenario)
    {
        var study = SimulatedStudy.Of(new AnyStudy(scenario.Yaml));
        (Output, result) = (study.Answer, study.Result);
        answer = new SeenAnswer(study.Shown, result);
        Samples =
        [
            .. from run in Plan.Of(ScenarioFile.Of("s.yaml", study.AnsweredYaml))
               where run.Scenario.Variant?.Contains('=') is not true
               let trace = Traced(run.Spec)
               where trace is not null
               group new TraceJudge(trace, scenario.Waits, run.Scenario.Compression is not null)
                   by (Set: run.Set.Name, Row: RowOf(run), run.Scenario.Variant) into runs
               select new JudgedSample(runs.Key.Set, runs.Key.Row, runs.Key.Variant, [.. runs]),
        ];
    }

    public string Output { get; }

    public IReadOnlyList<JudgedSample> Samples { get; }

    /// <summary>The gravest symptom of each set and condition that has any.</summary>
    public IEnumerable<SymptomKind> Gravest =>
        Samples.Where(sample => sample.Clear.Any()).Select(sample => sample.Clear.Min(symptom => symptom.Kind));

    public IEnumerable<string> Violations => Samples.SelectMany(sample =>
            sample.Clear.SelectMany(symptom => Omissions(sample, symptom)).Concat(FalseAlarms(sample))
                .Select(violation => $"{sample}: {violation}"))
        .Concat(WrongSentences()).Distinct();

    private bool HasOneSet => result.Texts("sets").Count() == 1;

    /// <summary>An upgrade's arms have labels, and a map has a row for all cells of a set.</summary>
    private static string RowOf(PlannedRun run) => run.Scenario.Map is not null ? run.Set.Name.Split('+')[0]
        : run.Scenario.Arms.FirstOrDefault(arm => arm.Set == run.Set.Name)?.Label
            ?? run.Set.Name;

    /// <summary>A run's trace; null if twins broke the protocol, which leaves a run without a result.</summary>
    private static RunTrace? Traced(RunSpec spec)
    {
        RunTrace trace = new(spec);
        bool hasTwins = spec.Nodes.Any(node => node.TwinOf is not null);
        try
        {
            Simulation.Run(spec, hasTwins ? [trace, .. OracleCatalogue.All(spec)] : [trace]);
            return trace;
        }
        catch (InvariantViolation) when (hasTwins)
        {
            return null;
        }
    }

    private IEnumerable<string> Omissions(JudgedSample sample, ClearSymptom symptom)
    {
        SymptomKind[] kinds = symptom.ToldBy;
        IEnumerable<SymptomKind> graver =
            Enum.GetValues<SymptomKind>().Where(kind => kind < symptom.Kind && IsCounted(sample, kind));
        bool leads = HasOneSet
            || answer.Favoured.Intersect([sample.Set, sample.Row]).Any()
            || answer.Praises(sample.Row);
        bool isAvoidable = Samples.Any(rival => rival.Condition == sample.Condition && !kinds.Any(rival.MayHave));

        if (!kinds.Intersect(Health(sample)).Any()) yield return $"`health` lacks {symptom.Kind}";
        if (!kinds.Any(kind => IsCounted(sample, kind))) yield return $"Problems does not count {symptom.Kind}";
        // The Answer tells a stall of execution as that of sealing, which clients notice.
        SymptomKind[] downstream = symptom.Kind is SymptomKind.ExecutionStall ? [SymptomKind.SealingStall] : [];
        if (leads && !kinds.Concat(graver).Concat(downstream).Any(kind => SeenAnswer.Says(answer.Answer, kind)))
            yield return $"the Answer tells neither {symptom.Kind} nor a graver problem";
        if (isAvoidable && answer.Praises(sample.Row))
            yield return $"it is best or recommended, although a rival lacks {symptom.Kind}";
        if (symptom.Seconds > 1.25 * answer.LongestStall && !Health(sample).Contains(SymptomKind.Halt))
            yield return $"{symptom.Kind} of at least {Choices.Text((int)symptom.Seconds)} s is understated";
    }

    private bool IsCounted(JudgedSample sample, SymptomKind kind) => answer.Counts(HasOneSet ? null : sample.Row, kind);

    private IEnumerable<string> FalseAlarms(JudgedSample sample) =>
        from kind in Enum.GetValues<SymptomKind>()
        let sameRow = Samples.Where(other => other.Row == sample.Row)
        where (Health(sample).Contains(kind) && !sample.MayHave(kind))
            || (answer.Counts(HasOneSet ? null : sample.Row, kind, asAlarm: true)
                && !sameRow.Any(other => other.MayHave(kind)))
        select $"false alarm of {kind}";

    private IEnumerable<string> WrongSentences()
    {
        foreach (SymptomKind kind in Enum.GetValues<SymptomKind>())
        {
            if (answer.RaisesAlarm(kind) && !Samples.Any(sample => sample.MayHave(kind)))
                yield return $"a sentence gives a false alarm of {kind}";
        }

        if (Samples.SelectMany(sample => sample.Runs).Any(run => run.HasLongPause)
            && !((string[])["planned", "stall", "halt", "stopped"]).Any(word =>
                Output.Contains(word, StringComparison.OrdinalIgnoreCase)))
        {
            yield return "no words tell a pause of over a minute";
        }
    }

    /// <summary>The symptoms that result.json gives a sample.</summary>
    private IEnumerable<SymptomKind> Health(JudgedSample sample) => result.Items("health")
        .Single(json => (json.Text("set"), json.At("condition")?.GetString()) == (sample.Set, sample.Condition))
        .Items("symptoms").Select(symptom => symptom.Text("kind")!.Replace("-", ""))
        .Select(name => Enum.Parse<SymptomKind>(name, ignoreCase: true));
}
