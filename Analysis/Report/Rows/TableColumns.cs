using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>A column with the runs behind it.</summary>
/// <param name="Set">The label of its set, or the name of the strategy or variant that it stands for.</param>
/// <param name="Scopes">One, unless it pools several. Its harms are then those of the worst.</param>
internal sealed record ColumnSource(Column Column, string Set, string Condition, FindingScope[] Scopes);

/// <summary>Lists and names the columns of a result's table: any product of conditions, levels and sets.</summary>
/// <param name="outcomes">With the control as a further set.</param>
/// <param name="labels">Gives the sets' names in the data files.</param>
internal sealed class TableColumns(Outcomes outcomes, ArmLabels labels)
{
    private readonly ScenarioResult result = outcomes.Result;
    private readonly Dictionary<(string Factor, string Text), ColumnLevel> namedLevels = [];

    /// <summary>A set whose runs all failed has no sample, but a finding or a bound.</summary>
    private FindingScope[] Scopes => field ??= [.. outcomes.Scopes.Union(AffectedScopes).Union(result.Bounds.Select(
        bound => new FindingScope(bound.Set, bound.Condition == result.Conditions[0] ? null : bound.Condition)))];

    private IEnumerable<FindingScope> AffectedScopes => outcomes.All.Where(finding => finding.HasRunCounts)
        .SelectMany(finding => finding.Occurrences, (_, found) => result.ScopeInSamples(found.Scope));

    /// <summary>The name of a sweep's only series would repeat above every level.</summary>
    private bool HasSeveralSeries => result.Sets.Any(set => Locate(set).Series != Locate(result.Sets[0]).Series);

    /// <summary>The factor whose levels the headings give without its name.</summary>
    public string Axis => result.Map?.XName ?? result.Sweep?.Key
        ?? result.Sets.SelectMany(AxesOf).Select(LevelNames.NameFactor).FirstOrDefault("");

    /// <summary>A column for each set under each condition.</summary>
    public ColumnSource[] ListByScope()
    {
        bool hasConditions = Scopes.DistinctBy(scope => scope.Condition).Count() > 1;
        return [.. Scopes.GroupBy(scope => scope.Condition).SelectMany(same => same)
            .Select(scope => Describe(scope, hasConditions)).GroupBy(source => source.Column.Group)
            .SelectMany(group => group)];
    }

    /// <summary>A column for each of a study's own names, such as its model variants.</summary>
    /// <param name="nameOf">The name that a scope's runs count under. One that is not listed gets a column if it has a
    /// finding.</param>
    public ColumnSource[] ListPooled(IEnumerable<string> names, Func<FindingScope, string> nameOf)
    {
        ILookup<string, FindingScope> scopes = Scopes.ToLookup(nameOf);
        return [.. names.Union(AffectedScopes.Select(nameOf)).Select((name, i) =>
        {
            string[] sets = [.. scopes[name].Select(scope => scope.Set!).Distinct()];
            Column column = new(name)
            {
                Set = sets is [var only] ? labels.SetOf(only)! : "",
                IsBaseline = i == 0,
                HasHalt = scopes[name].Any(HasHalt),
                IsInFlowGo = sets is [] || sets.Any(result.IsInFlowGo),
            };
            return new ColumnSource(column, name, result.Conditions[0], [.. scopes[name]]);
        })];
    }

    private bool HasHalt(FindingScope scope) => result.OutcomesOf(scope)?.HasHalt is true;

    private ColumnSource Describe(FindingScope scope, bool hasConditions)
    {
        string set = scope.Set!, condition = scope.Condition ?? result.Conditions[0];
        (string series, ColumnLevel[] levels) = Locate(set);

        // The last name heads the column, and the others its group.
        string?[] parts =
        [
            hasConditions ? BugTable.Heading(result, condition) : null,
            .. levels.Skip(1).Select(level => $"{level.Factor} {level.Label}"), levels.FirstOrDefault()?.Label,
            HasSeveralSeries || !result.IsInFlowGo(set) ? series : null,
        ];
        string[] names = [.. parts.OfType<string>().Where(name => name is not "")];
        Column column = new(names.LastOrDefault(""))
        {
            Group = string.Join(", ", names.SkipLast(1)),
            Set = labels.SetOf(set is ControlText.Set ? result.Sets[0] : set)!,
            Condition = condition,
            Levels = levels,
            Series = series,
            IsControl = set is ControlText.Set,
            IsBaseline = IsBaseline(set, scope),
            HasHalt = HasHalt(scope),
            IsInFlowGo = result.IsInFlowGo(set is ControlText.Set ? result.Sets[0] : set),
            Place = PlaceOf(set),
        };
        return new ColumnSource(column, set, condition, [scope]);
    }

    private bool IsBaseline(string set, FindingScope scope)
    {
        if (result.Control is not null) return set is ControlText.Set;
        if (result.Sets.Count <= 1) return scope.Condition is null;
        return result.Curve is { Levels: [_, ..] levels }
            ? levels.Any(level => labels.SetOf(set) == level.Comparison.Study.Sets[0]) : set == result.Sets[0];
    }

    private int? PlaceOf(string set)
    {
        IEnumerable<string> ranking = (result.Tune?.Chosen.Select(chosen => chosen.Set) ?? [])
            .Union(result.Decision?.Ranking.Select(placed => placed.Set) ?? []);
        return ranking.Any() ? ranking.TakeWhile(other => other != set).Count() : null;
    }

    /// <summary>A set's name without its levels, and those levels.</summary>
    private (string Series, ColumnLevel[] Levels) Locate(string set)
    {
        if (result.Control is { } control) return (ControlText.Heading(control, set), []);
        if (result.Map?.ForDisplay is { } map && map.Cells.FirstOrDefault(cell => cell.Set == set) is { } place)
            return ("", [new(map.XName, place.X, null), new(map.YName, place.Y, null)]);
        if (AxesOf(set) is not [_, ..] axes)
        {
            bool isScripted = !result.IsArmStudy && !result.LevelsOf(set).Any();
            return ((isScripted ? PrintedRates.ArmOf(result, set, null)?.Name : null) ?? set, []);
        }

        IEnumerable<string> series = result.Arms.Where(arm => arm.Set == set).Select(arm => arm.Series)
            .Concat(result.LevelsOf(set).Where(level => level.Kind is FactorKind.Series).Select(level => level.Text));
        return (string.Join(", ", series.Distinct()),
            Array.ConvertAll(axes, level => Name(level) with { Position = level.Position }));
    }

    private FactorLevel[] AxesOf(string set) =>
    [
        .. result.LevelsOf(set).Where(level => level.Kind is not FactorKind.Series)
            .OrderByDescending(level => level.Factor == result.Curve?.Axis),
    ];

    /// <summary>A level as all its sets name it.</summary>
    private ColumnLevel Name(FactorLevel level)
    {
        if (namedLevels.TryGetValue((level.Factor, level.Text), out ColumnLevel? known)) return known;
        IEnumerable<FactorLevel> equal = result.Levels.Select(entry => entry.Level)
            .Where(other => (other.Factor, other.Text) == (level.Factor, level.Text));
        return namedLevels[(level.Factor, level.Text)] =
            new(LevelNames.NameFactor(level), SweepLabels.ForAllSets(result, level).Text, Position: null)
            { Stop = SweepLabels.FindCommonText(equal.Prepend(level)) };
    }
}
