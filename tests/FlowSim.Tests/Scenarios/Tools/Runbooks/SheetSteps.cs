namespace FlowSim.Tests.Scenarios;

/// <summary>Finds a runbook's steps and notes.</summary>
internal static class SheetSteps
{
    public static IEnumerable<SheetStep> Steps(this Sheet sheet) => sheet.Parts.SelectMany(part => part.Steps);

    public static SheetStep Step(this Sheet sheet, string name) => sheet.Steps().Single(step => step.Name == name);

    public static IEnumerable<string> Notes(this Sheet sheet, string name) =>
        sheet.Parts.SelectMany(part => part.Points).Where(point => point.Name == name).Select(point => point.Text);

    public static string Markdown(this Sheet sheet)
    {
        using StringWriter text = new();
        SheetText.Write(text, sheet);
        return text.ToString();
    }
}
