using System.Text.RegularExpressions;
using FlowSim.Analysis.Comparison;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>A scenario that simulates the upgrade, either as planned or in a variant.</summary>
/// <param name="Name">The scenario's name.</param>
/// <param name="Condition">The variant as a condition: <c>If a restart takes 10 min</c>. Empty for the plan
/// itself.
/// </param>
internal sealed record RunbookScenario(string Name, string Condition)
{
    /// <summary>The advice in the header of the scenario file that <c>flowsim brief</c> writes.</summary>
    internal const string HeaderAdvice = "To change a scenario, copy the file and use 'flowsim run'.";

    internal UpgradePlan Upgrade { get; init; } = new("");

    /// <summary>How its times are compressed; null if they are real.</summary>
    internal TimeCompression? Compression { get; init; }

    /// <summary>The estimated length of a run.</summary>
    public required SimDuration Length { get; init; }

    internal static RunbookScenario AsPlanned(UpgradePlan upgrade, SimDuration length) =>
        new("as-planned", "") { Upgrade = upgrade, Length = length };

    /// <summary>An image's name in scenarios.</summary>
    public static string ImageNameOf(SemanticVersion version) =>
        "v" + Regex.Replace(version.ToString().ToLowerInvariant(), "[^a-z0-9]+", "-").Trim('-');

    public static string FormatSeconds(SimDuration length) => FormattableString.Invariant($"{length.TotalSeconds:0}s");

    /// <summary>The text of a scenario file with the planned upgrade and its variants.</summary>
    /// <param name="command">The command line, for the file's header.</param>
    /// <param name="nodeListPath">The node list's path, relative to the scenario file.</param>
    public static string FileOf(RunbookRequest request, string command, string nodeListPath,
        IReadOnlyList<RunbookScenario> scenarios) =>
        BlockText.FormatGeneratedFile(command, HeaderAdvice,
            scenarios.Select(scenario => scenario.ToYaml(request, nodeListPath)),
            "protocol", "upgrade", "images", "initial", "rollouts", "recovery");

    private YamlMapping ToYaml(RunbookRequest request, string nodeListPath)
    {
        bool isPlanItself = Condition.Length == 0;
        string question = $"What is the impact of the change to {request.Inventory.Target}?";
        if (!isPlanItself) question += $" {Condition}.";
        YamlMapping? state = Compression is null ? request.FirstState(Length) : null;

        // A run ends when its outcome is known, unless the epoch has an event for which it would not wait.
        SimDuration earliest = state is null ? SimDuration.FromSeconds(60) : Length;
        YamlScalar stakingViews = Word($"{request.ProfileLengths.StakingViews}") with
        {
            Comment = "                # the DKG starts after these views",
        };
        return Mapping(("name", Name), ("question", Yaml.Quoted(question)), ("profile", request.Profile),
            ("nodes", Yaml.Quoted(nodeListPath)), ("network", request.OwnNetwork),
            ("pipeline", Mapping(("clusters", request.Clusters == 1 ? 1 : null), ("switches", request.Switches))),
            ("processing", request.LoadingKeys), ("state", state),
            (CompressionFormat.Key.Key, Compression is null ? null : CompressionFormat.ToYaml(Compression)),
            ("protocol", Mapping(("staking-views", stakingViews), ("governance", Upgrade.Governance))),
            ("upgrade", UpgradeSection(request.Plan, request.IsRollingDowngrade)),
            ("seeds", FormattableString.Invariant($"1..{(isPlanItself ? request.Seeds : 1)}")),
            ("duration", Mapping(("time", FormatSeconds(Length)), ("earliest", FormatSeconds(earliest)))),
            ("sets", List(Mapping(("name", "base")))), ("may-halt", true));
    }

    /// <summary>
    /// The scenario's <c>upgrade</c> section, with one image per version, whatever the build suffix. Each node starts
    /// with its current version.
    /// </summary>
    /// <remarks>Nodes that revert start on a separate image without the new rules. Whether they diverge before the
    /// revert depends on how long they have run, which the node list does not say.</remarks>
    private YamlMapping UpgradeSection(FleetSchedule plan, bool isPreviousFaulty)
    {
        Inventory inventory = plan.Inventory;
        NodeSpec[] revertingNodes = [.. plan.NodesIn(StepKind.Revert)];
        SemanticVersion trusted = isPreviousFaulty ? inventory.Target : plan.PreviousVersion;
        YamlNode[] images =
        [
            // The first image is the default, and the one that executes correctly before the change.
            .. inventory.Nodes.Except(revertingNodes).Select(InitialVersion).Append(inventory.Target).Order()
                .Prepend(trusted).DistinctBy(ImageNameOf)
                .Select(version => Upgrade.Image(ImageNameOf(version), version.ToString(), IsNew(version))),
            .. revertingNodes.DistinctBy(InitialImage).Select(node =>
                Mapping(("name", InitialImage(node)), ("version", inventory.CurrentVersionOf(node).ToString()))
                    with { Comment = "    # assumed not to diverge before the revert" }),
        ];
        IEnumerable<YamlMapping> initial = inventory.Nodes.GroupBy(InitialImage, node => node.Name)
            .Where(sameImage => sameImage.Key != ImageNameOf(trusted))
            .Select(sameImage => Mapping(("image", sameImage.Key), ("of", UpgradePlan.SelectorOfNames(sameImage))));
        return Mapping(("images", images), ("initial", initial))
            .With(Upgrade.ToYaml(images, ImageNameOf(inventory.Target), FormatSeconds));

        bool IsNew(SemanticVersion version) =>
            isPreviousFaulty ? version.CompareTo(plan.PreviousVersion) != 0 : plan.IsLikeTarget(version);

        // A simulated drain ignores nodes whose version is below the first image's. The runbook includes them, so they
        // start on that image. So do nodes on a release candidate that meets a boundary with a build suffix, as the
        // oldest such image would count as the release.
        SemanticVersion InitialVersion(NodeSpec node)
        {
            SemanticVersion current = inventory.CurrentVersionOf(node);
            bool missesDrain = Upgrade.Drain is not null && node.Role is Role.Execution or Role.Verification
                && current.CompareTo(plan.PreviousVersion) < 0;
            bool passesForRelease = plan.Boundary?.CompareTo(current) <= 0 && current.CompareTo(inventory.Target) < 0;
            return missesDrain || passesForRelease ? plan.PreviousVersion : current;
        }

        string InitialImage(NodeSpec node) =>
            ImageNameOf(InitialVersion(node)) + (revertingNodes.Contains(node) ? "-early" : "");
    }
}
