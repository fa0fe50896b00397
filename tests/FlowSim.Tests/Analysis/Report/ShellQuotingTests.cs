using System.Diagnostics;
using System.Net;
using System.Text;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Analysis;

/// <summary>The words of a printed command reach the program unchanged, in every shell.</summary>
public sealed class ShellQuotingTests
{
    private const string Home = @"USERPROFILE=home\ann";
    private const string SystemModules = @"programs\WindowsPowerShell\Modules;system32\WindowsPowerShell\v1.0\Modules";

    /// <summary>All shells, by name.</summary>
    internal static readonly Dictionary<string, ShellQuoting> Shells = new()
    {
        ["sh"] = ShellQuoting.Posix,
        ["pwsh on Unix"] = ShellQuoting.UnixPowerShell,
        ["pwsh"] = ShellQuoting.PowerShell,
        ["powershell"] = ShellQuoting.WindowsPowerShell,
        ["cmd"] = ShellQuoting.Cmd,
        ["Git Bash"] = ShellQuoting.GitBash,
    };

    /// <summary>Each trap of a shell alone, then seeded combinations of them.</summary>
    internal static string[] Words()
    {
        string[] pieces =
        [
            .. "a01 '\"\\$`(){}[]#:,=-+.~*?&|<>!%@;^/\n\r\tü‘’“”„–\u00a0\u2028".Select(char.ToString),
            "", "😀", "--", "--x=a.b", "-x.y", "-x:y", "1..5", "1kb", "1e3", "0x10", "1d", "1.50", "$HOME", "%PATH%",
            "$&", "@a",
        ];
        Random random = new(1);
        return
        [
            .. pieces, .. Enumerable.Range(0, 500).Select(i => string.Concat(random.GetItems(pieces, 2 + i % 5)))
                .Where(word => word is not "--%"),
        ];
    }

    [TestCase("compare.yaml")]
    [TestCase("../a/b_c.yaml")]
    [TestCase("hcu-today+as-planned+1")]
    [TestCase("name@bad-day")]
    [TestCase("timeout=1.5s")]
    [TestCase("--until-decided")]
    [TestCase("40")]
    public void A_plain_word_is_never_quoted(string word) =>
        Assert.That(Shells.Values.Select(shell => shell.Spell(word)), Has.All.EqualTo(word));

    [TestCase("my study.yaml")]
    [TestCase(@"results\Zoë (2)\s.yaml")]
    [TestCase("a=10%,b=20%")]
    [TestCase("a&b|c<d>e^f;g#")]
    [TestCase("@a")]
    [TestCase("1..5")]
    [TestCase("1kb")]
    [TestCase("1e3")]
    [TestCase("0x10")]
    [TestCase("1d")]
    [TestCase("007")]
    [TestCase("-x:y")]
    [TestCase("--x=a.b")]
    [TestCase("--")]
    public void The_shells_of_a_system_share_a_spelling(string word)
    {
        ShellQuoting[] windows =
            [ShellQuoting.PowerShell, ShellQuoting.WindowsPowerShell, ShellQuoting.Cmd, ShellQuoting.GitBash];
        Assert.That(windows.Select(shell => shell.Spell(word)), Has.All.EqualTo($"\"{word}\""));
        Assert.That(ShellQuoting.UnixPowerShell.Spell(word), Is.EqualTo($"'{word}'"));
    }

