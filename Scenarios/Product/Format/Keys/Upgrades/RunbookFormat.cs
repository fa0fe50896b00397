using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary><c>recovery: runbook</c> as written.</summary>
/// <param name="Text">The source YAML.</param>
/// <param name="Spec">The times; the images are filled in later from the upgrade.</param>
internal sealed record WrittenRunbook(YamlNode Text, Runbook Spec)
{
    /// <summary>Whether the first image's bugs get a fix too; null for the default.</summary>
    public bool? FixesOldImage { get; init; }
}

/// <summary>Parses <c>recovery: runbook</c>, under which simulated operators diagnose and repair incidents.</summary>
internal static class RunbookFormat
{
    public const string Key = "recovery";
    public const string RunbookWord = "runbook";

    private static readonly SimDuration MaxDelay = SimDuration.FromSeconds(12 * 3_600);

    private static readonly Field<SimDuration> FixAfter = new("fix-after", Applies.Always,
        Scalars.Duration(SimDuration.Zero, MaxDelay),
        "Time from the diagnosis of a bug to the fixed release. ASSUMPTION.", defaultText: "2h")
    { Assumption = Assumes.FixAfter };

    private static readonly Field<SimDuration> SporkAfter = new("spork-after", Applies.Always,
        Scalars.Duration(SimDuration.Zero, MaxDelay),
        "Time from the decision to spork until operators have the new root. ASSUMPTION.", defaultText: "150m")
    { Assumption = Assumes.SporkAfter };

    private static readonly Field<bool> SealWithoutApprovals = new("seal-without-approvals", Applies.Always,
        Scalars.Truth,
        "If verifiers reject results although every execution node ran the right version, operators first restart one "
            + "consensus node with emergency sealing. It stays on for the rest of the run.", defaultText: "false");

    private static readonly Field<bool> FixOldImage = new("fix-old-image", Applies.Always, Scalars.Truth,
        "Whether a bug that the first image shares with the release is fixed in both, so that the blocks before the "
        + "activation can be executed again.")
    { DefaultInWords = "true for a bug with conditions or 'in: both'" };

    private static readonly Section<WrittenRunbook?> TimesSection = new("the runbook's times",
        [RecoveryFormat.AlertAfter, RecoveryFormat.Diagnosis, FixAfter, SporkAfter, SealWithoutApprovals, FixOldImage],
        Build)
    {
        KeyAdvice = entry => entry.Key.Text is "when" or "steps"
            ? "a scripted recovery is an entry of a list under 'upgrade': write '- ' before it"
            : null,
    };

    private static readonly MappedShape<string, WrittenRunbook?> WordShape = new(
        Scalars.OneOf("a recovery", [RunbookWord, "none"]),
        (word, node) => word is RunbookWord ? new WrittenRunbook(node, new Runbook(Release: 0)) : null);

    public static readonly Field<WrittenRunbook?> InStudy = new(Key, Applies.Always,
        new EitherShape<WrittenRunbook?>(
            "'runbook', 'none' or the runbook's times", scalar: WordShape, list: null, mapping: TimesSection),
        "runbook: operators diagnose and repair outages and diverged nodes, and finish the upgrade. A run lasts "
        + "until the network is live again, for up to a day longer. A mapping does the same with other times.")
    {
        DefaultInWords = "none: a halt never ends",
        Default = Field.None,
        OnWord = RunbookWord,
        NoEstimateIf = runbook => runbook is not null,
    };

    /// <summary>Accepts the runbook values or a list of scripted recoveries.</summary>
    public static YamlShape<(IReadOnlyList<WrittenRecovery>?, WrittenRunbook?)> RunbookOrScripts(
        YamlShape<IReadOnlyList<WrittenRecovery>> scripted)
    {
        return new EitherShape<(IReadOnlyList<WrittenRecovery>?, WrittenRunbook?)>(
            $"'runbook', 'none' or {scripted.Expected}",
            scalar: ShapeOf(WordShape),
            list: new MappedShape<IReadOnlyList<WrittenRecovery>, (IReadOnlyList<WrittenRecovery>?, WrittenRunbook?)>(
                scripted, (list, _) => (list, null)),
            mapping: ShapeOf(TimesSection));

        static YamlShape<(IReadOnlyList<WrittenRecovery>?, WrittenRunbook?)> ShapeOf(
            YamlShape<WrittenRunbook?> shape) =>
            new MappedShape<WrittenRunbook?, (IReadOnlyList<WrittenRecovery>?, WrittenRunbook?)>(
                shape, (runbook, _) => (null, runbook));
    }

    /// <summary>
    /// Attaches the recovery runbook to an upgrade. If the released image has bugs, also adds a bug-free copy of it as
    /// the fix, unless the strategy is <c>rolling</c>.
    /// </summary>
    /// <exception cref="ScenarioException">The upgrade does not lead from the first image to one other.</exception>
    public static WrittenUpgrade Attach(WrittenUpgrade upgrade, WrittenRunbook runbook)
    {
        int release = ReleasedImage(upgrade, runbook);
        Runbook spec = runbook.Spec with { Release = release };
        bool isFaulty = upgrade.WrittenImages[release].Bugs.Count > 0;
        if (upgrade.Strategy is not RollingUpgrade && isFaulty)
        {
            spec = spec with { Fix = upgrade.Images.Count };
            upgrade = WithFix(upgrade, release);
        }

        IReadOnlyList<WrittenBug> oldImageBugs = upgrade.WrittenImages[0].Bugs;
        bool fixesOld = runbook.FixesOldImage ?? oldImageBugs.Any(bug => bug.Value.Conditions is not null);
        if (isFaulty && oldImageBugs.Count > 0 && fixesOld)
        {
            // Under other strategies, the release has the old rules too, so its fix also serves the old blocks.
            bool needsOwnFix = upgrade.Strategy is RollingUpgrade or HeightCoordinatedUpgrade or SporkUpgrade;
            spec = spec with { PreviousFix = needsOwnFix ? upgrade.Images.Count : spec.Fix };
            if (needsOwnFix) upgrade = WithFix(upgrade, image: 0);
        }

        return upgrade with { Runbook = runbook with { Spec = spec } };
    }

