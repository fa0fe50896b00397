namespace FlowSim.Tests.Additions;

/// <summary>One build of the product with an addition of every kind and a slip, for all tests of changed sources.
/// </summary>
/// <remarks>The build takes minutes, so only <c>.ci/run full</c> runs the tests of this namespace. The first one to
/// need it builds, so that it counts in the time of a fixture.</remarks>
[SetUpFixture, Parallelizable(ParallelScope.Self | ParallelScope.Fixtures)]
public sealed class AdditionsBuild
{
    private static readonly Lazy<ChangedSources> Built = new(() =>
    {
        ChangedSources sources = new();
        AddTo(sources);
        sources.Build();
        return sources;
    });

    /// <summary>The changed sources with the program that they build.</summary>
    public static ChangedSources Sources => Built.Value;

    /// <summary>Takes the steps of every addition, which fail if a line to change is missing.</summary>
    public static void AddTo(ChangedSources sources)
    {
        AddedDelayTests.AddTo(sources);
        AddedInputTests.AddTo(sources);
        AddedMetricTests.AddTo(sources);
        AddedOutcomeTests.AddTo(sources);
        AddedStrategyTests.AddTo(sources);
        PlantedChangeTests.AddTo(sources);
    }

    [OneTimeTearDown]
    public void Delete()
    {
        if (Built.IsValueCreated) Sources.Dispose();
    }
}
