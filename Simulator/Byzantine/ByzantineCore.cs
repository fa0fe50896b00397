using FlowSim.HotStuff;

namespace FlowSim.Byzantine;

/// <summary>A Byzantine wrapper that edits the effects of an honest core.</summary>
/// <remarks>Only the honest core's state is persisted, so a restarted core must be wrapped again.</remarks>
internal abstract class ByzantineCore(ICore honest) : ICore
{
    private readonly Effects honestEffects = new();

    public virtual Disk? Disk => honest.Disk;

    public FilterResult Filter(Message message) => honest.Filter(message);

    public void Step(SimTime now, in Input input, Effects into)
    {
        honest.Step(now, input, honestEffects);
        for (int i = 0; i < honestEffects.Count; i++) Edit(now, input, honestEffects[i], into);
        honestEffects.Clear();
    }

    /// <summary>Forwards, changes or drops an effect of the honest core.</summary>
    /// <param name="now">The node's own clock.</param>
    /// <param name="input">The input that the honest core handled.</param>
    /// <param name="effect">One of its effects, in order.</param>
    /// <param name="into">Collects the resulting effects.</param>
    protected abstract void Edit(SimTime now, in Input input, in Effect effect, Effects into);
}
