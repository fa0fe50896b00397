namespace FlowSim.Chain;

/// <summary>A dispatch table: the listeners for each type of notice.</summary>
/// <remarks>A few types make up nearly all notices of a run, and most listeners ignore them.</remarks>
/// <param name="listeners">All listeners, in notification order.</param>
/// <param name="hears">Whether the listener at an index subscribes to a type.</param>
public sealed class NoticeTable<T>(IReadOnlyList<T> listeners, Func<int, Type, bool> hears)
{
    private readonly T[]?[] frequent = new T[]?[FrequentNotices.Count];
    private (Type Type, T[] Listeners)[] rare = [];

    public T[] For(Notice notice) => FrequentNotices.IndexOf(notice) is var index and >= 0
        ? frequent[index] ??= Select(notice.GetType())
        : ForRare(notice.GetType());

    /// <summary>
    /// Looks up the listeners for a rare notice type. Each use moves the type up the list, to keep scans short.
    /// </summary>
    private T[] ForRare(Type type)
    {
        int place = 0;
        while (place < rare.Length && !ReferenceEquals(rare[place].Type, type)) place++;
        if (place == rare.Length) rare = [.. rare, (type, Select(type))];
        T[] found = rare[place].Listeners;
        if (place > 3) (rare[place - 1], rare[place]) = (rare[place], rare[place - 1]);
        return found;
    }

    private T[] Select(Type type) => [.. listeners.Where((_, index) => hears(index, type))];
}

/// <summary>The types of notices that every node of a role reports for every block or transaction.</summary>
public static class FrequentNotices
{
    private static readonly Type[] Types =
    [
        typeof(Notice.OfCluster), typeof(Notice.Incorporated), typeof(Notice.Finalized), typeof(Notice.EnteredView),
        typeof(Notice.Voted), typeof(Notice.ControllerUpdated), typeof(Notice.SealReady), typeof(Notice.TimedOut),
        typeof(Notice.Pledged),
    ];

    internal static int Count => Types.Length;

    /// <summary>
    /// Whether a listener receives a notice type: it gets all rare types, and the frequent ones that it needs.
    /// </summary>
    /// <param name="needed">The frequent types that it needs; null for all.</param>
    public static bool Hears(IReadOnlyList<Type>? needed, Type type) =>
        needed?.Contains(type) != false || !Types.Contains(type);

    /// <summary>The index of a notice's type; -1 for a rare one.</summary>
    internal static int IndexOf(Notice notice) => notice switch
    {
        Notice.OfCluster => 0,
        Notice.Incorporated => 1,
        Notice.Finalized => 2,
        Notice.EnteredView => 3,
        Notice.Voted => 4,
        Notice.ControllerUpdated => 5,
        Notice.SealReady => 6,
        Notice.TimedOut => 7,
        Notice.Pledged => 8,
        _ => -1,
    };
}
