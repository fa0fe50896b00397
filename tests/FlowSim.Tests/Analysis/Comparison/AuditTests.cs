namespace FlowSim.Tests.Analysis;

/// <summary>An audit finds intervals and verdicts that do not hold, and only those.</summary>
public sealed class AuditTests
{
    /// <summary>One run of five is far off. The middle run's interval holds, as it does for any distribution.</summary>
    [Test, Long]
    public void What_holds_for_any_distribution_passes()
    {
        Audit audit = Of(Wait);
        Assert.That(AuditTable.ListViolations(audit), Is.Empty);
        Assert.That(audit.Coverages.Select(of => of.Seeds), Is.EqualTo(new[] { 5, 10, 20 }));
        Assert.That(Of(Wait, studies: 50, mostSeeds: 5).Coverages[0].Min, Is.InRange(0.85, 0.99));
        Assert.That(audit.FalseEquivalences.Studies, Is.Zero);
        Assert.That(audit.FalseDirections.Studies, Is.LessThanOrEqualTo(audit.Studies / 10));

        static CensoredValue Wait(ulong seed, string set) =>
            2 + Chance(seed, set) / 100 + (Chance(seed, "event") < 0.2 ? 30 : 0);
    }

    /// <summary>In one run of fifty the second set is 1,000 s slower. Nearly half of the studies of 42 seeds miss it,
    /// and call sets equal that differ by 20 s on average.</summary>
    [Test, Long]
    public void What_is_too_rare_for_a_study_shows()
    {
        Audit audit = Of((seed, set) =>
            2 + Chance(seed, set) / 100 + (set is "other" && seed % 50 == 0 ? 1_000 : 0));
        Assert.That(audit.FalseEquivalences.Studies, Is.GreaterThan(audit.Studies / 5));
        Assert.That(AuditTable.ListViolations(audit), Has.One.Match(
            "world: .* % of the studies claim equivalence falsely, mostly of wait-to-finality-p99 of other"));
    }

    /// <summary>The same in runs that ended before they were over: what is certain of them counts.</summary>
    [Test, Long]
    public void Runs_that_ended_first_count()
    {
        Audit audit = Of((seed, set) => set is "other" && seed % 50 == 0
            ? new CensoredValue(1_000, CensoringKind.AtLeast)
            : 2 + Chance(seed, set) / 100 - (set is "other" ? 1 : 0));
        Assert.That(audit.FalseDifferences.Studies, Is.GreaterThan(audit.Studies / 5));
        Assert.That(audit.FalseDirections.Studies, Is.GreaterThan(audit.Studies / 5));
        Assert.That(audit.FalseDifferences.Example, Is.EqualTo("wait-to-finality-p99 of other"));
    }

    [Test]
    public void Coverage_has_rows_only_for_the_sizes_that_were_drawn()
    {
        Audit audit = Of((seed, set) => Chance(seed, set), studies: 1, mostSeeds: 15);
        Assert.That(audit.Coverages.Select(one => one.Seeds), Is.EqualTo([5, 10]));
    }

    private static Audit Of(Func<ulong, string, CensoredValue> wait) => Of(wait, Sizes.Of(10, full: 50), mostSeeds: 42);

    private static Audit Of(Func<ulong, string, CensoredValue> wait, int studies, int mostSeeds) => Audit.Of(
        [
            .. from seed in Enumerable.Range(1, 300)
                from set in (string[])["base", "other"]
                let figure = wait((ulong)seed, set)
                select StudyTests.Run(set, (ulong)seed, null) with
                {
                    Key = new RunKey("world", set, (ulong)seed),
                    Values = [new MetricValue("wait-to-finality-p99", figure.Value, figure.Censoring)],
                },
        ], Criteria.Default, studies, mostSeeds);

    private static double Chance(ulong seed, string what) =>
        (new KeyedRandom(seed).For(what).Draw(1) >> 11) / (double)(1UL << 53);
}
