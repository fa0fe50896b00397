using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Words the finding on an upgrade procedure that a user wrote, and that took longer than allowed.</summary>
internal static class ProcedureFindings
{
    public static Occurrence DescribeOverrun(Finding found) =>
        new(found) { Detail = Invariant($"by up to {Math.Ceiling(found.Evidence.Value!.Value):N0} s") };

    public static RichText SayOverruns(FindingText text) => text.SentenceWithRuns("The procedure outlasted its time",
        "rates can miss what happened later, so write a longer 'within'");
}
