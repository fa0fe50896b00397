namespace FlowSim.Tests;

/// <summary>Marks a test or fixture that takes more than about a second, such as a sweep over seeds.</summary>
/// <remarks><c>dotnet test</c> leaves these out unless it gets a <c>--filter</c>. <c>.ci/run</c> runs them all.
/// </remarks>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
internal sealed class LongAttribute() : CategoryAttribute("Long");
