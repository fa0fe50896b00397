namespace FlowSim.Tests.Browser;

/// <summary>The search for a browser, on simulated machines. Unix paths are written without their root.</summary>
public sealed class BrowserSearchTests
{
    private const string Root = "/";

    [TestCase(HostSystem.Linux, "usr/bin/chromium")]
    [TestCase(HostSystem.Linux, "snap/bin/chromium")]
    [TestCase(HostSystem.Linux, "usr/bin/google-chrome-stable")]
    [TestCase(HostSystem.Linux, "usr/bin/microsoft-edge")]
    [TestCase(HostSystem.Linux, "opt/google/chrome/chrome")]
    [TestCase(HostSystem.Linux, "opt/microsoft/msedge/msedge")]
    [TestCase(HostSystem.MacOS, "Applications/Google Chrome.app/Contents/MacOS/Google Chrome")]
    [TestCase(HostSystem.MacOS, "Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge")]
    [TestCase(HostSystem.MacOS, "Users/ann/Applications/Chromium.app/Contents/MacOS/Chromium")]
    [TestCase(HostSystem.Windows, @"Program Files\Google\Chrome\Application\chrome.exe")]
    [TestCase(HostSystem.Windows, @"Program Files (x86)\Microsoft\Edge\Application\msedge.exe")]
    [TestCase(HostSystem.Windows, @"Users\ann\AppData\Local\Google\Chrome\Application\chrome.exe")]
    [TestCase(HostSystem.Windows, @"tools\chrome.exe")]
    public void A_browser_is_found_in_its_usual_place(HostSystem system, string path) =>
        Assert.That(Find(system, null, path), Is.EqualTo(RootOf(system) + path));

    [Test]
    public void A_machine_without_a_browser_has_none([Values] HostSystem system) =>
        Assert.That(Find(system, "", "usr/bin/firefox"), Is.Null);

    [Test]
    public void The_setting_replaces_the_search() =>
        Assert.That(Find(HostSystem.Linux, "mine", "usr/bin/chromium"), Is.EqualTo("mine"));

    [Test]
    public void Chrome_is_preferred_to_a_snap() =>
        Assert.That(Find(HostSystem.Linux, null, "snap/bin/chromium", "usr/bin/google-chrome"),
            Is.EqualTo(Root + "usr/bin/google-chrome"));

    private static string RootOf(HostSystem system) => system is HostSystem.Windows ? "D:" + '\\' : Root;

    private static string? Find(HostSystem system, string? setting, params string[] files)
    {
        string root = RootOf(system);
        return BrowserSearch.Find(system, name => (name, system) switch
        {
            (BrowserSearch.Setting, _) => setting,
            ("PATH", HostSystem.Windows) => $@"{root}Windows;{root}tools\;",
            ("PATH", _) => $"{root}snap/bin:{root}usr/bin",
            ("HOME", HostSystem.MacOS) => $"{root}Users/ann",
            ("ProgramFiles", HostSystem.Windows) => $"{root}Program Files",
            ("ProgramFiles(x86)", HostSystem.Windows) => $"{root}Program Files (x86)",
            ("LOCALAPPDATA", HostSystem.Windows) => $@"{root}Users\ann\AppData\Local",
            _ => null,
        }, path => files.Select(file => root + file).Contains(path));
    }
}
