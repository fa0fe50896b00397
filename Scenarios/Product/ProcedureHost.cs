using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Text.RegularExpressions;
using System.Threading;
using System.Threading.Tasks;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios;

/// <summary>Creates a user's upgrade procedure with its settings, and abandons the run if the procedure's code does not
/// return.</summary>
internal sealed partial class ProcedureHost : IProcedureHost
{
    /// <summary>How long in wall time the code may run at one simulated instant.</summary>
    private const int MaxSeconds = 10;

    private const int ChecksPerSecond = 10;

    private static readonly Type[] SettingTypes = [typeof(int), typeof(long), typeof(double), typeof(TimeSpan)];

    private readonly Func<IUpgradeProcedure> create;

    private ProcedureHost(Func<IUpgradeProcedure> create, PropertyInfo[] properties)
    {
        this.create = create;
        foreach (PropertyInfo property in properties.Where(candidate =>
            candidate.SetMethod is { IsPublic: true, IsStatic: false }
                && SettingTypes.Contains(candidate.PropertyType)))
            Settings[JsonNamingPolicy.KebabCaseLower.ConvertName(property.Name)] = property;
    }

    /// <summary>The procedure's settings, by their names in scenario files.</summary>
    public SortedDictionary<string, PropertyInfo> Settings { get; } = new(StringComparer.Ordinal);

    public static ProcedureHost Of<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicProperties)] T>()
        where T : IUpgradeProcedure, new() => new(() => new T(), typeof(T).GetProperties());

    public IUpgradeProcedure Create(IReadOnlyList<ProcedureSetting> settings)
    {
        IUpgradeProcedure procedure = create();
        foreach ((string name, double value) in settings)
        {
            PropertyInfo property = Settings[name];
            property.SetValue(procedure, property.PropertyType == typeof(TimeSpan)
                ? new TimeSpan((long)Math.Round(value * TimeSpan.TicksPerSecond))
                : Convert.ChangeType(value, property.PropertyType, CultureInfo.InvariantCulture));
        }

        return procedure;
    }

    public T Supervise<T>(Func<T> run, ProcedureCalls calls, CancellationToken cancel)
    {
        AppDomain.CurrentDomain.ProcessExit += OnProcessExit;
        try
        {
            return RunWithWatchdog(run, calls, cancel);
        }
        finally
        {
            AppDomain.CurrentDomain.ProcessExit -= OnProcessExit;
        }

        void OnProcessExit(object? sender, EventArgs args)
        {
            if (calls.Current is not { } call) return;
            Console.Error.Write(call.Error("it ended the program; end a procedure with 'yield break'").Message + "\n");
            Environment.ExitCode = ExitCode.BadInput;
        }
    }

    public string? SourceOf(Exception thrown) => UserFrame().Match(thrown.StackTrace ?? "") is { Success: true } frame
        ? $"{frame.Groups["file"].Value}, line {frame.Groups["line"].Value}"
        : null;

    /// <remarks>The run has its own thread, which is left spinning if the code loops: aborting a thread can hang the
    /// runtime. The watchdog counts its own checks, so the time for which the process is suspended does not
    /// count.</remarks>
    private static T RunWithWatchdog<T>(Func<T> run, ProcedureCalls calls, CancellationToken cancel)
    {
        Task<T> task = Task.Factory.StartNew(
            run, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        ProcedureCall? previous = null;
        int checksInSameCall = 0;
        while (Task.WaitAny([task], 1_000 / ChecksPerSecond, CancellationToken.None) < 0)
        {
            ProcedureCall? current = calls.Current;
            bool isSameCall = current is not null && ReferenceEquals(current, previous);
            checksInSameCall = isSameCall ? checksInSameCall + 1 : 0;
            previous = current;
            bool isEndless = checksInSameCall >= MaxSeconds * ChecksPerSecond && !Debugger.IsAttached;
            // Outside a user's code, the run notices a cancellation itself.
            bool isCancelledInCall = isSameCall && cancel.IsCancellationRequested;
            if (!isEndless && !isCancelledInCall) continue;
            calls.IsAbandoned = true;
            cancel.ThrowIfCancellationRequested();
            throw current!.Error(FormattableString.Invariant($"it ran for {MaxSeconds} s while no simulated time ")
                + "passed, as in an endless loop; wait with 'yield return operators.Until(...)'");
        }

        return task.GetAwaiter().GetResult();
    }

    /// <summary>Matches a stack frame outside FlowSim, SimSharp and .NET that has a file and line.</summary>
    [GeneratedRegex(@"^\s*at (?!FlowSim\.(Upgrades|Scenarios|Kernel)\.|SimSharp\.|System\.).* in .*[/\\]"
        + @"(?<file>[^/\\]+):line (?<line>\d+)", RegexOptions.Multiline | RegexOptions.ExplicitCapture, 1_000)]
    private static partial Regex UserFrame();
}
