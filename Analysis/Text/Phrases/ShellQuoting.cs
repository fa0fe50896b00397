using System.Text.RegularExpressions;

namespace FlowSim.Analysis.Text;

/// <summary>A shell's rules for quoting one argument. The HTML report applies them too, so their patterns must mean the
/// same in .NET and JavaScript.</summary>
/// <remarks>A system's shells share a quoting form wherever possible: single quotes on Unix, double quotes on Windows.
/// So guessing the wrong shell matters only for the rare words without a common form.</remarks>
/// <param name="Forms">The quoting forms, simplest first. The last accepts any word.</param>
internal sealed record ShellQuoting(IReadOnlyList<WordForm> Forms)
{
    /// <summary>The environment variable that overrides shell detection.</summary>
    public const string OverrideVariable = "FLOWSIM_SHELL";

    /// <summary>A pattern for the end of a word; <c>$</c> would also match before a final line break in .NET.</summary>
    private const string EndOfWord = @"(?![\s\S])";

    /// <summary>A percent sign that cmd may take for the start of a variable.</summary>
    private const string CmdVariableStart = "%(?=[A-Za-z_=][^%]*%)";

    /// <summary>The characters that PowerShell treats as single quotes.</summary>
    private const string Apostrophes = @"'\u2018-\u201b";

    /// <summary>Unquoted words in POSIX shells. Excludes a leading <c>=</c>, which zsh expands.</summary>
    private static readonly WordForm PosixBare = new($"^{EndOfWord}|^=|[^A-Za-z0-9/._+,=:@-]", "");

    /// <summary>
    /// Unquoted words that also suit PowerShell, which interprets commas, a leading <c>@</c>, <c>--</c>, <c>-x.y</c>,
    /// <c>-x:y</c>, and numbers such as <c>1kb</c> or <c>007</c>.
    /// </summary>
    private static readonly WordForm Bare = new(
        $"{PosixBare.Unfit}|,|^@|^--$|^-.*[.:]|^(?!(0|[1-9][0-9]*)$)[+-]?[.]?[0-9]", "");

    /// <summary>Single quotes. An apostrophe closes them, is escaped, and opens them again.</summary>
    private static readonly WordForm PosixQuoted = new(null, "'", new WordEscape("'", @"'\''"));

    private static readonly WordEscape[] LineBreaks = [new(@"\n", "`n"), new(@"\r", "`r")];

    /// <summary>Double quotes, with a backtick before quotation marks, dollar signs and backticks.</summary>
    private static readonly WordForm PowerShellQuoted =
        new(null, "\"", [new(@"[""$`\u201c-\u201e]", "`$&"), .. LineBreaks]);

    /// <summary>sh, bash and zsh.</summary>
    public static ShellQuoting Posix { get; } = new([PosixBare, PosixQuoted]);

    /// <summary>PowerShell 7 on Linux and macOS. It takes single quotes for a word without apostrophes or line
    /// breaks.</summary>
    public static ShellQuoting UnixPowerShell { get; } =
        new([Bare, new($@"[{Apostrophes}\r\n]", "'"), PowerShellQuoted]);

    /// <summary>PowerShell 7.3 and later on Windows.</summary>
    public static ShellQuoting PowerShell { get; } = new([Bare, PowerShellQuoted]);

    /// <summary>
    /// Windows PowerShell 5.1, which passes arguments on unescaped. A word needs a second, inner level of quotes if it
    /// is empty, has a double quote or ends in a backslash.
    /// </summary>
    public static ShellQuoting WindowsPowerShell { get; } = new(
    [
        Bare,
        PowerShellQuoted with { Unfit = $@"^{EndOfWord}|""|\\{EndOfWord}" },
        new(Unfit: null, "'", DoubledBackslashes($"\"|{EndOfWord}"), DoubledQuotes, InnerQuotes, DoubledApostrophes),
    ]);

