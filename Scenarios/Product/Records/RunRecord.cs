using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Records;

/// <summary>One finished run: which, by which program, and what came out. Immutable once on disk.</summary>
/// <remarks>
/// Nothing volatile: no date, host or duration. Nothing of who asked either: the same run gives the same bytes
/// anywhere.
/// </remarks>
/// <param name="Id">The hash of all that decides the run.</param>
/// <param name="Build">Fingerprint of the sources that made it.</param>
/// <param name="Digest">Fingerprint of everything that happened in the run.</param>
/// <param name="Checkpoints">The fingerprint at every thousandth view.</param>
/// <param name="EndedAtNanoseconds">Simulated time at the end.</param>
/// <param name="HighestView">The newest view any node entered.</param>
/// <param name="Deliveries">Messages handed to a node.</param>
/// <param name="Events">Events taken from the queue.</param>
/// <param name="Measurement">The figures, the finality histogram and the course of views.</param>
public sealed record RunRecord(
    string Id, string Build, string Digest, IReadOnlyList<Checkpoint> Checkpoints,
    long EndedAtNanoseconds, ulong HighestView, long Deliveries, long Events, Measurement Measurement)
{
    /// <summary>Whether it knows itself what its run was called, as records of the first release do.</summary>
    public bool IsNamed { get; init; }

    /// <summary>Whether it comes from a part of a study, and has no course of views and no histogram.</summary>
    public bool IsPacked { get; init; }

    /// <summary>The names under which a shard simulated it; none for other records, and in shards of 0.2.0 or earlier.
    /// </summary>
    internal IReadOnlyList<RunKey> Names { get; init; } = [];

    /// <summary>Puts together what a run came to.</summary>
    public static RunRecord Of(PlannedRun run, RunResult result, RunObserver observer) =>
        RunRecorder.RecordOf(run.Id, result, observer);

    /// <summary>Without the course of views and the histogram: thousands of runs of a map or a grid lie in memory at a
    /// time, and their tables need neither.</summary>
    public RunRecord Compact() => this with
    {
        Checkpoints = [],
        Measurement = Measurement with { Finality = new DurationHistogram(), Views = new ViewSeries(1, []) },
    };
}

/// <summary>A run that broke an invariant: what was asked, what broke, and how to see it again.</summary>
/// <remarks>It lies beside the place of the record that the run does not have, and is never changed either.</remarks>
/// <param name="Id">The run's name on record.</param>
/// <param name="Key">Scenario, set and seed.</param>
/// <param name="Line">What broke, in one line.</param>
/// <param name="Digest">Fingerprint of everything that happened until then.</param>
/// <param name="Replay">The command that makes the run again.</param>
public sealed record Violation(string Id, RunKey Key, string Line, string Digest, string Replay)
{
    /// <summary>The bytes of its file: one JSON object.</summary>
    public byte[] Text()
    {
        using var stream = new MemoryStream();
        using (var json = new Utf8JsonWriter(stream, new JsonWriterOptions { Indented = true, NewLine = "\n" }))
        {
            json.WriteStartObject();
            json.WriteString("format", "flowsim-violation/1");
            json.WriteString("id", Id);
            json.WriteString("scenario", Key.Scenario);
            json.WriteString("set", Key.Set);
            json.WriteNumber("seed", Key.Seed);
            json.WriteString("build", Build.Hash);
            json.WriteString("violation", Line);
            json.WriteString("digest", Digest);
            json.WriteString("replay", Replay);
            json.WriteEndObject();
        }

        return stream.ToArray();
    }
}
