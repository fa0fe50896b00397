namespace FlowSim.Tests.Additions;

/// <summary>One build of the product with an addition of every kind and a slip, for all tests of changed sources.
/// </summary>
[SetUpFixture, Parallelizable(ParallelScope.Self | ParallelScope.Fixtures)]
public sealed class AdditionsBuild
{
    /// <summary>The changed sources with the program that they build.</summary>
    public static ChangedSources Sources { get; private set; } = null!;

    [OneTimeSetUp]
    public void Build()
    {
        Sources = new ChangedSources();
        AddedInputTests.AddTo(Sources);
        AddedMetricTests.AddTo(Sources);
        AddedOutcomeTests.AddTo(Sources);
        AddedStrategyTests.AddTo(Sources);
        PlantedChangeTests.AddTo(Sources);
        Sources.Build();
    }

    [OneTimeTearDown]
    public void Delete() => Sources.Dispose();
}
