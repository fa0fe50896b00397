using FlowSim.Analysis.Divergence;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Evidence.Conformance;

/// <summary>
/// Compares with recorded networks of flow-go's sealing and verification engines after an execution divergence. Each
/// situation has a scenario, and a CSV row per seed.
/// </summary>
/// <remarks>The layout and the columns are described in tests/vectors/README.md.</remarks>
internal sealed class SealingRecordings : IRunRecordings
{
    private const string ScenariosName = "situations.yaml";
    private const string RowsName = "situations.csv";

    /// <summary>The height of the block whose chunk diverges.</summary>
    private const ulong DivergedHeight = 40;

    /// <summary>FlowSim and flow-go draw leaders and verifiers independently, so heights agree only within this
    /// tolerance.</summary>
    private const decimal ToleranceBlocks = 3;

    public string Name => "sealing";

    public bool IsIn(string folder) =>
        File.Exists(Path.Combine(folder, ScenariosName)) || File.Exists(Path.Combine(folder, RowsName));

    public void Replay(string folder, Comparison comparison)
    {
        foreach (string name in (string[])[ScenariosName, RowsName])
        {
            if (!File.Exists(Path.Combine(folder, name))) throw new RecordingException($"{name} is missing");
        }

        ILookup<string, PlannedRun> planned = Plan.Of(ScenarioFile.Load(Path.Combine(folder, ScenariosName)))
            .ToLookup(run => run.Key.Scenario);
        foreach (IGrouping<string, RecordedRow> rows in RecordedRow.Read(Path.Combine(folder, RowsName))
            .GroupBy(row => row.Text("situation")))
        {
            comparison.Case(rows.Key, () =>
            {
                foreach (RecordedRow row in rows) Compare(row, [.. planned[rows.Key]], comparison);
            }, stepNoun: "seed");
        }
    }

    private static void Compare(RecordedRow row, PlannedRun[] planned, Comparison comparison)
    {
        ulong seed = (ulong)row.RequiredNumber("seed");
        comparison.SetStep((int)seed);
        PlannedRun run = Array.Find(planned, candidate => candidate.Key.Seed == seed) ?? planned.FirstOrDefault()
            ?? throw new RecordingException($"{ScenariosName} has no scenario of this name");
        RunSpec spec = WithDifference(WithWrittenApprovals(run) with { Seed = seed }, row.Text("difference"));
        var log = new SealLog(spec);
        _ = Simulation.Run(spec, [log]);

        comparison.ExpectEqual("outcome", row.Text("outcome"), log.Outcome);
        comparison.ExpectEqual("sealed_result", row.Text("sealed_result"),
            log.IsSealIncorrect switch { null => "none", true => "incorrect", false => "correct" });
        if (row.Text("outcome") is "sealing")
        {
            comparison.ExpectNear("last_finalized - last_sealed",
                row.RequiredNumber("last_finalized") - row.RequiredNumber("last_sealed"), log.Finalized - log.Sealed,
                ToleranceBlocks);
        }
        else
        {
            comparison.ExpectNear("last_sealed", row.RequiredNumber("last_sealed"), log.Sealed, ToleranceBlocks);
            comparison.ExpectNear("last_finalized", row.RequiredNumber("last_finalized"), log.Finalized,
                ToleranceBlocks);
        }

        comparison.ExpectNear("fork_height", row.Number("fork_height"), log.FirstExit?.Fork, ToleranceBlocks);
        comparison.ExpectNear("first_exit_block", row.Number("first_exit_block"), log.FirstExit?.NextBlock,
            ToleranceBlocks);
        int consensusNodes = spec.Nodes.Count(node => node.Role == Role.Consensus);
        comparison.ExpectEqual("nodes_exited", WhoExits(row.RequiredNumber("nodes_exited")),
            WhoExits(log.Exited.Count));

        string WhoExits(decimal count)
        {
            if (count == 0) return "none";
            return count < consensusNodes ? "only leaders" : "all";
        }
    }

