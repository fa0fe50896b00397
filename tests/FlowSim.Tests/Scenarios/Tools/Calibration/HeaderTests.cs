using System.IO.Compression;
using System.Text;
using static System.FormattableString;

namespace FlowSim.Tests.Calibration;

/// <summary>Block headers as people have them.</summary>
public sealed class HeaderTests
{
    private const string Id = "X+zrZv/IbzjZUnhsbWlsecLbwjndTpG0ZynXOif7V+k=";
    private const string HexId = "5feceb66ffc86f38d952786c6d696c79c2dbc239dd4e91b46729d73a27fb57e9";

    private static readonly int[] Heights = [.. Enumerable.Range(130_000_500, 12)];

    private static readonly string Table = TableOf(Heights);

    private static IEnumerable<TestCaseData> Forms => new (string Name, string Text)[]
    {
        ("table", Table),
        ("semicolons", Table.Replace(',', ';')),
        ("reversed", TableOf([.. Heights.Reverse()])),
        ("title and CR", "[mainnet] blocks\r\r" + Table.Replace('\n', '\r')),
        ("two downloads", TableOf(Heights[..7]) + TableOf(Heights[5..])),
        ("heights with decimals", Table.Replace(",2026", ".0,2026", StringComparison.Ordinal)),
        ("Go times", Zoned(" +0000 UTC")),
        ("Go times with a monotonic clock", Zoned(" +0000 UTC m=+12.5")),
        ("Go times in another zone", Zoned(" +0100 CET").Replace(" 12:", " 13:", StringComparison.Ordinal)),
        ("UTC", Zoned(" UTC")),
        ("REST", Rest(Heights[6..]) + "\n" + Rest(Heights[..6])),
        ("printed by Python", Rest(Heights).Replace('"', '\'')),
        ("gRPC blocks", Grpc(Heights)),
        ("seconds and nanos", string.Concat(Heights.Select(height => Invariant(
            $"{{\"height\":{height},\"timestamp\":{{\"seconds\":{Milliseconds(height) / 1000},")
            + Invariant($"\"nanos\":{Milliseconds(height) % 1000 * 1_000_000}}}}}")))),
    }.Select(form => new TestCaseData(form.Text).SetArgDisplayNames(form.Name));

    [TestCaseSource(nameof(Forms))]
    public void All_forms_give_the_same_blocks(string text)
    {
        MeasuredData data = FitRun.Read(text);
        Assert.That(data.Use.Ignored, Is.Empty);
        AssertBlocks(data, Heights);
    }

    [Test]
    public void Compressed_and_UTF16_files_are_read()
    {
        using MemoryStream packed = new();
        using (GZipStream zip = new(packed, CompressionLevel.Fastest)) zip.Write(Encoding.UTF8.GetBytes(Grpc(Heights)));
        AssertBlocks(FitRun.Read([packed.ToArray()]), Heights);
        AssertBlocks(FitRun.Read([[0xFF, 0xFE, .. Encoding.Unicode.GetBytes(Rest(Heights))]]), Heights);
    }

    [Test]
    public void A_full_gRPC_block_has_the_view_and_proposer_of_its_header() => Assert.That(
        FitRun.Read(Grpc(Heights)).Chain.Blocks.Select(block => (block.View, block.Proposer)),
        Is.EqualTo(Heights.Select(height => ((ulong?)(height + 7), HexId))));

    [TestCase("{\n\t\"code\": 429,\n\t\"message\": \"too many requests\"\n}", "error 429, too many requests")]
    [TestCase("{\"error\":{\"code\":500,\"message\":\"stream closed\"}}", "error 500, stream closed")]
    [TestCase("upstream connect error or disconnect/reset before headers", "upstream connect error")]
    [TestCase("<html><title>502 Bad Gateway</title><style>p{color:red}</style></html>\r\n", "502 Bad Gateway")]
    [TestCase("ERROR:\n  Code: Unavailable\n", "Code: Unavailable")]
    public void A_failed_request_is_listed_wherever_it_is(string failure, string listed)
    {
        (string first, string second) = (Rest(Heights[..6]), Rest(Heights[6..]));
        string[][] inputs =
        [
            [failure + first + second], [first + failure + second], [first + second + failure],
            [first, failure, second],
        ];
        foreach (MeasuredData data in inputs.Select(files => FitRun.Read(files)))
        {
            AssertBlocks(data, Heights);
            Assert.That(data.Use.Ignored.Select(one => one.Reason), Is.EqualTo([IgnoredAs.FailedRequest]));
            Assert.That(data.Use.Ignored[0].Text, Does.Contain(listed));
        }

        Assert.That(() => FitRun.Read(failure), Throws.TypeOf<ScenarioException>().With.Message.Contains(listed));
    }

