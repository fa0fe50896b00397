namespace FlowSim.Scenarios.Reading;

/// <summary>A key, and the property that it sets.</summary>
public abstract class Setting<TSpec>(Field field)
{
    public Field Field { get; } = field;

    /// <summary>The value as a user writes it.</summary>
    public abstract string TextIn(TSpec spec);

    /// <summary>A specification with what a section says under the key.</summary>
    public abstract TSpec Read(Values at, TSpec spec);

    /// <summary>A specification with the value that another has.</summary>
    public abstract TSpec Copy(TSpec from, TSpec to);
}

/// <summary>A key whose values have a type, and the property that it sets.</summary>
/// <param name="field">The key.</param>
/// <param name="get">Takes the value out of a specification.</param>
/// <param name="set">Puts a value in.</param>
public sealed class Setting<TSpec, T>(Field<T> field, Func<TSpec, T> get, Func<TSpec, T, TSpec> set)
    : Setting<TSpec>(field)
{
    public override string TextIn(TSpec spec) => field.TextOf(get(spec));

    public override TSpec Read(Values at, TSpec spec) => at.Has(field) ? set(spec, at.Get(field)) : spec;

    public override TSpec Copy(TSpec from, TSpec to) => set(to, get(from));

    internal T In(TSpec spec) => get(spec);

    internal TSpec With(TSpec spec, T value) => set(spec, value);
}

/// <summary>Makes the settings of a kind of specification.</summary>
/// <param name="usual">What holds where nothing is written: descriptions take their defaults from it.</param>
public sealed class Settings<TSpec>(TSpec usual)
{
    /// <summary>A key that may be left out.</summary>
    public Setting<TSpec, T> Of<T>(string key, Shape<T> shape, string description, Func<TSpec, T> get,
        Func<TSpec, T, TSpec> set) =>
        new(new Field<T>(key, shape, $"{description} Default {Scalars.Short(shape.TextOf(get(usual)))}."), get, set);

    /// <summary>A key that must stand.</summary>
    public Setting<TSpec, T> Needed<T>(string key, Shape<T> shape, string description, Func<TSpec, T> get,
        Func<TSpec, T, TSpec> set) => new(new Field<T>(key, shape, description, isRequired: true), get, set);

    /// <summary>The specification that a section describes.</summary>
    public TSpec Read(IReadOnlyList<Setting<TSpec>> settings, Values at) => settings.Read(at, usual);

    /// <summary>The section of some of them.</summary>
    public Section<TSpec> Section(string expected, IReadOnlyList<Setting<TSpec>> settings) =>
        new(expected, settings.Fields(), at => Read(settings, at));
}

/// <summary>What several settings do together.</summary>
public static class SettingsTogether
{
    /// <summary>Their keys.</summary>
    public static Field[] Fields<TSpec>(this IReadOnlyList<Setting<TSpec>> settings) =>
        [.. settings.Select(setting => setting.Field)];

    /// <summary>A specification with what a section says of them.</summary>
    public static TSpec Read<TSpec>(this IReadOnlyList<Setting<TSpec>> settings, Values at, TSpec spec) =>
        settings.Aggregate(spec, (made, setting) => setting.Read(at, made));
}
