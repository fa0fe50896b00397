using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Finds all independent errors in a scenario file that failed to load.</summary>
/// <remarks>Loading stops at the first error, and validation rules rely on that. So each scenario and grid cell is
/// reloaded with the invalid part removed (<see cref="Draft"/>), until it loads or the rest depends on an error.
/// </remarks>
/// <param name="files">The file and what it includes.</param>
internal sealed class ErrorCollector(SourceFiles files)
{
    private const int MaxErrors = 20;

    /// <summary>The maximum number of grid cells examined, which keeps error reporting fast.</summary>
    private const int MaxCells = 400;

    private readonly List<ScenarioException> found = [];

    /// <summary>Attaches to the first error a callback that finds the file's other errors.</summary>
    public static void AttachTo(ScenarioException first, SourceFiles files) =>
        first.FindAllErrors = () => new ErrorCollector(files).ListErrors(first);

    private IReadOnlyList<string> ListErrors(ScenarioException first)
    {
        try
        {
            Examine(SetTable.ReplaceTablePaths(YamlText.Parse(files.Root), files));
        }
        catch (ScenarioException)
        {
            // The file is not valid YAML or has a newer format, so nothing else can be checked.
            return [first.Message];
        }

        // Report the error that stopped the load even if the checks above missed it, such as an invalid metric name in
        // a format 1 file.
        if (!found.Exists(error => error.Problem.StartsWith(first.Problem, StringComparison.Ordinal)))
        {
            found.RemoveAll(error => error.At is not null && error.At == first.At);
            found.Add(first);
        }

        // The scenario file's errors come first (false sorts before true), then the errors of included files, each by
        // position.
        string[] lines =
        [
            .. found.OrderBy(error => error.At?.File != files.Root.Name)
                .ThenBy(error => error.At?.File, StringComparer.Ordinal).ThenBy(error => error.At?.Line)
                .ThenBy(error => error.At?.Column).Select(error => error.Message).Distinct(),
        ];
        return lines.Length <= MaxErrors ? lines : [.. lines[..MaxErrors], ScenarioException.OneLine(
            FormattableString.Invariant($"{files.Root.Name}: there are more errors; these are the first {MaxErrors}"))];
    }

    private void Examine(YamlNode written)
    {
        int format = ScenarioMigration.FormatOf(written);
        written = ScenarioMigration.Migrate(written);
        found.AddRange(ScenarioFormat.File.Mistakes(written, isComplete: true)
            .Select(error => KeyHints.WithCorrectSection(error, written))
            .DistinctBy(error => error.Message).Take(MaxErrors + 1));
        if ((written as YamlMapping)?.Find("scenarios") is not { } list) return;
        bool isListItselfInvalid = list is YamlList && found.Exists(error => error.At == list.At.AsTuple);
        if (isListItselfInvalid) return;
        YamlMapping[] scenarios = [.. list.ItemsOrSelf.OfType<YamlMapping>()];
        try
        {
            ScenarioFormat.RejectSameNames(
                "scenario", [.. scenarios.Select(mapping => mapping.Find("name")).OfType<YamlScalar>()], name => name);
        }
        catch (ScenarioException duplicate)
        {
            found.Add(duplicate);
        }

        foreach (YamlMapping scenario in scenarios.DistinctBy(mapping => mapping.At))
        {
            IEnumerable<ScenarioException> errorsAbove = found.Where(error => error.At?.Line < scenario.At.Line);
            if (errorsAbove.DistinctBy(error => error.At).Count() > MaxErrors) break;
            // Check the whole grid too, since its strategies and cases can conflict with each other.
            if (scenario.Find("grid") is not null) RemoveFormatErrors(new Draft(scenario, []));
            ExamineCells(scenario, format);
        }
    }

    /// <summary>
    /// Records a scenario's format errors and removes the invalid parts; null if one cannot be removed.
    /// </summary>
    private Draft? RemoveFormatErrors(Draft draft)
    {
        for (int round = 0; round <= MaxErrors; round++)
        {
            ScenarioException[] errors =
                [.. ScenarioFormat.Section.Mistakes(draft.Scenario, isComplete: true).Take(MaxErrors + 1)];
            if (errors.Length == 0) return draft;
            found.AddRange(errors.Where(error => !IsKnown(error, found))
                .Select(error => KeyHints.WithCorrectSection(error, draft.Scenario)).ToArray());
            Draft? next = draft;
            foreach (ScenarioException error in errors) next = next?.Without(error);
            if (next is null) return null;
            draft = next;
        }

        return null;
    }

