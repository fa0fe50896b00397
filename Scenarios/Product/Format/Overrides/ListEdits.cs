using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>Applies the edits that a set and some model variants make to single entries of lists, such as
/// <c>faults.crash.2.share: 5%</c>. A layer is the YAML mapping of one of them.</summary>
/// <remarks>A layer that replaces a list discards the edits below it. Addresses refer to the list before any
/// edit.</remarks>
/// <param name="set">Null for the sets that change nothing.</param>
/// <param name="variants">In ascending precedence.</param>
internal sealed class ListEdits(WrittenSet? set, IReadOnlyList<ModelVariant> variants)
{
    private YamlMapping SetLayer => field ??= set?.Sections ?? Yaml.Mapping();

    private YamlMapping[] LayersInOrder => field ??=
    [
        .. variants.Where(variant => !variant.OverridesSets).Select(variant => variant.Model), SetLayer,
        .. variants.Where(variant => variant.OverridesSets).Select(variant => variant.Model),
    ];

    /// <summary>A layer's changes, each with its value.</summary>
    public static IEnumerable<(EntryKey Key, YamlNode Value)> EditsIn(YamlMapping layer) =>
        OverrideLayer.EntryEdits(layer).Entries.Select(
            edit => (InputList.FindByName(edit.Key.Text)!.Entry!, edit.Value));

    /// <summary>Whether a selector has a count or share of zero.</summary>
    public static bool SelectsNobody(YamlNode? selector) => selector is YamlMapping keys
        && (keys.Find("count") ?? keys.Find("share")) is { } size && SweepFactors.NumberOf(size) == 0;

    public bool ChangesList(Field root) => LayersInOrder.SelectMany(EditsIn).Any(edit => edit.Key.Root == root);

    /// <summary>A top-level list of the set or else of the scenario, with all changes; null if neither has it.
    /// </summary>
    public YamlNode? EditedList(Field list, WrittenScenario scenario) =>
        EditedList(new InputPath([list]), scenario.Source ?? Yaml.Mapping());

    /// <summary>The changed lists inside sections, whole, as the keys of a set.</summary>
    /// <param name="inherited">The keys of all layers but the set.</param>
    /// <param name="skipped">A section whose lists are left out; null for none.</param>
    public YamlMapping EditedListsInSections(YamlMapping inherited, Field? skipped = null) => LayersInOrder
        .SelectMany(EditsIn).Where(edit => edit.Key.Root != skipped).Select(edit => edit.Key.List)
        .Where(list => list.Depth > 1).DistinctBy(list => list.Path)
        .Aggregate(Yaml.Mapping(), (lists, list) => list.Put(lists, EditedList(list, inherited)));

    private YamlNode? EditedList(InputPath list, YamlMapping inherited)
    {
        bool WritesList(YamlMapping layer) => list.WrittenIn(layer) is { IsNull: false };
        (YamlMapping keys, string owner) =
            WritesList(SetLayer) ? (SetLayer, $"set '{set!.Series ?? set.Name}'") : (inherited, "the scenario");
        int lastLayerWithList = Array.FindLastIndex(LayersInOrder, WritesList);
        return Edited(list, keys, LayersInOrder.Skip(lastLayerWithList).SelectMany(EditsIn), owner);
    }

    /// <summary>A layer's list with those of some changes that concern it, in their order.</summary>
    /// <param name="owner">Whose list it is, for messages.</param>
    public static YamlNode? Edited(
        InputPath list, YamlMapping keys, IEnumerable<(EntryKey Key, YamlNode Value)> changes, string owner)
    {
        Edit[] edits = [.. changes.Where(edit => edit.Key.List.Path == list.Path)
            .Select(edit => new Edit(edit.Key, edit.Value, edit.Key.EntryIndexesIn(keys, edit.Value.At, owner)))];
        RejectTwoPaths(edits);
        YamlMapping edited = edits.Aggregate(list.Put(Yaml.Mapping(), list.WrittenIn(keys)), Apply);
        return list.WrittenIn(WithoutEntriesThatSelectNobody(edited, edits));
    }

    /// <summary>
    /// Rejects two paths that lead to one value, such as an entry's name and its number. Other checks would miss this,
    /// as they compare paths without looking at the lists.
    /// </summary>
    private static void RejectTwoPaths(Edit[] edits)
    {
        foreach ((int index, Edit edit) in edits.Index())
        {
            if (edits.Take(index).FirstOrDefault(edit.ConflictsWith) is { } earlier)
                throw edit.Value.At.Error(
                    $"'{earlier.Key.Path}' and '{edit.Key.Path}' set the same value; address it in one way");
        }
    }

