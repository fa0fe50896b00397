using System.Reflection;

namespace FlowSim.ProfileConverter;

/// <summary>Converts the profile that the .NET runtime writes as text to the MIBC file that its compiler reads.
/// </summary>
/// <remarks>Neither format is documented. <see cref="TextProfile"/> and <see cref="MibcFile"/> name the files of
/// dotnet/runtime that define them.</remarks>
internal static class Converter
{
    /// <summary>A method that ran less often has no say in the speed, and its untaken branches mean little.</summary>
    private const int LeastCount = 100;

    /// <summary>The text omits the type arguments of generic methods, so some methods never resolve.</summary>
    private const double LeastResolvedShare = 0.7;

    private static int Main(string[] words)
    {
        if (words is not [string program, string text, string output])
        {
            Console.Error.WriteLine("usage: ProfileConverter PROGRAM-FOLDER TEXT-PROFILE MIBC-FILE");
            return 2;
        }

        try
        {
            Symbols symbols = Symbols.Load(program);
            ResolvedMethod[] methods = ResolveHotMethods(TextProfile.Parse(File.ReadLines(text)), symbols);
            // An interruption must not leave half a profile, which the compiler could not read.
            File.WriteAllBytes($"{output}.tmp", MibcFile.Encode(Path.GetFileName(output), methods, symbols));
            File.Move($"{output}.tmp", output, overwrite: true);
            Console.WriteLine(FormattableString.Invariant($"{output} has the profiles of {methods.Length} methods"));
            return 0;
        }
        catch (Exception problem) when (problem is InvalidDataException or IOException)
        {
            Console.Error.WriteLine($"{output} was not renewed: {problem.Message}");
            return 1;
        }
    }

    /// <summary>Finds the methods that ran often, in an order that does not depend on when they first ran.</summary>
    /// <exception cref="InvalidDataException">Too few were found for a useful profile.</exception>
    internal static ResolvedMethod[] ResolveHotMethods(IEnumerable<MethodProfile> profiles, Symbols symbols)
    {
        MethodProfile[] hot = [.. profiles.Where(profile => profile.HighestCount >= LeastCount)
            .OrderBy(profile => profile.Name, StringComparer.Ordinal).ThenBy(profile => profile.CodeSize)
            .ThenByDescending(profile => profile.HighestCount)];
        List<ResolvedMethod> resolved = [];
        foreach (MethodProfile profile in hot)
        {
            if (symbols.FindMethod(profile.Name, profile.CodeSize) is { } method)
                resolved.Add(new ResolvedMethod(method, profile.Probes));
        }

        if (resolved.Count == 0 || resolved.Count < LeastResolvedShare * hot.Length)
        {
            throw new InvalidDataException(
                FormattableString.Invariant($"the program has only {resolved.Count} of {hot.Length} hot methods. ")
                + "Either another build was trained, or the runtime names its methods differently now.");
        }

        // The runtime can compile a method twice, but a MIBC file may list it only once.
        return [.. resolved.DistinctBy(resolvedMethod => resolvedMethod.Method)];
    }
}

/// <summary>A method of the program, with what its probes recorded.</summary>
internal sealed record ResolvedMethod(MethodBase Method, IReadOnlyList<Probe> Probes);
