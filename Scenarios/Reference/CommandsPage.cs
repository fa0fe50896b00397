using System.CommandLine;
using System.CommandLine.Help;

namespace FlowSim.Scenarios.Reference;

/// <summary>The reference page of commands, options and exit codes.</summary>
internal static class CommandsPage
{
    public static string Text(Command root)
    {
        Page page = new("Commands and exit codes", """
            `flowsim` is the installed command, or `./flowsim` in a clone: [Install](../install.md).
            `flowsim COMMAND --help` says more, and has examples.

            FlowSim quotes the commands that it prints for your shell. If it guesses the shell wrongly, set
            `FLOWSIM_SHELL` to `sh`, `pwsh`, `powershell` (5.1) or `cmd`.
            """);
        page.Table(["group", "commands"], CommandGuide.Groups.Select(string[] (group) =>
        [
            group.Title,
            string.Join(", ", group.CommandsIn(root)
                .Select(command => $"[`{command.Name}`]({Page.Anchor(HeadingOf(command))})")),
        ]));
        // An option that several commands take is described once, in a section of its own.
        SharedRows sharedOptions = new(page, "Shared options", minUses: 2);
        sharedOptions.AddSharedSection("option", "Each command below lists those that it takes.");
        foreach (CommandGroup group in CommandGuide.Groups)
        {
            foreach (Command command in group.CommandsIn(root))
                WriteCommand(page, sharedOptions, command, hasDetails: !group.HasGuides);
        }

        page.Heading("Exit codes");
        page.Table(["code", "meaning"], ExitCode.All.Select(IReadOnlyList<string> (code) =>
            [code.Code.ToString(CultureInfo.InvariantCulture), code.Meaning]));
        return page.ToString();
    }

    private static string HeadingOf(Command command) =>
        string.Join(' ', ["flowsim", command.Name, .. command.Arguments.Select(argument => argument.Name)]);

    private static void WriteCommand(Page page, SharedRows sharedOptions, Command command, bool hasDetails)
    {
        page.Heading(HeadingOf(command));
        page.Paragraph(CommandGuide.SummaryOf(command) + (hasDetails ? $"\n{CommandGuide.DetailsOf(command)}" : ""));
        if (CommandGuide.ChoicesOf(command) is { Count: > 0 } choices)
            page.Table([command.Arguments[0].Name, "meaning"], choices.Select(IReadOnlyList<string> (choice) =>
                [$"`{choice.Name}`", choice.Meaning]));
        sharedOptions.AddTable("option", command.Options.Where(option => option is not HelpOption).Select(option =>
            (option.ValueType == typeof(bool) ? option.Name : $"{option.Name} …", CommandGuide.TextOf(option))));
    }
}
