using FlowSim.Faults;
using FlowSim.Scenarios.Format;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>Resolves an upgrade's node selectors, for one seed or independently of any seed.</summary>
/// <remarks>Random picks avoid collisions. Picks that still violate a rule, such as a rollout whose nodes all have its
/// image already, are redrawn, so that a file is valid for all seeds or for none.</remarks>
/// <param name="text">The <c>upgrade</c> section.</param>
/// <param name="isOfOneSeed">Whether a seed is known; only then can random selectors be checked for overlap.</param>
internal sealed class ResolvedUpgrade(
    Scenario scenario, WrittenUpgrade text, IReadOnlyList<NodeSpec> nodes, NodeSelection selection, bool isOfOneSeed)
{
    private const int MaxAttempts = 1_000;

    private readonly Dictionary<string, int> occurrences = [];
    private int attempt;
    private bool hasDrawn;

    /// <summary>Resolves the upgrade, redrawing random picks that violate a rule.</summary>
    /// <exception cref="ScenarioException">A name is unknown, or the plan is inconsistent.</exception>
    public UpgradeSpec Spec()
    {
        ScenarioException? first = null;
        for (attempt = 0; attempt < MaxAttempts; attempt++)
        {
            try
            {
                return TryResolve();
            }
            catch (ScenarioException refused) when (isOfOneSeed && hasDrawn)
            {
                first ??= refused;
            }
        }

        throw first!;
    }

    /// <summary>Names the random stream of an <c>initial</c> entry (1-based).</summary>
    public static string PurposeOfInitial(int entry) => FormattableString.Invariant($"initial image {entry}");

    private UpgradeSpec TryResolve()
    {
        occurrences.Clear();
        int[] initial = new int[nodes.Count];
        List<NodeSet> starters = [];
        foreach (WrittenInitial entry in text.Initial)
        {
            int image = IndexOf(entry.Image);
            starters.Add(Choose(entry.Nodes, $"initial {entry.Image.Text}"));
            IEnumerable<int> who = entry.ChancePerMillion is { } chance
                ? selection.Thinned(starters[^1], chance, PurposeOfInitial(starters.Count))
                : starters[^1].Members.ToArray();
            foreach (int node in who) initial[node] = image;
        }

        var spec = new UpgradeSpec
        {
            Images = Images(),
            Strategy = MaxVersionFormat.StrategyOf(text, scenario.Protocol),
            Initial = initial,
            Releases = [.. text.Releases.Select(entry => new Release(entry.At, IndexOf(entry.Image)))],
            Rollouts = Rollouts(),
            Acts = Acts(),
            Recoveries = [.. text.Recoveries.Select(RecoveryOf)],
            Runbook = text.Runbook?.Spec,
            Drain = DrainFormat.Find(text, scenario.Protocol),
            Late = text.Late is { } late ? late.Plan with { Nodes = selection.Late(late) } : null,
            Operators = text.WrittenOperator.Spec with
            {
                Restores = RestoresOf(text.WrittenOperator.Restores),
                Restarts = RestartsOf(text.WrittenOperator.Restarts),
            },
            Specified = [.. text.Specified.Select(entry => entry.Resolve(IndexOf(entry.Image)))],
            HasNetworkReference = text.HasNetworkReference,
            DrawsChunksByHeight = text.DrawsChunksByHeight,
            RealTime = RealTimeFormat.Resolve(text),
            CountsCriticalChunks = text.CountsCriticalChunks,
        };
        PlannedUpgrade plan = new(scenario, text, spec, starters, nodes, isOfOneSeed);
        if (!isOfOneSeed) PlanRules.Validate(new UpgradeOfAnySeed(plan));
        PlanRules.Validate(plan);
        return spec;
    }

    /// <summary>The images, with the nodes of their bugs. Bugs with the same name draw the same nodes.</summary>
    private IReadOnlyList<Image> Images()
    {
        bool selectsNodes =
            text.ImageTexts.SelectMany(image => image.Bugs).Any(bug => bug.Conditions?.Selector is not null);
        if (!selectsNodes) return text.Images;
        return [.. text.Images.Zip(text.ImageTexts,
            (image, writtenImage) => image with { Bugs = [.. image.Bugs.Zip(writtenImage.Bugs, ResolveBug)] })];
    }

    private Bug ResolveBug(Bug bug, WrittenBug writtenBug)
    {
        if (writtenBug.Conditions?.Selector is not { } selector) return bug;
        Pick pick = selection.Ranked(selector, $"choice of nodes: bug {writtenBug.Name.Text}",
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
        && Pipeline.Anywhere(pipeline => pipeline.Access.Scripts != Access.ScriptExecution.ExecutionNodesOnly);

    private Rollout[] Rollouts()
    {
        Pick[] picks = [.. text.Rollouts.Select(entry => PickOf(entry.Nodes, $"rollout {entry.Image.Text}"))];
        Rollout[] rollouts = [.. text.Rollouts.Select(entry => entry.Plan with
        {
            Image = IndexOf(entry.Image),
            WrongImage = entry.Wrong is null ? 0 : IndexOf(entry.Wrong),
            Procedure = entry.Plan.Procedure is { } procedure
                ? OwnProcedureFormat.With(procedure, text.ProcedureSettings) : null,
        })];
        var chosen = new RandomPicks(picks, (a, b) => RolloutRules.Collide(rollouts[a], rollouts[b]))
            .Assign(entry => text.Rollouts[entry].Nodes!.At.Error("too few of these nodes are available: overlapping "
                + "rollouts give the others a different image; select fewer nodes, or start after the other rollouts"));
        return [.. rollouts.Select((rollout, entry) => rollout with { Nodes = SetOf(chosen[entry]) })];
    }

    private OperatorAct[] Acts()
    {
        Pick[] picks = [.. text.Acts.Select(PickOf)];
        OperatorAct[] acts = [.. text.Acts.Select(entry =>
            entry.Make(SetOf([]), entry.Image is null ? null : IndexOf(entry.Image), FindSourceNode(entry)))];
        var chosen = new RandomPicks(picks, (a, b) => OperatorRules.Collide(acts[a], acts[b]))
        {
            Avoids = (a, b) => acts[a] is OperatorAct.Restore && acts[b] is OperatorAct.Restore,
            IsUnfit = (entry, numbers) =>
                OperatorRules.Absence(scenario, nodes, text.Acts[entry].Nodes, acts[entry], numbers) is not null,
        }.Assign(entry => text.Acts[entry].Nodes.At.Error("too few of these nodes are available: other actions use the "
            + "rest at the same time; select fewer nodes, or another time"));
        return [.. acts.Select((act, entry) => act with { Nodes = SetOf(chosen[entry]) })];
    }

    /// <summary>
    /// The candidate nodes for an operator action. A random selector excludes the node whose disk is copied.
    /// </summary>
    private Pick PickOf(WrittenAct entry)
    {
        Pick pick = PickOf(entry.Nodes, $"mistake {entry.Kind}");
        if (!entry.Nodes.IsDrawn || FindSourceNode(entry) is not { } from) return pick;
        int[] others = [.. pick.Ranked.Where(node => node != from)];
        bool leavesTooFew = others.Length < selection.Ranked(entry.Nodes, purpose: "").Count;
        return leavesTooFew ? pick : pick with { Ranked = others };
    }

    private RestoreRate? RestoresOf(WrittenRestores? entry)
    {
        if (entry is null) return null;
        Pick pick = PickOf(entry.Nodes, "restores", node => node.Role is not (Role.Consensus or Role.Collection),
            " that can be restored; choose execution, verification or access nodes");
        return entry.Rate with { Nodes = SetOf(pick.Ranked.Take(pick.Count)) };
    }

    /// <summary>Resolves the nodes of <c>restarts</c>. A single outage that lasts until the upgrade leaves out joiners,
    /// which may lack the blocks before it.</summary>
    private RestartPlan? RestartsOf(WrittenRestarts? entry)
    {
        if (entry is null) return null;
        bool isOnce = entry.Plan.MeanUptime is null;
        Pick pick = PickOf(entry.Nodes, "restarts", node => !isOnce || node.FirstEpoch == 0,
            isOnce ? " of the first epoch" : "");
        return entry.Plan with
        {
            Nodes = SetOf(pick.Ranked.Take(pick.Count)),
            Image = entry.Image is { } name ? IndexOf(name) : null,
        };
    }

    private RecoveryPlan RecoveryOf(WrittenRecovery entry) => entry.Plan with
    {
        Steps = [.. entry.Steps.Select(step => new RecoveryStep(
            ChooseStepNodes(step), step.After, step.Image is null ? null : IndexOf(step.Image), step.What))],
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

    private NodeSet Choose(WrittenSelector? selector, string what)
    {
        Pick pick = PickOf(selector, what);
        return SetOf(pick.Ranked.Take(pick.Count));
    }

    /// <summary>Ranks a selector's candidates and says how many to take: all, if no seed is given.</summary>
    private Pick PickOf(WrittenSelector? selector, string what, Predicate<NodeSpec>? isAble = null,
        string qualifier = "")
    {
        if (selector is null)
            return new Pick([.. Enumerable.Range(0, nodes.Count).Where(node => isAble?.Invoke(nodes[node]) ?? true)],
                nodes.Count);
        hasDrawn |= selector is { HasSize: true, Group: null };
        int occurrence = occurrences[what] = occurrences.GetValueOrDefault(what) + 1;
        string purpose = FormattableString.Invariant($"choice of nodes: {what} {occurrence}")
            + (attempt == 0 ? "" : FormattableString.Invariant($", attempt {attempt}"));
        Pick pick = selection.Ranked(selector, purpose, isAble, qualifier);
        return isOfOneSeed ? pick : pick with { Count = pick.Ranked.Count };
    }

    private int IndexOf(Reading.YamlScalar name) => ImageName.IndexOf(name, text.Images);

    private NodeSet SetOf(IEnumerable<int> members) => new(nodes.Count, members);
}
