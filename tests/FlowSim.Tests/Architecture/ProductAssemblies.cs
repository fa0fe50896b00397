using System.Reflection;

namespace FlowSim.Tests.Architecture;

/// <summary>What the product's projects are built to.</summary>
internal static class ProductAssemblies
{
    /// <summary>Each uses only those before it.</summary>
    public static readonly Assembly[] All =
    [
        typeof(Block).Assembly, typeof(RunObserver).Assembly, typeof(ScenarioFile).Assembly,
        typeof(CheckCommand).Assembly, typeof(ValidateCommand).Assembly, typeof(CommandLine).Assembly,
    ];
}
