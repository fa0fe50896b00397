namespace FlowSim.Tests.Scenarios;

/// <summary>Mistakes in the tables that a scenario draws in.</summary>
public sealed class MistakenTableTests
{
    [TestCase("", "m.csv:1:1: the file is empty; it must begin with a header")]
    [TestCase("a,b\n1,2\n",
        "m.csv:1:1: the header is missing; the first line must have the regions, as in "
        + "'from\\to_rtt_ms,frankfurt,tokyo', or be 'from,to,ms' with a pair in each line below")]
    [TestCase("from\\to_rtt_ms,a,b\na,1,fast\nb,1,2\n",
        "m.csv:2:5: 'fast' is not a number; write for instance 0.25")]
    [TestCase("from\\to_rtt_ms,a,b\na,1,-2\nb,1,2\n", "m.csv:2:5: -2 is negative; it must be 0 or more")]
    [TestCase("from\\to_rtt_ms,a,a\na,1,2\na,1,2\n", "m.csv:1:18: region 'a' is listed twice")]
    [TestCase("from\\to_rtt_ms,a,b\na,1,2\nb,1,2\n",
        "s.yaml:9:20: region 'us-east-1' is not in the matrix m.csv; allowed: a, b")]
    public void Matrices(string csv, string message)
    {
        using Written files = new Written().With("s.yaml",
            Written.Edited("rtt: aws", "rtt: m.csv")).With("m.csv", csv);
        Assert.That(files.Mistake(), Is.EqualTo(message).NoClip);
    }

    [TestCase("", "n.csv:1:1: the file is empty; it must begin with a header")]
    [TestCase("a,consensus,100,us-east-1,x\n",
        "n.csv:1:1: the header is missing; the first line must be id,role,weight,region,operator")]
    [TestCase("id,role,weight,region,operator\n",
        "n.csv:1:1: the consensus committee is empty; at least one node needs the role 'consensus' "
        + "and a weight above 0")]
    [TestCase("id,role,weight,region,operator\na,concensus,100,us-east-1,x\n",
        "n.csv:2:3: unknown role 'concensus'; allowed: collection, consensus, execution, "
        + "verification, access (did you mean 'consensus'?)")]
    [TestCase("id,role,weight,region,operator\na,consensus,100,us-east-9,x\n",
        "n.csv:2:17: region 'us-east-9' is not in the matrix aws.csv (built in); "
        + "the 8 nearest of 33 allowed: "
        + "us-east-1, us-east-2, us-west-1, us-west-2, sa-east-1, ap-east-1, ap-east-2, eu-west-1 (did you mean "
        + "'us-east-1'?)")]
    [TestCase("id,role,weight,region,operator\na,consensus,-1,us-east-1,x\n",
        "n.csv:2:13: -1 is out of range; allowed: 0 to 1000000000")]
    [TestCase("id,role,weight,region,operator\na,consensus,0,us-east-1,x\n",
        "n.csv:1:1: the consensus committee is empty; at least one node needs the role 'consensus' "
        + "and a weight above 0")]
    [TestCase("id,role,weight,region,operator\na,consensus,1,us-east-1,x\na,access,1,us-east-1,x\n",
        "n.csv:3:1: two nodes have the id 'a', the first in line 2")]
    [TestCase("id,role,weight,region,operator\n,consensus,1,us-east-1,x\n", "n.csv:2:1: the id is empty")]
    [TestCase("id,role,weight,region,operator\na,consensus,\"1,us-east-1,x\nb,consensus,1,us-east-1,x\n",
        "n.csv:2:13: the quote that opens this cell is not closed on its line; close it or remove it")]
    [TestCase("id,role,weight,region,operator\n\"a\"b\",consensus,1,us-east-1,x\n",
        "n.csv:2:1: this quoted cell contains a quote; write each inner quote twice")]
    [TestCase("id,role,weight,region,operator\n\"a, b\", \"consensus\",one,us-east-1,x\n",
        "n.csv:2:21: 'one' is not a whole number")]
    [TestCase("id;role;weight;region;operator\na;consensus;1,5;us-east-1;x\n",
        "n.csv:2:13: '1,5' is not a whole number")]
    public void Node_lists(string csv, string message)
    {
        using Written files = new Written()
            .With("s.yaml", Written.Edited(
                "{ consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }", "n.csv"))
            .With("n.csv", csv);
        Assert.That(files.Mistake(), Is.EqualTo(message).NoClip);
    }
}
