using FlowSim.Tests.Additions;

namespace FlowSim.Tests.Architecture;

/// <summary>The tests that compile a changed copy of the product still find the lines that they change.</summary>
public sealed class AdditionStepsTests
{
    [Test, Long]
    public void Every_addition_finds_its_place()
    {
        using ChangedSources sources = new();
        Assert.That(() => AdditionsBuild.AddTo(sources), Throws.Nothing);
    }

    [Test]
    public void The_samples_are_internal_like_all_new_types() => Assert.That(
        new[] { typeof(FirstBlock), typeof(Installation), typeof(FromOwnHeight), typeof(SignOff) }
            .Where(sample => sample.IsPublic), Is.Empty);

    [Test]
    public void Every_line_that_is_to_be_changed_is_there()
    {
        Assert.That(PlantedChange.Slips, Has.Count.EqualTo(20));
        Assert.That(PlantedChange.BeforeFixes, Has.Count.EqualTo(10));
        Assert.That(PlantedChange.All.Where(change => Repository.Text(change.File).Split('\n')
            .Count(line => string.Equals(line.Trim(), change.Line, StringComparison.Ordinal)) != 1), Is.Empty);
    }
}
