namespace FlowSim.Analysis.Text;

/// <summary>The emphasis of a piece of text, which terminals show as colour.</summary>
internal enum Tone
{
    Plain,

    Good,

    Bad,

    Strong,
}

/// <summary>A writer that can show tones.</summary>
internal interface IToneWriter
{
    void Write(string text, Tone tone);
}
