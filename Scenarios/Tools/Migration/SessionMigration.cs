using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Watching;

namespace FlowSim.Scenarios;

/// <summary>Reads the saved sessions of <c>watch</c> of every release as today's.</summary>
internal static class SessionMigration
{
    private const string FirstFormat = "flowsim-session/1";

    /// <summary>The <see cref="Build.Hash"/> of release 0.13.0.</summary>
    private const string FirstBuild = "431ea9e6ffb6674011b639bcf1d36521af5aa90f4a4dfa2cd4129be7d425b060";

    /// <summary>Format 1, of release 0.13.0, lacks only optional keys: the undo points, the hash of the file's runs,
    /// and the set from which each pin descends.</summary>
    public static bool CanRead(string format) => format is FirstFormat or SessionFiles.Format;

    /// <summary>The hashes by which a saved confirmation may name a draft's inputs. Format 1 hashed the runs' cache
    /// keys, which differ in every build.</summary>
    public static string[] InputsHashesOf(LiveDraft draft) =>
        [draft.InputsHash, draft.HashInputs(run => RunId.CacheKey(FirstBuild, run.InputHash, run.ChecksInvariants))];

    /// <summary>Gives a session's values the effect that they had when it was saved, so that it has the same runs and
    /// keeps its confirmations.</summary>
    /// <param name="scenario">The scenario that the edits are of; null if the file lacks it.</param>
    public static LiveEdits Migrate(LiveEdits edits, string format, LiveScenario? scenario)
    {
        if (format is not FirstFormat || scenario is null) return edits;
        return edits with { Values = [.. edits.Values.Select(old => Migrate(old, scenario)).OfType<ControlValue>()] };
    }

    /// <summary>In format 1, a control of the environment had no effect at the file's value, for which this returns
    /// null. A number of offline nodes was a count, even if the file had a share.</summary>
    private static ControlValue? Migrate(ControlValue value, LiveScenario scenario)
    {
        LiveControl? control = scenario.Controls.FirstOrDefault(other => other.Anchor == value.Control.Anchor);
        if (control is not { IsEnvironment: true }) return value;
        bool isOffline = control.Id is EnvironmentControls.OfflineId;
        if (isOffline && value.Text.All(char.IsAsciiDigit)) value = value with { Text = $"{value.Text} nodes" };
        LiveEdits alone = new LiveEdits().With(control, value.Text);
        if (scenario.ErrorOf(alone) is not null) return value;
        LiveDraft draft = scenario.Draft(alone);
        bool isChanged = !isOffline ? draft.IsChanged(control)
            : EnvironmentControls.CountOffline(draft.InitialValues)
                != EnvironmentControls.CountOffline(draft.CurrentValues);
        return isChanged ? value : null;
    }
}
