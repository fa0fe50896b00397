using FlowSim.ProtocolState;

namespace FlowSim.Upgrades;

/// <summary>A change of the reference behaviour: from some block on, another image defines correct execution.</summary>
/// <remarks>Only observers and the runbook's operators read it. Nodes do not know it, and their logic must not depend
/// on it.</remarks>
/// <param name="Image">The index of the new reference image.</param>
internal abstract record SpecifiedChange(int Image)
{
    /// <summary>Whether the change applies to a block.</summary>
    /// <param name="state">The protocol state that it commits to; null if not simulated.</param>
    /// <param name="sporked">The lowest height that was executed after a spork; null before any.</param>
    public abstract bool Applies(Height height, CommittedState? state, Height? sporked);

    /// <summary>Whether the change applies to a block with a timestamp. Observers call this overload.</summary>
    public virtual bool Applies(Height height, CommittedState? state, Height? sporked, SimTime timestamp) =>
        Applies(height, state, sporked);

    /// <summary>The first height to which the change applies; null if that depends on the blocks.</summary>
    /// <param name="sporked">The lowest height that was executed after a spork; null before any.</param>
    public virtual Height? First(Height? sporked) => null;

    /// <summary>Whether a service event announces the change.</summary>
    public virtual bool IsAnnouncedBy(ServiceEvent emitted) => false;

    /// <summary>The changes of execution rules that governance's calls request: protocol versions, execution versions,
    /// then version boundaries.</summary>
    /// <remarks>Every call is treated as successful. This is safe because observers pass only the boundaries that the
    /// contract holds, and a version change applies only to blocks whose state has that version.</remarks>
    /// <param name="calls">Governance's contract calls, in order.</param>
    public static IReadOnlyList<SpecifiedChange> RequestedBy(
        IReadOnlyList<Image> images, IReadOnlyList<ContractCall> calls)
    {
        SortedList<Height, SpecifiedChange> boundaries = [];
        SortedSet<ulong> protocolVersions = [];
        SortedSet<ulong> executionVersions = [];
        foreach (ContractCall call in calls)
        {
            switch (call)
            {
                case ContractCall.SetBoundary { Boundary: var boundary }:
                    boundaries.Remove(boundary.Height);
                    if (ImageMeeting(images, boundary.Version) is { } image)
                        boundaries.Add(boundary.Height, new FromHeight(boundary.Height, image));
                    break;
                case ContractCall.DeleteBoundary { Height: var height }:
                    boundaries.Remove(height);
                    break;
                case ContractCall.Emit { Event: ServiceEvent.ProtocolStateVersionUpgrade upgrade }:
                    protocolVersions.Add(upgrade.NewVersion);
                    break;
                case ContractCall.Emit { Event: ServiceEvent.ExecutionVersionUpgrade upgrade }:
                    executionVersions.Add(upgrade.NewVersion);
                    break;
            }
        }

        return
        [
            .. ForProtocolVersions(images, protocolVersions),
            .. ImagesFor(images, executionVersions, image => image.Execution, entry => entry.ExecutionVersion)
                .Select(entry => new FromExecutionVersion(entry.Version, entry.Image)),
            .. boundaries.Values,
        ];
    }

    /// <summary>
    /// The index of the image that defines correct execution from a version boundary on; null if no image is new
    /// enough.
    /// </summary>
    /// <remarks>A boundary is a minimum version. The first image is kept if it meets that minimum; otherwise the oldest
    /// image that does is chosen. Ties go to the lower index.</remarks>
    /// <param name="minimum">The boundary's version.</param>
    public static int? ImageMeeting(IReadOnlyList<Image> images, string minimum)
    {
        int? oldest = null;
        for (int i = 0; i < images.Count && oldest != 0; i++)
        {
            if (!images[i].Meets(minimum)) continue;
            if (oldest is not { } other || images[i].Version!.CompareTo(images[other].Version) < 0) oldest = i;
        }

        return oldest;
    }

