using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using FlowSim.Tests.Procedures;

namespace FlowSim.Tests.Scenarios.Inputs;

/// <summary>A key is reported exactly where its condition fails, and there it changes nothing.</summary>
public sealed class KeyConditionTests
{
    /// <summary>The digest and metrics of each run, as many cases share the run without their key.</summary>
    private readonly ConcurrentDictionary<string, string> outcomes = new();

    private static IEnumerable<TestCaseData> Cases => ConditionCases.All.Select((keys, index) =>
        new TestCaseData(keys).SetArgDisplayNames($"{index} {Regex.Match(keys, "<([a-z-]+)").Groups[1].Value}"));

    [Test]
    public void Every_key_declares_when_it_applies() =>
        Assert.That(FieldsIn(ScenarioFormat.File).Concat(FieldsIn(ProfileFormat.Section))
            .Where(field => field.Condition is null).Select(field => field.Key), Is.Empty);

    [Test]
    public void Every_condition_of_the_schema_has_a_case()
    {
        IEnumerable<string> shown =
            from keys in ConditionCases.All
            from idle in IdleIn(ConditionCases.Text(keys, isMet: false, hasKey: true))
            from need in NeedsOf(FieldAt(idle.Path))
            where need.Reason == idle.Reason
            select need.Reason;

        Assert.That(FieldsIn(ScenarioFormat.File).SelectMany(NeedsOf).Select(need => need.Reason)
            .Except(shown), Is.Empty);
    }

    [TestCaseSource(nameof(Cases))]
    [Long]
    public void A_key_that_misses_its_condition_is_reported_and_changes_nothing(string keys)
    {
        string with = ConditionCases.Text(keys, isMet: false, hasKey: true);
        string without = ConditionCases.Text(keys, isMet: false, hasKey: false);

        Assert.That(IdleIn(with), Has.Count.EqualTo(IdleIn(without).Count + 1), with);
        Assert.That(Outcomes(with), Is.EqualTo(Outcomes(without)), with);
    }

    [TestCaseSource(nameof(Cases))]
    [Long]
    public void A_key_that_meets_its_condition_is_not_reported_and_changes_the_run(string keys)
    {
        string with = ConditionCases.Text(keys, isMet: true, hasKey: true);
        string without = ConditionCases.Text(keys, isMet: true, hasKey: false);

        Assert.That(IdleIn(with), Is.Empty, with);
        Assert.That(Outcomes(with), Is.Not.EqualTo(Outcomes(without)), with);
    }

    internal static IReadOnlyList<IneffectiveKey> IdleIn(string text) =>
        In(text, file => file.Scenarios[0].Notes.IdleKeys!.Value);

    private static T In<T>(string text, Func<ScenarioFile, T> work)
    {
        using Written files = new Written().With("s.yaml", text).With("nodes.csv", ConditionCases.NodeList);
        return SomeProcedure.With(() => work(files.Load()));
    }

    private static IEnumerable<Field> FieldsIn(YamlShape shape) =>
        shape.Fields.Concat(shape.Inner.SelectMany(FieldsIn)).Distinct();

    private static IReadOnlyList<KeyNeed> NeedsOf(Field field) => (field.Condition as RunCondition)?.Needs ?? [];

    /// <summary>The field of a key, or of a table's row.</summary>
    private static Field FieldAt(string path) =>
        KeyPath.FieldAt(ScenarioFormat.Section, Regex.Replace(path, @"\[.*\]", ""))
        ?? FieldAt(path[..path.LastIndexOf('.')]);

    private string[] Outcomes(string text) =>
        In(text, file => Plan.Of(file).Select(run => outcomes.GetOrAdd(run.InputHash, _ => Outcome(run))).ToArray());

    private static string Outcome(PlannedRun run)
    {
        RunObserver observer = new(run.Key, run.Spec, run.Scenario.WarmupViews);
        RunResult result = Simulation.Run(run.Spec, [observer]);
        return $"{result.Digest} {string.Join(' ', observer.Measure(result).Values)}";
    }
}
