namespace FlowSim.Analysis.Measures;

/// <summary>A run's first gossip mesh that was partitioned although no link was cut.</summary>
/// <param name="Since">When a message was first published on the partitioned mesh.</param>
/// <param name="Topic">flow-go's name of the channel.</param>
internal sealed record SplitMesh(SimTime Since, string Topic);

/// <summary>The first message of a run that was too large for gossip.</summary>
/// <param name="Since">When the sender tried to publish the message.</param>
/// <param name="Bytes">The message's size.</param>
internal sealed record OversizedMessage(SimTime Since, MessageKind Kind, long Bytes);
