namespace FlowSim.Tests.Edges;

/// <summary>Whatever the reader accepts runs to a result: exit codes 0, 1 or 2 only.</summary>
/// <remarks>
/// FLOWSIM_CASES=5..1004 asks for 1,000 accepted values from the seed 5. Each place of each key has its turn before
/// the first has it again; one where nothing is accepted has no other.
/// </remarks>
public sealed class EdgeTests
{
    /// <summary>Tries for a value that is accepted, before the next place has its turn.</summary>
    private const int MostTries = 30;

    [Test, Long]
    public void Every_accepted_value_runs_to_a_result()
    {
        int seed = GeneratedCases.Selected?.First() ?? 1;
        int left = GeneratedCases.Selected?.Count() ?? Sizes.Of(20, full: 50);
        EditedWorlds worlds = new(seed);
        string[] places = [.. worlds.Places];
        new Random(seed).Shuffle(places);
        Queue<string> turns = new(places);
        List<string> refused = [];
        SortedDictionary<string, int> ends = new(StringComparer.Ordinal);
        SortedDictionary<string, string> broken = new(StringComparer.Ordinal);
        while (left > 0)
        {
            string place = turns.Dequeue();
            (string text, Trial trial) = Accepted(worlds, place);
            if (trial.Code is ExitCode.BadInput)
            {
                refused.Add(place);
                continue;
            }

            turns.Enqueue(place);
            string end = trial.Code is { } code ? $"exit code {code}" : trial.Says;
            ends[end] = ends.GetValueOrDefault(end) + 1;
            if (trial.Code is ExitCode.Inconsistent)
                broken.TryAdd(string.Join('\n', trial.Says.Split('\n').Take(3)), $"{place}\n{text}\n{trial.Says}");
            if (--left % 500 == 0) TestContext.Progress.WriteLine($"{left} left: {string.Join(", ", ends)}");
        }

        TestContext.Out.WriteLine($"{string.Join(", ", ends)}; nothing accepted at {string.Join(' ', refused)}");
        Assert.That(broken.Values, Is.Empty);
    }

    private static (string Text, Trial Trial) Accepted(EditedWorlds worlds, string place)
    {
        for (int i = 0; i < MostTries; i++)
        {
            string text = EditedWorlds.Text(worlds.With(place));
            Trial trial = Trial.Of(text);
            if (trial.Code is not ExitCode.BadInput) return (text, trial);
        }

        return ("", new Trial(ExitCode.BadInput, place));
    }
}
