using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>A map factor: parameter sets, an input, or the share of faulty or Byzantine nodes.</summary>
/// <remarks>Entries are written as in <c>faults</c> and <c>liars</c>, but without a share. Each level is parsed with
/// its share inserted, so the same checks apply. A share of 0 % omits the entry.</remarks>
internal static class AxisFormat
{
    private static readonly Field<string> Name = new("name", Applies.Always, Scalars.Name, "The axis label.",
        isRequired: true);

    private static readonly Field<IReadOnlyList<YamlScalar>> Sets = new("sets", Applies.Always,
        new ListShape<YamlScalar>("a list of at least one set",
            Scalars.WithPosition(Scalars.SetName), 1, 100),
        "The levels of this factor: parameter sets of the scenario.");

    private static readonly Field<(WrittenFault Parsed, YamlMapping Node)> Fault = new("fault", Applies.Always,
        new MappedShape<WrittenFault, (WrittenFault, YamlMapping)>(
            FaultFormat.Shape, (fault, node) => (fault, (YamlMapping)node)),
        "A crash, pause, slow-node or clock-skew fault whose share of nodes is varied.");

    private static readonly Field<(WrittenByzantine Parsed, YamlMapping Node)> Liar = new("liar", Applies.Always,
        new MappedShape<WrittenByzantine, (WrittenByzantine, YamlMapping)>(
            ByzantineFormat.Shape, (byzantine, node) => (byzantine, (YamlMapping)node)),
        "A Byzantine behaviour whose share of nodes is varied.");

    private static readonly Field<IReadOnlyList<(long PerMillion, YamlScalar Node)>> Share = new("share",
        Applies.Always,
        new ListShape<(long, YamlScalar)>("a list of at least one share",
            new MappedShape<long, (long, YamlScalar)>(Scalars.Percent, (share, node) => (share, (YamlScalar)node)),
            1, 100),
        "The levels of this factor: shares of the nodes in ascending order, such as [0%, 5%, 10%].");

    private static readonly Field<YamlScalar> Input = new("input", Applies.Always,
        Scalars.WithPosition(SweepFormat.InputName), "Any input, by its path or short name, as in a 'sweep'.");

    private static readonly Field<IReadOnlyList<YamlScalar>> Values = new("values", Applies.Always, SweepFormat.Levels,
        "The levels of this factor: values of its 'input'.");

    public static readonly Section<WrittenAxis> Section = new("a factor",
        [Name, Sets, Fault, Liar, Share, Input, Values], Build, exactlyOne: [Sets, Fault, Liar, Input]);

    private static WrittenAxis ReadInputAxis(SectionReader section, string name)
    {
        if (section.Has(Share) || !section.Has(Values))
            throw section.Error("an 'input' has its levels under 'values', such as 'values: [1s, 2s]'", Share, Input);
        ScenarioFormat.RejectSameNames("level", section.Get(Values), value => value);
        IEnumerable<WrittenLevel> levels = section.Get(Values)
            .Select(value => new WrittenLevel(value.Text, $"{name}={value.Text}", Set: null, Fault: null,
                Liar: null)
            { Value = value, Percent = InputNumber.Of(value) is { Unit: "%" } share ? share.Text : null });
        return new WrittenAxis(name, IsSets: false, [.. levels]) { Input = section.Get(Input) };
    }

    private static WrittenAxis Build(SectionReader section)
    {
        string name = section.Get(Name);
        if (section.Has(Input)) return ReadInputAxis(section, name);
        if (section.Has(Values)) throw section.Error("'values' needs an 'input'; remove it", Values);
        if (section.Has(Sets))
        {
            if (section.Has(Share)) throw section.Error("'share' does not apply to 'sets'; remove it", Share);
            return new WrittenAxis(name, IsSets: true, LevelsOfSets(section.Get(Sets)));
        }

        if (!section.Has(Share)) throw section.Error("this lacks the key 'share', which lists the levels", Fault, Liar);
        List<WrittenLevel> levels = [];
        long previousShare = -1;
        foreach ((long share, YamlScalar writtenShare) in section.Get(Share))
        {
            if (share <= previousShare) throw writtenShare.At.Error(
                $"{writtenShare.Text} is not above the previous share; list shares in ascending order");
            previousShare = share;
            string percent = FormattableString.Invariant($"{share / 10_000m:0.####}");
            WrittenFault? fault = section.Has(Fault) ? WithShare(section.Get(Fault), share, writtenShare) : null;
            WrittenByzantine? liar = section.Has(Liar) ? WithShare(section.Get(Liar), share, writtenShare) : null;
            levels.Add(new WrittenLevel($"{percent} %", $"{name}-{percent}", Set: null, fault, liar)
            { Percent = $"{percent}%" });
        }

        return new WrittenAxis($"{name} (share of the nodes)", IsSets: false, levels) { Name = name };
    }

    private static List<WrittenLevel> LevelsOfSets(IReadOnlyList<YamlScalar> sets)
    {
        List<WrittenLevel> levels = [];
        foreach (YamlScalar set in sets)
        {
            if (levels.Exists(level => level.Name == set.Text))
                throw set.At.Error($"set '{set.Text}' is listed twice");
            levels.Add(new WrittenLevel(set.Text, set.Text, set, Fault: null, Liar: null));
        }

        return levels;
    }

    private static WrittenFault? WithShare((WrittenFault Parsed, YamlMapping Node) fault, long share,
        YamlScalar writtenShare)
    {
        if (fault.Parsed is not WrittenFault.AtNodes { Selector: var selector, SelectorKey: var key })
            throw fault.Parsed.At.Error($"'{fault.Parsed.Kind}' has no share to vary; "
                + $"allowed: {string.Join(", ", FaultFormat.NodeKinds.Select(kind => kind.Field.Key))}");
        RejectCountOrShare(selector);
        return share == 0 ? null : FaultFormat.Shape.Read(WithShareKey(fault.Node, key, writtenShare));
    }

    private static WrittenByzantine? WithShare((WrittenByzantine Parsed, YamlMapping Node) liar,
        long share, YamlScalar writtenShare)
    {
        RejectCountOrShare(liar.Parsed.Selector);
        return share == 0 ? null : ByzantineFormat.Shape.Read(WithShareKey(liar.Node, liar.Parsed.Kind, writtenShare));
    }

    private static void RejectCountOrShare(WrittenSelector selector)
    {
        if (selector.Count is not null || selector.SharePerMillion is not null)
            throw selector.At.Error("the axis sets the number of nodes; remove 'count' and 'share' here");
    }

    /// <summary>Copies an entry, adding a share to the node selector under a key.</summary>
    private static YamlMapping WithShareKey(YamlMapping mapping, string key, YamlScalar share) => mapping with
    {
        Entries = [.. mapping.Entries.Select(entry =>
            entry.Key.Text != key ? entry : entry with { Value = WithShareKey((YamlMapping)entry.Value, share) })],
    };

    private static YamlMapping WithShareKey(YamlMapping selector, YamlScalar share) => selector with
    {
        At = share.At,
        Entries = [.. selector.Entries, new YamlEntry(new YamlScalar(share.At, "share", IsQuoted: false), share)],
    };
}
