using System.Threading;

namespace FlowSim.Scenarios.Records;

/// <summary>Replaces or locks a file that another process may have open.</summary>
/// <remarks>Windows refuses the move while the file has a reader. A virus scanner or the <c>watch</c> server closes it
/// quickly; a spreadsheet does not, and the write then fails.</remarks>
internal static class BusyFile
{
    /// <summary>Maximum attempts per move; the pauses add up to one second.</summary>
    internal const int MaxTries = 21;

    /// <summary>ERROR_SHARING_VIOLATION as an HRESULT.</summary>
    internal const int SharingViolation = unchecked((int)0x80070020);

    public static void Replace(string from, string to)
    {
        if (OperatingSystem.IsWindows()) Retry(Move, () => Thread.Sleep(50));
        else Move();

        void Move() => File.Move(from, to, overwrite: true);
    }

    /// <summary>Opens a file, and waits up to a minute while another process has locked it. The lock is released if the
    /// process exits.</summary>
    public static FileStream Lock(string path, FileMode mode, FileAccess access, FileShare share)
    {
        const int MaxLockTries = 6000;
        for (int tries = 1; ; tries++)
        {
            try
            {
                return new FileStream(path, mode, access, share, bufferSize: 0);
            }
            catch (IOException e) when (e is not FileNotFoundException && tries < MaxLockTries && File.Exists(path))
            {
                Thread.Sleep(10);
            }
        }
    }

    /// <summary>Retries the move while it fails because the file is open.</summary>
    internal static void Retry(Action move, Action pause)
    {
        for (int tries = 1; ; tries++)
        {
            try
            {
                move();
                return;
            }
            catch (Exception e) when (tries < MaxTries
                && e is UnauthorizedAccessException or IOException { HResult: SharingViolation })
            {
                pause();
            }
        }
    }
}
