using System.Text;

namespace FlowSim.Tests.Scenarios;

/// <summary>Tables as clouds, spreadsheets and nodes have them are read as the plain ones.</summary>
public sealed class FoundTableTests
{
    private const string Plain = """
        from\to_rtt_ms,frankfurt,virginia,tokyo
        frankfurt,0.8,91,226.5
        virginia,90,0.7,160
        tokyo,226,161,0.9
        """;

    private const string Nodes = """
        id,role,weight,region,operator
        a-1,consensus,1000,us-east-1,Alpha
        a-2,consensus,1000,eu-central-1,Alpha
        b-1,consensus,1000,us-east-1,Beta Labs
        b-2,access,1000,us-east-1,Beta Labs
        """;

    [TestCase("from\\to_rtt_ms", "")]
    [TestCase("from\\to_rtt_ms", "Source region")]
    [TestCase("226.5", "226.50000000000003")]
    [TestCase("226.5", "226.5 ms")]
    [TestCase("0.8", "0.8ms")]
    [TestCase("0.8", "800 µs")]
    [TestCase("161", "1.61E+02")]
    [TestCase("from\\to_rtt_ms", "Round trips, in December\nfrom\\to_rtt_ms")]
    [TestCase("virginia,90,0.7,160\ntokyo,226,161,0.9", "tokyo,226,161,0.9\nvirginia,90,0.7,160")]
    [TestCase("\ntokyo", "\n\n**Tokyo**")]
    [TestCase("0.9", "0.9\n\nMedian of 100 pings\nAverage,105,83,129")]
    [TestCase("tokyo\n", "tokyo,Average\n")]
    [TestCase("0.9", "0.9,checked in December")]
    [TestCase("0.8", "０.８")]
    public void A_matrix_is_read_as_the_plain_one(string plain, string written) =>
        Assert.That(Matrix(Plain.Replace(plain, written, StringComparison.Ordinal)), Is.EqualTo(Matrix(Plain)));

    /// <summary>Azure publishes its latencies so. A pair without a measurement has an empty cell.</summary>
    [Test]
    public void A_matrix_in_groups_of_columns_is_read_as_the_whole_one(
        [Values("4 5|0 1 2 3", "0 1 2|3 4 5", "0 1|2 3|4 5", "0 1 2 3 4|5", "5|0 1 2 3 4")] string groups,
        [Values] bool isMarkdown)
    {
        int[] all = [0, 1, 2, 3, 4, 5];
        string text = string.Join('\n',
            groups.Split('|').Select(group => Table([.. group.Split(' ').Select(int.Parse)])));
        Assert.That(Times(text), Is.EqualTo(Times(Table(all))));

        string Table(int[] columns) => Line("Source", columns.Select(to => $"r-{to}"))
            + (isMarkdown ? Line("---", columns.Select(_ => "---")) : "")
            + string.Concat(all.Select(from => Line($"r-{from}",
                columns.Select(to => from == to || (from, to) is (1, 4) ? "" : $"{10 * from + to + 1}"))));

        string Line(string label, IEnumerable<string> cells) => isMarkdown
            ? $"| {label} | {string.Join(" | ", cells)} |\n"
            : $"{label},{string.Join(',', cells)}\n";

        IEnumerable<long> Times(string file)
        {
            var matrix = RttMatrix.Read(File(file));
            int[] index = [.. all.Select(region => matrix.Regions.ToList().IndexOf($"r-{region}"))];
            return [.. from source in index from target in index select matrix.OneWay[source][target]];
        }
    }

