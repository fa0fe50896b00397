namespace FlowSim.Tests.Scenarios;

/// <summary>Commands that add seeds find unused ones after the largest possible seed too.</summary>
public sealed class LargestSeedTests
{
    private const ulong Last = ulong.MaxValue;

    [TestCase(new ulong[] { Last }, new ulong[] { Last, 1, 2, 3 })]
    [TestCase(new ulong[] { Last - 1 }, new ulong[] { Last - 1, Last, 1, 2 })]
    [TestCase(new ulong[] { 1, Last }, new ulong[] { 1, Last, 2, 3 })]
    [TestCase(new ulong[] { 7, 2 }, new ulong[] { 7, 2, 8, 9 })]
    public void Added_seeds_are_new(ulong[] listed, ulong[] all) =>
        Assert.That(new SeedChoice(0, [], Count: 4).Select(listed), Is.EqualTo(all));
}
