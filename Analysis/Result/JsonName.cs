using System.Text.Json;

namespace FlowSim.Analysis.Result;

internal static class JsonName
{
    /// <summary>An enum member's name in kebab case, as result.json writes it.</summary>
    public static string Of(Enum value) => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());
}
