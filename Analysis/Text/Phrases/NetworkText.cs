using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Faults;
using static FlowSim.Analysis.Text.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Text;

/// <summary>Phrases on a study's networks: their size over all sets and conditions, and the effects of their
/// links.</summary>
internal static class NetworkText
{
    public const string SlowerIsNoGain = "A lower finality latency on a slower network is no gain: leaders fill "
        + "their blocks later, and the way from and to the client is not counted.";

    /// <summary>If more roles vary, a heading has room only for the total.</summary>
    private const int MaxNamedRoles = 2;

    /// <summary>For instance <c>22 nodes</c> or <c>20 to 36 nodes (3 to 19 verification)</c>.</summary>
    public static string Size(ScenarioResult result) => Size(result.Nodes, result.Networks);

    /// <inheritdoc cref="Size(ScenarioResult)"/>
    public static string Size(DivergenceResult result) => Size(result.Nodes, result.Networks);

    private static string Size(int nodes, IReadOnlyList<NetworkSize> networks)
    {
        Role[] varied = NetworkSize.RolesThatVaryIn(networks);
        if (varied is []) return Count(nodes, "node");

        string total = Range(size => size.Total());
        if (networks.All(size => size.Consensus == size.Total())) return $"{total} consensus nodes";
        if (varied.Length > MaxNamedRoles) return $"{total} nodes";
        IEnumerable<string> roles = varied.Select(role => $"{Range(size => size.Get(role))} {NameOf(role)}");
        return $"{total} nodes ({string.Join(", ", roles)})";

        string Range(Func<NetworkSize, int> count)
        {
            (int min, int max) = (networks.Min(count), networks.Max(count));
            return min == max ? Invariant($"{max}") : Invariant($"{min} to {max}");
        }
    }

    /// <summary>What happens to the messages of a fault.</summary>
    public static string EffectOf(LinkFault fault) => fault.Describe(share => Notation.Written.Text(share).Text);
}
