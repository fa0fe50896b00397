using System.Reflection;
using System.Runtime;
using System.Text;
using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Commands;

/// <summary>FlowSim's command line on the console: <c>flowsim</c> itself, or a program that adds its own rules.
/// </summary>
public static class FlowSimApp
{
    /// <summary>Runs one command with custom rules. Return the result from <c>Main</c>, and print nothing before:
    /// worker processes start the same program.</summary>
    /// <param name="args">The program's arguments.</param>
    /// <param name="register">Registers the rules.</param>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    public static int Run(IReadOnlyList<string> args, Action<RuleRegistry> register)
    {
        CultureInfo.CurrentCulture = CultureInfo.DefaultThreadCurrentCulture = CultureInfo.InvariantCulture;
        try
        {
            return RuleRegistry.During(register, () => Run(args), Assembly.GetEntryAssembly());
        }
        catch (ScenarioException exception)
        {
            Console.Error.Write(exception.Message + "\n");
            return ExitCode.BadInput;
        }
    }

    internal static int Run(IReadOnlyList<string> args)
    {
        ChildSignal.Restore();
        MemoryLimit.Apply();
        // Disable background garbage collection, which would take a core from a worker.
        GCSettings.LatencyMode = GCLatencyMode.Batch;
        // Use UTF-8 regardless of the system encoding, even when redirected.
        Console.OutputEncoding = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false);
        bool isTerminal = !Console.IsOutputRedirected && Environment.GetEnvironmentVariable("TERM") is not "dumb";
        bool hasEscapes = isTerminal && EscapeSequences.TryEnable();
        bool hasColours = hasEscapes && string.IsNullOrEmpty(Environment.GetEnvironmentVariable("NO_COLOR"));
        TextWriter output = hasColours ? new Coloured(Console.Out) : Console.Out, error = Console.Error;
        // A custom rule's console output must not corrupt worker replies or JSON.
        Console.SetOut(Console.Error);
        int? columns = isTerminal ? Math.Max(1, Console.WindowWidth) : null;
        int height = isTerminal ? Console.WindowHeight : 0;
        if (columns is { } width && height > 0)
        {
            // The screen tracks what both streams print, to know what has scrolled out of view.
            Screen screen = new(output, width, height);
            output = screen;
            if (!Console.IsErrorRedirected) error = screen.Sharing(error);
        }

        return CommandLine.Run(args, output, error, columns,
            new ProgressOutput(Console.Error, IsTerminal: hasEscapes && !Console.IsErrorRedirected));
    }
}
