namespace FlowSim.Tests.Scenarios.Rules;

/// <summary>Plans by the version of the protocol state that contradict themselves; and their neighbours.</summary>
public sealed class VersionContradictionTests
{
    private const string Cheaper = "            - { name: cheaper, sensitivity: 0.1 }\n";
    private const string Slip = "          bugs: [ { name: slip, chance: 0.1";
    private const string Specified = "      specified: [ { image: new, from-protocol-version: 3 } ]\n";

    [TestCase("      governance:\n        - { at: 20s, protocol-version: { version: 3, view: 120 } }\n", "",
        "s.yaml:15:17: 'protocol-version' needs a governance action, and there is none; write a 'protocol-version' "
        + "under protocol.governance, or use the strategy 'rolling'")]
    [TestCase("protocol-versions: [0, 2]", "protocol-versions: [3, 4]",
        "s.yaml:19:19: the chain starts at version 2 of the protocol state, which this image does not support, so "
        + "nodes would exit on startup; write 'protocol-versions: [2, 4]', or start the nodes with another image")]
    [TestCase("protocol-versions: [0, 2]", "execution-versions: [1, 2]",
        "s.yaml:19:19: the chain starts at version 0 of execution, which this image does not support, so nodes would "
        + "exit on startup; write 'execution-versions: [0, 2]', or start the nodes with another image")]
    [TestCase("view: 120", "view: 260",
        "s.yaml:15:11: the run is planned to last 251 views, so the activation view must not be greater; reduce it, or "
        + "write a longer 'duration'")]
    [TestCase("from: 40s", "from: 200s",
        "s.yaml:28:59: the run is planned to end at 3m20s; choose an earlier time, or a longer 'duration'")]
    [TestCase("from-protocol-version: 3", "from-protocol-version: 4",
        "s.yaml:31:29: no block ever has version 4; the initial version and those that the upgrade activates are 2, 3")]
    [TestCase("      governance:\n        - { at: 20s, protocol-version: { version: 3, view: 120 } }\n    upgrade:\n"
        + "      strategy: { name: protocol-version }\n",
        "    upgrade:\n      releases: [ { image: new, at: 0s } ]\n",
        "s.yaml:15:28: releases only reach nodes that exit as outdated, and none does here; that requires a "
        + "version-boundary with the strategy 'hcu', or a protocol-version\ns.yaml:29:29: no block ever has version 3; "
        + "the initial version and those that the upgrade activates are 2")]
    [TestCase("sensitivity: 0.5, protocol-version: 3", "sensitivity: 0.5, protocol-version: 4",
        "s.yaml:24:69: the image does not support protocol state version 4 and exits at such a block; allowed: 0 to 3 "
        + "(see protocol-versions)")]
    [TestCase("sensitivity: 0.5, protocol-version: 3", "sensitivity: 0.5",
        "s.yaml:25:23: this behaviour never applies: the first matching entry wins, and the one in line 24 matches the "
        + "same blocks; reorder or remove one")]
    [TestCase("sensitivity: 0.1 }", "sensitivity: 0.1, protocol-version: 3 }",
        "s.yaml:25:23: this behaviour never applies: the first matching entry wins, and the one in line 24 matches the "
        + "same blocks; reorder or remove one")]
    [TestCase("image: old }", "image: old }\n        - { act: crash, of: { nodes: [execution-001] }, at: 200s }",
        "s.yaml:31:61: the run is planned to end at 3m20s; choose an earlier time, or a longer 'duration'")]
    [TestCase("version: 3, view: 120 } }",
        "version: 3, view: 120 } }\n        - { at: 30s, version-boundary: { height: 200, version: 0.42.0 } }",
        "s.yaml:16:11: under 'protocol-version' no node stops at a version boundary; remove this action")]
    [TestCase(Cheaper, Cheaper + Slip + ", protocol-version: 4 } ]\n",
        "s.yaml:26:64: no block ever has version 4; the initial version and those that the upgrade activates are 2, 3")]
    [TestCase(Cheaper, Cheaper + Slip + ", from-height: 300 } ]\n",
        "s.yaml:26:59: the run is planned to last 251 views, so the height must not be greater; reduce it, or write a "
        + "longer 'duration'")]
    [TestCase(Cheaper, Cheaper + Slip + ", from-height: 9, below-height: 9 } ]\n",
        "s.yaml:26:76: the height range is empty; 'below-height' must be greater than 'from-height'")]
    [TestCase(Cheaper, Cheaper + Slip + " }, { name: slip, chance: 0.2 } ]\n",
        "s.yaml:26:56: 'slip' has a different chance or effect in line 26, but bugs with the same name affect the same "
        + "chunks; rename one, or make them equal")]
    [TestCase("version: 3, view: 120 } }",
        "version: 3, view: 120 } }\n        - { at: 30s, execution-version: { version: 1, view: 200 } }",
        "s.yaml:16:11: under 'protocol-version' there is no separate execution version; remove this action")]
    [TestCase("sensitivity: 0.5, protocol-version: 3", "sensitivity: 0.5, execution-version: 1",
        "s.yaml:24:70: the image does not support execution version 1 and exits at such a block; allowed: 0 to 0 (see "
        + "execution-versions)")]
    [TestCase("sensitivity: 0.5, protocol-version: 3", "sensitivity: 0.5, from-height: 3",
        "s.yaml:24:64: under 'protocol-version' this key has no effect; remove this key, or use the strategy "
        + "'compiled-height'")]
    [TestCase("sensitivity: 0.5, protocol-version: 3", "sensitivity: 0.5, from-height: 3, protocol-version: 3",
        "s.yaml:24:64: 'protocol-version' and 'from-height' are mutually exclusive; keep one")]
    public void Is_refused(string from, string to, string message) =>
        Contradictory.AssertRefused(Contradictory.ByVersion, from, to, message);

