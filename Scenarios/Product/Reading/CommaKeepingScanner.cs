using YamlDotNet.Core;
using YamlDotNet.Core.Tokens;

namespace FlowSim.Scenarios.Reading;

/// <summary>Lets YamlDotNet 18.1 parse <c>{ a: &amp;x 1, b: 2 }</c>. After an anchored scalar in a flow mapping, its
/// parser looks ahead twice, and would lose the comma.</summary>
internal sealed class CommaKeepingScanner(IScanner scanner) : IScanner
{
    public Mark CurrentPosition => scanner.CurrentPosition;

    public Token? Current => scanner.Current;

    public bool MoveNext() => scanner.MoveNext();

    public bool MoveNextWithoutConsuming() => Current is FlowEntry || scanner.MoveNextWithoutConsuming();

    public void ConsumeCurrent() => scanner.ConsumeCurrent();
}