    /// <summary>
    /// Applies an edit. If it changes a node group's definition, all copies of that definition change too.
    /// </summary>
    private static YamlMapping Apply(YamlMapping keys, Edit edit)
    {
        YamlMapping edited = edit.Key.Put(keys, edit.Value, edit.EntryIndexes);
        YamlMapping? before = edit.EnclosingSectionIn(keys);
        bool definesGroup = before is { Entries.Count: > 1 } && SelectorFormat.Group.IsSetIn(before);
        if (!definesGroup || edit.Key.Leaf == SelectorFormat.Group) return edited;
        YamlMapping after = edit.EnclosingSectionIn(edited)!;
        return (YamlMapping)Rewritten(edited, node =>
            SelectorFormat.Group.IsSetIn(node) && FlowText.Format(node) == FlowText.Format(before!) ? after : node)!;
    }

    /// <summary>Leaves out the entries that now select no node.</summary>
    private static YamlMapping WithoutEntriesThatSelectNobody(YamlMapping keys, Edit[] edits)
    {
        HashSet<object?> emptyEntries = new(ReferenceEqualityComparer.Instance);
        foreach (Edit edit in edits)
        {
            int selectorDepth = Array.FindLastIndex(edit.Key.Steps, step => step.IsSelector);
            YamlMapping?[] sections = edit.SectionsIn(keys);
            if (selectorDepth < 0 || !SelectsNobody(sections[selectorDepth])) continue;
            if (SelectorFormat.Group.IsSetIn(sections[selectorDepth]))
                throw edit.Value.At.Error("a group needs at least one node; write a set without its steps instead");
            int entryDepth = Array.FindLastIndex(edit.EntryIndexes[..selectorDepth], place => place is not null);
            // An image that fails on no node is still needed.
            bool keepsEntry = edit.Key.Steps[selectorDepth].Field == ImageFormat.FailsToStart;
            emptyEntries.Add(sections[keepsEntry ? selectorDepth : entryDepth]);
        }

        return emptyEntries.Count == 0 ? keys
            : (YamlMapping)Rewritten(keys, node => emptyEntries.Contains(node) ? null : node)!;
    }

    /// <param name="change">Replaces a node; null removes it from its list or section.</param>
    private static YamlNode? Rewritten(YamlNode node, Func<YamlNode, YamlNode?> change) => change(node) switch
    {
        YamlList list =>
            list with { Items = [.. list.Items.Select(yaml => Rewritten(yaml, change)).OfType<YamlNode>()] },
        YamlMapping keys => keys with
        {
            Entries = [.. keys.Entries.Select(entry => entry with { Value = Rewritten(entry.Value, change)! })
                .Where(entry => entry.Value is not null)],
        },
        var other => other,
    };

    /// <param name="EntryIndexes">For each step of the key, the index of its list entry; null where the step has no
    /// list.</param>
    private sealed record Edit(EntryKey Key, YamlNode Value, int?[] EntryIndexes)
    {
        /// <summary>Whether both set one value by other addresses, or one replaces a list that the other addresses.
        /// </summary>
        public bool ConflictsWith(Edit other)
        {
            bool picksSameEntries = Key.HasSameKeysAs(other.Key) && EntryIndexes.Zip(other.EntryIndexes)
                .All(pair => pair.First is null || pair.Second is null || pair.First == pair.Second);
            return picksSameEntries && (!Key.Overlaps(other.Key) || ListCount != other.ListCount);
        }

        private int ListCount => EntryIndexes.Count(place => place is not null);

        /// <summary>The section or entry that holds the edited key.</summary>
        public YamlMapping? EnclosingSectionIn(YamlMapping keys) => SectionsIn(keys)[^2];

        /// <summary>The section or entry to which each step leads.</summary>
        public YamlMapping?[] SectionsIn(YamlMapping? keys)
        {
            var sections = new YamlMapping?[EntryIndexes.Length];
            for (int i = 0; i < sections.Length; i++)
            {
                EntryStep step = Key.Steps[i];
                YamlNode? inner = EntryIndexes[i] is { } place ? step.ItemsIn(keys)[place] : keys?.Find(step.Field.Key);
                sections[i] = keys = inner as YamlMapping;
            }

            return sections;
        }
    }
}
