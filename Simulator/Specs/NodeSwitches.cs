using FlowSim.Faults;

namespace FlowSim.Specs;

/// <summary>The pipeline settings of some nodes, where they differ from the run's.</summary>
/// <param name="Image">The settings apply only while a node runs the image with this name; null in a run without
/// images.</param>
/// <param name="Spec">All their settings, the run-wide ones included.</param>
internal sealed record NodeSwitches(NodeSet Nodes, string? Image, PipelineSpec Spec);