    private void ExamineCells(YamlMapping scenario, int format)
    {
        List<(Cell Cell, ScenarioException Error)> errors = [];
        List<Cell> cells = [];
        foreach (Cell cell in Cell.List(scenario).Take(MaxCells))
        {
            if (RemoveFormatErrors(new Draft(cell.Scenario, [])) is not { } draft) continue;
            cells.Add(cell);
            errors.AddRange(ErrorsOf(draft, format).Select(error => (cell, error)));
            if (errors.DistinctBy(entry => entry.Error.At).Count() > MaxErrors) break;
        }

        // Group errors about a whole section by their text, since their position differs between grid cells.
        foreach (var sameError in errors.GroupBy(entry =>
            entry.Cell.PointsAtWholeSection(entry.Error) ? (null, entry.Error.Problem)
                : (entry.Error.At, entry.Error.Rule)))
        {
            ScenarioException error = sameError.MinBy(entry => entry.Error.At?.Line).Error;
            string cellsText = DescribeCells([.. sameError.Select(entry => entry.Cell).Distinct()], [.. cells]);
            found.Add(cellsText.Length == 0 ? error : error.Reworded($"{error.Problem} ({cellsText})"));
        }
    }

    /// <summary>Plans a draft again and again, each time without the cause of the previous error.</summary>
    private List<ScenarioException> ErrorsOf(Draft draftToCheck, int format)
    {
        List<ScenarioException> errors = [];
        for (Draft? draft = draftToCheck; draft is not null && errors.Count <= MaxErrors;)
        {
            try
            {
                Plan.Sample(ScenarioFile.ParseDraft(files, format, draft.Scenario, draft.SkippedRules));
                break;
            }
            catch (ScenarioException error)
            {
                if (errors.Select(known => known.Message).Contains(error.Message)) break;
                errors.Add(error);
                draft = draft.Without(error);
            }
        }

        return errors;
    }

    private static bool IsKnown(ScenarioException error, List<ScenarioException> known) =>
        known.Exists(other => other.At == error.At);

    /// <summary>Describes which grid cells have an error; empty if all do.</summary>
    private static string DescribeCells(Cell[] cells, Cell[] allCells)
    {
        if (cells.Length == allCells.Length) return "";
        string?[] strategies = [.. cells.Select(cell => cell.Strategy).Distinct()];
        string?[] cases = [.. cells.Select(cell => cell.Case).Distinct()];
        string ofStrategies = FormatNames("strategy", "strategies", strategies);
        string ofCases = FormatNames("case", "cases", cases);
        if (cells.Length == allCells.Count(cell => strategies.Contains(cell.Strategy))) return $"in {ofStrategies}";
        if (cells.Length == allCells.Count(cell => cases.Contains(cell.Case))) return $"in {ofCases}";
        if (cells.Length == strategies.Length * cases.Length) return $"in {ofStrategies} with {ofCases}";
        return FormattableString.Invariant($"in strategy '{cells[0].Strategy}' with case '{cells[0].Case}', and in ")
            + FormattableString.Invariant($"{cells.Length - 1} more of the grid's cells");
    }

    private static string FormatNames(string singular, string plural, string?[] names) =>
        $"{(names.Length == 1 ? singular : plural)} {string.Join(", ", names.Select(name => $"'{name}'"))}";

    /// <summary>A scenario reduced to one cell of its grid, or the whole scenario if it has no grid.</summary>
    private sealed record Cell(YamlMapping Scenario, string? Strategy, string? Case)
    {
        public static IEnumerable<Cell> List(YamlMapping scenario)
        {
            if (scenario.Find("grid") is not YamlMapping grid || grid.Find("strategies") is not YamlList strategies)
                return [new Cell(scenario, Strategy: null, Case: null)];
            // Without 'cases', null stands for the default case.
            IEnumerable<YamlNode?> cases = (grid.Find("cases") as YamlList)?.Items ?? (IEnumerable<YamlNode?>)[null];
            return from strategy in strategies.Items
                   from gridCase in cases
                   let oneColumn = grid.With("scoreboard", null).With("strategies", Yaml.List(strategy))
                   let oneCell = gridCase is null ? oneColumn : oneColumn.With("cases", Yaml.List(gridCase))
                   select new Cell(scenario.With("grid", oneCell), NameOf(strategy), NameOf(gridCase));
        }

        /// <summary>
        /// Whether an error points at a whole <c>protocol</c> or <c>upgrade</c> section of the scenario or its grid.
        /// </summary>
        public bool PointsAtWholeSection(ScenarioException error) => Scenario.Find("grid") is YamlMapping grid
            && grid.Entries.SelectMany(entry => entry.Value.ItemsOrSelf).OfType<YamlMapping>().Append(Scenario)
                .Any(layer => layer.Find("protocol")?.At.AsTuple == error.At
                    || layer.Find("upgrade")?.At.AsTuple == error.At);

        private static string? NameOf(YamlNode? layer) => ((layer as YamlMapping)?.Find("name") as YamlScalar)?.Text;
    }
}
