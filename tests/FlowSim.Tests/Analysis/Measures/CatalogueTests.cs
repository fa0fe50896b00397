using System.Reflection;

namespace FlowSim.Tests.Analysis;

/// <summary>Every metric says all that a reader has to know of it.</summary>
public sealed class CatalogueTests
{
    private static IEnumerable<string> Names => MetricCatalogue.All.Select(metric => metric.Name);

    [TestCaseSource(nameof(Names))]
    public void A_metric_can_be_read_without_the_source(string name) =>
        AssertIsComplete(MetricCatalogue.Named(name));

    [Test]
    public void The_sample_metrics_of_the_contributing_guide_are_complete()
    {
        AssertIsComplete(FirstBlock.Time);
        AssertIsComplete(Installation.Kind.Metric);
    }

    private static void AssertIsComplete(MetricDefinition metric)
    {
        using (Assert.EnterMultipleScope())
        {
            Assert.That(metric.Name, Does.Match("^[a-z][a-z0-9]*(-[a-z0-9]+)*$"));
            Assert.That(metric.Unit, Is.Not.Empty);
            Assert.That(metric.Headline ?? metric.Label, Does.Match(@"^\S+( \S+){0,4}$"), "at most five words");
            Assert.That(metric.Meaning, Does.EndWith(".").And.Length.GreaterThan(30));
            Assert.That(metric.Criterion.Margin.Width, Is.GreaterThan(0));
            Assert.That(metric.Criterion.MarginReason, Is.Not.Empty);
            Assert.That(metric.Criterion.Direction, Is.Not.Empty);
        }
    }

    [Test]
    public void Names_and_meanings_are_unique()
    {
        Assert.That(Names, Is.Unique);
        Assert.That(MetricCatalogue.All.Select(metric => metric.Meaning), Is.Unique);
        Assert.That(MetricCatalogue.All.Select(metric => metric.DisplayName), Is.Unique);
    }

    [Test]
    public void No_definition_is_left_out_of_the_catalogue()
    {
        MetricDefinition[] defined =
        [
            .. typeof(MetricCatalogue).Assembly.GetTypes()
                .SelectMany(type => type.GetFields(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic))
                .Where(field => field.FieldType == typeof(MetricDefinition))
                .Select(field => (MetricDefinition)field.GetValue(null)!),
        ];
        Assert.That(defined, Is.Not.Empty);
        // No file can name a sign, which is only a part of the symptoms in a period.
        Assert.That(defined.Except([.. MetricCatalogue.WithPeriods, .. SymptomSigns.All]).Select(metric => metric.Name),
            Is.Empty);
    }
}
