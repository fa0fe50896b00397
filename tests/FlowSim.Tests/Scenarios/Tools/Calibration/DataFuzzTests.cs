using System.Text;

namespace FlowSim.Tests.Calibration;

/// <summary>Damaged input gives finite values or a message, and never a crash.</summary>
public sealed class DataFuzzTests
{
    private static readonly string[] Pieces =
    [
        "\"", "{", "}", "[", "]", ",", ":", "\n", "\r", "\\", "\\ud800", "-", "0", "1e308", "NaN",
        "99999999999999999999", " ", "null", "\"metric\":", "\"values\":[", "\"height\":1,",
        "#", "=", "'", "é", "//", ";",
    ];

    [Test, Long]
    public void Mutated_files_are_read_or_refused()
    {
        int[] heights = [.. Enumerable.Range(130_000_500, 12)];
        string[] samples =
        [
            HeaderTests.Rest(heights), HeaderTests.Grpc(heights), HeaderTests.Quoted(heights),
            HeaderTests.Rest(heights).Replace('"', '\''), MetricTests.Example, PingTests.Example,
            MetricTests.Text(time => time.ToString(CultureInfo.InvariantCulture)),
            MetricTests.Grafana("consensus_hotstuff_cur_view"),
        ];
        (int read, int refused) = (0, 0);
        foreach (int seed in GeneratedCases.Selected ?? Enumerable.Range(0, Sizes.Of(600, full: 1_600)))
        {
            Random random = new(seed);
            StringBuilder text = new(samples[seed % samples.Length]);
            for (int edits = random.Next(1, 6); edits > 0; edits--)
            {
                int at = random.Next(random.Next(2) == 0 ? Math.Min(100, text.Length) : text.Length);
                text.Remove(at, Math.Min(text.Length - at - 1, random.Next(3) * random.Next(20)))
                    .Insert(at, Pieces[random.Next(Pieces.Length)]);
            }

            try
            {
                MeasuredData data = FitRun.Read(text.ToString());
                double[] values =
                [
                    .. data.Observations(0.8).SelectMany(witness => witness.Measured), data.Chain.LostViewsPerThousand
                        ?? 0,
                    data.Chain.Speed?.SecondsPerView ?? 1, data.Dashboard.Speed?.SecondsPerView ?? 1,
                ];
                if (!Array.TrueForAll(values, double.IsFinite)) throw new NotFiniteNumberException();
                read++;
            }
            catch (ScenarioException)
            {
                refused++;
            }
            catch (Exception crash)
            {
                Assert.Fail(FormattableString.Invariant($"seed {seed}: {crash}\n{text}"));
            }
        }

        Assert.That(Math.Min(read, refused), Is.GreaterThan((read + refused) / 20));
    }
}