    [Test]
    public void Other_forms_of_a_matrix_are_read_as_the_plain_one()
    {
        string german = Plain.Replace(',', ';').Replace('.', ',');
        string last = string.Join('\n', Plain.Split('\n').Select(line => line.Split(','))
            .Select(cells => string.Join(',', [.. cells[1..], cells[0], "Remark"])));
        string pairs = "src_region,dst_region,n,median_ms,p95_ms\n" + string.Join('\n', Pairs().Select(pair =>
            $"{pair.From},{pair.To},100,{pair.Ms},999"));
        IGrouping<string, (string From, string To, string Ms)>[] byFrom =
            [.. Pairs().GroupBy(pair => pair.From, StringComparer.Ordinal)];
        string json = $$"""{ "data": { {{string.Join(", ", byFrom.Select(from =>
            $$"""
            "{{from.Key}}": { {{string.Join(", ", from.Select(pair => $"\"{pair.To}\": {pair.Ms}"))}} }
            """))}} } }""";
        string list = $"[ {string.Join(", ", byFrom.Select(from =>
            $$"""
            { "region": "{{from.Key}}", "averages": [ {{string.Join(", ", from.Select(pair =>
                $$"""{ "regionTo": "{{pair.To}}", "average": {{pair.Ms}} }"""))}} ] }
            """))} ]";
        string[] lines = [.. Plain.Split('\n').Select(line => $"| {string.Join(" | ", line.Split(','))} |\n")];
        string markdown = $"{lines[0]}|---|--:|--:|--:|\n{string.Concat(lines[1..])}";
        string indented = markdown.Replace("\n", "\n    ", StringComparison.Ordinal);
        string unframed = Plain[Plain.IndexOf(',', StringComparison.Ordinal)..]
            .Replace(",", " | ", StringComparison.Ordinal);
        string transposed = "to\\from,frankfurt,virginia,tokyo\nfrankfurt,0.8,90,226\nvirginia,91,0.7,161\n"
            + "tokyo,226.5,160,0.9";
        Assert.Multiple(() =>
        {
            foreach (string text in (string[])[german, $"sep=;\n{german}", Plain.Replace(',', '\t'),
                Plain.Replace(",", "   ", StringComparison.Ordinal), last, pairs, json, list, markdown, transposed,
                indented, $"    {indented}", unframed])
                Assert.That(Matrix(text), Is.EqualTo(Matrix(Plain)), text);
        });
    }

    [TestCase("\nvirginia,90,", "\nvirginia,,", "1 of its times are given in one direction only")]
    [TestCase("0.8", "-", "1 of its regions have no intra-region time; 1 ms is assumed")]
    public void What_is_missing_is_assumed_in_a_note(string plain, string written, string note) => Assert.That(
        RttMatrix.Read(File(Plain.Replace(plain, written, StringComparison.Ordinal))).Notes,
        Has.One.Contains(note));

    [Test]
    public void Seconds_do_not_pass_for_milliseconds()
    {
        string seconds = "from\\to,a,b\na,0.0008,0.091\nb,0.091,0.0007";
        Assert.That(RttMatrix.Read(File(seconds)).Notes, Has.One.Contains("are below 1 ms"));
        Assert.That(Matrix(seconds.Replace("from\\to", "from\\to (s)", StringComparison.Ordinal)),
            Is.EqualTo(Matrix("from\\to,a,b\na,0.8,91\nb,91,0.7")));
    }

    [TestCase("from,to,rtt_us", 1)]
    [TestCase("from,to,latency_us", 1)]
    [TestCase("from,to,one_way_us", 2)]
    [TestCase("from,to,owd_ms", 2_000)]
    [TestCase("from,to,oneway_ms", 2_000)]
    [TestCase("from,to,gcp_us", 1_000)]
    public void A_header_says_what_its_times_are(string header, int microseconds) => Assert.That(
        RttMatrix.Read(File($"{header}\na,b,40000")).OneWay[0][1], Is.EqualTo(40_000L * microseconds * 1_000 / 2));

    /// <summary>Each row has the two names, and then the cells, in which RTT stands for the time.</summary>
    [TestCase("site1,site2,pings,rtt_avg\n", "900,RTT"), TestCase("cty1,cty2,rtt_cnt,rtt_avg\n", "1137833,RTT")]
    [TestCase("a,b,pings,rtt\n", "900,RTT"), TestCase("from,to,pings,rtt\n", "900,RTT")]
    [TestCase("from,to,date,pings\n", "2026-01-02,RTT"), TestCase("von,nach,Wert\n", "RTT")]
    [TestCase("", "RTT"), TestCase(",,ms\n", "RTT"), TestCase("a,b,tool,value\n", "fping,RTT")]
    [TestCase("Measured,in,2026\nour,own,times\na,b,ms\n", "RTT"), TestCase("tokyo,virginia,ms\n", "RTT")]
    [TestCase("0,1,2\n", "RTT"), TestCase("a,b,avg_hops,RTT\n", "9,RTT"), TestCase("from,to,time,rtt\n", "17,RTT")]
    [TestCase("a,b,rtt_std,rtt_ms\n", "2,RTT"), TestCase("from,to,rtt_n,ms\n", "900,RTT")]
    [TestCase("a,b,num_pings_sent,latency\n", "900,RTT"), TestCase("from,to,pings_received,value\n", "900,RTT")]
    [TestCase("from,to,rtt_std,value\n", "2,RTT"), TestCase("from,to,rtt,avg\n", "1/2/3,RTT")]
    [TestCase("from,to,rtt,avg\n", ",RTT"), TestCase("from,to,rtt_std\n", "RTT")]
    [TestCase("from,to,host,lastdelay\n", "h,RTT"), TestCase("from,to,host,rtt (n=100)\n", "h,RTT")]
    [TestCase("a,b,jitter_ms,latency_ms\n", "3,RTT"), TestCase("from,to,jitter_ms,latency_ms\n", "3,RTT")]
    [TestCase("a,b,rtt_ms,avg_jitter_ms\n", "RTT,3"), TestCase("a,b,rtt_ms,avg_loss\n", "RTT,2")]
    [TestCase("a,b,rtt_ms,mean_throughput_mbps\n", "RTT,500"), TestCase("a,b,timeouts,rtt_ms\n", "2,RTT")]
    [TestCase("a,b,time,ms\n", "1200,RTT"), TestCase("from,to,hops,value\n", "12,RTT")]
    [TestCase("a,b,timeout_ms,rtt_ms\n", "1000,RTT"), TestCase("a,b,rtt_jitter (ms),latency\n", "3,RTT")]
    [TestCase("from,to,rtt_ms (timeout 2000)\n", "RTT"), TestCase("from,to,latency_incl_jitter,samples\n", "RTT,9")]
    [TestCase("a,b,ping (no loss),hops\n", "RTT,12")]
    [TestCase("a,b,uptime,ms\n", "99,RTT"), TestCase("from,to,time,latency_class\n", "RTT,low")]
    public void Rows_that_begin_with_two_names_are_pairs(string header, string cells) => Assert.That(
        Matrix(header + string.Join('\n',
            Pairs().Select(pair => $"{pair.From},{pair.To},{cells.Replace("RTT", pair.Ms)}"))),
        Is.EqualTo(Matrix(Plain)));

    [TestCase("p,q,ms\na,a,-\na,b,10\np,q,ms\nb,a,20"), TestCase("target,probe,ms\nb,a,10\na,b,20")]
    [TestCase("continent,city,a,b\neurope,a,1,10\nasia,b,20,1"), TestCase(",a,b\na,within,10\nb,20,within")]
    [TestCase(",p,q,value\n0,a,b,10\n1,b,a,20"), TestCase("p,ms,q\na,10,b\nb,20,a")]
    [TestCase("tool,continent,city,a,b\nfping,europe,a,1,10\nfping,asia,b,20,1")]
    [TestCase(",a,b,note\na,1,10,checked\nb,20,1,checked")]
    [TestCase("Measured,in,2026\n,a,b\na,1,10\nb,20,1")]
    [TestCase(",0,1,2\n0,a,b,10\n1,b,a,20"), TestCase("0,1,2\na,b,10\n0,1,2\nb,a,20")]
    public void Pairs_and_matrices_that_look_alike_are_told_apart(string text) =>
        Assert.That(Matrix(text), Is.EqualTo(Matrix("from,to,ms\na,b,10\nb,a,20")));

    [Test]
    public void Pairs_with_several_times_are_told() => Assert.That(
        RttMatrix.Read(File("from,to,ms\na,b,40\na,b,90\na,b,50")).Notes,
        Has.One.Contains("1 of its region pairs have several times"));

    [TestCase("from,to,ms\na,b,91,5", "m.csv:2:1: this line has 4 cells, but the header has 3")]
    [TestCase("from\\to;a;b\na;1;1.160\nb;1.160;1", "m.csv:2:5: '1.160' may be 1160 or 1.16; write one of them")]
    [TestCase("from\\to,a,b\na,0,8,91,5\nb,91,5,0,7", "m.csv:2:1: this line has 5 cells, but the header has 3")]
    [TestCase("from\\to,a,b\na,1,fast\nb,2,1", "m.csv:2:5: 'fast' is not a number")]
    [TestCase("p,q,pings,value\na,b,900,40", "m.csv:1:1: cannot tell which column has the round-trip times")]
    [TestCase("0,1,2,3\na,b,900,40", "m.csv:1:1: cannot tell which column has the round-trip times")]
    [TestCase("p,q,rtt_n,rtt_std\na,b,900,4", "m.csv:1:1: cannot tell which column has the round-trip times")]
    [TestCase("p,q,distance_km\na,b,630", "m.csv:1:1: cannot tell which column has the round-trip times")]
    [TestCase("p,q,latency,hops\na,b,90 ± 2,12", "m.csv:1:1: cannot tell which column has the round-trip times")]
    [TestCase("from,to,bandwidth_mbps\na,b,270", "m.csv:1:9: the header has no column of times")]
    [TestCase("a,b,40\na,c,timeout\nb,c,50", "m.csv:2:5: 'timeout' is not a number")]
    [TestCase("p,q,ms\na,b,91,5", "m.csv:2:1: this line has 4 cells, but the header has 3")]
    public void What_may_be_meant_otherwise_is_refused(string text, string mistake) => Assert.That(
        () => RttMatrix.Read(File(text)), Throws.TypeOf<ScenarioException>().With.Message.Contains(mistake));

    [TestCase("p,q,queue,rtt_ms\na,b,7,40", "rtt_ms"), TestCase("from,to,min,avg\na,b,7,40", "avg")]
    [TestCase("p,q,tool,ms\na,b,fping,40", null)]
    public void A_choice_among_several_numbers_is_told(string text, string? heading) => Assert.That(
        RttMatrix.Read(File(text)).Notes.SingleOrDefault(note => note.Contains("several numbers"))?.Split('\'')[1],
        Is.EqualTo(heading));

    [TestCase("id,role,weight,region,operator", "Node ID,Role,Stake,Region,Node Operator")]
    [TestCase("consensus", "Consensus Node")]
    [TestCase("consensus", "SN")]
    [TestCase("consensus", "2")]
    [TestCase("1000", "1000.00000000")]
    [TestCase("1000", "\"1,000\"")]
    [TestCase("1000", "1 000")]
    [TestCase("us-east-1", "US-East-1a")]
    [TestCase("b-2,access,1000,us-east-1,Beta Labs", "b-2,access,1000,us-east-1,beta  labs")]
    [TestCase("id,role", "Our nodes\nid,role")]
    [TestCase("b-2", "Beta Labs,,,,\nb-2")]
    public void A_node_list_is_read_as_the_plain_one(string plain, string written) =>
        Assert.That(Listed(Nodes.Replace(plain, written, StringComparison.Ordinal)), Is.EqualTo(Listed(Nodes)));

    [Test]
    public void Umlauts_of_a_Mac_are_the_same()
    {
        string list = Nodes.Replace("Beta Labs", "Müller", StringComparison.Ordinal);
        string mac = list.Replace("Müller\nb-2", "Mu\u0308ller\nb-2", StringComparison.Ordinal);
        Assert.That(Listed(mac), Is.EqualTo(Listed(list)));
    }

    [Test]
    public void Merged_cells_leave_the_operator_above()
    {
        NodeList list = NodeList.Read(File(LastUnowned.Replace("eu-central-1,Alpha", "eu-central-1,",
            StringComparison.Ordinal)));
        Assert.That(list.Nodes.Select(node => node.Operator.Text),
            Is.EqualTo(new[] { "Alpha", "Alpha", "Beta Labs", "Beta Labs" }));
        Assert.That(list.Notes, Has.One.Contains("2 of its 4 nodes have an empty operator cell"));
    }

    [TestCase("")]
    [TestCase("n/a")]
    [TestCase("-")]
    [TestCase("Unknown")]
    public void Who_has_no_operator_is_counted(string written)
    {
        NodeList list = NodeList.Read(File(LastUnowned + written));
        Assert.That(list.Notes, Has.One.Contains("1 of its 4 nodes has no operator"));
    }

    [TestCase("""[ { "Role": "consensus", "Address": "n1.alpha.org:3569", "NodeID": "5b2c", "Weight": 1000 } ]""")]
    [TestCase("""{ "Epochs": { "Participants": [ { "NodeID": "5b2c", "Address": "n1.alpha.org:3569", """
        + """ "Role": "consensus", "InitialWeight": 1000 } ] } }""")]
    [TestCase("""Result: [A.8624b52f9ddcd04a.FlowIDTableStaking.NodeInfo(id: "5b2c", role: 2, networkingAddress: """
        + """ "n1.alpha.org:3569", tokensStaked: 1000.00000000, delegators: [1, 2])]""")]
    public void Lists_of_Flows_own_are_read(string text)
    {
        ListedNode node = NodeList.Read(File(text)).Nodes.Single();
        Assert.That((node.Id.Text, node.Role, node.Weight, node.Operator.Text, node.Region),
            Is.EqualTo(("5b2c", Role.Consensus, 1000ul, "alpha.org", (YamlScalar?)null)));
    }

    private static string LastUnowned => Nodes[..^"Beta Labs".Length];

    private static IEnumerable<(string From, string To, string Ms)> Pairs()
    {
        string[][] rows = [.. Plain.Split('\n').Select(line => line.TrimEnd('\r').Split(','))];
        return rows[1..].SelectMany(row => row[1..].Select((ms, i) => (row[0], rows[0][i + 1], ms)));
    }

    private static string Matrix(string text)
    {
        var matrix = RttMatrix.Read(File(text));
        return string.Join(',', matrix.Regions) + "\n"
            + string.Join('\n', matrix.OneWay.Select(row => string.Join(',', row)));
    }

    private static string Listed(string text) => string.Join('\n', NodeList.Read(File(text)).Nodes.Select(node =>
        $"{node.Id.Text} {node.Role} {node.Weight} {RttMatrix.Aws.IndexOf(node.Region!)} {node.Operator.Text}"));

    private static InputFile File(string text) => InputFile.Of("m.csv", Encoding.UTF8.GetBytes(text));
}
