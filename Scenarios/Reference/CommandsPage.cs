using System.CommandLine;

namespace FlowSim.Scenarios.Reference;

/// <summary>The reference page that lists the commands and exit codes. The options are in the help.</summary>
internal static class CommandsPage
{
    public static string Text(Command root)
    {
        Page page = new("Commands and exit codes", """
            `flowsim` is the installed command, or `./flowsim` in a clone: [Install](../install.md).
            `flowsim COMMAND --help` has a command's options and examples.

            FlowSim quotes the commands that it prints for your shell. If it guesses the shell wrongly, set
            `FLOWSIM_SHELL` to `sh`, `pwsh`, `powershell` (5.1) or `cmd`.
            """);
        foreach (CommandGroup group in CommandGuide.Groups)
        {
            page.Heading(group.Title);
            page.Paragraph(string.Join('\n',
                group.CommandsIn(root).Select(command => $"- `{command.Name}`: {CommandGuide.SummaryOf(command)}")));
        }

        page.Heading("Exit codes");
        page.Table(["code", "meaning"], ExitCode.All.Select(IReadOnlyList<string> (code) =>
            [code.Code.ToString(CultureInfo.InvariantCulture), code.Meaning]));
        return page.ToString();
    }
}
