using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Rules;

/// <summary>The program that <c>flowsim new rule</c> writes, compiled and run as a process with workers.</summary>
public sealed class RuleHostTests
{
    /// <summary>For the calls that are not about workers.</summary>
    private static readonly string Workers = Sizes.Of("1", full: "2");

    [Test]
    public void The_template_is_a_short_program_and_its_scenario_and_replaces_neither()
    {
        using Written files = new();
        Assert.That(New(files), Is.EqualTo(ExitCode.Ok));
        string[] program = File.ReadAllLines(files.PathOf("s.cs"));
        Assert.That(program, Has.Length.AtMost(30));
        Assert.That(program[0]["#:project ".Length..], Does.Exist);
        Assert.That(files.Mistake(), Does.Contain("unknown controller rule 'clamped'"));

        File.Delete(files.PathOf("s.cs"));
        Assert.That(New(files), Is.EqualTo(ExitCode.BadInput));
        Assert.That(files.PathOf("s.cs"), Does.Not.Exist);
    }

    [Test, Long]
    public void Workers_and_shards_use_the_host_and_an_edit_repeats_only_the_runs_with_the_rule()
    {
        using Written files = new();
        New(files);
        File.WriteAllText(files.PathOf("s.yaml"),
            SomeRules.Scenario("sets: [ { name: base }, { name: new, rules: { controller: clamped } } ]"));
        Install(files, "host");
        string source = File.ReadAllText(files.PathOf("s.cs"));
        string[] options = ["--workers", "2", "--details"];

        UserProgram.Compile(files, source);
        Assert.That(Call(files, "run", "--workers", Workers, "--details"), Does.Contain("4 runs simulated, 0 cached"));
        UserProgram.Compile(files, source.Replace("// Each node", "\n\n// Every node"));
        Assert.That(Call(files, "run", options), Does.Contain("0 runs simulated, 4 cached"));
        UserProgram.Compile(files, source.Replace("/ 4;", "/ 3; Console.Write(1);"));
        Assert.That(Dotnet(files, ["host.dll", "run", "s.yaml", .. options]),
            Does.Contain("2 runs simulated, 2 cached").And.Contain("dotnet host.dll explain s.yaml"));
        Assert.That(Dotnet(files, "host.dll", "shards", "slurm", "s.yaml"),
            Does.Match(@"exec dotnet \S*host\.dll'? run s\.yaml"));
    }

    [Test, Long]
    public void The_templates_answer_has_all_its_sets()
    {
        using Written files = new();
        New(files);
        Install(files, "host");
        UserProgram.Compile(files, File.ReadAllText(files.PathOf("s.cs")));
        Reduce(files, ("consensus: 20", "consensus: 10"), ("1..12", "1..8"), ("time: 7m", "time: 3m"));
        string answer = Call(files, "run", "--workers", Workers);
        Assert.That(answer, Does.Contain("shipped").And.Contain("lower-gain").And.Contain("no-integrator"));
    }

    [Test, Long]
    public void The_procedure_template_protects_against_its_common_bug_with_any_workers_and_after_an_edit()
    {
        using Written files = new();
        New(files, "own-procedure");
        Install(files, "host");
        string source = File.ReadAllText(files.PathOf("s.cs"));
        UserProgram.Compile(files, source);
        Reduce(files, ("verification: 6", "execution: 3, verification: 3"),
            ("waves: 7, over: 5m", "waves: 3, over: 3m"));
        int seeds = Sizes.Of(1, full: 2);
        string[] run = ["--seeds", $"{seeds}", "--workers"];
        string answer = Call(files, "run", [.. run, "1", "--details"]);
        Assert.That(answer, Does.Contain($"{9 * seeds} runs simulated").And.Contain("The procedure left nodes"));
        Assert.That(Call(files, "explain", "--scenario", "own-procedure@common-bug", "--set",
            "own-canary", "--seed", "1"), Does.Contain("so it is rolled back").And.Not.Contain("halt"));

        // A fresh run fails unless it repeats the cached one.
        Dotnet(files, ["host.dll", "run", "s.yaml", .. run, "2", "--fresh", "--set", "own-canary"]);
        UserProgram.Compile(files, source.Replace("FromMinutes(30)", "FromMinutes(20)"));
        Assert.That(Call(files, "run", [.. run, Workers]),
            Does.Contain($"{3 * seeds} runs simulated, {6 * seeds} cached"));

        UserProgram.Compile(files, source.Replace("long goal", "System.Environment.Exit(0); long goal"));
        Assert.That(UserProgram.Dotnet(ExitCode.BadInput, files, ["host.dll", "run", "s.yaml", .. run, "2"]),
            Does.Match("the procedure 'canary' failed at [0-9.]+ s: it ended the program"));
    }

    [Test, Long]
    public void A_host_that_was_compiled_against_040_passes_its_check()
    {
        using Released.Release then = new(Released.Release.Sixth);
        using Written files = new();
        Install(files, "flowsim-host");
        foreach (string name in (string[])["flowsim-host.dll", "own.yaml", "own.baseline"])
            File.Copy(then.PathOf($"host/{name}"), files.PathOf(name));
        Assert.That(Dotnet(files, "flowsim-host.dll", "check", "own.yaml", "--workers", "1"),
            Does.Contain("6 runs simulated"));
    }

    /// <summary>Makes a template's scenario smaller, except at the full size.</summary>
    private static void Reduce(Written files, params (string Old, string Smaller)[] edits)
    {
        if (Sizes.AreFull) return;
        string text = File.ReadAllText(files.PathOf("s.yaml"));
        foreach ((string old, string smaller) in edits)
        {
            Assert.That(text, Does.Contain(old));
            text = text.Replace(old, smaller);
        }

        files.With("s.yaml", text);
    }

    private static void Install(Written files, string host)
    {
        foreach (string library in Directory.EnumerateFiles(AppContext.BaseDirectory, "*.dll"))
            File.Copy(library, files.PathOf(Path.GetFileName(library)));
        File.Copy(Path.Combine(AppContext.BaseDirectory, "flowsim.runtimeconfig.json"),
            files.PathOf($"{host}.runtimeconfig.json"));
    }

    private static int New(Written files, string kind = "rule") =>
        CommandLine.Run(["new", kind, files.PathOf("s.yaml")], TextWriter.Null, TextWriter.Null);

    /// <summary>A command on <c>s.yaml</c> that needs no process of its own. It has one at the full size, and on
    /// Windows, which cannot delete a loaded assembly.</summary>
    private static string Call(Written files, string verb, params string[] options) =>
        Sizes.AreFull || OperatingSystem.IsWindows()
            ? Dotnet(files, ["host.dll", verb, "s.yaml", .. options])
            : LoadedHost.Call(files, verb, options);

    private static string Dotnet(Written files, params string[] words) => UserProgram.Dotnet(ExitCode.Ok, files, words);
}