    /// <summary>A run without its profile's nodes that require no approvals. A recorded node has flow-go's default,
    /// unless the scenario writes its approvals.</summary>
    private static RunSpec WithWrittenApprovals(PlannedRun run)
    {
        if (run.EffectiveScenario is not { Pipeline: { } pipeline } scenario) return run.Spec;
        scenario = scenario with { Pipeline = pipeline with { ShareWithoutApprovals = 0 } };
        return Plan.CreateSpec(scenario, run.Set, run.Spec.Seed, ResolvedScenario.ForSeed(scenario, run.Spec.Seed));
    }

    /// <summary>A copy of the run in which all bugs and behaviour changes cause the named kind of divergence.</summary>
    private static RunSpec WithDifference(RunSpec spec, string name)
    {
        if (spec.Pipeline is not { } pipeline) throw new RecordingException("the scenario has no 'pipeline'");
        (string? kindName, Difference difference) =
            DifferenceFormat.Kinds.FirstOrDefault(kind => kind.Name.Equals(name, StringComparison.OrdinalIgnoreCase));
        if (kindName is null) throw new RecordingException($"difference is '{name}', not state, events or register");
        return spec with
        {
            Pipeline = pipeline with
            {
                Deviations = [.. pipeline.Deviations.Select(
                    deviation => deviation with { Behaviour = WithKind(deviation.Behaviour) })],
            },
            Upgrade = spec.Upgrade is { } upgrade ? upgrade with { Images = [.. upgrade.Images.Select(Adapt)] } : null,
        };

        Image Adapt(Image image) => image with
        {
            Bugs = [.. image.Bugs.Select(bug => bug with { Difference = difference })],
            Behaviours = [.. image.Behaviours.Select(entry => entry with { Behaviour = WithKind(entry.Behaviour) })],
        };

        Behaviour WithKind(Behaviour behaviour) => behaviour with { Difference = difference };
    }

    /// <summary>Records a run's finalized and sealed heights, its seal at the affected height, and the nodes that
    /// exited on an execution fork.</summary>
    private sealed class SealLog(RunSpec spec) : IProbe
    {
        /// <summary>
        /// Identifies incorrect results. Without an upgrade, the original execution rules count as correct.
        /// </summary>
        private readonly ReferenceExecution reference = new ObservedState(spec with
        {
            Upgrade = spec.Upgrade ?? new UpgradeSpec
            {
                Images = [new Image("original", Version: null, Protocol: default, Behaviours: [])],
            },
        }).Reference;

        private readonly Dictionary<ResultId, bool> isIncorrectByResult = [];
        private ulong builtHeight;

        public ulong Finalized { get; private set; }

        public ulong Sealed { get; private set; }

        /// <summary>Whether the seal at the divergent height is incorrect; null until that seal is finalized.</summary>
        public bool? IsSealIncorrect { get; private set; }

        public HashSet<NodeId> Exited { get; } = [];

        /// <summary>
        /// Recorded when the first node exits on an execution fork: the fork's height, and the height of the next block
        /// to be built.
        /// </summary>
        public (ulong Fork, ulong NextBlock)? FirstExit { get; private set; }

        /// <summary>How the run ended, in the recording's notation.</summary>
        public string Outcome
        {
            get
            {
                if (Exited.Count > 0) return "fork-exit";
                return Sealed < DivergedHeight ? "stall" : "sealing";
            }
        }

        public void On(in TraceEvent entry)
        {
            switch (entry.Notice)
            {
                case Notice.Built { Block.Height.Value: var height }:
                    builtHeight = Math.Max(builtHeight, height);
                    break;
                case Notice.Executed { Result: { Height.Value: <= DivergedHeight } result }:
                    isIncorrectByResult[result.Id] = reference.Check(result).IsWrong;
                    break;
                case Notice.Finalized { Block: { Payload: Payload.Main payload } block }
                    when block.Height.Value > Finalized:
                    (Finalized, Sealed) = (block.Height.Value, payload.LastSeal.Height.Value);
                    if (payload.Seals.FirstOrDefault(seal => seal.Height.Value == DivergedHeight) is { } found)
                        IsSealIncorrect = isIncorrectByResult[found.Result.Id];
                    break;
                case Notice.ExecutionFork fork when Exited.Add(entry.Node):
                    FirstExit ??= (fork.Seal.Height.Value, builtHeight + 1);
                    break;
            }
        }
    }
}
