namespace FlowSim.Scenarios.Format;

/// <summary>What plans and reports say about a scenario's input. None of it changes a run.</summary>
internal sealed record ScenarioNotes
{
    /// <summary>Notes on assumed values and ignored input.</summary>
    public IReadOnlyList<string> Remarks { get; init; } = [];

    /// <summary>
    /// Warnings about input that may be misread, such as decimal commas. Commands show these even when they hide notes
    /// that the user has already seen.
    /// </summary>
    public IReadOnlyList<string> AmbiguityWarnings { get; init; } = [];

    /// <summary>Warnings about pasted flags that affect real nodes but are not simulated.</summary>
    public IReadOnlyList<string> IgnoredFlags { get; init; } = [];

    /// <summary>The keys that the user wrote, and that take effect in no run.</summary>
    public Lazy<IReadOnlyList<Analysis.Result.IneffectiveKey>>? IdleKeys { get; init; }

    /// <summary>The scenario's overrides of the profile's network and processing settings, as text.</summary>
    public IReadOnlyList<string> OverrideTexts { get; init; } = [];

    /// <summary>The profile's fitted processing times.</summary>
    public IReadOnlyList<CalibrationInForce> Calibrations { get; init; } = [];

    /// <summary>Descriptions for reports, by set, arm or mechanism; null if none has one.</summary>
    public IReadOnlyDictionary<string, string>? Descriptions { get; init; }

    /// <summary>Each set's value of each key in which the sets differ; null if there is no such key.</summary>
    public Lazy<IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>>?>? DifferingValues { get; init; }
}

/// <summary>A profile's fitted processing time, and whether a scenario overrides it.</summary>
/// <param name="IsReplaced">Whether the scenario overrides the calibrated cost, so that the fit does not apply.</param>
internal sealed record CalibrationInForce(ProfileCalibration Calibration, bool IsReplaced);
