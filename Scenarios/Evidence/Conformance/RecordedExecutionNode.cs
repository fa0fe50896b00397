using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Evidence.Conformance;

/// <summary>A stop control's environment: the recorded blocks, which of them are finalized or executed, and the
/// beacons.</summary>
internal sealed class RecordedExecutionNode : IExecutionKnowledge
{
    private readonly List<string> names = [];
    private readonly Dictionary<string, (Height Height, string Parent)> blocks = [];
    private readonly Dictionary<Height, BlockId> finalized = [];
    private readonly HashSet<BlockId> executed = [];
    private readonly SealedBeacons beacons = new();

    public RecordedExecutionNode(JsonElement testCase)
    {
        Control = BootControl(testCase);
        foreach (JsonElement block in testCase.Get("blocks").EnumerateArray())
            blocks.Add(block.Text("id"), (new Height(block.Unsigned("height")), block.Text("parent")));
        foreach (JsonElement block in testCase.Get("initialFinalizedIndex").EnumerateArray())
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
    public string Apply(JsonElement operation)
    {
        switch (operation.Text("op"))
        {
            case "sealBeacon":
                beacons.Add(new SealedBeacon(
                    BeaconChecks.ReadBeacon(operation, operation.Unsigned("sequence")),
                    new Height(operation.Unsigned("sealHeight"))));
                return "ok";
            case "restart":
                Control = BootControl(operation);
                return "ok";
            case "setStop":
                StopControl? changed =
                    Control.Set(new Height(operation.Unsigned("stopBeforeHeight")), operation.Flag("shouldCrash"));
                Control = changed ?? Control;
                return changed is null ? "cannotChangeStop" : "ok";
            case var blockOperation:
                return Apply(blockOperation, operation.Text("block"));
        }
    }

    private static StopControl BootControl(JsonElement flags) => new(
        flags.Get("nodeVersion").IsNull() ? null : SemanticVersion.Parse(flags.Text("nodeVersion")),
        flags.Flag("crashOnVersionBoundaryReached"), flags.Flag("withStoppedExecution"));

    private string Apply(string operation, string name)
    {
        (Height height, string parent) = blocks[name];
        switch (operation)
        {
            case "finalize" or "start":
                MarkFinalized(name);
                return ApplyStep(Control.OnFinalized(height, GetOrAddId(parent), this));
            case "markExecuted":
                executed.Add(GetOrAddId(name));
                return "ok";
            case "onBlockExecuted":
                return ApplyStep(Control.OnExecuted(GetOrAddId(name), height));
            case "shouldExecute":
                bool mayExecute = Control.MayExecute(height, out StopControl next);
                Control = next;
                return mayExecute ? "true" : "false";
            default:
                throw new RecordingException($"unknown op {operation}");
        }
    }

    private string ApplyStep(StopStep step)
    {
        Control = step.Control;
        return step.Effect switch { StopEffect.Exit => "crash", StopEffect.Fail => "exception", _ => "ok" };
    }

    private void MarkFinalized(string name) => finalized[blocks[name].Height] = GetOrAddId(name);

    private BlockId GetOrAddId(string name)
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
