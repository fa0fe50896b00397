namespace FlowSim.Tests.Browser;

/// <summary>Finds Chrome, Edge or Chromium where their installers put them.</summary>
internal static class BrowserSearch
{
    /// <summary>The environment variable that names the browser, and so replaces the search.</summary>
    public const string Setting = "FLOWSIM_CHROMIUM";

    /// <summary>Chromium is last: on Ubuntu it is a snap, which cannot read the tests' temporary files.</summary>
    private static readonly string[] Commands =
    [
        "google-chrome", "google-chrome-stable", "chrome", "microsoft-edge", "microsoft-edge-stable", "msedge",
        "chromium", "chromium-browser",
    ];

    private static readonly string[] MacApplications = ["Google Chrome", "Microsoft Edge", "Chromium"];
    private static readonly string[] LinuxPrograms = ["google/chrome/chrome", "microsoft/msedge/msedge"];
    private static readonly string[] WindowsFolders = ["ProgramFiles", "ProgramFiles(x86)", "LOCALAPPDATA"];

    private static readonly string[] WindowsPrograms =
    [
        @"Google\Chrome\Application\chrome.exe", @"Microsoft\Edge\Application\msedge.exe",
        @"Chromium\Application\chrome.exe",
    ];

    /// <summary>The browser of this machine; null for none.</summary>
    public static string? Find() => Find(
        OperatingSystem.IsWindows() ? HostSystem.Windows
        : OperatingSystem.IsMacOS() ? HostSystem.MacOS : HostSystem.Linux,
        Environment.GetEnvironmentVariable, File.Exists);

    /// <summary>The browser of a machine with these environment variables and files; null for none.</summary>
    public static string? Find(HostSystem system, Func<string, string?> variable, Func<string, bool> exists)
    {
        if (variable(Setting) is { Length: > 0 } named) return named;
        string[] path = (variable("PATH") ?? "")
            .Split(system is HostSystem.Windows ? ';' : ':', StringSplitOptions.RemoveEmptyEntries);
        IEnumerable<string> onPath =
            from command in Commands
            from folder in path
            select system is HostSystem.Windows ? $@"{folder.TrimEnd('\\')}\{command}.exe" : $"{folder}/{command}";
        const string root = "";
        IEnumerable<string> installed = system switch
        {
            HostSystem.Windows =>
                from program in WindowsPrograms
                from folder in WindowsFolders.Select(variable).OfType<string>()
                select $@"{folder}\{program}",
            HostSystem.MacOS =>
                from name in MacApplications
                from folder in (string?[])[root, variable("HOME")]
                select $"{folder}/Applications/{name}.app/Contents/MacOS/{name}",
            _ => LinuxPrograms.Select(program => $"{root}/opt/{program}"),
        };

        // Installed browsers come first: Homebrew leaves a script on the PATH after its browser is deleted.
        return installed.Concat(onPath).FirstOrDefault(exists);
    }
}

/// <summary>An operating system that the tests run on.</summary>
public enum HostSystem
{
    Linux,
    MacOS,
    Windows,
}
