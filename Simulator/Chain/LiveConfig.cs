namespace FlowSim.Chain;

/// <summary>The values that one process got by set-config. They are held in memory, so they end with it
/// (module/updatable_configs).</summary>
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
