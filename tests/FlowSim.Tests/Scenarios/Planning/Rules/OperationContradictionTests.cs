namespace FlowSim.Tests.Scenarios.Rules;

/// <summary>Rollouts, acts and specified changes that contradict themselves or others.</summary>
public sealed class OperationContradictionTests
{
    [TestCase("lead: 20s", "lead: 50s",
        "s.yaml:39:17: the image would be staged before the run begins; 'lead' can be at most 'from', which is 40s")]
    [TestCase("share: 10%, image: new", "share: 100%, image: new",
        "s.yaml:40:83: with 100% every node gets the wrong image; write a smaller share, or roll out that image")]
    [TestCase("gate: true", "restart: false",
        "s.yaml:39:17: 'lead' has no effect with 'restart: false'; remove it")]
    [TestCase("gate: true\n          lead: 20s", "gate: true\n          restart: false",
        "s.yaml:38:17: 'gate' has no effect with 'restart: false'; remove it")]
    [TestCase("lead: 20s", "max-offline: 50%\n          restart: false",
        "s.yaml:39:24: 'max-offline' has no effect with 'restart: false'; remove it")]
    [TestCase("waves: [ { canaries: 1, soak: 10s }, { share: 50%, soak: 10s }, { rest: true } ]",
        "waves: [ { canaries: 1 } ]",
        "s.yaml:38:17: 'gate' holds back the next wave, and there is only one; write two or more waves")]
    [TestCase("never: 10%", "by: operator, never: 10%",
        "s.yaml:40:68: each of these nodes has its own operator, so 'by: operator' has no effect; write 'by: node', or "
        + "use a node list with operators")]
    [TestCase("{ rest: true } ]", "{ rest: true }, { canaries: 1 } ]",
        "s.yaml:37:91: no verification node is left for this wave, as earlier waves include them all; remove it")]
    [TestCase("{ rest: true } ]", "{ role: access } ]",
        "s.yaml:37:75: this rollout has no access nodes; remove the wave, or change 'of'")]
    [TestCase("{ canaries: 1,", "{ canaries: 7,",
        "s.yaml:37:20: no role has 7 nodes in this rollout, at most 6; write fewer, or { rest: true }")]
    [TestCase("{ share: 50%,", "{ share: 10%,",
        "s.yaml:37:48: this share adds no node: 10% of the 6 verification nodes rounds to no more than the earlier "
        + "waves include; write a larger share or 'canaries: 1', or remove it")]
    [TestCase("{ share: 50%,", "{ role: verification,",
        "s.yaml:37:83: no verification node is left for this wave, as earlier waves include them all; remove it")]
    [TestCase("of: { role: consensus }, from: 200s", "of: { role: verification }, from: 40s",
        "s.yaml:40:61: verification-001 gets image 'new' in the same period from the rollout in line 35, 40s to 1m30s; "
        + "start later, or exclude the node")]
    [TestCase("of: { role: consensus }, from: 200s, never: 10%, wrong: { share: 10%, image: new }",
        "of: { nodes: [access-001] }, from: 20s",
        "s.yaml:40:20: all these nodes already have image 'newer'; there is nothing to roll out")]
    [TestCase("at: 60s, image: new",
        "at: 60s, image: new }\n        - { act: stage, of: { nodes: [execution-001] }, at: 50s, image: newer",
        "s.yaml:45:61: execution-001 is taken offline at the same time by line 42; choose another time")]
    [TestCase("at: 60s, image: new",
        "at: 60s, image: new }\n        - { act: stage, of: { nodes: [access-001] }, at: 80s, image: new }\n        "
        + "- { act: stage, of: { nodes: [access-001] }, at: 80s, image: old",
        "s.yaml:46:58: access-001 is given a staged image at the same time by line 45; choose another time")]
    [TestCase("backup: 60s", "backup: 0s",
        "s.yaml:43:70: at 0s there is nothing on disk to back up; write a later 'backup'")]
    [TestCase("at: 160s", "at: 130s",
        "s.yaml:45:73: execution-004 does not bootstrap until about 2m16s; choose a later time")]
    [TestCase("at: 160s", "at: 260s",
        "s.yaml:45:73: access-002 leaves after epoch 0, at about 4m0s, and no longer participates; choose an earlier "
        + "time, or another node")]
    [TestCase("{ nodes: [execution-002] }, at: 150s, backup: 60s", "{ nodes: [execution-004] }, at: 150s, backup: 60s",
        "s.yaml:43:70: execution-004 does not bootstrap until about 2m16s; choose a later backup")]
    [TestCase("      operators:", "      specified: [ { image: old, from-height: 80 } ]\n      operators:",
        "s.yaml:46:29: 'old' is already the specified image before this change; remove the change, or name another "
        + "image (list an image's errors under its 'bugs')")]
    [TestCase("      operators:",
        "      specified: [ { image: new, from-height: 80 }, { image: new, from-height: 90 } ]\n      operators:",
        "s.yaml:46:62: 'new' is already the specified image before this change; remove the change, or name another "
        + "image (list an image's errors under its 'bugs')")]
    [TestCase("      operators:",
        "      specified: [ { image: new, from-height: 80 }, { image: newer, from-height: 80 } ]\n      operators:",
        "s.yaml:46:62: this height is not above that of the previous change, 80; list changes in order")]
    [TestCase("      operators:", "      specified: [ { image: new, from-protocol-version: 3 } ]\n      operators:",
        "s.yaml:46:29: no block ever has version 3; the initial version and those that the upgrade activates are 2")]
    [TestCase(", execution-crash-every: 10h", ", execution-migration: 1m",
        "s.yaml:46:87: all images have the same 'schema', so no database is ever migrated; write 'schema: 1' for the "
        + "new image, or remove this")]
    [TestCase("act: stage", "act: forget-migration",
        "s.yaml:44:87: no image listed before 'new' has the same version and a newer 'schema', so there is no "
        + "migration to forget; list the image with the migration first")]
    public void Is_refused(string from, string to, string message) =>
        Contradictory.AssertRefused(Contradictory.AtHeight, from, to, message);
}
