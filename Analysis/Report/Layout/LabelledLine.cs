namespace FlowSim.Analysis.Report;

/// <summary>A row of Sets, Bounds, Assumptions or Next.</summary>
internal sealed record LabelledLine(string Label, string Text)
{
    internal string InOneText => $"{Label}: {Text}";
}
