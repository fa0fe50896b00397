using System.Threading.Tasks;
using PuppeteerSharp;

namespace FlowSim.Tests.Browser;

/// <summary>A browser of the machine, without a window. Tests that need one are skipped where there is none,
/// except under .ci/run.</summary>
internal static class Chromium
{
    /// <summary>Starts it.</summary>
    public static Task<IBrowser> Start()
    {
        if (BrowserSearch.Find() is not { } program)
        {
            const string missing = $"Found no Chrome, Edge or Chromium; name one in {BrowserSearch.Setting}.";
            if (Environment.GetEnvironmentVariable("FLOWSIM_NEEDS_CHROMIUM") is "1") Assert.Fail(missing);
            Assert.Ignore(missing);
            throw new InvalidOperationException("NUnit goes on after a test is ignored.");
        }

        // Chromium refuses to start as root with its sandbox, which protects everybody else.
        string[] alone = Environment.IsPrivilegedProcess && OperatingSystem.IsLinux() ? ["--no-sandbox"] : [];
        return Puppeteer.LaunchAsync(new LaunchOptions
        {
            Headless = true,
            ExecutablePath = program,
            Args = ["--disable-gpu", "--disable-quic", .. alone],
        });
    }
}
