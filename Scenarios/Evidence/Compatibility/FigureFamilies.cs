using System.ComponentModel;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>The name of <see cref="IPublishedFigures"/> in release 19dbc6b9.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IFigureFamily : IPublishedFigures;

/// <summary>The name of <see cref="PublishedFigures"/> in release 19dbc6b9.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class FigureFamilies
{
    public static IReadOnlyList<IFigureFamily> All { get; } = [.. PublishedFigures.All.Select(one => new Family(one))];

    private sealed class Family(IPublishedFigures figures) : IFigureFamily
    {
        public string Id => figures.Id;

        public string Title => figures.Title;

        public HeldAgainst HeldAgainst => figures.HeldAgainst;

        public string Setup => figures.Setup;

        public Func<FamilyResult> Prepare(Workbench bench) => figures.Prepare(bench);
    }
}
