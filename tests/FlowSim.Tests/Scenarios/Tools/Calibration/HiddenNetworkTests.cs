using FlowSim.Tests.Scenarios;
using static System.FormattableString;

namespace FlowSim.Tests.Calibration;

/// <summary>The error rate of <c>fit</c> on 40 simulated networks with hidden flags, gains or outages.</summary>
/// <remarks>The table was fixed before any result was seen; do not adapt it to the fit. The suite runs three networks
/// against three candidate models. With FLOWSIM_CASES=k it runs all 40 against the whole profile.</remarks>
public sealed class HiddenNetworkTests
{
    private const string Longest = "cruise-ctl-max-view-duration";
    private const string Shortest = "cruise-ctl-min-view-duration";
    private const string Timeout = "hotstuff-min-timeout";
    private const string Validation = "runtime=validation";
    private const string America = "placement=north-america";

    /// <summary>Network n has seed 100 k + n. Odd ones are read as CSV with views and proposers, even ones as REST.
    /// </summary>
    private static readonly Network[] Networks =
    [
        new($"{Longest}: 960ms, {Timeout}: 1095ms"),
        new($"{Longest}: 860ms"),
        new($"{Longest}: 1200ms, {Timeout}: 1400ms", Truth: Validation),
        new($"{Longest}: 1500ms, {Timeout}: 2500ms"),
        new($"{Timeout}: 1500ms", Truth: America),
        new($"{Timeout}: 980ms"),
        new($"{Shortest}: 300ms"),
        new($"{Shortest}: 500ms", Truth: America),
        new($"{Shortest}: 50ms", Truth: "validate=30ms"),
        new($"{Longest}: 1110ms, {Timeout}: 1245ms", ViewTime: "1s"),
        new($"{Longest}: 610ms, {Timeout}: 745ms", ViewTime: "500ms", Truth: Validation),
        new("cruise-ctl-enabled: false, cruise-ctl-fallback-proposal-duration: 500ms"),
        new("constants: { KI: 0.8 }"),
        new("constants: { KI: 0.06 }"),
        new("constants: { KI: 0.3 }", Truth: Validation),
        new("constants: { KP: 1 }"),
        new("constants: { KP: 3 }", Truth: America),
        new("constants: { KD: 1 }", Truth: "runtime=half-validation"),
        new("constants: { KD: 5 }"),
        new("constants: { KP: 1.2, KI: 0.2 }", Truth: "placement=half-in-europe"),
        new("constants: { N_ewma: 8 }"),
        new("constants: { N_itg: 20 }", Truth: "jitter=triple"),
        new(Faults: Crash("004", "0s..")),
        new(Faults: Crash("002", "0s..")),
        new(Faults: Crash("007", "200s..400s")),
        new(Faults: Crash("001", "600s.."), Truth: Validation),
        new(Faults: "{ pause: { role: consensus, count: 4 }, during: 300s..330s }"),
        new(Faults: "{ pause: { role: consensus, count: 5 }, during: 100s..220s }", Truth: America),
        new(Faults: "{ crash: { role: consensus, count: 3 }, during: 100s..160s }", Truth: Validation),
        new(Faults: "{ loss: 1%, during: 0s.. }"),
        new(Faults: $"{Crash("003", "100s..160s")}, {Crash("009", "500s..560s")}", Truth: "persist=10ms"),
        new(Faults: "{ crash: { role: consensus, count: 2 }, during: 0s..450s }"),
        new($"{Longest}: 1000ms, {Timeout}: 1200ms, constants: {{ KI: 0.4 }}", Crash("005", "400s..500s")),
        new($"{Shortest}: 250ms, constants: {{ KP: 1.5, KD: 2 }}", Truth: Validation),
        new($"{Longest}: 940ms, {Timeout}: 1100ms", Nodes: 16),
        new("constants: { KI: 0.9 }", Nodes: 16, Truth: America),
        new(Faults: Crash("012", "0s.."), Nodes: 16),
        new("constants: { KP: 2.5, KI: 0.45 }", Crash("006", "700s.."), Nodes: 16),
        new($"{Shortest}: 200ms, {Timeout}: 2s", Nodes: 16, Truth: Validation),
        new($"{Longest}: 880ms, constants: {{ KD: 4 }}", Crash("002", "50s..110s"), Nodes: 16),
    ];

    private static readonly int[] Quick = [1, 13, 29];

