namespace FlowSim.Upgrades;

/// <summary>Processes that have been launched, and take their image's start-up time to come up.</summary>
/// <remarks>The time is drawn once for each node and image, so that a rollout can plan with it. The processes with
/// which a run begins are up already.</remarks>
internal sealed class StartUps(IReadOnlyList<NodeSpec> nodes, Luck luck)
{
    private readonly ulong[] keys = NodeSpec.Keys(nodes);
    private readonly Luck.Purpose draws = luck.For("start-up of an image");
    private readonly Launch?[] launches = new Launch?[nodes.Count];

    /// <summary>How long a node takes to come up with an image.</summary>
    public SimDuration TimeOf(int node, Image image) =>
        new(image.StartUp?.Value(draws.Draw(keys[node], Mix64.OfText(image.Name))) ?? 0);

    /// <summary>Whether a node that is started at a time with an image has no start-up ahead of it.</summary>
    public bool IsOver(int node, Image image, SimTime at) => at == SimTime.Zero
        || (Of(node, image) is { } launch ? launch.Ready <= at : TimeOf(node, image) == SimDuration.Zero);

    /// <summary>Launches a process; null if one with that image is starting up already.</summary>
    public Launch? Begin(int node, Image image, SimTime now) =>
        Of(node, image) is null ? launches[node] = new Launch(image, now + TimeOf(node, image)) : null;

    /// <summary>Whether nothing has ended a launch.</summary>
    public bool IsCurrent(int node, Launch launch) => launches[node] == launch;

    /// <summary>A node's process has come up, has refused to, or was killed.</summary>
    public void End(int node) => launches[node] = null;

    private Launch? Of(int node, Image image) => ReferenceEquals(launches[node]?.Image, image) ? launches[node] : null;

    /// <summary>One process's start-up.</summary>
    internal sealed class Launch(Image image, SimTime ready)
    {
        public Image Image => image;

        public SimTime Ready => ready;
    }
}
