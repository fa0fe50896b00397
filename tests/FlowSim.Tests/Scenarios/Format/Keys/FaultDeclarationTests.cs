using FlowSim.Analysis.Causes;

namespace FlowSim.Tests.Scenarios;

/// <summary>A built-in fault declares what the compiler cannot require, since other programs may define faults too.
/// </summary>
public sealed class FaultDeclarationTests
{
    /// <summary>A run with every kind of fault, as <see cref="NewKindTests"/> checks.</summary>
    private static readonly Lazy<RunSpec> Stormy = new(() => Plan.Of(Written.Load(Written.Stormy))[0].Spec);

    private static LinkFault[] LinkFaults => [.. Stormy.Value.LinkFaults.DistinctBy(fault => fault.GetType())];

    [Test]
    public void Every_link_fault_has_its_own_label_and_description()
    {
        LinkFault[] all = [.. LinkFaults, new Undeclared(LinkFaults[0].Senders)];
        Assert.That(all.Select(fault => fault.Label), Is.Unique);
        Assert.That(all.Where(fault => !fault.LosesAll).Select(NetworkText.EffectOf), Is.Unique);
    }

    [Test]
    public void Every_effect_on_a_node_has_its_own_label()
    {
        Impairment healthy = new();
        List<string> labels = [];
        foreach (var property in typeof(Impairment).GetProperties().Where(candidate => candidate.CanWrite))
        {
            // A loss of data is part of a crash.
            if (property.Name is nameof(Impairment.Loses)) continue;
            Impairment impaired = new();
            property.SetValue(impaired, Variants.Of(property.PropertyType).Select(variant => variant.Value)
                .First(value => !Equals(value, property.GetValue(healthy))));
            labels.Add(impaired.Wording.Label);
        }

        Assert.That(labels, Is.Unique.And.Contain("clock skew"));
    }

    [Test]
    public void Every_link_fault_that_delays_or_loses_messages_is_named_as_a_cause_of_stalls()
    {
        FaultKinds[] kinds = [.. LinkFaults.Where(fault => fault is not LinkFault.Duplicate)
            .Select(ActiveFaults.KindOf)];
        Assert.That(kinds, Is.Unique.And.No.Member(FaultKinds.None));
        foreach (LinkFault fault in LinkFaults.Where(fault => fault is not LinkFault.Duplicate))
        {
            Blocker stall = new(StallCause.TimedOutViews, 0, []) { Faults = ActiveFaults.KindOf(fault) };
            Assert.That(stall.Row().Name, Does.EndWith(fault.Label));
        }
    }

    [Test]
    public void Every_example_is_a_valid_value()
    {
        foreach (FaultEntry entry in FaultFormat.Entries.Where(entry => entry.Example is not null))
        {
            string nodes = entry.Kind.RequiredKey is { } needs ? $", {needs.Field.Key}: {{ role: consensus }}" : "";
            string text = $"{{ {entry.Key}: {entry.Example}{nodes}, during: 0s.. }}";
            Assert.That(FaultFormat.Shape.Read(YamlText.Parse(new InputFile("s.yaml", [], text))).Kind,
                Is.EqualTo(entry.Key));
        }
    }

    [Test]
    public void Every_label_names_a_key_that_can_be_swept()
    {
        foreach (FaultEntry entry in FaultFormat.Entries)
        {
            IEnumerable<string> shown = EntryPaths.FaultAndLiarKeys.Where(key => key.Kind?.Key == entry.Key)
                .SelectMany(IEnumerable<string> (key) =>
                    key.Leaf == FaultFormat.During ? [key.Label, key.LengthLabel] : [key.Label]);
            Assert.That(shown, Is.SupersetOf(entry.Labels.Select(label => MetricFormatter.Capitalized(label.Text))));
        }
    }

    private sealed record Undeclared(NodeSet Nodes) : LinkFault(default, Nodes, Nodes)
    {
        public override bool MayLose => false;

        public override Copies Strike(in LinkFaultInput message, Copies copies) => copies;
    }
}
