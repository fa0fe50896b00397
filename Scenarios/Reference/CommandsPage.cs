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

            FlowSim quotes the commands that it prints for your shell. If it guesses the shell wrongly, set
            `FLOWSIM_SHELL` to `sh`, `pwsh`, `powershell` (5.1) or `cmd`.
            """);
        page.Table(["group", "command", "purpose"],
        [
            .. from heading in CommandGuide.Groups
               from verb in heading.In(root)
               select (IReadOnlyList<string>)[heading.Title, $"`{verb.Name}`", CommandGuide.SummaryOf(verb)],
        ]);
        SharedRows options = new(page, "Shared options", minUses: 2);
        options.Section("option", "Each command below lists those that it takes.");
        foreach (Command verb in CommandGuide.Groups.SelectMany(group => group.In(root))) Write(page, options, verb);
        page.Heading("Exit codes");
        page.Table(["code", "meaning"], ExitCode.All.Select(IReadOnlyList<string> (code) =>
            [code.Code.ToString(CultureInfo.InvariantCulture), code.Meaning]));
        return page.ToString();
    }

    private static void Write(Page page, SharedRows shared, Command verb)
    {
        page.Heading(string.Join(' ', ["flowsim", verb.Name, .. verb.Arguments.Select(argument => argument.Name)]));
        page.Line($"{CommandGuide.SummaryOf(verb)}\n{CommandGuide.DetailsOf(verb)}");
        if (CommandGuide.ChoicesOf(verb) is { Count: > 0 } choices)
            page.Table([verb.Arguments[0].Name, "meaning"], choices.Select(IReadOnlyList<string> (choice) =>
                [$"`{choice.Name}`", choice.Meaning]));
        page.Line($"```sh\n{string.Join('\n', CommandGuide.ExamplesOf(verb))}\n```");
        Option[] options = [.. verb.Options.Where(option => option is not HelpOption)];
        if (options.Length == 0) return;
        shared.Table("option", options.Select(option =>
            (option.ValueType == typeof(bool) ? option.Name : $"{option.Name} …", CommandGuide.TextOf(option))));
    }
}