    [Test]
    public void A_stream_can_be_interrupted_at_any_byte_and_resumed()
    {
        Func<int[], string>[] writers = [Rest, Grpc, Quoted, heights => TableOf(heights)];
        foreach (Func<int[], string> write in writers)
        {
            string first = write(Heights[..8]), rest = write(Heights[7..]);
            for (int cut = write(Heights[..7]).Length + 1; cut < first.Length - 2; cut++)
            {
                MeasuredData stopped = FitRun.Read(first[..cut]);
                Assert.That(stopped.Chain.UsableCount, Is.InRange(7, 8), first[..cut]);
                AssertBlocks(stopped, Heights[..stopped.Chain.UsableCount]);
                Assert.That(stopped.Use.Ignored.Select(one => one.Reason), Is.EqualTo([IgnoredAs.CutOff]),
                    first[..cut]);
                AssertBlocks(FitRun.Read(first[..cut] + rest), Heights, first[..cut] + rest);
            }
        }
    }

    /// <summary>The input is larger than the readers' buffers, so entries straddle their ends.</summary>
    [Test]
    public void Large_files_keep_all_blocks_and_their_line_numbers()
    {
        int[] heights = [.. Enumerable.Range(Heights[0], 3_000)];
        foreach ((string text, int lastLine) in ((string, int)[])[(Grpc(heights), 3_000), (Quoted(heights), 3_001)])
        {
            MeasuredData data = FitRun.Read(text);
            AssertBlocks(data, heights);
            Assert.That((data.Chain.Blocks[^1].At.Line, data.Use.Ignored.Count), Is.EqualTo((lastLine, 0)));
        }
    }

