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
    public const string OfNames = "name", OfDescriptions = "description";

    private static readonly string[] NameHeadings = [OfNames, "set", "set name", "parameter set", "option", "label"];

    private static readonly string[] NoteHeadings =
        [OfDescriptions, "note", "notes", "comment", "comments", "remark", "remarks"];

    /// <summary>Units that only say what a plain number counts.</summary>
    private static readonly string[] CountUnits =
        ["", "-", "1", "count", "views", "blocks", "nodes", "samples", "tps", "tx/s", "1/s", "per second"];

    /// <summary>Splits a heading such as "Timeout [ms]", "Timeout in ms" or "timeout_ms" into name and unit.</summary>
    private static readonly Regex WithUnit = new(
        @"^(?<name>.+?)(?: *[(\[](?:in )?(?<unit>[^)\]]*)[)\]]|(?:,? in | */ *|, *|[ _-])"
        + @"(?<unit>[nuµm]?s|sec|(?:milli)?seconds|min|minutes|h|%|[kmg]bps|[km]b))\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant);

    private static readonly Regex Number =
        new($@"^(?<digits>[-+]?{Numeral.Pattern}(?:[eE][-+]?[0-9]+)?) *(?<unit>[\p{{L}}%]*)\z");

    public bool IsText => Name is OfNames or OfDescriptions or "flags";

    /// <summary>The column that a heading means; null for none.</summary>
    public static SetColumn? Find(YamlScalar heading)
    {
        const int Longest = 120;
        string text = Keyboard.Typed(heading.Text);
        // No name begins with a digit, and most cells of a table do.
        if (text.Length > Longest || !char.IsLetter(text.FirstOrDefault(char.IsLetterOrDigit))) return null;
        Match match = WithUnit.Match(text);
        // An input's exact name wins, even if it ends like a unit, as a region's may.
        if (!match.Success || (InputList.FindByName(text) is not null && !text.AsSpan().ContainsAny(" ([")))
            return Named(heading, text, unit: "");
        return Named(heading, match.Groups["name"].Value, match.Groups["unit"].Value.Trim())
            ?? Named(heading, text, unit: "");
    }

    public static bool IsInput(YamlScalar heading) => Find(heading) is { Name: not (OfNames or OfDescriptions) };

    /// <summary>The unit in a cell that has only that.</summary>
    public static string UnitIn(YamlScalar cell) => cell.Text.Trim('(', ')', '[', ']');

    /// <summary>The column that a heading means.</summary>
    /// <param name="line">The word "column" or "row", for the message.</param>
    /// <exception cref="ScenarioException">The heading names nothing that a cell can give.</exception>
    public static SetColumn Of(YamlScalar heading, string line)
    {
        if (Find(heading) is { } column) return column;
        string name = WithUnit.Match(heading.Text) is { Success: true } cut ? cut.Groups["name"].Value : heading.Text;
        throw heading.At.Error($"{line} '{heading.Text}' is neither an input nor 'name', 'description' or 'flags', so "
            + $"rename or remove it; {InputList.Advice(name)}");
    }

    /// <summary>A cell as a scenario would write it.</summary>
    /// <param name="sign">The table's decimal separator.</param>
    /// <param name="where">The cell's row and column, for a message.</param>
    /// <exception cref="ScenarioException">The input does not take it.</exception>
    public YamlScalar ValueOf(YamlScalar cell, DecimalSign sign, string where)
    {
        try
        {
            // Spreadsheets need an apostrophe before a text that begins with a minus.
            bool hasEscapedMinus = Name is "flags" && cell.Text is ['\'', '-', .., not '\''];
            string text = hasEscapedMinus ? cell.Text[1..] : cell.Text;
            YamlScalar value = new(cell.At, IsText ? text : Normalized(Keyboard.Typed(text), sign), IsQuoted: IsText);
            Shape.Check(value);
            if (Shape is RelativeDuration && RelativeDuration.Relation(value) is { To: var other })
                RelativeDuration.RejectUnknown(other, value);
            return value;
        }
        catch (Exception error) when (error is FormatException or ScenarioException)
        {
            string why = error is ScenarioException placed ? RoleFlag.ReasonOf(placed) : error.Message;
            bool hasAdvice = why.Contains(';');
            if (!hasAdvice) why += $"; write {Shape.Expected}, or leave the cell empty to keep the scenario's value";
            throw cell.At.Error($"{where}: {why}");
        }
    }

    private static SetColumn? Named(YamlScalar heading, string text, string unit)
    {
        if (Suggestions.Same(text, NameHeadings) is not null) return new(heading, OfNames, Scalars.SetName, "");
        if (Suggestions.Same(text, NoteHeadings) is not null) return new(heading, OfDescriptions, Scalars.Text, "");
        InputPath? input = (InputList.Spelt(text) ?? InputList.Spelt(text.ToLowerInvariant())) is { } name
            ? InputList.FindByName(name)
            : InputList.Labelled(text);
        bool fitsInCell = input is { Refusal: null } or { Path: "flags" };
        return fitsInCell ? new(heading, input!.Path, input.Field.Shape, unit) : null;
    }

    /// <summary>A number with a decimal point, and with the heading's unit if it has none; other text is
    /// kept.</summary>
    private string Normalized(string text, DecimalSign sign)
    {
        if (Number.Match(text) is not { Success: true, Groups: var parts }) return text;
        (string digits, string cellUnit) = (parts["digits"].Value, parts["unit"].Value);
        // Among decimal commas, 1.045s may have been copied from a command line.
        if (sign is DecimalSign.Comma && (cellUnit is not "" || Unit is "s") && digits.Contains('.'))
            sign = DecimalSign.Unknown;
        if (Numeral.Plain(digits, sign) is not { } plain) return text;
        if (cellUnit is not "" || CountUnits.Contains(Unit, StringComparer.OrdinalIgnoreCase)) return plain + cellUnit;
        return plain + (Shape.Takes(Yaml.Word(plain + Unit)) ? Unit : Unit.ToLowerInvariant());
    }
}
