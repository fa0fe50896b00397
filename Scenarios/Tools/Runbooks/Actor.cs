namespace FlowSim.Scenarios.Runbooks;

/// <summary>Who takes a runbook's step.</summary>
internal static class Actor
{
    public const string Coordinator = "coordinator", Governance = "governance", All = "all operators";
    public const string Execution = "execution operators", Verification = "verification operators";
    public const string Consensus = "consensus operators";
}
