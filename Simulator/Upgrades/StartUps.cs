namespace FlowSim.Upgrades;

/// <summary>Tracks processes that are launched but still starting up.</summary>
/// <remarks>The time is drawn once per node and image, so that a rollout can plan with it. A run's initial processes
/// are already up.</remarks>
internal sealed class StartUps(IReadOnlyList<NodeSpec> nodes, KeyedRandom random)
{
    private readonly ulong[] keys = NodeSpec.Keys(nodes);
    private readonly KeyedRandom.Purpose draws = random.For("start-up of an image");
    private readonly Launch?[] launches = new Launch?[nodes.Count];

    /// <summary>How long a node takes to come up with an image.</summary>
    public SimDuration TimeOf(int node, Image image) =>
        new(image.StartUp?.Value(draws.Draw(keys[node], Mix64.OfText(image.Name))) ?? 0);

    /// <summary>Whether a node started with an image at a given time has no start-up time left.</summary>
    public bool IsReady(int node, Image image, SimTime at)
    {
        if (at == SimTime.Zero) return true;
        return Find(node, image) is { } launch ? launch.ReadyAt <= at : TimeOf(node, image) == SimDuration.Zero;
    }

    /// <summary>Launches a process; null if one with that image is starting up already.</summary>
    public Launch? Begin(int node, Image image, SimTime now)
    {
        if (Find(node, image) is not null) return null;
        return launches[node] = new Launch(image, now + TimeOf(node, image));
    }

    /// <summary>When a node's launched process comes up; null if none is starting up.</summary>
    public SimTime? ReadyAt(int node) => launches[node]?.ReadyAt;

    /// <summary>Whether a launch is still in progress.</summary>
    public bool IsCurrent(int node, Launch launch) => launches[node] == launch;

    /// <summary>Ends a launch: the process came up, refused to start, or was killed.</summary>
    public void End(int node) => launches[node] = null;

    private Launch? Find(int node, Image image) =>
        ReferenceEquals(launches[node]?.Image, image) ? launches[node] : null;

    /// <summary>One process's start-up.</summary>
    internal sealed class Launch(Image image, SimTime readyAt)
    {
        public Image Image => image;

        public SimTime ReadyAt => readyAt;
    }
}
