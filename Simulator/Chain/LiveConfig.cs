namespace FlowSim.Chain;

/// <summary>The settings of one process that operators have changed with flow-go's admin command set-config
/// (module/updatable_configs). They are held in memory, so a restart loses them.</summary>
internal sealed class LiveConfig
{
    private readonly List<LiveValue> values = [];
    private Action<LiveValue>? components;

    /// <summary>The latest value of each changed setting.</summary>
    public IReadOnlyList<LiveValue> Values => values;

    /// <summary>Gives a component of the process the values so far, and every later one.</summary>
    public void Register(Action<LiveValue> component)
    {
        values.ForEach(component);
        components += component;
    }

    public void Set(LiveValue value)
    {
        values.RemoveAll(earlier => earlier.Setting == value.Setting);
        values.Add(value);
        components?.Invoke(value);
    }
}
