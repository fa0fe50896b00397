namespace FlowSim.Scenarios.Evidence.Conformance;

/// <summary>Compares FlowSim's outputs with flow-go's recorded ones, field by field, and counts the outcomes. It
/// reports the first mismatches, and what cannot be replayed. A recording consists of cases, and a case of steps;
/// messages name all three.</summary>
/// <remarks>Floating-point numbers are compared bitwise, so a zero's sign or a last digit counts.</remarks>
internal sealed class Comparison(TextWriter output, TextWriter error)
{
    /// <summary>The maximum number of mismatches, and of replay errors, that are reported individually.</summary>
    private const int MaxReported = 20;

    private string recording = "";
    private string name = "";
    private string stepNoun = "";
    private int step;
    private int comparedValues;
    private bool insideCase;

    public CaseTally Tally { get; private set; }

    /// <summary>Sets the name of the test family or file that prefixes messages.</summary>
    public void EnterRecording(string name) => recording = name;

    /// <summary>Runs a replay. If it cannot run, reports and counts the error; the caller continues.</summary>
    public void Attempt(Action replay)
    {
        try
        {
            replay();
        }
        catch (Exception e) when (e is RecordingException or FormatException or InvalidOperationException
            or ArgumentException or IndexOutOfRangeException or OverflowException or IOException
            or UnauthorizedAccessException or InvalidDataException or ScenarioException or InvariantViolation)
        {
            Tally = Tally with { NotReplayed = Tally.NotReplayed + 1 };
            if (Tally.NotReplayed > MaxReported) return;
            string place = recording.Length == 0 ? "" : Place + ": ";
            error.Write(place + e.Message.ReplaceLineEndings(" ") + "\n");
        }
    }

    /// <summary>Replays one test case; an error is reported and counted instead of thrown.</summary>
    /// <param name="caseName">The case's name in messages.</param>
    /// <param name="replay">Compares its values.</param>
    /// <param name="stepNoun">What messages call a step, such as "view". At step zero, messages omit the step unless it
    /// is called "step".</param>
    public void Case(string caseName, Action replay, string stepNoun = "step")
    {
        (this.name, this.stepNoun) = (caseName, stepNoun);
        step = 0;
        comparedValues = 0;
        insideCase = true;
        Attempt(() =>
        {
            replay();
            if (comparedValues == 0) throw new RecordingException("the case has no values to compare");
            Tally = Tally with { Cases = Tally.Cases + 1 };
        });
        insideCase = false;
    }

    /// <summary>Replays each element of a JSON array as a case, identified by name or index.</summary>
    public void EachCase(JsonElement file, Action<JsonElement> replay)
    {
        if (file.ValueKind != JsonValueKind.Array) throw new RecordingException("expected a JSON array of test cases");
        int index = 0;
        foreach (JsonElement element in file.EnumerateArray())
        {
            string title = element.ValueKind == JsonValueKind.Object
                && element.TryGetProperty("name", out JsonElement text)
                ? text.GetString() ?? ""
                : "#" + index.ToString(CultureInfo.InvariantCulture);
            Case(title, () => replay(element));
            index++;
        }
    }

    /// <summary>Sets the test case's current step, counted from one; zero means the case as a whole.</summary>
    public void SetStep(int number) => step = number;

    public void ExpectEqual(string field, long expected, long actual) =>
        Record(field, expected == actual, expected, actual);

    public void ExpectEqual(string field, ulong expected, ulong actual) =>
        Record(field, expected == actual, expected, actual);

    public void ExpectEqual(string field, ulong? expected, ulong? actual) =>
        Record(field, expected == actual, expected, actual);

    public void ExpectEqual(string field, bool expected, bool actual) =>
        Record(field, expected == actual, expected, actual);

    public void ExpectEqual(string field, double expected, double actual) => Record(
        field, BitConverter.DoubleToInt64Bits(expected) == BitConverter.DoubleToInt64Bits(actual),
        expected, actual);

    public void ExpectEqual(string field, string? expected, string? actual) =>
        Record(field, expected == actual, expected, actual);

