using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The roles that a study's rollout upgrades.</summary>
/// <param name="Listed">The roles under every strategy.</param>
/// <param name="SparesOthersUnderHcu">Whether <c>hcu</c> upgrades only execution and verification nodes.</param>
internal sealed record StudyRoles(IReadOnlyList<Role> Listed, bool SparesOthersUnderHcu = false)
{
    /// <summary>Where they are written; null for the default.</summary>
    public SourcePosition? At { get; init; }
}

/// <summary>The key <c>roles</c> of a study's rollout.</summary>
internal static class RolesFormat
{
    public static readonly IReadOnlyList<Role> All = [.. NodesFormat.Roles.Select(role => role.Role)];

    public static readonly StudyRoles AllRoles = new(All);

    /// <summary>A list of distinct roles, read in the usual order.</summary>
    public static readonly YamlShape<IReadOnlyList<Role>> RoleList =
        new MappedShape<IReadOnlyList<Role>, IReadOnlyList<Role>>(
            new ListShape<Role>("a list of at least one role", Choices.Define("a role", NodesFormat.Roles), 1, 100),
            InStandardOrder);

    private static readonly YamlShape<StudyRoles> WordOrList = new EitherShape<StudyRoles>(
        "a list of roles such as [consensus], 'all' or 'execution-and-verification'",
        scalar: Choices.Define<StudyRoles>("the roles to upgrade",
        [
            ("all", AllRoles), ("execution-and-verification", new(All, SparesOthersUnderHcu: true)),
            .. NodesFormat.Roles.Select(role => (role.Name, new StudyRoles([role.Role]))),
        ]),
        list: new MappedShape<IReadOnlyList<Role>, StudyRoles>(RoleList, (roles, _) => new StudyRoles(roles)),
        mapping: null)
    { Advice = AdviceToWriteList };

    public static readonly Field<StudyRoles> Key = new("roles", Applies.WithOwnRoles,
        new MappedShape<StudyRoles, StudyRoles>(WordOrList, (roles, node) => roles with { At = node.At }),
        "The roles that get the release, such as [consensus]; the others keep the old image. rolling takes any, "
        + "protocol-version and when-ready need all, and the other strategies need execution and verification. "
        + "execution-and-verification: those two under hcu, as in Flow's guide, and all under other strategies.",
        defaultText: "all")
    { Alias = "roles", Label = "Roles", Assumption = Assumes.OtherRoles };

    /// <summary>Rejects roles without which a strategy of the study cannot work.</summary>
    public static void RejectMissing(WrittenStudy study)
    {
        StudyRoles roles = study.Rollout.Roles;
        foreach (StrategySetup strategy in study.Strategies)
        {
            if (strategy.Needs.Roles.All(roles.Listed.Contains)) continue;
            bool needsAll = strategy.Needs.Roles.Count == All.Count;
            string needed = needsAll ? "all roles"
                : $"{string.Join(" and ", strategy.Needs.Roles.Select(NodesFormat.NameOf))} nodes";
            string whatToWrite = needsAll ? "'roles: all'" : "them under 'roles'";
            throw roles.At!.Value.Error($"{strategy.Name} must upgrade {needed}, as {strategy.Needs.Because}; write "
                + $"{whatToWrite}, or 'strategies: [rolling]' for a compatible release");
        }
    }

    /// <summary>Advice for several roles in one string, such as <c>consensus, execution</c>.</summary>
    private static string? AdviceToWriteList(YamlNode node)
    {
        if (node is not YamlScalar word) return null;
        string[] names = word.Text.Split([',', ' '], StringSplitOptions.RemoveEmptyEntries);
        bool isListOfRoles = names.Length > 1 && RoleList.Accepts(Yaml.List(names));
        return isListOfRoles ? $"write [{string.Join(", ", names)}], without quotes" : null;
    }

    private static IReadOnlyList<Role> InStandardOrder(IReadOnlyList<Role> roles, YamlNode node)
    {
        foreach ((int i, Role role) in roles.Index())
        {
            if (roles.Take(i).Contains(role))
                throw node.ItemsOrSelf[i].At.Error($"'{NodesFormat.NameOf(role)}' is listed twice; remove one");
        }

        return [.. All.Where(roles.Contains)];
    }
}