    [TestCase("version: 3, view: 120", "version: 4, view: 120",
        "s.yaml:15:11: the chain starts at version 2, and nodes accept only the next version; allowed here: 3, or add "
        + "'specified' to simulate the rejection")]
    [TestCase("version: 3, view: 120", "version: 3, view: 30",
        "s.yaml:15:11: nodes reject an activation view within the safety-threshold of 30; write a greater view, or add "
        + "'specified' to simulate the rejection")]
    [TestCase("version: 3, view: 120", "version: 2, view: 120",
        "s.yaml:15:11: the chain starts at version 2, and nodes accept only the next version; allowed here: 3, or add "
        + "'specified' to simulate the rejection")]
    public void What_nodes_turn_down_says_what_is_specified(string from, string to, string message)
    {
        Contradictory.AssertRefused(
            Contradictory.ByVersion.Replace(Specified, "", StringComparison.Ordinal), from, to, message);
        if (!to.StartsWith("version: 2", StringComparison.Ordinal))
            Assert.That(Contradictory.Planned(Contradictory.ByVersion, from, to), Has.Count.EqualTo(2));
    }

    [TestCase("view: 120", "view: 250")]
    [TestCase("from-protocol-version: 3", "from-height: 100")]
    [TestCase("from: 40s", "from: 199s")]
    [TestCase("sensitivity: 0.1 }", "sensitivity: 0.1, protocol-version: 2 }")]
    [TestCase("version: 3, view: 120", "version: 4, view: 20")]
    [TestCase("image: new, of: { role: execution }, from: 10s, window: 20s }\n        - { image: new, of: { role: "
        + "verification }",
        "image: new, of: { role: execution, count: 1 }, from: 10s }\n        - { image: new, of: { role: execution }")]
    [TestCase("image: old }", "image: old }\n        - { act: crash, of: { nodes: [execution-001] }, at: 199s }")]
    [TestCase("      specified: [ { image: new, from-protocol-version: 3 } ]\n", "")]
    [TestCase("strategy: { name: protocol-version }",
        "strategy: { name: rolling }\n      releases: [ { image: new, at: 0s } ]")]
    public void A_neighbour_is_not(string from, string to) =>
        Assert.That(Contradictory.Planned(Contradictory.ByVersion, from, to), Has.Count.EqualTo(2));
}
