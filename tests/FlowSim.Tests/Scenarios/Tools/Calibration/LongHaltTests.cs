namespace FlowSim.Tests.Calibration;

/// <summary>Headers whose timestamps catch up with a halt in steps of 90 s.</summary>
public sealed class LongHaltTests
{
    [TestCase(110, 3)]
    [TestCase(600, 3)]
    [TestCase(600, 0)]
    [TestCase(7_200, 3)]
    public void Each_halt_is_one_stall_of_its_true_length(int seconds, int decimals)
    {
        ObservedChain chain = new([Headers(seconds, decimals)]);

        Assert.That(Stalls(chain), Has.Length.EqualTo(2).And.All.EqualTo(seconds + 0.8).Within(2));
        Assert.That(chain.UsableCount, Is.EqualTo(600));
    }

    [Test]
    public void Missing_headers_do_not_lengthen_a_halt()
    {
        Header[] headers = Headers(600, 3);

        Assert.That(Stalls(new ObservedChain([[.. headers[..203], .. headers[500..]]])),
            Has.Length.EqualTo(1).And.All.EqualTo(270).Within(2));
    }

    private static double[] Stalls(ObservedChain chain) =>
        [.. new OfflineInference(chain.Blocks).Absences.Where(absence => absence.IsHalt)
            .Select(absence => absence.Seconds)];

    /// <summary>A chain that halts before the heights 200 and 400.</summary>
    private static Header[] Headers(int halt, int decimals)
    {
        var headers = new Header[600];
        double written = 0;
        for (uint height = 0; height < headers.Length; height++)
        {
            written = Math.Min(0.801 * height + height / 200 * halt, written + 90);
            headers[height] = new Header(height, Math.Round(written, decimals), height, $"n{height % 10}", default!);
        }

        return headers;
    }
}
