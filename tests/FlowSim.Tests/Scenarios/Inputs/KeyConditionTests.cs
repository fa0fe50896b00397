using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Tests.Scenarios.Inputs;

public sealed class KeyConditionTests
{
    [Test]
    public void Every_key_declares_when_it_applies() =>
        Assert.That(FieldsIn(ScenarioFormat.File).Concat(FieldsIn(ProfileFormat.Section))
            .Where(field => field.Condition is null).Select(field => field.Key), Is.Empty);

    private static IEnumerable<Field> FieldsIn(Shape shape) =>
        shape.Fields.Concat(shape.Inner.SelectMany(FieldsIn)).Distinct();
}