    public void ExpectEqual(string field, JsonElement expected, IReadOnlyList<int> actual)
    {
        ExpectEqual(field + ".length", expected.GetArrayLength(), actual.Count);
        for (int i = 0; i < Math.Min(expected.GetArrayLength(), actual.Count); i++)
            ExpectEqual(string.Create(CultureInfo.InvariantCulture, $"{field}[{i}]"), expected[i].GetInt32(),
                actual[i]);
    }

    public void ExpectEqual(string field, JsonElement expected, IReadOnlyList<int[]> actual)
    {
        ExpectEqual(field + ".length", expected.GetArrayLength(), actual.Count);
        for (int i = 0; i < Math.Min(expected.GetArrayLength(), actual.Count); i++)
            ExpectEqual(string.Create(CultureInfo.InvariantCulture, $"{field}[{i}]"), expected[i], actual[i]);
    }

    /// <summary>Compares within a tolerance; null, for "never", equals only null.</summary>
    public void ExpectNear(string field, decimal? expected, decimal? actual, decimal tolerance)
    {
        // The difference is null if either value is null.
        bool isEqual = expected - actual is { } deviation ? Math.Abs(deviation) <= tolerance : expected == actual;
        object? shown = actual;
        if (!isEqual && actual is not null && tolerance != 0)
        {
            shown = string.Create(
                CultureInfo.InvariantCulture, $"{actual:0.#########} (tolerance {tolerance:0.######})");
        }

        Record(field, isEqual, expected, shown);
    }

    /// <summary>Reports a documented difference of the case from flow-go. It does not fail the replay.</summary>
    public void KnownDifference(string description)
    {
        Tally = Tally with { KnownDifferences = Tally.KnownDifferences + 1 };
        output.Write($"known difference: {recording}: case {name}: {description}\n");
    }

    /// <summary>Prints a note about the test case that does not count as a mismatch.</summary>
    public void Remark(string description) => output.Write($"note: {recording}: case {name}: {description}\n");

    /// <summary>The replay's current position, for messages.</summary>
    private string Place
    {
        get
        {
            if (!insideCase) return recording;
            if (step == 0 && stepNoun is not "step") return $"{recording}: case {name}";
            return string.Create(CultureInfo.InvariantCulture, $"{recording}: case {name} {stepNoun} {step}");
        }
    }

    private void Record(string field, bool isEqual, object? expected, object? actual)
    {
        comparedValues++;
        if (isEqual) return;
        Tally = Tally with { Mismatches = Tally.Mismatches + 1 };
        if (Tally.Mismatches > MaxReported) return;
        output.Write(string.Create(CultureInfo.InvariantCulture,
            $"mismatch: {Place} field {field}: expected {expected ?? "null"}, actual {actual ?? "null"}\n"));
    }
}

/// <summary>A replay's outcome counts.</summary>
/// <param name="Cases">Cases that were replayed to their end.</param>
/// <param name="Mismatches">Values that differ from flow-go's.</param>
/// <param name="NotReplayed">Cases, files and folders that cannot be replayed.</param>
/// <param name="KnownDifferences">Cases with a documented difference.</param>
internal readonly record struct CaseTally(int Cases, int Mismatches, int NotReplayed, int KnownDifferences)
{
    public CaseTally Since(CaseTally earlier) =>
        new(Cases - earlier.Cases, Mismatches - earlier.Mismatches, NotReplayed - earlier.NotReplayed,
            KnownDifferences - earlier.KnownDifferences);

    public override string ToString() => FormattableString.Invariant($"{Cases} cases, {Mismatches} mismatches")
        + (KnownDifferences > 0 ? FormattableString.Invariant($", {KnownDifferences} with a known difference") : "")
        + (NotReplayed > 0 ? FormattableString.Invariant($", {NotReplayed} not replayed") : "");
}

/// <summary>A recording cannot be replayed: it is missing, malformed or empty.</summary>
internal sealed class RecordingException(string message) : Exception(message);