    /// <summary>cmd.exe, which has no way to write a line break.</summary>
    /// <remarks>A quote after a percent sign becomes part of the variable's name, and cmd leaves an unknown name alone.
    /// </remarks>
    public static ShellQuoting Cmd { get; } = new(
    [
        Bare,
        new(Unfit: null, "\"", LineBreaksAsSpaces, DoubledBackslashes($"\"|{CmdVariableStart}|{EndOfWord}"),
            DoubledQuotes,
            QuotedPercentSigns),
    ]);

    /// <summary>Git Bash, and other POSIX shells on Windows. It takes double quotes for a word in which they would
    /// expand or unescape nothing.</summary>
    public static ShellQuoting GitBash { get; } = new([Bare, new(@"[""$`!\r\n]|\\\\|\\$", "\""), PosixQuoted]);

    /// <summary>The shell that started this process.</summary>
    public static ShellQuoting Current => field ??= Of(OperatingSystem.IsWindows(), Environment.GetEnvironmentVariable);

    private static WordEscape DoubledQuotes => new("\"", "\"\"");

    private static WordEscape DoubledApostrophes => new($"[{Apostrophes}]", "$&$&");

    private static WordEscape InnerQuotes => new(@"^[\s\S]*", "\"$&\"");

    private static WordEscape LineBreaksAsSpaces => new(@"[\r\n]", " ");

    private static WordEscape QuotedPercentSigns => new(CmdVariableStart, "\"%\"");

    /// <summary>Doubles the backslashes that precede a pattern, where they would escape a quote.</summary>
    private static WordEscape DoubledBackslashes(string nextPattern) => new($@"\\+(?={nextPattern})", "$&$&");

    /// <summary>The shell that <see cref="OverrideVariable"/> names, or else the one inferred from other environment
    /// variables.
    /// </summary>
    public static ShellQuoting Of(bool isWindows, Func<string, string?> readVariable)
    {
        bool IsSet(string name) => !string.IsNullOrEmpty(readVariable(name));
        switch (readVariable(OverrideVariable)?.ToLowerInvariant())
        {
            case "sh" or "bash" or "zsh": return Posix;
            case "pwsh": return isWindows ? PowerShell : UnixPowerShell;
            case "powershell": return WindowsPowerShell;
            case "cmd": return Cmd;
        }

        if (!isWindows) return IsSet("PSModulePath") ? UnixPowerShell : Posix;
        if (IsSet("MSYSTEM")) return GitBash;

        // Every Windows process has PSModulePath; PowerShell adds the user's folder, named after its edition. Check
        // this before cmd's PROMPT, which batch files started from PowerShell also set.
        string[] modules = (readVariable("PSModulePath") ?? "").Split(';');
        if (modules.Any(path => path.EndsWith(@"\PowerShell\Modules", StringComparison.OrdinalIgnoreCase)))
            return PowerShell;
        bool hasOwnModules = readVariable("USERPROFILE") is { Length: > 0 } home
            && modules.Any(path => path.StartsWith(home, StringComparison.OrdinalIgnoreCase));
        return IsSet("PROMPT") && !hasOwnModules ? Cmd : WindowsPowerShell;
    }

    /// <summary>Quotes a word in the simplest form that fits.</summary>
    public string Spell(string word)
    {
        WordForm form = Forms.First(wordForm => wordForm.Unfit is null || !Regex.IsMatch(word, wordForm.Unfit));
        return form.Mark
            + form.Escapes.Aggregate(word, (text, escape) => Regex.Replace(text, escape.Pattern, escape.With))
            + form.Mark;
    }
}

/// <summary>One way to quote a word.</summary>
/// <param name="Unfit">Matches the words that this form cannot quote; null for none.</param>
/// <param name="Mark">The quotation mark on both sides.</param>
/// <param name="Escapes">Applied to the word in this order.</param>
internal sealed record WordForm(string? Unfit, string Mark, params IReadOnlyList<WordEscape> Escapes);

/// <summary>Replaces every match of a pattern; <c>$&amp;</c> stands for the match.</summary>
internal sealed record WordEscape(string Pattern, string With);
