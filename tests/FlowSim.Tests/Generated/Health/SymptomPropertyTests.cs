using System.Collections.Concurrent;

namespace FlowSim.Tests.Generated;

/// <summary>The answer to a generated scenario shows the symptoms that the traces of its runs have, and no others.
/// </summary>
[Long]
public sealed class SymptomPropertyTests
{
    private const int Count = 46;

    /// <summary>In a compressed run, a node finalizes one block just before the quorum is back.</summary>
    private const int SplitStall = 151;

    /// <summary>A search rejects a proposal that has a symptom.</summary>
    private const int RejectedProposal = 190;

    private readonly ConcurrentDictionary<int, AnswerAudit> audits = [];

    /// <summary>The studies that <see cref="ScreenTests"/> reads too, those that add a symptom or a healthy
    /// control, and one search.</summary>
    private static IEnumerable<int> Usual => Sizes.Of(
        [.. Enumerable.Range(0, 14), 15, 16, 17, 18, 20, 23, 25, 31, 32, 33, 38, RejectedProposal],
        full: Enumerable.Range(0, Count));

    private static IEnumerable<int> Seeds =>
        GeneratedCases.Selected ?? Usual.Union([SplitStall, RejectedProposal]);

    [TestCaseSource(nameof(Seeds))]
    public void An_answer_shows_the_symptoms_of_its_runs_and_no_others(int seed)
    {
        string failure;
        try
        {
            AnswerAudit audit = Audit(seed);
            if (!audit.Violations.Any()) return;
            failure = $"{string.Join('\n', audit.Violations)}\n{audit.Output}";
        }
        catch (Exception crash)
        {
            failure = crash.ToString();
        }

        Assert.Fail($"{failure}\nSeed {Choices.Text(seed)}:\n{new TroubledScenario(seed).Yaml}");
    }

    /// <summary>A lost indicator shows only where no graver symptom stands for it.</summary>
    [Test]
    public void The_usual_seeds_break_every_kind_of_study_and_have_every_symptom_as_the_gravest()
    {
        (StudyKind Kind, AnswerAudit Audit)[] all =
            [.. Usual.Select(seed => (new TroubledScenario(seed).Kind, Audit(seed)))];
        using (Assert.EnterMultipleScope())
        {
            // These crashes also stall sealing. CrashLoopTests has a crash loop as the only symptom.
            // These overloads also cost transactions. OverloadCauseTests has milder ones.
            // These clients send no scripts. LossGateTests has failed ones.
            Assert.That(all.SelectMany(entry => entry.Audit.Gravest)
                    .Union([SymptomKind.CrashLoop, SymptomKind.Overload, SymptomKind.FailedScripts]),
                Is.EquivalentTo(Enum.GetValues<SymptomKind>()));
            Assert.That(all.Where(entry => entry.Audit.Gravest.Any()).Select(entry => entry.Kind).Distinct(),
                Is.EquivalentTo(Enum.GetValues<StudyKind>()));
            Assert.That(all.Sum(entry => entry.Audit.Samples.Count(sample => sample.IsHealthy)),
                Is.AtLeast(Usual.Count() * 10 / Count), "healthy controls");
        }
    }

    private AnswerAudit Audit(int seed) => audits.GetOrAdd(seed, _ => new AnswerAudit(new TroubledScenario(seed)));
}
