using System.Runtime;
using System.Text;
using FlowSim.Scenarios.Commands;
using FlowSim.Scenarios.Running;

ChildSignal.Restore();
// No background collections: they would take a core from a worker.
GCSettings.LatencyMode = GCLatencyMode.Batch;
// Also where the system's own encoding is another, and output goes to a file.
Console.OutputEncoding = new UTF8Encoding(false);
bool isTerminal = !Console.IsOutputRedirected && Environment.GetEnvironmentVariable("TERM") is not "dumb";
bool hasEscapes = isTerminal && EscapeSequences.TryEnable();
bool hasColours = hasEscapes && string.IsNullOrEmpty(Environment.GetEnvironmentVariable("NO_COLOR"));
return CommandLine.Run(args, hasColours ? new Coloured(Console.Out) : Console.Out, Console.Error,
    isTerminal ? Math.Max(1, Console.WindowWidth) : null,
    new ProgressOutput(Console.Error, hasEscapes && !Console.IsErrorRedirected));
