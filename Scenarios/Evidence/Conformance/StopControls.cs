using FlowSim.Contracts;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Evidence.Conformance;

/// <summary>Replays recorded calls on an execution node's stop control.</summary>
internal sealed class StopControls(string name) : IRecordings
{
    public string Name => name;

    public void Replay(JsonElement file, Comparison comparison)
    {
        if (file.ValueKind == JsonValueKind.Array) comparison.EachCase(file, json => ReplayCase(json, comparison));
        else comparison.Case(file.Text("name"), () => ReplayCase(file, comparison));
    }

    private static void ReplayCase(JsonElement testCase, Comparison comparison)
    {
        var node = new RecordedExecutionNode(testCase);
        Compare(testCase.Get("initialState"), node, comparison);
        int number = 0;
        foreach (JsonElement operation in testCase.Get("ops").EnumerateArray())
        {
            comparison.SetStep(++number);
            comparison.ExpectEqual("result", operation.Text("result"), node.Apply(operation));
            Compare(operation.Get("state"), node, comparison);
        }
    }

    private static void Compare(JsonElement expected, RecordedExecutionNode node, Comparison comparison)
    {
        StopBoundary boundary = node.Control.Boundary;
        comparison.ExpectEqual("stopped", expected.Flag("stopped"), node.Control.IsStopped);
        comparison.ExpectEqual("stopBeforeHeight", expected.UnsignedOrNull("stopBeforeHeight"),
            boundary.BeforeHeight?.Value);
        comparison.ExpectEqual("shouldCrash", expected.Flag("shouldCrash"), boundary.Exits);
        comparison.ExpectEqual("immutable", expected.Flag("immutable"), boundary.IsFixed);
        comparison.ExpectEqual("stopAfterExecuting", expected.Text("stopAfterExecuting"),
            node.NameOf(boundary.LastBlock));
        comparison.ExpectEqual("source", expected.Text("source"), boundary.Source switch
        {
            StopSource.Manual => "manual",
            StopSource.VersionBeacon => "versionBeacon",
            _ => "",
        });
    }
}

/// <summary>Compares version beacon validation with flow-go's.</summary>
internal sealed class BeaconChecks : IRecordings
{
    public string Name => "version-beacon-validate";

    public void Replay(JsonElement file, Comparison comparison) => comparison.EachCase(file, testCase =>
        comparison
            .ExpectEqual("valid", testCase.Flag("valid"), BeaconValidity.IsValid(ReadBeacon(testCase, sequence: 0))));

    /// <summary>Parses a recorded version beacon.</summary>
    public static ServiceEvent.VersionBeacon ReadBeacon(JsonElement json, ulong sequence) =>
        new([.. json.Get("boundaries").EnumerateArray()
            .Select(boundary => new VersionBoundary(new Height(boundary.Unsigned("blockHeight")),
                boundary.Text("version")))], sequence);
}

/// <summary>Compares the ordering of semantic versions with flow-go's.</summary>
internal sealed class VersionOrder : IRecordings
{
    public string Name => "semver";

    public void Replay(JsonElement file, Comparison comparison) => comparison.EachCase(file, testCase =>
    {
        int order = ReadVersion(testCase, "a").CompareTo(ReadVersion(testCase, "b"));
        comparison.ExpectEqual("aLessThanB", testCase.Flag("aLessThanB"), order < 0);
        comparison.ExpectEqual("equal", testCase.Flag("equal"), order == 0);
    });

    private static SemanticVersion ReadVersion(JsonElement json,
        string field) => SemanticVersion.Parse(json.Text(field))
        ?? throw new RecordingException($"field {field} is not a semantic version");
}
