using System.Threading;

namespace FlowSim.Scenarios.Records;

/// <summary>Replaces a file that another program may have open.</summary>
/// <remarks>Windows refuses that for as long as anybody reads the file: a virus scanner, or the server of
/// <c>watch</c>. They are done in a moment. A spreadsheet is not, and then the write fails.</remarks>
internal static class BusyFile
{
    /// <summary>How often a refused move is tried; the pauses between add up to a second.</summary>
    internal const int MostTries = 21;

    /// <summary>ERROR_SHARING_VIOLATION as an HRESULT.</summary>
    internal const int SharingViolation = unchecked((int)0x80070020);

    /// <summary>Moves a file over another.</summary>
    public static void Replace(string from, string to)
    {
        if (OperatingSystem.IsWindows()) Retry(Move, () => Thread.Sleep(50));
        else Move();

        void Move() => File.Move(from, to, overwrite: true);
    }

    /// <summary>Moves again for as long as the failure is that of an open file.</summary>
    internal static void Retry(Action move, Action pause)
    {
        for (int tries = 1; ; tries++)
        {
            try
            {
                move();
                return;
            }
            catch (Exception e) when (tries < MostTries
                && e is UnauthorizedAccessException or IOException { HResult: SharingViolation })
            {
                pause();
            }
        }
    }
}
