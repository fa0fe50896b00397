using FlowSim.Faults;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>An entry of <c>mistakes</c>: what operators do apart from any rollout.</summary>
internal static class ActFormat
{
    public const string Swap = "swap";
    public const string Stage = "stage";
    public const string ForgetMigration = "forget-migration";
    public const string Crash = "crash";
    public const string Restore = "restore-backup";
    public const string Clone = "clone-database";

    private static readonly SimDuration Year = SimDuration.FromSeconds(366 * 86_400);

    private static readonly Field<string> Act = new("act", Applies.Always,
        Scalars.OneOf("an operator action", [Swap, Stage, ForgetMigration, Crash, Restore, Clone]),
        "swap: restart with an image. stage: put an image on the disk without a restart. forget-migration: from then "
        + "on, run this image instead of one with the same version that needs a newer `schema`. crash: restart with "
        + "the image on disk. restore-backup: restore the disk from an earlier time. clone-database: replace the disk "
        + "with a copy of another node's.",
        isRequired: true);

    private static readonly Field<WrittenSelector> Nodes = new("of", Applies.Always, SelectorFormat.Section,
        "The nodes to act on.", isRequired: true);

    private static readonly ScalarShape<SimDuration> Time = Scalars.Duration(SimDuration.Zero, Year);

    private static readonly Field<SimDuration> At = new("at", Applies.Always,
        new ScalarShape<SimDuration>(
            Time.Expected, ParseTime, () => Time.Schema(isPartial: false), Time.Allowed, Time.TextOf)
        { InReference = Time.InReference },
        "When.", isRequired: true);

    private static readonly Field<YamlScalar> Image = new("image", Applies.Always, ImageName.Shape,
        "The image. Optional for restore-backup and clone-database, which otherwise keep the image on disk.");

    private static readonly Field<SimDuration> Backup = new("backup", Applies.Always,
        Scalars.Duration(SimDuration.Zero, Year), "For restore-backup: the time at which the backup was taken.");

    private static readonly Field<YamlScalar> From = new("from", Applies.Always,
        Scalars.WithPosition(Scalars.Text),
        "For clone-database: the node whose disk is copied, in its state at that time.");

    public static readonly Section<WrittenAct> Section = new("an operator action",
        [Act, Nodes, At, Image, Backup, From], Build);

    private static SimDuration ParseTime(string text) => text.Contains("..")
        ? throw new FormatException($"'{text}' is a period, but an action has one time; for random times write "
            + "'restores: { every: 1h, backup-age: 1m..6m }' or 'crash-every: 30m' under 'operators'")
        : Time.Parse(text);

    private static WrittenAct Build(SectionReader section)
    {
        string act = section.Get(Act);
        if (act is Swap or Stage or ForgetMigration && !section.Has(Image))
            throw section.Error($"'{act}' lacks the key 'image'", Act);
        if (act is Crash && section.Has(Image))
            throw section.Error("'image' does not apply to 'crash'; remove it", Image);
        if (act is Restore && !section.Has(Backup)) throw section.Error($"'{act}' lacks the key 'backup'", Act);
        if (act is not Restore && section.Has(Backup))
            throw section.Error($"'backup' does not apply to '{act}'; remove it", Backup);
        if (act is Clone && !section.Has(From)) throw section.Error($"'{act}' lacks the key 'from'", Act);
        if (act is not Clone && section.Has(From))
            throw section.Error($"'from' does not apply to '{act}'; remove it", From);
        SimTime when = SimTime.Zero + section.Get(At);
        SimTime backup = SimTime.Zero + section.GetOrDefault(Backup, SimDuration.Zero);
        if (act is Restore && backup >= when)
            throw section.Error("'backup' must be earlier than 'at', the time of the restore", Backup);
        return new WrittenAct(act, section.Get(Nodes), section.Node(At)!.At, when, section.GetOrDefault(Image, null!),
            section.GetOrDefault(From, null!),
            FactoryOf(act, when, backup));
    }

    private static Func<NodeSet, int?, int?, OperatorAct> FactoryOf(string act, SimTime time,
        SimTime backup) => act switch
        {
            Swap => (nodes, image, _) => new OperatorAct.Swap(nodes, time, image!.Value),
            Stage => (nodes, image, _) => new OperatorAct.Stage(nodes, time, image!.Value),
            ForgetMigration => (nodes, image, _) => new OperatorAct.ForgetMigration(nodes, time, image!.Value),
            Crash => (nodes, _, _) => new OperatorAct.Crash(nodes, time),
            Clone => (nodes, image, from) => new OperatorAct.CopyDisk(nodes, time, from!.Value, image),
            Restore => (nodes, image, _) => new OperatorAct.Restore(nodes, time, backup, image),
            _ => throw new ArgumentOutOfRangeException(nameof(act), act, "operators know no such act"),
        };
}
