using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Comparison;

/// <summary>The counts and judgements that reports give of a divergence result's single cases and runs.</summary>
internal static class CaseCounts
{
    extension(DivergenceResult result)
    {
        /// <summary>The divergences in the window whose case no rate counts.</summary>
        public int UncountedDivergences =>
            CasesOf(result).Count(windowed => windowed is { DivergedInWindow: true, IsCounted: false });

        public int UpgradesAndJoinsOutsideWindow => CasesOf(result).Count(windowed =>
            windowed is { Outcome: CaseOutcome.OutsideWindow, Case.Kind: CaseKind.Upgrade or CaseKind.Join });

        /// <summary>Whether the main role's rates count restores, but only ones that began before the planned
        /// activation. Those are too early to execute old blocks under new rules.</summary>
        public bool LacksLateRestores
        {
            get
            {
                WindowedCase[] restores = [.. CasesOf(result).Where(windowed => windowed.Case.Role == result.MainRole
                    && windowed is { IsCounted: true, Case.Kind: CaseKind.Restore })];
                return restores is not [] && restores.All(windowed => windowed.Case.BeganAt < result.PlannedActivation);
            }
        }
    }

    extension(DivergenceArm arm)
    {
        /// <summary>The runs with a halt, also outside the window.</summary>
        public int HaltCount => arm.Halts.Count;

        /// <summary>Whether a halt within the window ended a run's observation.</summary>
        public bool HasUnrepairedHalt => arm.Halts.Any(halt => halt.CutsWindowShort);

        public bool HaltsOnUnreadableMessages => arm.Halts.Any(halt => halt.UnreadableMessages > 0);

        public int RunsWithDivergedExecutors => arm.Cases
            .Where(windowed => windowed is { DivergedInWindow: true, Case.Role: Role.Execution })
            .DistinctBy(windowed => windowed.Run).Count();

        /// <summary>The runs in which a diverged execution node went back to the old image, and was not
        /// repaired.</summary>
        public int RunsDivergedAfterRollback => arm.Cases.Where(windowed => windowed.Case.Role is Role.Execution)
            .GroupBy(windowed => (windowed.Run, windowed.Case.Node), windowed => windowed.Case)
            .Where(node => WentBack([.. node.SkipWhile(entry => entry.Divergence is not { RepairedAt: null })]))
            .DistinctBy(node => node.Key.Run).Count();

        /// <summary>Whether some nodes were on the old version, and all of them stopped.</summary>
        public bool DidOutdatedNodesStop => HaveAllStopped(OutdatedCasesOf(arm));

        /// <summary>The same, of the nodes that joined.</summary>
        public bool DidOutdatedJoinersStop => HaveAllStopped(OutdatedCasesOf(arm).Join(
            arm.Cases.Where(windowed => windowed.Case.Kind is CaseKind.Join), NodeOf, NodeOf, (old, _) => old));

        /// <summary>Pools the rates of some of a role's kinds and groups of cases; null without cases.</summary>
        /// <param name="groups">Empty for all.</param>
        public KindRate? PoolRates(KindRate[] parts, Role role, CaseKind[] kinds, CaseGroup[] groups) =>
            KindRate.Sum(parts, arm.Cases.Where(windowed => windowed.Case.Role == role
                && kinds.Contains(windowed.Case.Kind)
                && (groups is [] || groups.Contains(windowed.Case.Group!.Value))));
    }

    private static IEnumerable<WindowedCase> CasesOf(DivergenceResult result) =>
        result.Arms.SelectMany(arm => arm.Cases);

    private static IEnumerable<WindowedCase> OutdatedCasesOf(DivergenceArm arm) =>
        arm.Cases.Where(windowed => windowed.Case.Kind is CaseKind.OldVersion);

    private static (RunKey, string) NodeOf(WindowedCase windowed) => (windowed.Run, windowed.Case.Node);

    private static bool HaveAllStopped(IEnumerable<WindowedCase> cases) =>
        cases.ToArray() is [_, ..] all && all.All(windowed => windowed.Case.Idle is not null);

    /// <param name="cases">A node's cases, from the one in which it diverged.</param>
    private static bool WentBack(DivergenceCase[] cases) => cases.Any(nodeCase =>
        nodeCase is { WasDiverged: true, Group.IsImageNew: false } && nodeCase.Image != cases[0].Image);
}