    /// <summary>The index of the only image, besides the first, that releases, rollouts or a spork name.</summary>
    private static int ReleasedImage(WrittenUpgrade upgrade, WrittenRunbook runbook)
    {
        IEnumerable<YamlScalar> names = upgrade.Releases.Select(release => release.Image)
            .Concat(upgrade.Rollouts.Select(rollout => rollout.Image));
        int[] targetImages = [.. names.Select(name => ImageName.IndexOf(name, upgrade.Images))
            .Append(upgrade.Strategy.Spork?.Image ?? 0).Where(image => image > 0).Distinct()];
        if (targetImages.Length == 0 && upgrade.Strategy is RollingUpgrade) targetImages = FaultyInitialImages(upgrade);
        if (targetImages is [var only]) return only;
        string problem = targetImages.Length == 0 ? "no release, rollout or spork names one; add one"
            : $"this one has {string.Join(", ", targetImages.Select(i => upgrade.Images[i].Name))}; keep one";
        throw runbook.Text.At.Error("the runbook is for an upgrade from the first image to one other, and "
            + $"{problem}, or script the recovery as a list");
    }

    /// <summary>The faulty images that nodes have at the start of a downgrade to the first image.</summary>
    private static int[] FaultyInitialImages(WrittenUpgrade upgrade) =>
    [
        .. upgrade.Initial.Select(initial => ImageName.IndexOf(initial.Image, upgrade.Images)).Distinct()
            .Where(image => image > 0 && upgrade.WrittenImages[image].Bugs.Count > 0),
    ];

    /// <summary>A study's value of <c>recovery</c> in its expansion.</summary>
    /// <param name="isBugInBothImages">Whether the old image has the release's bug too.</param>
    public static object ToYaml(YamlNode times, bool isBugInBothImages)
    {
        YamlMapping keys = times as YamlMapping ?? Yaml.Mapping();
        if (isBugInBothImages && keys.Find(FixOldImage.Key) is null) return keys.With(FixOldImage.Key, true);
        return times is YamlMapping { Entries: [] } ? RunbookWord : times;
    }

    /// <summary>Adds a copy of an image without its bugs.</summary>
    private static WrittenUpgrade WithFix(WrittenUpgrade upgrade, int image)
    {
        WrittenImage faulty = upgrade.WrittenImages[image];
        string name = $"{faulty.Name.Text}-fixed";
        if (upgrade.WrittenImages.FirstOrDefault(writtenImage => writtenImage.Name.Text == name) is { } taken)
            throw taken.Name.At.Error($"the runbook adds an image '{name}' as the fix of the release; rename this one");
        WrittenImage fix = faulty with
        {
            Image = faulty.Image with { Name = name, Bugs = [] },
            Name = faulty.Name with { Text = name },
            Bugs = [],
        };
        return upgrade with
        {
            WrittenImages = [.. upgrade.WrittenImages, fix],
            Images = [.. upgrade.Images, fix.Image],
        };
    }

    /// <summary>
    /// Whether any part of a scenario may use the recovery runbook. The answer covers the whole scenario, because all
    /// its runs share one epoch schedule.
    /// </summary>
    public static bool MayBeUsedIn(YamlNode? scenario) => scenario switch
    {
        YamlMapping keys => keys.Find(Key) is YamlMapping or YamlScalar { IsEmpty: false, Text: not "none" }
            || keys.Entries.Any(entry => MayBeUsedIn(entry.Value)),
        YamlList list => list.Items.Any(MayBeUsedIn),
        _ => false,
    };

    /// <summary>What the runbook assumes, in a sentence.</summary>
    public static string Assumptions(Runbook runbook, Func<SimDuration, string> format)
    {
        SimDuration exactMedian = new(runbook.Alert.Diagnosis.Value(Distributions.MedianDraw));
        var median = SimDuration.FromSeconds((long)Math.Round(exactMedian.TotalSeconds));
        return $"the alert fires after {format(runbook.Alert.For)} without a seal or when a node fails, a diagnosis "
            + $"takes {format(median)} (median), a bug's fix {format(runbook.FixAfter)}, and a spork "
            + format(runbook.SporkAfter)
            + (runbook.TriesEmergencySealing ? "; emergency sealing overrides refusing verifiers" : "");
    }

    private static WrittenRunbook Build(SectionReader section)
    {
        Runbook defaults = new(Release: 0);
        return new WrittenRunbook(section.Only(TimesSection.Fields), defaults with
        {
            Alert = defaults.Alert with
            {
                For = section.GetOrDefault(RecoveryFormat.AlertAfter, defaults.Alert.For),
                Diagnosis = section.GetOrDefault(RecoveryFormat.Diagnosis, defaults.Alert.Diagnosis),
            },
            FixAfter = section.GetOrDefault(FixAfter, defaults.FixAfter),
            SporkAfter = section.GetOrDefault(SporkAfter, defaults.SporkAfter),
            TriesEmergencySealing = section.GetOrDefault(SealWithoutApprovals, false),
        })
        { FixesOldImage = section.Has(FixOldImage) ? section.Get(FixOldImage) : null };
    }
}
