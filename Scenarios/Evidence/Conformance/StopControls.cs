using FlowSim.Contracts;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Evidence.Conformance;

/// <summary>Replays recorded calls on an execution node's stop control.</summary>
internal sealed class StopControls(string name) : IRecordings
{
    public string Name => name;

    public void Replay(JsonElement file, Comparison comparison)
    {
        if (file.ValueKind == JsonValueKind.Array) comparison.EachCase(file, c => ReplayCase(c, comparison));
        else comparison.Case(file.Text("name"), () => ReplayCase(file, comparison));
    }

    private static void ReplayCase(JsonElement c, Comparison comparison)
    {
        var node = new RecordedExecutionNode(c);
        Compare(c.Get("initialState"), node, comparison);
        int number = 0;
        foreach (JsonElement op in c.Get("ops").EnumerateArray())
        {
            comparison.Step(++number);
            comparison.Same("result", op.Text("result"), node.Apply(op));
            Compare(op.Get("state"), node, comparison);
        }
    }

    private static void Compare(JsonElement expected, RecordedExecutionNode node, Comparison comparison)
    {
        StopBoundary boundary = node.Control.Boundary;
        comparison.Same("stopped", expected.Flag("stopped"), node.Control.IsStopped);
        comparison.Same("stopBeforeHeight", expected.UnsignedOrNull("stopBeforeHeight"),
            boundary.BeforeHeight?.Value);
        comparison.Same("shouldCrash", expected.Flag("shouldCrash"), boundary.Exits);
        comparison.Same("immutable", expected.Flag("immutable"), boundary.IsFixed);
        comparison.Same("stopAfterExecuting", expected.Text("stopAfterExecuting"), node.NameOf(boundary.LastBlock));
        comparison.Same("source", expected.Text("source"), boundary.Source switch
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

    public void Replay(JsonElement file, Comparison comparison) => comparison.EachCase(file, c =>
        comparison.Same("valid", c.Flag("valid"), BeaconValidity.IsValid(Beacon(c, 0))));

    /// <summary>Parses a recorded version beacon.</summary>
    public static ServiceEvent.VersionBeacon Beacon(JsonElement json, ulong sequence) =>
        new([.. json.Get("boundaries").EnumerateArray()
            .Select(b => new VersionBoundary(new Height(b.Unsigned("blockHeight")), b.Text("version")))], sequence);
}

/// <summary>Compares the ordering of semantic versions with flow-go's.</summary>
internal sealed class VersionOrder : IRecordings
{
    public string Name => "semver";

    public void Replay(JsonElement file, Comparison comparison) => comparison.EachCase(file, c =>
    {
        int order = Parsed(c, "a").CompareTo(Parsed(c, "b"));
        comparison.Same("aLessThanB", c.Flag("aLessThanB"), order < 0);
        comparison.Same("equal", c.Flag("equal"), order == 0);
    });

    private static SemanticVersion Parsed(JsonElement c, string field) => SemanticVersion.Parse(c.Text(field))
        ?? throw new RecordingException($"field {field} is not a semantic version");
}