    [Test]
    public void Memory_does_not_depend_on_the_fields_that_are_not_read()
    {
        int[] heights = [.. Enumerable.Range(Heights[0], 1_000)];
        string voters = $"\"parentVoterIds\":[{string.Join(',', Enumerable.Repeat($"\"{Id}\"", 63))}],\"view\"";
        byte[] lean = Encoding.UTF8.GetBytes(Grpc(heights));
        byte[] full = Encoding.UTF8.GetBytes(Grpc(heights).Replace("\"view\"", voters, StringComparison.Ordinal));
        static long Allocated(byte[] file)
        {
            long before = GC.GetAllocatedBytesForCurrentThread();
            FitRun.Read([file]);
            return GC.GetAllocatedBytesForCurrentThread() - before;
        }

        long least = Allocated(lean);
        Assert.That(Allocated(full) - least, Is.LessThan((full.Length - lean.Length) / 10));
    }

    [Test]
    public void A_gap_in_the_data_counts_by_its_heights() => Assert.That(
        FitRun.Read("height,seconds\n1,0.5\n2,1\n3,1.5\n7203,3601.5\n7204,3602\n").Chain.Speed,
        Is.EqualTo(new ChainSpeed(7_203, KnowsViews: false, 3_601.5)));

    [TestCase("1,0.8\n2,1.6\n3,2.4\n4,3602.4\n5,3603.2\n", "the chain stalled for 3,600 s")]
    [TestCase("1,0.5\n1000001,1250000.5\n1002001,1251600.5\n", "the block rate changed")]
    public void Stalls_and_earlier_rates_are_not_the_view_time(string rows, string note)
    {
        ObservedChain chain = FitRun.Read("height,seconds\n" + rows).Chain;
        Assert.That(chain.Speed!.SecondsPerView, Is.EqualTo(0.8).Within(1e-6));
        Assert.That(chain.Notes.Single(), Does.StartWith(note));
    }

    [TestCase("F0", true)]
    [TestCase("F1", true)]
    [TestCase("F3", false)]
    public void Rounded_times_give_only_the_view_time(string format, bool isCoarse)
    {
        MeasuredData data = FitRun.Read("height;seconds\n" + string.Concat(Enumerable.Range(1, 300).Select(i =>
            Invariant($"{i};{(0.803 * i).ToString(format, CultureInfo.InvariantCulture)}\n").Replace('.', ','))));
        Assert.That(data.Chain.Speed!.SecondsPerView, Is.EqualTo(0.803).Within(0.004));
        Assert.That(FitRun.Ignored(data), Is.EqualTo(isCoarse ? [IgnoredAs.TooCoarse] : (IgnoredAs[])[]));
    }

    [Test]
    public void The_clock_of_a_second_node_is_corrected()
    {
        MeasuredData data = FitRun.Read(TableOf(Heights[..10]), TableOf(Heights[8..], 350));
        Assert.That(data.Chain.Notes.Single(), Does.Contain("its clock is 0.350 s ahead"));
        AssertBlocks(data, Heights);
    }

    [TestCase("height,seconds\n1,0.8\n1,0.9\n", "0:3:1: height 1 has another time in line 2")]
    [TestCase("height,seconds\n1,0.8\n,1.6\n", "0:3:1: this line has no height or no time")]
    [TestCase("network,height,seconds\nmainnet,1,0.8\ntestnet,2,1.6\n", "these blocks are from mainnet and testnet")]
    [TestCase("height,seconds\n1,soon\n", "0:2:3: 'soon' is not a time")]
    [TestCase("height,seconds\n1.5,1\n", "'1.5' is not a height or view")]
    [TestCase("height,seconds,view\n1,0.8,9\n2,1.6,3\n", "view 3 cannot follow view 9")]
    [TestCase("name,colour\na,b\n", "no usable data; expected block headers")]
    [TestCase("{\"name\": 1}", "no usable data; expected block headers")]
    [TestCase("PK\u0003\u0004\u0014\0\u0006", "this is not a text file")]
    public void What_cannot_be_right_is_refused(string text, string why) =>
        Assert.That(() => FitRun.Read(text), Throws.TypeOf<ScenarioException>().With.Message.Contains(why));

    [Test]
    public void Two_chains_are_no_clock_offset() => Assert.That(
        () => FitRun.Read(Table, "height,seconds\n130000500,1000\n130000501,1003\n"),
        Throws.TypeOf<ScenarioException>().With.Message.EndsWith("they are from two chains"));

    internal static string Rest(int[] heights) => $"[{string.Join(", ", heights.Select(height =>
        Invariant($"{{\"header\":{{\"height\":\"{height}\",\"timestamp\":\"{Date(height)}\"}},\"_links\":{{}}}}")))}]";

    internal static string Grpc(int[] heights) => string.Concat(heights.Select(height => Invariant($$"""
        {"block": {"height": "{{height}}", "timestamp": "{{Date(height)}}", "blockHeader": {"height": "{{height}}",
        """) + Invariant($$"""
         "timestamp": "{{Date(height)}}", "view": "{{height + 7}}", "proposerId": "{{Id}}", "chainId": "flow-mainnet",
        """) + " \"lastViewTc\": {\"view\": \"3\"}}}}\n"));

    internal static string Quoted(int[] heights) => "height,timestamp,view,proposer\n" + string.Concat(
        heights.Select(height => Invariant($"\"{height}\",\"{Date(height)}\",\"{height + 7}\",\"{Id}\"\n")));

    private static void AssertBlocks(MeasuredData data, int[] heights, string? message = null) => Assert.That(
        data.Chain.Blocks.Select(block => ((int)block.Height, (long)Math.Round(1000 * block.Seconds))),
        Is.EqualTo(heights.Select(height => (height, Milliseconds(height)))), message ?? "");

    private static string TableOf(int[] heights, int ahead = 0) => "height,timestamp\n"
        + string.Concat(heights.Select(height => Invariant($"{height},{Date(height, ahead)}\n")));

    private static string Zoned(string zone) => Table.Replace('T', ' ').Replace("Z", zone, StringComparison.Ordinal);

    private static long Milliseconds(int height) => 1_770_295_320_000 + 801L * (height - Heights[0]);

    private static string Date(int height, int ahead = 0) => Invariant(
        $"{DateTime.UnixEpoch.AddMilliseconds(Milliseconds(height) + ahead):yyyy-MM-dd'T'HH:mm:ss.fff}000000Z");
}
