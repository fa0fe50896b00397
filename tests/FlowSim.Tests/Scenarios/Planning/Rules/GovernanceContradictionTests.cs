namespace FlowSim.Tests.Scenarios.Rules;

/// <summary>Plans that contradict the run, governance, or their own images.</summary>
public sealed class GovernanceContradictionTests
{
    [TestCase("at: 50s, image: new", "at: 300s, image: new",
        "s.yaml:42:60: the run is planned to end at 5m0s; choose an earlier time, or a longer 'duration'")]
    [TestCase("at: 30s }", "at: 400s }",
        "s.yaml:30:29: the run is planned to end at 5m0s; choose an earlier time, or a longer 'duration'")]
    [TestCase("from: 200s", "from: 10m",
        "s.yaml:40:58: the run is planned to end at 5m0s; choose an earlier time, or a longer 'duration'")]
    [TestCase("at: 20s, version-boundary", "at: 301s, version-boundary",
        "s.yaml:19:11: the run is planned to end at 5m0s; choose an earlier time, or a longer 'duration'")]
    [TestCase("nodes: [execution-004] }, joins: 1", "nodes: [verification-006] }, joins: 3",
        "s.yaml:15:11: the run is planned to end in epoch 1, so these nodes never join; 'joins' can be at most 2")]
    [TestCase("leaves-after: 0", "leaves-after: 1",
        "s.yaml:16:11: the run is planned to end in epoch 1, so these nodes never leave; remove 'leaves-after', or "
        + "make the 'duration' longer")]
    [TestCase("        - { at: 20s, version-boundary: { height: 80, version: 0.42.0 } }\n", "",
        "s.yaml:20:17: 'hcu' needs a governance action, and there is none; write a 'version-boundary' under "
        + "protocol.governance")]
    [TestCase("      strategy: { name: hcu, verifiers: flag, stop-height: 80 }\n", "",
        "s.yaml:19:11: under 'rolling' no node stops at a version boundary; remove this action and 'releases', or use "
        + "the strategy 'hcu'")]
    [TestCase("stop-height: 80", "stop-height: 400",
        "s.yaml:21:60: the run is planned to last 375 views, so the stop-height must not be greater; reduce it, or "
        + "write a longer 'duration'")]
    [TestCase("height: 80, version: 0.42.0", "height: 80, version: 0.44.0",
        "s.yaml:19:11: no image has version 0.44.0 or newer, so execution halts permanently at this height; the newest "
        + "image has 0.43.0")]
    [TestCase("height: 80, version: 0.42.0", "height: 80, version: 0.41.0",
        "s.yaml:19:11: no image is older than 0.41.0, so this boundary stops no node; write a newer version, or add an "
        + "older image")]
    [TestCase("height: 80, version: 0.42.0", "height: 380, version: 0.42.0",
        "s.yaml:19:11: the run is planned to last 375 views, so the boundary height must not be greater; reduce it, or "
        + "write a longer 'duration'")]
    [TestCase("        - { at: 1s, freeze-period: 10 }\n", "",
        "s.yaml:18:11: the contract rejects a boundary within its freeze period of 1000 blocks; write a greater "
        + "height and a longer 'duration', add an earlier 'freeze-period' action, or add 'specified' to simulate the "
        + "rejection")]
    [TestCase("version: 0.42.0 } }\n",
        "version: 0.42.0 } }\n        - { at: 30s, version-boundary: { height: 90, version: 0.41.1 } }\n",
        "s.yaml:20:11: version 0.41.1 at height 90 is older than 0.42.0 at height 80, so the beacon is invalid and "
        + "fails every block's system transaction, which also advances the epoch; "
        + "write ascending versions, or add 'specified' to simulate this")]
    [TestCase("version: 0.42.0 } }\n", "version: 0.42.0 } }\n        - { at: 30s, delete-boundary: 81 }\n",
        "s.yaml:20:11: no earlier action sets a boundary at height 81; there is nothing to delete")]
    [TestCase("sensitivity: 0.5 }", "sensitivity: 0.5, protocol-version: 2 }",
        "s.yaml:24:109: under 'hcu' an image applies the same rules to every block; remove this key")]
    [TestCase("version: 0.43.0", "version: 0.43.0, behaviours: [ { name: metering, sensitivity: 0.6 } ]",
        "s.yaml:25:65: 'metering' has a different sensitivity in line 24, but behaviours with the same name affect the "
        + "same chunks; rename one, or make them equal")]
    [TestCase("{ image: newer, of: { nodes: [access-001] } }", "{ image: old, of: { role: execution } }",
        "s.yaml:28:20: all these nodes already start with image 'old'; remove this entry, or select other nodes")]
    [TestCase("{ image: newer, of: { nodes: [access-001] } }", "{ image: newer, of: { role: access } }",
        "s.yaml:27:20: line 28 gives all these nodes another image, and the last entry wins; write the larger group "
        + "first")]
    [TestCase("image: newer, at: 60s", "image: new, at: 60s",
        "s.yaml:31:20: 'new' is already the newest release; remove one of the two")]
    [TestCase("image: newer, at: 60s", "image: newer, at: 20s",
        "s.yaml:31:20: this release is earlier than the one before; list them in order")]
    [TestCase("asleep: 10%, ", "",
        "s.yaml:46:49: 'asleep-delay' has no effect without 'asleep'; write for instance 'asleep: 5%', or remove it")]
    [TestCase("      releases:\n        - { image: new, at: 30s }\n        - { image: newer, at: 60s }\n", "",
        "s.yaml:43:43: 'asleep' only delays releases and recoveries, and there are none; write 'releases' or "
        + "a list under 'recovery', or remove this")]
    public void Is_refused(string from, string to, string message) =>
        Contradictory.AssertRefused(Contradictory.AtHeight, from, to, message);
}
