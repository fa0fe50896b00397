using System.Text.Json.Nodes;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>A rollout's gate: the check after each wave, whose failure stops the rollout.</summary>
/// <param name="Word">Its value in a scenario.</param>
/// <param name="IsShared">Whether a failure also ends the image's other rollouts with a shared gate.</param>
internal sealed record RolloutGate(string Word, GateCheck Check, bool IsShared)
{
    public static readonly RolloutGate Health = new("true", GateCheck.Health, IsShared: false);
    public static readonly RolloutGate Shared = new("shared", GateCheck.Health, IsShared: true);
    public static readonly RolloutGate Exit = new("exit", GateCheck.Exit, IsShared: true);
    public static readonly RolloutGate OwnResult = new("own-result", GateCheck.OwnResult, IsShared: true);
}

/// <summary>The key <c>gate</c> of a rollout.</summary>
internal static class GateFormat
{
    private const string Expected = "true, false, shared, exit or own-result";

    private static readonly RolloutGate[] GatesWithOwnWord =
        [RolloutGate.Shared, RolloutGate.Exit, RolloutGate.OwnResult];

    /// <summary>A gate; null for none.</summary>
    private static readonly ScalarShape<RolloutGate?> Shape = new(Expected, Parse, () => new JsonObject
    {
        ["anyOf"] = new JsonArray([Scalars.Truth.Schema(isPartial: false),
            .. Words.Select(word => new JsonObject { ["const"] = word })]),
    });

    public static readonly Field<RolloutGate?> InRollout = new("gate", Applies.Always, Shape,
        "A check after each wave's soak time; if it fails, no further wave starts. exit: an upgraded node has "
        + "exited or stayed offline. true: also if it signed a different result than others or reported a chunk "
        + "fault, or more than 100 finalized blocks are unsealed. This misses a node whose events diverge while it "
        + "catches up, as no receipt of it then enters a block. shared: as true. own-result: also if an upgraded "
        + "execution node's own result differs from the seal; the check waits until it has one. A failure of "
        + "shared, exit or own-result also ends the image's other rollouts with one of these gates.")
    { DefaultInWords = "false" };

    public static readonly Field<RolloutGate?> InStudy = new("gate", Applies.WithWaves, Shape,
        "Why operators stop the rollout: a check after each wave's soak time, after whose failure no further wave "
        + "starts in any role. exit: an upgraded node has exited or stayed offline. true: also if it signed a "
        + "different result than others or reported a chunk fault, or sealing lags. This misses a node whose events "
        + "diverge while it catches up. own-result: also if an upgraded execution node's own result differs from the "
        + "seal. With a 'canary', the default is true.", defaultText: Field.None)
    { Alias = "gate", Label = "Gate", SliderStops = "none exit true own-result", Synonyms = ["health-gate"] };

    private static string[] Words => [.. GatesWithOwnWord.Select(gate => gate.Word), Field.None];

    private static RolloutGate? Parse(string text)
    {
        if (Suggestions.FindSame(text, Words) is { } word)
            return Array.Find(GatesWithOwnWord, gate => gate.Word == word);
        try
        {
            return Scalars.Truth.Parse(text) ? RolloutGate.Health : null;
        }
        catch (FormatException notBoolean)
        {
            throw new FormatException($"'{text}' is not a gate; write {Expected}", notBoolean);
        }
    }
}
