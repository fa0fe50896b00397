namespace FlowSim.Analysis.Report;

/// <summary>A label with its text: one row in a report's section Sets, Bounds, Assumptions or Next.</summary>
internal sealed record LabelledLine(string Label, string Text)
{
    internal string InOneText => $"{Label}: {Text}";
}