    /// <summary>The changes of the reference image for the given protocol state versions, in ascending order.</summary>
    internal static IEnumerable<SpecifiedChange> ForProtocolVersions(IReadOnlyList<Image> images,
        IEnumerable<ulong> versions) =>
        ImagesFor(images, versions, image => image.Protocol, entry => entry.ProtocolVersion)
            .Select(entry => new FromVersion(entry.Version, entry.Image));

    /// <summary>
    /// For each version, the image that defines correct execution: normally the first that supports the version.
    /// </summary>
    /// <remarks>The image chosen for one version may support the next version without having its execution rules. The
    /// first supporting image with rules for that version, if any, is then chosen.</remarks>
    private static IEnumerable<(ulong Version, int Image)> ImagesFor(IReadOnlyList<Image> images,
        IEnumerable<ulong> versions, Func<Image, VersionSupport> support, Func<ImageBehaviour, ulong?> versionOfRules)
    {
        int reference = 0;
        foreach (ulong version in versions)
        {
            int[] supporting = [.. Enumerable.Range(0, images.Count).Where(i => support(images[i]).Reads(version))];
            if (supporting.Length == 0) continue;
            if (supporting[0] > reference)
            {
                reference = supporting[0];
            }
            else
            {
                int fallback = supporting.Contains(reference) ? reference : supporting[0];
                reference = supporting.FirstOrDefault(
                    i => images[i].Behaviours.Any(entry => versionOfRules(entry) == version), fallback);
            }

            yield return (version, reference);
        }
    }

    /// <summary>Applies from a height, like a version boundary.</summary>
    public sealed record FromHeight(Height Height, int Image) : SpecifiedChange(Image)
    {
        public override bool Applies(Height height, CommittedState? state, Height? sporked) => height >= Height;

        public override Height? First(Height? sporked) => Height;

        public override bool IsAnnouncedBy(ServiceEvent emitted)
        {
            if (emitted is not ServiceEvent.VersionBeacon beacon) return false;
            foreach (VersionBoundary boundary in beacon.Boundaries)
            {
                if (boundary.Height == Height) return true;
            }

            return false;
        }
    }

    /// <summary>Applies from a block timestamp, so its height depends on the blocks.</summary>
    public sealed record FromTime(SimTime Time, int Image) : SpecifiedChange(Image)
    {
        public override bool Applies(Height height, CommittedState? state, Height? sporked) =>
            Applies(height, state, sporked, SimTime.Zero);

        public override bool Applies(Height height, CommittedState? state, Height? sporked, SimTime timestamp) =>
            timestamp >= Time;
    }

    /// <summary>Applies to blocks executed after a spork, so its height depends on the spork.</summary>
    public sealed record FromRoot(int Image) : SpecifiedChange(Image)
    {
        public override bool Applies(Height height, CommittedState? state, Height? sporked) => height >= sporked;

        public override Height? First(Height? sporked) => sporked;
    }

    /// <summary>Applies to blocks with at least the given protocol state version.</summary>
    public sealed record FromVersion(ulong Version, int Image) : SpecifiedChange(Image)
    {
        public override bool Applies(Height height, CommittedState? state, Height? sporked) =>
            ((state as KeyValueSnapshot)?.Version ?? 0) >= Version;

        public override bool IsAnnouncedBy(ServiceEvent emitted) =>
            emitted is ServiceEvent.ProtocolStateVersionUpgrade upgrade && upgrade.NewVersion == Version;
    }

    /// <summary>Applies to blocks with at least the given execution version.</summary>
    public sealed record FromExecutionVersion(ulong Version, int Image) : SpecifiedChange(Image)
    {
        public override bool Applies(Height height, CommittedState? state, Height? sporked) =>
            state is KeyValueSnapshot snapshot && snapshot.Execution.Version >= Version;

        public override bool IsAnnouncedBy(ServiceEvent emitted) =>
            emitted is ServiceEvent.ExecutionVersionUpgrade upgrade && upgrade.NewVersion == Version;
    }
}