    [TestCase("sh", "a=1,b=2", "a=1,b=2")]
    [TestCase("sh", "=a", "'=a'")]
    [TestCase("sh", "it's", @"'it'\''s'")]
    [TestCase("pwsh on Unix", "it's", "\"it's\"")]
    [TestCase("pwsh on Unix", "it’s $5", "\"it’s `$5\"")]
    [TestCase("pwsh", "$a `b` \"c\" “d”\n", "\"`$a ``b`` `\"c`\" `“d`”`n\"")]
    [TestCase("pwsh", @"a b\", @"""a b\""")]
    [TestCase("pwsh", "", "\"\"")]
    [TestCase("powershell", "$a", "\"`$a\"")]
    [TestCase("powershell", "it's \"b\"", "'\"it''s \"\"b\"\"\"'")]
    [TestCase("powershell", @"a b\", @"'""a b\\""'")]
    [TestCase("powershell", "", "'\"\"'")]
    [TestCase("cmd", "it's $a", "\"it's $a\"")]
    [TestCase("cmd", "a\" & b", "\"a\"\" & b\"")]
    [TestCase("cmd", @"a b\", @"""a b\\""")]
    [TestCase("cmd", @"a\%PATH%", @"""a\\""%""PATH%""")]
    [TestCase("cmd", "a\nb", "\"a b\"")]
    [TestCase("cmd", "", "\"\"")]
    [TestCase("Git Bash", @"\\server\share", @"'\\server\share'")]
    [TestCase("Git Bash", "a!b", "'a!b'")]
    public void Other_words_are_spelled_for_one_shell(string shell, string word, string spelled) =>
        Assert.That(Shells[shell].Spell(word), Is.EqualTo(spelled));

    [TestCase(false, "sh")]
    [TestCase(false, "pwsh on Unix", "PSModulePath=modules")]
    [TestCase(false, "sh", "PSModulePath=modules", "FLOWSIM_SHELL=zsh")]
    [TestCase(false, "pwsh on Unix", "FLOWSIM_SHELL=pwsh")]
    [TestCase(false, "sh", "FLOWSIM_SHELL=unknown")]
    [TestCase(true, "powershell")]
    [TestCase(true, "cmd", Home, "PROMPT=$P$G", "PSModulePath=" + SystemModules)]
    [TestCase(true, "powershell", Home, "PROMPT=$P$G", @"PSModulePath=home\ann\WindowsPowerShell\Modules")]
    [TestCase(true, "pwsh", Home, "PROMPT=$P$G", @"PSModulePath=home\ann\PowerShell\Modules;" + SystemModules)]
    [TestCase(true, "Git Bash", Home, "MSYSTEM=MINGW64", "PSModulePath=" + SystemModules)]
    [TestCase(true, "cmd", "MSYSTEM=MINGW64", "FLOWSIM_SHELL=CMD")]
    public void The_environment_tells_the_shell(bool isWindows, string shell, params string[] environment)
    {
        var variables = environment.Select(text => text.Split('=', 2))
            .ToDictionary(texts => texts[0], texts => texts[1]);
        Assert.That(ShellQuoting.Of(isWindows, variables.GetValueOrDefault), Is.SameAs(Shells[shell]));
    }

    [TestCase("sh")]
    [TestCase("Git Bash")]
    [Platform(Exclude = "Win")]
    public void A_POSIX_shell_reads_each_word_back(string shell) =>
        Assert.That(Output(new("sh", ["-c", Printing(shell, Words())])).Split('\0')[..^1], Is.EqualTo(Words()));

    /// <remarks>The legacy mode stands in for Windows PowerShell. They count an escaped double quote differently, so
    /// those words are left out.</remarks>
    [TestCase("pwsh on Unix", "Standard")]
    [TestCase("pwsh", "Standard")]
    [TestCase("powershell", "Legacy")]
    [Platform(Exclude = "Win")]
    [Long]
    public void PowerShell_reads_each_word_back(string shell, string mode)
    {
        string[] words = [.. Words().Where(word => mode is "Standard" || !word.Contains("\\\""))];
        using Written files = new();
        string script = $"$PSNativeCommandArgumentPassing = '{mode}'\n{Printing(shell, words)}\n";
        Assert.That(PowerShellScript.Run(files, script).Split('\0')[..^1], Is.EqualTo(words));
    }

    [Test]
    [Long]
    public void Hints_are_for_the_shell_of_the_user_and_shard_scripts_for_Linux()
    {
        using Written files = new();
        Directory.CreateDirectory(files.PathOf("a b"));
        string file = Path.Combine("a b", "s.yaml");
        string Call(params string[] words)
        {
            ProcessStartInfo start = TestedProgram.StartInfo(words);
            start.WorkingDirectory = files.Root;
            start.Environment[ShellQuoting.OverrideVariable] = "cmd";
            return Output(start);
        }

        Assert.That(Call("new", "compare", file), Does.EndWith($" flowsim run \"{file}\"\n"));
        files.With(file, Tiny.Text);
        Assert.That(Call("run", file, "--out", "1d", "--workers", "1", "--details"),
            Does.Contain($"flowsim explain \"{file}\" --scenario tiny").And.Contain(" --out \"1d\"\n"));
        Assert.That(File.ReadAllText(files.PathOf("1d/s.html")),
            Does.Contain(WebUtility.HtmlEncode(PageJson.Serialize(ShellQuoting.Cmd))));
        Assert.That(Call("shards", "slurm", file), Does.Contain("\nexec flowsim run 'a b/s.yaml' --shard "));
    }

    private static string Printing(string shell, string[] words) =>
        $"printf '%s\\0' {string.Join(' ', words.Select(Shells[shell].Spell))}";

    private static string Output(ProcessStartInfo start)
    {
        start.RedirectStandardOutput = true;
        start.StandardOutputEncoding = Encoding.UTF8;
        using Process process = Process.Start(start)!;
        string output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return output;
    }
}
