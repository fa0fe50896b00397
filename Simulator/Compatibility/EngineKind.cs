using System.ComponentModel;

namespace FlowSim;

/// <summary>The name of <see cref="QueueKind"/> in release 19dbc6b9.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum EngineKind
{
    /// <inheritdoc cref="QueueKind.Wheel"/>
    Wheel = QueueKind.Wheel,

    /// <inheritdoc cref="QueueKind.SimSharp"/>
    SimSharp = QueueKind.SimSharp,
}
