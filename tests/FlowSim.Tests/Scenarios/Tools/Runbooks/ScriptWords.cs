namespace FlowSim.Tests.Scenarios;

/// <summary>The words of check-node.sh that repairs.md explains.</summary>
internal static class ScriptWords
{
    public const string NotVotingPhrase = "fails at its job", UnapprovedPhrase = "has unapproved chunks";
    public const string ChainOnly = "chain-only";
}
