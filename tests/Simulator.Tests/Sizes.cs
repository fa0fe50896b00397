namespace FlowSim.Tests;

/// <summary>Generated and statistical checks have two sizes: the smallest that shows their faults, and a full one for
/// <c>.ci/run full</c>, which sets FLOWSIM_FULL to 1.</summary>
internal static class Sizes
{
    public static bool AreFull { get; } = Environment.GetEnvironmentVariable("FLOWSIM_FULL") is "1";

    public static T Of<T>(T usual, T full) => AreFull ? full : usual;
}
