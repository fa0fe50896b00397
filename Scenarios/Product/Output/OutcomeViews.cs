using FlowSim.Analysis.Report;
using FlowSim.Analysis.Report.Html;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Evaluation;

namespace FlowSim.Scenarios.Output;

/// <summary>What several exporters derive from an outcome.</summary>
internal static class OutcomeViews
{
    extension(ScenarioOutcome outcome)
    {
        /// <summary>The runs for the controller chart; null without per-view data. If one seed was requested, that seed
        /// is shown.</summary>
        public ControllerRuns? Controller
        {
            get
            {
                ulong[]? seeds = outcome.Source?.Requested?.Select(key => key.Seed).Distinct().ToArray();
                ulong? onlySeed = seeds is [var only] ? only : null;
                return ControllerRuns.Of(outcome.Cruise?.RunsShowingRecovery ?? outcome.RunsWithSpecs, onlySeed);
            }
        }

        /// <summary>The cruise-control charts; null unless the result is about the schedule, and the runs have per-view
        /// data.</summary>
        public CruiseCharts? Cruise =>
            CruiseMetrics.ShowsSchedule(outcome.Result) && outcome.Source is { HasViews: true } runs
                ? new CruiseCharts(runs, outcome.Result.Sets)
                : null;

        /// <summary>The charts of the table, and of the runs over time.</summary>
        /// <param name="screen">The part of the whole table that fits the screen; null for all of it.</param>
        /// <param name="subject">A set that must be drawn however many there are; null for none.</param>
        public StudyCharts ChooseCharts(Table? whole, Table? screen = null, string? subject = null) =>
            new(outcome.Result, whole ?? new Table("", Columns: [], Rows: []), outcome.Cruise?.CreateOverlay(subject))
            {
                Map = outcome.Map,
                // The columns of thresholds are none of the whole table's.
                ScreenColumns = outcome.Result.Curve is { SeeksThresholds: true } ? null : screen?.Columns,
            };

        /// <summary>The story of the only run, if that is what the scenario asks for; otherwise null.</summary>
        public RunStory? Story => outcome.Source is not null && outcome.Result.IsSingleUpgradeRun
            ? new PlayedRuns(outcome).First?.Story
            : null;

        /// <summary>The flags with which a real network runs a set; null if they are unknown, or the same in all
        /// sets.</summary>
        public WinnerFlags? FindFlags(string setName)
        {
            if (outcome.Source?.Scenario is not { } scenario) return null;
            if (scenario.Sets.FirstOrDefault(set => set.Name == setName) is not { } winner) return null;
            string flagText = CopiedFlags.Format(scenario, winner);
            if (scenario.Sets.All(set => CopiedFlags.Format(scenario, set) == flagText)) return null;
            bool needsRelease =
                CopiedFlags.ListUnreleased(scenario, winner).Any() || !outcome.Result.IsInFlowGo(setName);
            return new WinnerFlags(setName, flagText, needsRelease);
        }

        /// <summary>The result with the Answer that the reports print.</summary>
        public ScenarioResult WithAnswer() => ResultText.WithAnswer(outcome.Result);
    }
}
