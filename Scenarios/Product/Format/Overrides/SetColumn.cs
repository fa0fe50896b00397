using System.Text.RegularExpressions;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>
/// The meaning of one heading of a <see cref="SetTable"/>, such as <c>Min timeout [ms]</c>, and the reader of its
/// cells. If each set is a column, the heading belongs to a row.
/// </summary>
/// <param name="Name">The key of a set, or the path of an input, that the heading means.</param>
/// <param name="Unit">The heading's unit, which applies to the cells without one; empty for none.</param>
internal sealed record SetColumn(YamlScalar Heading, string Name, YamlShape Shape, string Unit)
{
    public const string NameKey = "name", DescriptionKey = "description";

    private static readonly string[] NameHeadings = [NameKey, "set", "set name", "parameter set", "option", "label"];

    private static readonly string[] NoteHeadings =
        [DescriptionKey, "note", "notes", "comment", "comments", "remark", "remarks"];

    /// <summary>Units that only say what a plain number counts.</summary>
    private static readonly string[] CountUnits =
        ["", "-", "1", "count", "views", "blocks", "nodes", "samples", "tps", "tx/s", "1/s", "per second"];

    /// <summary>Splits a heading such as "Timeout [ms]", "Timeout in ms" or "timeout_ms" into name and unit.</summary>
    private static readonly Regex HeadingWithUnit = new(
        @"^(?<name>.+?)(?: *[(\[](?:in )?(?<unit>[^)\]]*)[)\]]|(?:,? in | */ *|, *|[ _-])"
        + @"(?<unit>[nuµm]?s|sec|(?:milli)?seconds|min|minutes|h|%|[kmg]bps|[km]b))\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant);

    private static readonly Regex NumberWithUnit =
        new($@"^(?<digits>[-+]?{Numeral.Pattern}(?:[eE][-+]?[0-9]+)?) *(?<unit>[\p{{L}}%]*)\z");

    public bool IsText => Name is NameKey or DescriptionKey or "flags";

    /// <summary>The column that a heading means; null for none.</summary>
    public static SetColumn? Find(YamlScalar heading)
    {
        const int MaxHeadingLength = 120;
        string text = Keyboard.Normalize(heading.Text);
        // No name begins with a digit, and most cells of a table do.
        if (text.Length > MaxHeadingLength || !char.IsLetter(text.FirstOrDefault(char.IsLetterOrDigit))) return null;
        Match match = HeadingWithUnit.Match(text);
        // An input's exact name wins, even if it ends like a unit, as a region's may.
        if (!match.Success || (InputList.FindByName(text) is not null && !text.AsSpan().ContainsAny(" ([")))
            return FindByName(heading, text, unit: "");
        return FindByName(heading, match.Groups["name"].Value, match.Groups["unit"].Value.Trim())
            ?? FindByName(heading, text, unit: "");
    }

    public static bool IsInput(YamlScalar heading) => Find(heading) is { Name: not (NameKey or DescriptionKey) };

    /// <summary>The unit in a cell that has only that.</summary>
    public static string UnitIn(YamlScalar cell) => cell.Text.Trim('(', ')', '[', ']');

    /// <summary>The column that a heading means.</summary>
    /// <param name="rowOrColumn">The word "column" or "row", for the message.</param>
    /// <exception cref="ScenarioException">The heading names nothing that a cell can give.</exception>
    public static SetColumn Of(YamlScalar heading, string rowOrColumn)
    {
        if (Find(heading) is { } column) return column;
        string name =
            HeadingWithUnit.Match(heading.Text) is { Success: true } match ? match.Groups["name"].Value : heading.Text;
        throw heading.At
            .Error($"{rowOrColumn} '{heading.Text}' is neither an input nor 'name', 'description' or 'flags', so "
            + $"rename or remove it; {InputList.Advice(name)}");
    }

    /// <summary>A cell as a scenario would write it.</summary>
    /// <param name="decimalSign">The table's decimal separator.</param>
    /// <param name="cellLocation">The cell's row and column, for a message.</param>
    /// <exception cref="ScenarioException">The input does not take it.</exception>
    public YamlScalar ValueOf(YamlScalar cell, DecimalSign decimalSign, string cellLocation)
    {
        try
        {
            // Spreadsheets need an apostrophe before a text that begins with a minus.
            bool hasEscapedMinus = Name is "flags" && cell.Text is ['\'', '-', .., not '\''];
            string text = hasEscapedMinus ? cell.Text[1..] : cell.Text;
            YamlScalar value =
                new(cell.At, IsText ? text : Normalized(Keyboard.Normalize(text), decimalSign), IsQuoted: IsText);
            Shape.Check(value);
            if (Shape is RelativeDuration && RelativeDuration.ParseRelation(value) is { To: var baseKey })
                RelativeDuration.RejectUnknown(baseKey, value);
            return value;
        }
        catch (Exception error) when (error is FormatException or ScenarioException)
        {
            string why = error is ScenarioException scenarioError ? RoleFlag.ReasonOf(scenarioError) : error.Message;
            bool hasAdvice = why.Contains(';');
            if (!hasAdvice) why += $"; write {Shape.Expected}, or leave the cell empty to keep the scenario's value";
            throw cell.At.Error($"{cellLocation}: {why}");
        }
    }

    private static SetColumn? FindByName(YamlScalar heading, string text, string unit)
    {
        if (Suggestions.FindSame(text, NameHeadings) is not null) return new(heading, NameKey, Scalars.SetName, "");
        if (Suggestions.FindSame(text, NoteHeadings) is not null) return new(heading, DescriptionKey, Scalars.Text, "");
        InputPath? input = (InputList.CanonicalName(text)
            ?? InputList.CanonicalName(text.ToLowerInvariant())) is { } name
            ? InputList.FindByName(name)
            : InputList.FindByLabel(text);
        bool fitsInCell = input is { WhyNotSweepable: null } or { Path: "flags" };
        return fitsInCell ? new(heading, input!.Path, input.Field.Shape, unit) : null;
    }

    /// <summary>Rewrites a number with a decimal point, and adds the heading's unit if the cell has no unit. Other text
    /// is kept.</summary>
    private string Normalized(string text, DecimalSign decimalSign)
    {
        if (NumberWithUnit.Match(text) is not { Success: true, Groups: var parts }) return text;
        (string digits, string cellUnit) = (parts["digits"].Value, parts["unit"].Value);
        // Among decimal commas, 1.045s may have been copied from a command line.
        if (decimalSign is DecimalSign.Comma && (cellUnit is not "" || Unit is "s") && digits.Contains('.'))
            decimalSign = DecimalSign.Unknown;
        if (Numeral.Normalize(digits, decimalSign) is not { } plain) return text;
        if (cellUnit is not "" || CountUnits.Contains(Unit, StringComparer.OrdinalIgnoreCase)) return plain + cellUnit;
        return plain + (Shape.Accepts(Yaml.Word(plain + Unit)) ? Unit : Unit.ToLowerInvariant());
    }
}
