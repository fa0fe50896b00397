namespace FlowSim.Analysis.Text;

/// <summary>A label with its text: a line of a report, such as an event or a bound.</summary>
internal sealed record LabelledLine(string Label, string Text)
{
    internal string InOneText => $"{Label}: {Text}";
}
