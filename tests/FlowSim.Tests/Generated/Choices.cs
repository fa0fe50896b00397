namespace FlowSim.Tests.Generated;

/// <summary>The random choices of one generated scenario, as YAML. They use the simulator's keyed generator, so they
/// are the same on every platform.</summary>
internal sealed class Choices(int number)
{
    private readonly KeyedRandom.Purpose luck = new KeyedRandom((ulong)number).For("generated scenario");
    private ulong draws;

    /// <summary>A flow mapping of the entries that are not null.</summary>
    public static string Map(params string?[] entries) => $"{{ {string.Join(", ", entries.OfType<string>())} }}";

    public static string List(params string?[] items) => $"[{string.Join(", ", items.OfType<string>())}]";

    public static string Text(int whole) => whole.ToString(CultureInfo.InvariantCulture);

    public static string Condition(string fault) => $"conditions: [{{ name: bad, faults: [{fault}] }}]";

    public int Below(int count) => (int)(luck.Draw(draws++) % (ulong)count);

    public bool Chance(int percent) => Below(100) < percent;

    public T Pick<T>(params T[] all) => all[Below(all.Length)];

    /// <summary>An entry with one of the values, or null. The key is present with the given probability.</summary>
    public string? Maybe(int percent, string key, params string[] values) =>
        Chance(percent) ? One(key, values) : null;

    public string One(string key, params string[] values) => $"{key}: {Pick(values)}";

    /// <summary>The key <c>seeds</c> with consecutive seeds.</summary>
    public string Seeds(int count)
    {
        int first = 1 + Below(999);
        return $"seeds: {Text(first)}..{Text(first + count - 1)}";
    }

    /// <summary>The keys <c>faults</c> and <c>conditions</c>, each with one fault, or null. At most one of the two
    /// faults takes a node offline, as the periods of one node must not overlap.</summary>
    public string?[] Faults(bool hasFault, bool hasCondition, params string[] roles)
    {
        bool isFirst = Chance(50);
        return
        [
            hasFault ? $"faults: [{Fault(roles, isFirst || !hasCondition)}]" : null,
            hasCondition ? Condition(Fault(roles, !isFirst || !hasFault)) : null,
        ];
    }

    /// <summary>A fault that begins within 100 s, and affects the links or one node of these roles.</summary>
    private string Fault(string[] roles, bool mayBeOffline)
    {
        int from = Pick(0, 10, 30, 60, 100);
        string node = Map(One("role", roles), "count: 1");
        string bounded = $"during: {Text(from)}s..{Text(from + Pick(5, 15, 20, 60))}s";
        string during = Chance(25) ? $"during: {Text(from)}s.." : bounded;
        if (mayBeOffline && Chance(40)) return Map($"{Pick("crash", "crash", "pause")}: {node}", during);
        return Pick(
            Map(One("loss", "1%", "5%"), during),
            Map(One("slow-node", "{ factor: 2 }", "{ factor: 5 }"), $"of: {node}", during),
            Map(One("clock-skew", "2s", "-2s", "300ms"), $"of: {node}", during),
            Map("slow-link: { factor: 3, extra: 50ms }", $"to: {node}", during),
            Map("duplicate: { chance: 5%, after: 100ms }", during),
            Map("partition: [{ nodes: [consensus-001] }, { except: [consensus-001] }]", bounded));
    }
}
