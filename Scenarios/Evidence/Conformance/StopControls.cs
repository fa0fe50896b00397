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

/// <summary>A stop control's environment: the recorded blocks, which of them are finalized or executed, and the
/// beacons.</summary>
internal sealed class RecordedExecutionNode : IExecutionKnowledge
{
    private readonly List<string> names = [];
    private readonly Dictionary<string, (Height Height, string Parent)> blocks = [];
    private readonly Dictionary<Height, BlockId> finalized = [];
    private readonly HashSet<BlockId> executed = [];
    private readonly SealedBeacons beacons = new();

    public RecordedExecutionNode(JsonElement c)
    {
        Control = Booted(c);
        foreach (JsonElement block in c.Get("blocks").EnumerateArray())
            blocks.Add(block.Text("id"), (new Height(block.Unsigned("height")), block.Text("parent")));
        foreach (JsonElement block in c.Get("initialFinalizedIndex").EnumerateArray())
            MarkFinalized(block.GetString() ?? "");
    }

    public StopControl Control { get; private set; }

    public SealedBeacon? Highest(Height height) => beacons.Highest(height);

    public BlockId? FinalizedAt(Height height) =>
        finalized.TryGetValue(height, out BlockId block) ? block : null;

    public bool IsExecuted(BlockId block) => executed.Contains(block);

    /// <summary>A block's name; empty for null.</summary>
    public string NameOf(BlockId? block) => block is { } id ? names[(int)id.Value] : "";

    /// <summary>Makes a recorded call.</summary>
    /// <returns>Its result, in the recording's notation.</returns>
    public string Apply(JsonElement op)
    {
        switch (op.Text("op"))
        {
            case "sealBeacon":
                beacons.Add(new SealedBeacon(
                    BeaconChecks.Beacon(op, op.Unsigned("sequence")), new Height(op.Unsigned("sealHeight"))));
                return "ok";
            case "restart":
                Control = Booted(op);
                return "ok";
            case "setStop":
                StopControl? changed =
                    Control.Set(new Height(op.Unsigned("stopBeforeHeight")), op.Flag("shouldCrash"));
                Control = changed ?? Control;
                return changed is null ? "cannotChangeStop" : "ok";
            case var about:
                return Apply(about, op.Text("block"));
        }
    }

    private static StopControl Booted(JsonElement flags) => new(
        flags.Get("nodeVersion").IsNull() ? null : SemanticVersion.Parse(flags.Text("nodeVersion")),
        flags.Flag("crashOnVersionBoundaryReached"), flags.Flag("withStoppedExecution"));

    private string Apply(string op, string name)
    {
        (Height height, string parent) = blocks[name];
        switch (op)
        {
            case "finalize" or "start":
                MarkFinalized(name);
                return Take(Control.Finalized(height, Id(parent), this));
            case "markExecuted":
                executed.Add(Id(name));
                return "ok";
            case "onBlockExecuted":
                return Take(Control.Executed(Id(name), height));
            case "shouldExecute":
                bool may = Control.MayExecute(height, out StopControl next);
                Control = next;
                return may ? "true" : "false";
            default:
                throw new RecordingException($"unknown op {op}");
        }
    }

    private string Take(StopStep step)
    {
        Control = step.Control;
        return step.Effect switch { StopEffect.Exit => "crash", StopEffect.Fail => "exception", _ => "ok" };
    }

    private void MarkFinalized(string name) => finalized[blocks[name].Height] = Id(name);

    private BlockId Id(string name)
    {
        int index = names.IndexOf(name);
        if (index < 0)
        {
            index = names.Count;
            names.Add(name);
        }

        return new BlockId((ulong)index);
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
