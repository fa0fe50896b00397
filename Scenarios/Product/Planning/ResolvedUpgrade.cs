using FlowSim.Faults;
using FlowSim.Scenarios.Format;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>Resolves an upgrade's node selectors, for one seed or independently of any seed.</summary>
/// <remarks>Random picks avoid collisions. Picks that still violate a rule, such as a rollout whose nodes all have its
/// image already, are redrawn, so that a file is valid for all seeds or for none.</remarks>
/// <param name="written">The <c>upgrade</c> section.</param>
/// <param name="hasSeed">Whether a seed is known; only then can random selectors be checked for overlap.</param>
internal sealed class ResolvedUpgrade(
    Scenario scenario, WrittenUpgrade written, IReadOnlyList<NodeSpec> nodes, NodeSelection selection, bool hasSeed)
{
    private const int MaxAttempts = 1_000;

    private readonly Dictionary<string, int> entryCountByKind = [];
    private int attempt;
    private bool hasRandomSelector;

    /// <summary>Resolves the upgrade, redrawing random picks that violate a rule.</summary>
    /// <exception cref="ScenarioException">A name is unknown, or the plan is inconsistent.</exception>
    public UpgradeSpec Resolve()
    {
        ScenarioException? firstError = null;
        for (attempt = 0; attempt < MaxAttempts; attempt++)
        {
            try
            {
                return ResolveOnce();
            }
            catch (ScenarioException refused) when (hasSeed && hasRandomSelector)
            {
                firstError ??= refused;
            }
        }

        throw firstError!;
    }

    /// <summary>Names the random stream of an <c>initial</c> entry (1-based).</summary>
    public static string PurposeOfInitial(int entry) => FormattableString.Invariant($"initial image {entry}");

    private UpgradeSpec ResolveOnce()
    {
        entryCountByKind.Clear();
        int[] imageByNode = new int[nodes.Count];
        List<NodeSet> starters = [];
        foreach (WrittenInitial entry in written.Initial)
        {
            int image = ImageIndexOf(entry.Image);
            starters.Add(Choose(entry.Nodes, $"initial {entry.Image.Text}"));
            IEnumerable<int> nodesWithImage = entry.ChancePerMillion is { } chance
                ? selection.KeepAtRandom(starters[^1], chance, PurposeOfInitial(starters.Count))
                : starters[^1].Members.ToArray();
            foreach (int node in nodesWithImage) imageByNode[node] = image;
        }

        var spec = new UpgradeSpec
        {
            Images = ResolveImages(),
            Strategy = MaxVersionFormat.StrategyOf(written, scenario.Protocol),
            Initial = imageByNode,
            Releases = [.. written.Releases.Select(entry => new Release(entry.At, ImageIndexOf(entry.Image)))],
            Rollouts = ResolveRollouts(),
            Acts = ResolveActs(),
            Recoveries = [.. written.Recoveries.Select(ResolveRecovery)],
            Runbook = written.Runbook?.Spec,
            Drain = DrainFormat.Find(written, scenario.Protocol),
            Late = written.Late is { } late ? late.Plan with { Nodes = selection.ResolveLateNodes(late) } : null,
            Operators = written.WrittenOperator.Spec with
            {
                Restores = ResolveRestores(written.WrittenOperator.Restores),
                Restarts = ResolveRestarts(written.WrittenOperator.Restarts),
            },
            Specified = [.. written.Specified.Select(entry => entry.Resolve(ImageIndexOf(entry.Image)))],
            HasNetworkReference = written.HasNetworkReference,
            DrawsChunksByHeight = written.DrawsChunksByHeight,
            RealTime = RealTimeFormat.Resolve(written),
            CountsCriticalChunks = written.CountsCriticalChunks,
        };
        PlannedUpgrade plan = new(scenario, written, spec, starters, nodes, hasSeed);
        if (!hasSeed) PlanRules.Validate(new UpgradeOfAnySeed(plan));
        PlanRules.Validate(plan);
        return spec;
    }

    /// <summary>The images, with the nodes of their bugs and failed starts. Bugs with the same name draw the same
    /// nodes.</summary>
    private IReadOnlyList<Image> ResolveImages()
    {
        bool selectsNodes = written.WrittenImages.Any(image =>
            image.StartFailure is not null || image.Bugs.Any(bug => bug.Conditions?.Selector is not null));
        if (!selectsNodes) return written.Images;
        return [.. written.Images.Zip(written.WrittenImages, (image, writtenImage) => image with
        {
            Bugs = [.. image.Bugs.Zip(writtenImage.Bugs, ResolveBug)],
            FailsOn = writtenImage.StartFailure is { } failure ? Choose(failure.Nodes, $"failed start {image.Name}")
                : null,
        })];
    }

    private Bug ResolveBug(Bug bug, WrittenBug writtenBug)
    {
        if (writtenBug.Conditions?.Selector is not { } selector) return bug;
        Pick pick = selection.RankCandidates(selector, $"choice of nodes: bug {writtenBug.Name.Text}",
            node => node.Role is not (Role.Consensus or Role.Collection),
            " that executes; choose execution, verification or access nodes");
        if (pick.Ranked.All(node => nodes[node].Role is Role.Verification) && bug.Conditions!.When is ProcessAge.Warm)
            throw selector.At.Error("verifiers keep no cache, so a warm bug never strikes them; select other nodes, or "
                + "change 'when'");
        if (pick.Ranked.All(node => nodes[node].Role is Role.Access) && !RunsScripts)
            throw selector.At.Error("access nodes execute nothing here, so the bug would never strike; select other "
                + "nodes, or let them execute scripts under 'pipeline'");
        return bug with { Conditions = bug.Conditions! with { Nodes = SetOf(pick.Ranked.Take(pick.Count)) } };
    }

    /// <summary>The run's pipeline, with each node's switches; null without one.</summary>
    internal Specs.PipelineSpec? Pipeline { get; init; }

    private bool RunsScripts => Pipeline is { Workload.ScriptsPerMillion: > 0 }
        && Pipeline.HoldsForAnyNode(pipeline => pipeline.Access.Scripts != Access.ScriptExecution.ExecutionNodesOnly);

    private Rollout[] ResolveRollouts()
    {
        Pick[] picks = [.. written.Rollouts.Select(entry => PickOf(entry.Nodes, $"rollout {entry.Image.Text}"))];
        Rollout[] rollouts = [.. written.Rollouts.Select(entry => entry.Plan with
        {
            Image = ImageIndexOf(entry.Image),
            WrongImage = entry.Wrong is null ? 0 : ImageIndexOf(entry.Wrong),
            Procedure = entry.Plan.Procedure is { } procedure
                ? OwnProcedureFormat.WithOwnSettings(procedure, written.ProcedureSettings) : null,
        })];
        var chosen = new RandomPicks(picks, (a, b) => RolloutRules.Collide(rollouts, a, b))
            .Assign(entry =>
                written.Rollouts[entry].Nodes!.At.Error("too few of these nodes are available: overlapping "
                + "rollouts give the others a different image; select fewer nodes, or start after the other rollouts"));
        return [.. rollouts.Select((rollout, entry) =>
            WithNodes(rollout, SetOf(chosen[entry]), written.Rollouts[entry].OneByOnePause))];
    }

    /// <param name="pause">The pause after each node, if they go one by one.</param>
    private Rollout WithNodes(Rollout rollout, NodeSet members, SimDuration? pause) => rollout with
    {
        Nodes = members,
        Waves = pause is not { } soak ? rollout.Waves
            : [.. members.Members.ToArray().Select(node => nodes[node].Role).Order()
                .Select(role => new Wave.One(role, soak))],
    };

    private OperatorAct[] ResolveActs()
    {
        Pick[] picks = [.. written.Acts.Select(PickOf)];
        OperatorAct[] acts = [.. written.Acts.Select(entry =>
            entry.Make(SetOf([]), entry.Image is null ? null : ImageIndexOf(entry.Image), FindSourceNode(entry)))];
        var chosen = new RandomPicks(picks, (a, b) => OperatorRules.Collide(acts[a], acts[b]))
        {
            Avoids = (a, b) => acts[a] is OperatorAct.Restore && acts[b] is OperatorAct.Restore,
            IsUnfit = (entry, candidates) =>
                OperatorRules.ExplainAbsence(scenario, nodes, written.Acts[entry].Nodes, acts[entry],
                    candidates) is not null,
        }.Assign(entry =>
            written.Acts[entry].Nodes.At.Error("too few of these nodes are available: other actions use the "
            + "rest at the same time; select fewer nodes, or another time"));
        return [.. acts.Select((act, entry) => act with { Nodes = SetOf(chosen[entry]) })];
    }

    /// <summary>
    /// The candidate nodes for an operator action. A random selector excludes the node whose disk is copied.
    /// </summary>
    private Pick PickOf(WrittenAct entry)
    {
        Pick pick = PickOf(entry.Nodes, $"mistake {entry.Kind}");
        if (!entry.Nodes.IsDrawn || FindSourceNode(entry) is not { } sourceNode) return pick;
        int[] others = [.. pick.Ranked.Where(node => node != sourceNode)];
        bool leavesTooFew = others.Length < selection.RankCandidates(entry.Nodes, purpose: "").Count;
        return leavesTooFew ? pick : pick with { Ranked = others };
    }

    private RestoreRate? ResolveRestores(WrittenRestores? entry)
    {
        if (entry is null) return null;
        Pick pick = PickOf(entry.Nodes, "restores", node => node.Role is not (Role.Consensus or Role.Collection),
            " that can be restored; choose execution, verification or access nodes");
        return entry.Rate with { Nodes = SetOf(pick.Ranked.Take(pick.Count)) };
    }

    /// <summary>Resolves the nodes of <c>restarts</c>. A single outage that lasts until the upgrade leaves out joiners,
    /// which may lack the blocks before it.</summary>
    private RestartPlan? ResolveRestarts(WrittenRestarts? entry)
    {
        if (entry is null) return null;
        bool isOnce = entry.Plan.MeanUptime is null;
        Pick pick = PickOf(entry.Nodes, "restarts", node => !isOnce || node.FirstEpoch == 0,
            isOnce ? " of the first epoch" : "");
        return entry.Plan with
        {
            Nodes = SetOf(pick.Ranked.Take(pick.Count)),
            Image = entry.Image is { } name ? ImageIndexOf(name) : null,
        };
    }

    private RecoveryPlan ResolveRecovery(WrittenRecovery entry) => entry.Plan with
    {
        Steps = [.. entry.Steps.Select(step => new RecoveryStep(
            ChooseStepNodes(step), step.After, step.Image is null ? null : ImageIndexOf(step.Image), step.Remedy))],
    };

    /// <summary>The nodes that a recovery step selects, restricted to the step's role.</summary>
    private NodeSet ChooseStepNodes(WrittenRecoveryStep step) => SetOf(Choose(step.Nodes, "recovery").Members.ToArray()
        .Where(node => step.Role is null || nodes[node].Role == step.Role));

    /// <summary>The node whose disk an action clones; null for other actions.</summary>
    private int? FindSourceNode(WrittenAct entry)
    {
        if (entry.From is not { } name) return null;
        WrittenSelector byName =
            new(name.At, [name], Role: null, Region: null, Operator: null, Count: null, SharePerMillion: null);
        return selection.Resolve(byName, purpose: "").Members[0];
    }

    private NodeSet Choose(WrittenSelector? selector, string kind)
    {
        Pick pick = PickOf(selector, kind);
        return SetOf(pick.Ranked.Take(pick.Count));
    }

    /// <summary>Ranks a selector's candidates and says how many to take: all, if no seed is given.</summary>
    private Pick PickOf(WrittenSelector? selector, string kind, Predicate<NodeSpec>? isEligible = null,
        string eligibilityText = "")
    {
        if (selector is null)
            return new Pick(
                [.. Enumerable.Range(0, nodes.Count).Where(node => isEligible?.Invoke(nodes[node]) ?? true)],
                nodes.Count);
        hasRandomSelector |= selector is { HasSize: true, Group: null };
        int occurrence = entryCountByKind[kind] = entryCountByKind.GetValueOrDefault(kind) + 1;
        string purpose = FormattableString.Invariant($"choice of nodes: {kind} {occurrence}")
            + (attempt == 0 ? "" : FormattableString.Invariant($", attempt {attempt}"));
        Pick pick = selection.RankCandidates(selector, purpose, isEligible, eligibilityText);
        return hasSeed ? pick : pick with { Count = pick.Ranked.Count };
    }

    private int ImageIndexOf(Reading.YamlScalar name) => ImageName.IndexOf(name, written.Images);

    private NodeSet SetOf(IEnumerable<int> members) => new(nodes.Count, members);
}
