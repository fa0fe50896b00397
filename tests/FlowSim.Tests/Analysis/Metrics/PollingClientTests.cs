namespace FlowSim.Tests.Analysis;

/// <summary>When a client that asks once a second hears what happened.</summary>
public sealed class PollingClientTests
{
    // Accepted at 0.5 s: asked at 0.5, 1.54, 2.58, 3.62 s. Each answer takes 0.04 s.
    [TestCase(2.0, 2.0, 2.0, 2.62, TestName = "At the next answer")]
    [TestCase(2.0, 2.0, 6.0, 6.78, TestName = "Sealed, three answers later")]
    // Final at 1 s: the question of 1.54 s is held back and looked into at 1.64, 1.84 and 2.24 s.
    [TestCase(1.0, 1.7, 1.7, 1.88, TestName = "While the access node waits for receipts")]
    // Nothing at 2.24 s: the next question is that of 3.28 s.
    [TestCase(1.0, 2.5, 2.5, 3.32, TestName = "After it waited in vain")]
    public void Told(double final, double executed, double status, double told) =>
        Assert.That(PollingClient.NotifiedAfter(At(0.5), At(final), At(executed), At(status)), Is.EqualTo(At(told)));

    private static SimDuration At(double seconds) => SimDuration.FromMilliseconds((long)Math.Round(seconds * 1_000));
}
