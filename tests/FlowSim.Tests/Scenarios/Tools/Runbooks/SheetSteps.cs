namespace FlowSim.Tests.Scenarios;

/// <summary>Finds a runbook's steps.</summary>
internal static class SheetSteps
{
    public static IEnumerable<SheetStep> Steps(this Sheet sheet) => sheet.Parts.SelectMany(part => part.Steps);

    public static SheetStep Step(this Sheet sheet, string name) => sheet.Steps().Single(step => step.Name == name);
}
