namespace FlowSim.Scenarios.Evidence.Conformance;

/// <summary>A kind of recording of whole networks: scenarios to simulate, and what flow-go did in them.</summary>
internal interface IRunRecordings
{
    /// <summary>Its name in reports.</summary>
    string Name { get; }

    /// <summary>Whether a folder holds such recordings, judged by its files and not by its name.</summary>
    bool IsIn(string folder);

    /// <summary>Simulates and compares every case of the folder.</summary>
    void Replay(string folder, Comparison comparison);
}
