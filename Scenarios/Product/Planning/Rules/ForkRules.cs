using FlowSim.Scenarios.Format;
using FlowSim.Upgrades;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Validates hard forks whose position, a height or a time, is compiled into the images. A release is the
/// first image of each version, and may move or withdraw the fork of an earlier release.</summary>
internal static class ForkRules
{
    /// <summary>
    /// Finds the earliest hard fork in any released image, and whether the newest released image also contains that
    /// fork.
    /// </summary>
    /// <param name="plan">An upgrade with compiled-in forks.</param>
    /// <param name="key">The behaviour key that sets the activation, such as <c>from-height</c>.</param>
    /// <param name="what">The key's noun for messages, such as "height".</param>
    /// <exception cref="ScenarioException">No release has a fork.</exception>
    public static (WrittenImageBehaviour Entry, bool IsOfNewest) FindEarliest(PlannedUpgrade plan, string key,
        string what)
    {
        ForkSchedule schedule = ForkSchedule.Of(plan.Spec, heightAt: _ => 0)!;
        IReadOnlyList<WrittenImage> images = plan.Written.WrittenImages;
        IEnumerable<WrittenImageBehaviour> forksNewestFirst =
            schedule.Releases.Reverse().SelectMany(release => images[release].Behaviours).Where(IsFork);
        if (forksNewestFirst.MinBy(entry => schedule.PositionOf(entry.Value)) is { } earliest)
            return (earliest, images[schedule.Releases[^1]].Behaviours.Contains(earliest));
        if (images.FirstOrDefault(image => image.Behaviours.Any(IsFork)) is { } ignoredImage)
            throw ignoredImage.Name.At
                .Error($"only the first image of version {ignoredImage.Image.Version} defines the activation "
                + $"{what}, and it has no behaviour with '{key}'; give this image a higher version");
        throw plan.Written.WrittenStrategy.At.Error($"the newest image has no behaviour with '{key}', so there is no "
            + $"activation {what}; add one{OtherStrategy.SuggestIfValid(plan, "rolling")}");

        bool IsFork(WrittenImageBehaviour entry) => schedule.PositionOf(entry.Value) is not null;
    }

    /// <summary>Warns if a release comes too late to move a fork, or may have dropped one by mistake.</summary>
    public static IEnumerable<Note> WarnOfRevisedForks(PlannedRun run)
    {
        // With entries under `specified`, the file states the correct rules, and they do not follow from the releases.
        if (run.Spec.Upgrade is not { Specified.Count: 0 } upgrade) yield break;
        if (ForkSchedule.Of(upgrade, heightAt: at => (long)PlannedLength.ViewAt(at, run.Set)) is not { } schedule)
            yield break;
        IReadOnlyList<WrittenImage> images = run.EffectiveScenario.Upgrade!.WrittenImages;
        foreach ((int release, Behaviour fork, long oldPosition, long? newPosition,
            bool isInTime) in schedule.Revisions)
        {
            string image = images[release].Name.Text;
            string name = images.SelectMany(writtenImage => writtenImage.Behaviours)
                .First(entry => entry.Value.Behaviour.Key == fork.Key).Name.Text;
            string linePrefix = Invariant($"line {images[release].Name.At.Line}: ");
            if (!isInTime && schedule.ActivationOf(fork) == oldPosition)
            {
                string revision =
                    newPosition is null ? $"lacks '{name}'" : $"moves '{name}' to {FormatPosition(newPosition.Value)}";
                long deadline = long.Min(oldPosition, newPosition ?? oldPosition);
                string wrongPeriod = newPosition is null
                    ? "from then on; list the fork in that image too, or "
                    : $"from {FormatPosition(deadline)} until "
                        + $"{FormatPosition(long.Max(oldPosition, newPosition.Value))}; ";
                yield return new Note($"late release {image} {name}",
                    $"{linePrefix}'{image}' {revision}, but no node is planned to get that image before "
                    + $"{FormatPosition(deadline)}. "
                    + $"So '{name}' still activates at {FormatPosition(oldPosition)}, and a node that runs '{image}' "
                    + $"has the wrong rules {wrongPeriod}roll the image out earlier");
            }
            else if (isInTime && schedule.ActivationOf(fork) is null && images[release].Behaviours.Count > 0)
            {
                yield return new Note($"withdrawn {image} {name}", linePrefix
                    + $"'{image}' lacks '{name}' and so withdraws "
                    + $"it: a node that activates it at {FormatPosition(oldPosition)} has the wrong rules. Forks add "
                    + $"up; to keep this one, list it in '{image}' too");
            }
        }

        string FormatPosition(long position) =>
            run.Spec.HasTimestamps ? PlannedLength.Format(new SimTime(position)) : Invariant($"height {position}");
    }

    /// <summary>
    /// Warns if an image has the version of an earlier image but different forks. Only the earlier image's forks count
    /// as correct.
    /// </summary>
    public static IEnumerable<Note> WarnOfSameVersion(PlannedRun run)
    {
        if (run.Spec.Upgrade is not { Specified.Count: 0 } upgrade
            || ForkSchedule.Of(upgrade, heightAt: _ => 0) is not { } schedule) return [];
        return from image in upgrade.Images
               let first = upgrade.Images.First(candidate => HasVersionOrNone(candidate, image.Version))
               where !ForksOf(image).SetEquals(ForksOf(first))
               select new Note($"same version {image.Name}", $"'{image.Name}' has other forks than '{first.Name}' but "
                   + $"the same version, so only those of '{first.Name}' count as correct; if it is a later release, "
                   + "give it a higher version");

        static bool HasVersionOrNone(Image image, SemanticVersion? version) =>
            image.Version is null || image.Version.CompareTo(version) == 0;

        HashSet<ImageBehaviour> ForksOf(Image image) =>
            [.. image.Behaviours.Where(entry => schedule.PositionOf(entry) is not null)];
    }
}
