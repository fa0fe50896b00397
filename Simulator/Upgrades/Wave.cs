namespace FlowSim.Upgrades;

/// <summary>A batch of a rollout's nodes. Waves take each role's nodes in a random order.</summary>
/// <remarks>A new kind needs its own record and a line in the scenario format.</remarks>
/// <param name="Soak">How long to wait after its last restart before the next wave.</param>
internal abstract record Wave(SimDuration Soak)
{
    /// <summary>How much the wave adds to each role's cumulative target share, per million.</summary>
    public virtual long RaisePerMillion => 0;

    /// <summary>The wave's end index (exclusive) in a role's ordered list of nodes or operators. The wave begins at
    /// <see cref="WaveProgress.Next"/>.</summary>
    public abstract int Until(WaveProgress progress);

    /// <summary>A fixed number of nodes, or operators, per role.</summary>
    public sealed record Canaries(int PerRole, SimDuration Soak) : Wave(Soak)
    {
        public override int Until(WaveProgress progress) => int.Min(progress.Next + PerRole, progress.Count);
    }

    /// <summary>A share of each role's nodes, or operators, in addition to earlier waves.</summary>
    public sealed record Share(long PerMillion, SimDuration Soak) : Wave(Soak)
    {
        private const long Million = 1_000_000;

        public override long RaisePerMillion => PerMillion;

        /// <summary>The cumulative share of the role, rounded to the nearest node.</summary>
        public override int Until(WaveProgress progress) =>
            (int)((progress.Count * progress.DuePerMillion + Million / 2) / Million);
    }

    /// <summary>All remaining nodes of one role.</summary>
    public sealed record OfRole(Role Role, SimDuration Soak) : Wave(Soak)
    {
        public override int Until(WaveProgress progress) => progress.Role == Role ? progress.Count : progress.Next;
    }

    /// <summary>The next node of one role.</summary>
    public sealed record One(Role Role, SimDuration Soak) : Wave(Soak)
    {
        public override int Until(WaveProgress progress) =>
            progress.Role == Role ? int.Min(progress.Next + 1, progress.Count) : progress.Next;
    }

    /// <summary>All remaining nodes.</summary>
    public sealed record Rest(SimDuration Soak) : Wave(Soak)
    {
        public override int Until(WaveProgress progress) => progress.Count;
    }
}
