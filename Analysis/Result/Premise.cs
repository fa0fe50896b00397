namespace FlowSim.Analysis.Result;

/// <summary>A row of an answer's assumptions.</summary>
/// <param name="Label">Its subject, such as <c>operators</c>, or the name of a condition.</param>
/// <param name="Text">One or a few complete sentences.</param>
internal sealed record Premise(string Label, string Text);
