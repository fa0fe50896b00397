using System.Threading.Tasks;
using PuppeteerSharp;

namespace FlowSim.Tests.Browser;

/// <summary>A browser of the machine, without a window. Tests that need one are skipped where there is none,
/// except under .ci/run.</summary>
internal static class Chromium
{
    private const string Setting = "FLOWSIM_CHROMIUM";

    private static readonly string[] Names = ["chromium", "chromium-browser", "google-chrome", "chrome"];

    /// <summary>Starts it.</summary>
    public static Task<IBrowser> Start()
    {
        if (Find() is not { } program)
        {
            const string missing = $"There is no Chromium on the PATH or in {Setting}: no page was opened.";
            if (Environment.GetEnvironmentVariable("FLOWSIM_NEEDS_CHROMIUM") is "1") Assert.Fail(missing);
            Assert.Ignore(missing);
            throw new InvalidOperationException("NUnit goes on after a test is ignored.");
        }

        // Chromium refuses to start as root with its sandbox, which protects everybody else.
        string[] alone = Environment.IsPrivilegedProcess ? ["--no-sandbox"] : [];
        return Puppeteer.LaunchAsync(new LaunchOptions
        {
            Headless = true,
            ExecutablePath = program,
            Args = ["--disable-gpu", "--disable-quic", .. alone],
        });
    }

    private static string? Find() => Environment.GetEnvironmentVariable(Setting) is { Length: > 0 } named
        ? named
        : (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
            .SelectMany(folder => Names.Select(name => Path.Combine(folder, name))).FirstOrDefault(File.Exists);
}