    [Test, Long]
    public void Fit_is_rarely_certain_of_something_false()
    {
        bool isWhole = GeneratedCases.Selected is not null;
        int series = GeneratedCases.Selected?.First() ?? 1;
        using Written files = new();
        InputFile profile = InputFile.BuiltIn("Profiles", "mainnet-2024.yaml");
        (int wrong, int right, int decided) = (0, 0, 0);
        foreach (int number in isWhole ? Enumerable.Range(1, Networks.Length) : Quick)
        {
            Network network = Networks[number - 1];
            FitResult result = FitRun.Of(files, [Headers(files, network, 100 * Math.Max(1, series) + number)],
                isWhole ? profile : FitRun.WithOnly(profile, Validation, America), seeds: isWhole ? 4 : 2);
            IReadOnlyList<AssumptionTest> findings = result.Fit?.Findings ?? [];
            bool IsTrue(AssumptionTest finding, Candidate choice) =>
                network.Truth.StartsWith(finding.Assumption.Name + "=", StringComparison.Ordinal)
                    ? network.Truth.EndsWith("=" + choice.Name, StringComparison.Ordinal)
                    : choice.Name is Candidate.Assumed;
            // These networks have no clock skew.
            bool isWrong = findings.Any(finding => finding.RejectedChoices.Any(choice => IsTrue(finding, choice)))
                || result.Data.Chain.Notes.Any(note => note.StartsWith("the clock of", StringComparison.Ordinal));
            int ruledOut = findings.Sum(finding => finding.RejectedChoices.Count(choice => !IsTrue(finding, choice)));
            int verdicts = findings.Count(finding => finding.Verdict != AssumptionVerdict.Open
                && finding.RemainingChoices.Any(choice =>
                IsTrue(finding, choice)));
            (wrong, right, decided) =
                (wrong + (isWrong ? 1 : 0), right + (ruledOut > 0 ? 1 : 0), decided + (verdicts > 0 ? 1 : 0));
            TestContext.Progress.WriteLine(Invariant($"{number}: wrong {isWrong}, ruled out {ruledOut}, verdicts ")
                + Invariant($"{verdicts}, misfit {result.Fit?.Misfit:0.00}, reproduced {result.Check?.IsReproduced}; ")
                + string.Join("; ", findings.Where(indication => indication.RejectedChoices.Count > 0)
                    .Select(indication =>
                    $"{indication.Assumption.Name}: {FitText.FormatVerdict(indication)}")));
        }

        TestContext.Progress.WriteLine(Invariant($"Certain of something false: {wrong}. Ruled out something false: ")
            + Invariant($"{right}. Rightly confirmed or contradicted an assumption: {decided}."));
        Assert.That(wrong, Is.AtMost(isWhole ? 2 : 0));
        Assert.That(right, Is.Positive, "a fit that never decides is never wrong");
    }

    private static string Headers(Written files, Network network, int seed)
    {
        files.With("hidden.yaml", Invariant($$"""
            format: 2
            scenarios:
              - name: hidden
                question: What does fit say about this network?
                profile: mainnet-2024
                nodes: { consensus: {{network.Nodes}}, collection: 0, execution: 0, verification: 0, access: 0 }
                epoch: { views: 1120, target-view-time: {{network.ViewTime}} }
                faults: [ {{network.Faults}} ]
                seeds: [{{seed}}]
                duration: { epochs: 1 }
                sets: [ { name: real, {{network.Parameters}} } ]
            """));
        string headers = files.PathOf(seed % 2 == 1 ? "headers.csv" : "headers.json");
        File.Delete(headers);
        (int code, _, string error) = FitRun.Command(files, "replay", files.PathOf("hidden.yaml"), "--headers", headers,
            "--scenario", network.Truth.Length == 0 ? "hidden" : $"hidden@{network.Truth}");
        Assert.That(code, Is.EqualTo(ExitCode.Ok), error);
        return headers;
    }

    private static string Crash(string node, string during) =>
        $"{{ crash: {{ nodes: [consensus-{node}] }}, during: {during} }}";

    /// <param name="Parameters">Its flags and gains.</param>
    /// <param name="Faults">Its outages.</param>
    /// <param name="Truth">The alternative that holds there instead of one of the profile's assumptions.</param>
    private sealed record Network(
        string Parameters = "", string Faults = "", string Truth = "", int Nodes = 10, string ViewTime = "800ms");
}
