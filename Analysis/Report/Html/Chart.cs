using System.Text.Json.Serialization;

namespace FlowSim.Analysis.Report.Html;

/// <summary>The data of one chart in the HTML report. Its type selects the script that draws it.</summary>
[JsonDerivedType(typeof(Budget))]
[JsonDerivedType(typeof(ChanceSliders))]
[JsonDerivedType(typeof(Controller))]
[JsonDerivedType(typeof(ConditionChart))]
[JsonDerivedType(typeof(Curves))]
[JsonDerivedType(typeof(Distribution))]
[JsonDerivedType(typeof(DivergencePicture))]
[JsonDerivedType(typeof(Heatmap))]
[JsonDerivedType(typeof(History))]
[JsonDerivedType(typeof(Intervals))]
[JsonDerivedType(typeof(StageLatencyChart))]
[JsonDerivedType(typeof(TimeSeriesChart))]
[JsonDerivedType(typeof(Map))]
[JsonDerivedType(typeof(EffectSizeChart))]
[JsonDerivedType(typeof(Mechanisms))]
[JsonDerivedType(typeof(RiskChart))]
[JsonDerivedType(typeof(RunPicture))]
[JsonDerivedType(typeof(SeedPools))]
[JsonDerivedType(typeof(Settings))]
[JsonDerivedType(typeof(Sliders))]
[JsonDerivedType(typeof(ReplayChart))]
[JsonDerivedType(typeof(Tables))]
[JsonDerivedType(typeof(TimeCharts))]
[JsonDerivedType(typeof(TradeOff))]
internal abstract record Chart
{
    /// <summary>Selects the drawing script.</summary>
    public string Kind => StoredAsAttribute.NameOf(GetType()).ToLowerInvariant();
}
