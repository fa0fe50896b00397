using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The conditions under which keys take effect.</summary>
internal static partial class Applies
{
    /// <summary>No plan rules out an effect, or planning refuses the key where it would have none.</summary>
    public static readonly KeyCondition Always = new(onlyIf: null);
}
