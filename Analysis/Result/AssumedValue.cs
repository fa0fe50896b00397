namespace FlowSim.Analysis.Result;

/// <summary>The value that a scenario's runs had for a key whose default can decide an answer.</summary>
/// <param name="Key">The path of the key that sets it.</param>
/// <param name="Clause">The value in words, such as "a restart takes 10 s".</param>
/// <param name="IsWritten">Whether the file writes the value. Otherwise it is a default.</param>
internal sealed record AssumedValue(string Key, string Clause, bool IsWritten);
