namespace FlowSim.Tests.Oracles;

/// <summary>Runs under one oracle, which is to break; and under all, which are to be silent.</summary>
internal static class Watched
{
    /// <summary>The line with which one oracle alone ends a run.</summary>
    public static string Break<T>(RunSpec spec, TestHooks planted)
        where T : Oracle
    {
        OracleDispatcher alone =
            OracleCatalogue.CreateDispatcher(spec, OracleCatalogue.Select(spec), oracle => oracle is T);
        InvariantViolation? broken =
            Assert.Throws<InvariantViolation>(() => Simulation.Run(spec, [alone], planted));
        Assert.That(broken!.Message, Does.StartWith(Oracle.NameOf(typeof(T)) + " at ").And.Contain(", but "));
        Assert.That(broken.Message, Does.Not.Contain('\n'));
        return broken.Message;
    }

    /// <summary>Runs under all oracles.</summary>
    public static RunResult Silently(RunSpec spec) => Simulation.Run(spec, OracleCatalogue.All(spec));
}
