using System.Text.RegularExpressions;

namespace FlowSim.Tests.Scenarios;

/// <summary>Every class of mistake has one line: where, what, and what is allowed.</summary>
public sealed class MistakeTests
{
    /// <summary>Stands for the keys of the section that the message names, so that a new key changes no test.</summary>
    private const string Keys = "{keys}";

    /// <summary>Stands for the number of metrics.</summary>
    private const string Metrics = "{metrics}";

    /// <summary>Stands for the seven next nearest metrics, which a new metric may change.</summary>
    private const string Names = "{names}";

    [TestCase("profile: mainnet-2024", "profil: mainnet-2024",
        "s.yaml:5:5: unknown key 'profil' in a scenario; allowed: " + Keys + " (did you mean 'profile'?)")]
    [TestCase("build: 5ms", "biuld: 5ms",
        "s.yaml:13:19: unknown key 'biuld' in processing; allowed: " + Keys + " (did you mean 'build'?)")]
    [TestCase("warmup-views: 10", "seeds: 4",
        "s.yaml:17:5: duplicate key 'seeds', first used in line 15; keep one")]
    [TestCase("warmup-views: 10", "warmup-views: [10]",
        "s.yaml:17:19: expected a whole number, found a list; write 10")]
    [TestCase("    sets:\n", "    set:\n",
        "s.yaml:18:5: unknown key 'set' in a scenario; allowed: " + Keys + " (did you mean 'sets'?)")]
    [TestCase("warmup-views: 10", "warmup-views: [10, 20]",
        "s.yaml:17:19: expected a whole number, found a list; write 10 or 20")]
    [TestCase("warmup-views: 10", "challenge: [disk: slow]",
        "s.yaml:17:17: expected a model variant such as placement=north-america, found a mapping; write disk=slow")]
    [TestCase("metric: mean-view-time, set: one, max: 1 }", "metric: lost-views, max: 2s }",
        "s.yaml:25:36: '2s' is not a number; lost-views has the unit per 1000")]
    [TestCase("metric: mean-view-time, set: one, max: 1 }", "metric: mean-view-time, max: 25% }",
        "s.yaml:25:40: 25% is a percentage, but mean-view-time has the unit s; write a duration, "
        + "or name a set to compare with under 'than'")]
    [TestCase("warmup-views: 10", "limits: { metric: mean-view-time, within: fast }",
        "s.yaml:17:47: 'fast' is not a duration; write a number and a unit, such as 800ms or 1m30s")]
    [TestCase("warmup-views: 10", "faults: [ { role: consensus, during: 1s.. } ]",
        "s.yaml:17:17: a fault needs one of loss, packet-loss, slow-link, duplicate, partition, crash, pause, "
        + "slow-node, clock-skew; 'role' belongs inside it, as in 'crash: { role: … }'")]
    [TestCase("warmup-views: 10", "faults: [ { crash: consensus, during: 1s.. } ]",
        "s.yaml:17:24: expected a node selector, found 'consensus'; write '{ role: consensus }'")]
    [TestCase("warmup-views: 10", "faults: [ { crash: { share: 0.1 }, during: 1s.. } ]",
        "s.yaml:17:33: '0.1' has no unit; write 10%")]
    [TestCase("hotstuff-min-timeout: 1045ms", "hotstuffMinTimeout: 1045ms",
        "s.yaml:20:9: unknown key 'hotstuffMinTimeout' in a parameter set; write 'hotstuff-min-timeout'")]
    [TestCase("hotstuff-min-timeout: 1045ms", "targetViewTime: 1s", "s.yaml:20:9: unknown key 'targetViewTime' in a "
        + "parameter set; write 'target-view-time'")]
    [TestCase("hotstuff-min-timeout: 1045ms", "timeout: 1s", "s.yaml:20:9: unknown key 'timeout' in a parameter set; "
        + "it belongs under 'sizes' in 'network' (or did you mean 'hotstuff-min-timeout'?)")]
    [TestCase("warmup-views: 10", "target-view-time: 1s",
        "s.yaml:17:5: unknown key 'target-view-time' in a scenario; it belongs under 'epoch'")]
    [TestCase("warmup-views: 10", "target-view-time: 1s\n    limits: [ { metric: mean-view-time, max: 5s } ]",
        "s.yaml:17:5: unknown key 'target-view-time' in a scenario; it belongs under 'epoch'")]
    [TestCase("max: 1 }", "max: 5s }\n    target-view-time: 1s",
        "s.yaml:26:5: unknown key 'target-view-time' in a scenario; it belongs under 'epoch'")]
    [TestCase("hotstuff-min-timeout: 1045ms", "KI: 0.6",
        "s.yaml:20:9: 'KI' already has a value from line 21; keep one")]
    [TestCase("epochs: 1", "target-view-time: 1s",
        "s.yaml:16:17: unknown key 'target-view-time' in duration; it belongs under 'epoch'")]
    [TestCase("hotstuff-min-timeout: 1045ms", "seeds: 1..5",
        "s.yaml:20:9: unknown key 'seeds' in a parameter set; all sets share 'seeds', as their runs are compared "
        + "seed by seed; write a scenario for each value")]
    [TestCase("{ epochs: 1 }", "300",
        "s.yaml:16:15: expected duration, found '300'; write '300s', '{ epochs: 300 }' or '{ views: 300 }'")]
    [TestCase("800ms, behind-schedule: 0s }\n    seeds: 1..3\n    duration: { epochs: 1 }",
        "800s }\n    seeds: 1..3\n    duration: { time: 300s }", "s.yaml:3:5: the target view time of set one is "
            + "13m20s, longer than the run; write a shorter 'target-view-time' or a longer 'duration'")]
    [TestCase("{ epochs: 1 }", "soon", "s.yaml:16:15: expected duration, found 'soon'")]
    [TestCase("build: 5ms", "build: 800", "s.yaml:13:26: '800' has no unit; write 800ms or 800s")]
    [TestCase("build: 5ms", "build: -5ms", "s.yaml:13:26: -5ms is negative; it must be 0s or more")]
    [TestCase("build: 5ms", "build: 2h", "s.yaml:13:26: 2h is out of range; allowed: 0s to 1h0m0s")]
    [TestCase("build: 5ms", "build: [5ms]",
        "s.yaml:13:26: expected a duration such as 5ms, or one of {uniform}, {exponential}, {lognormal}, found a list; "
        + "write 5ms")]
    [TestCase("build: 5ms", "build: { exponential: 1ms, uniform: [1ms, 2ms] }",
        "s.yaml:13:46: 'uniform' and 'exponential' are mutually exclusive; keep one of uniform, exponential, "
        + "lognormal")]
    [TestCase("build: 5ms", "verify-vote: { lognormal: { median: 1ms } }",
        "s.yaml:13:45: a lognormal distribution lacks the key 'sigma'")]
    [TestCase("build: 5ms", "build: { lognormal: { median: 1ms, sigma: .inf } }",
        "s.yaml:13:61: '.inf' is not a finite number")]
    [TestCase("build: 5ms", "build: { lognormal: { median: 1ms, sigma: NaN } }",
        "s.yaml:13:61: 'NaN' is not a finite number")]
    [TestCase("[1ms, 3ms]", "[3ms, 1ms]", "s.yaml:13:52: the range is reversed; write [low, high]")]
    [TestCase("[1ms, 3ms]", "[3ms]", "s.yaml:13:52: expected a pair [low, high], found a list")]
    [TestCase("us-east-1: 3", "us-eest-1: 3",
        "s.yaml:9:20: region 'us-eest-1' is not in the matrix aws.csv (built in); "
        + "the 8 nearest of 33 allowed: us-east-1, "
        + "us-west-1, us-east-2, us-west-2, eu-west-1, sa-east-1, ap-east-1, ca-west-1 (did you mean 'us-east-1'?)")]
    [TestCase("us-east-1: 3, eu-central-1: 2", "us-east-1: 0, eu-central-1: 0",
        "s.yaml:9:20: the shares of all regions are 0; at least one must be more")]
    [TestCase("rtt: aws", "rtt: asw",
        "s.yaml:8:12: 'asw' is not an RTT matrix; allowed: aws, the path of a file ending in .csv (did you mean "
        + "'aws'?)")]
    [TestCase("rtt: aws", "rtt: my.csv", "s.yaml:8:12: there is no file 'my.csv'")]
    [TestCase("chance: 0.01", "chance: 1.5", "s.yaml:10:24: 1.5 is out of range; allowed: 0 to 1")]
    [TestCase("chance: 0.01", "chance: -0.1", "s.yaml:10:24: -0.1 is negative; it must be 0 or more")]
    [TestCase("chance: 0.01", "chance: 0.0000001",
        "s.yaml:10:24: '0.0000001' is too precise; the smallest step is 1/1000000")]
    [TestCase("uplink: 1Gbps", "uplink: 1", "s.yaml:11:15: '1' has no unit; write 1bps or 1kbps or 1Mbps or 1Gbps")]
    [TestCase("uplink: 1Gbps", "uplink: 0Gbps",
        "s.yaml:11:15: a bandwidth of 0Gbps blocks all traffic; write 'unlimited' for no limit")]
    [TestCase("vote: 200B", "vote: -200B", "s.yaml:12:22: -200 is negative; it must be 0 or more")]
    [TestCase("consensus: 7", "consensus: 0",
        "s.yaml:6:25: the consensus committee is empty; it needs at least one node")]
    [TestCase("consensus: 7", "weight: 0",
        "s.yaml:6:22: the consensus committee has no weight; it must be 1 or more")]
    [TestCase("consensus: 7", "consensus: seven", "s.yaml:6:25: 'seven' is not a whole number")]
    [TestCase("consensus: 7", "consensus: 99999999999999999999",
        "s.yaml:6:25: 99999999999999999999 is out of range; allowed: 0 to 10000")]
    [TestCase("views: 100,", "views: 1,", "s.yaml:14:21: 1 is out of range; allowed: 20 to 100000000")]
    [TestCase("views: 100,", "views: 101,",
        "s.yaml:14:44: 101 views of 800ms last 1m20.8s, but an epoch must last whole seconds; use a multiple of 5 "
        + "views")]
    [TestCase("target-view-time: 800ms", "target-view-time: 800ms, target-duration: 80s",
        "s.yaml:14:51: 'target-duration' and 'target-view-time' are mutually exclusive; keep one of target-view-time, "
        + "target-duration")]
    [TestCase("behind-schedule: 0s", "behind-schedule: 80s",
        "s.yaml:14:68: behind-schedule is 80s; it must be less than an epoch, which lasts 80s")]
    [TestCase("behind-schedule: 0s", "behind-schedule: 1.5s",
        "s.yaml:14:68: behind-schedule is 1.5s; it must be whole seconds")]
    [TestCase("seeds: 1..3", "seeds: one",
        "s.yaml:15:12: 'one' is not a seed; write a whole number, a list such as [3, 5, 8] or a "
        + "range such as 1..10")]
    [TestCase("seeds: 1..3", "seeds: 3..1",
        "s.yaml:15:12: the range 3..1 is reversed; write the smaller seed first")]
    [TestCase("seeds: 1..3", "seeds: [1, 2, 1]", "s.yaml:15:19: seed 1 is listed twice; each seed is one run")]
    [TestCase("seeds: 1..3", "seeds: []",
        "s.yaml:15:12: expected a list of at least one seed, found an empty list")]
    [TestCase("seeds: 1..3", "seeds: -1",
        "s.yaml:15:12: '-1' is not a seed; write a whole number, a list such as [3, 5, 8] or a range "
        + "such as 1..10")]
    [TestCase("duration: { epochs: 1 }", "duration: { epochs: 1, views: 5 }",
        "s.yaml:16:28: 'views' and 'epochs' are mutually exclusive; keep one of epochs, views, time")]
    [TestCase("duration: { epochs: 1 }", "duration: {}",
        "s.yaml:16:15: duration needs one of epochs, views, time")]
    [TestCase("duration: { epochs: 1 }", "duration:",
        "s.yaml:16:14: expected a run length such as 2m, found nothing")]
    [TestCase("warmup-views: 10", "warmup-views: 99",
        "s.yaml:17:19: the warm-up of 99 views covers the whole run of 99 views; write fewer 'warmup-views'")]
    [TestCase("question: Why?", "question: ''", "s.yaml:4:15: the text is empty")]
    [TestCase("name: two", "name: one",
        "s.yaml:22:15: two sets are called 'one', the first in line 19; rename one")]
    [TestCase("    sets:", "    sets: []\n    stes:",
        "s.yaml:19:5: unknown key 'stes' in a scenario; allowed: " + Keys + " (did you mean 'sets'?)")]
    [TestCase("hotstuff-min-timeout: 1045ms", "hotstuff-min-timeout: 0s",
        "s.yaml:20:31: hotstuff-min-timeout must be 1ms or more; here hotstuff-min-timeout is 0ms")]
    [TestCase("hotstuff-min-timeout: 1045ms", "hotstuff-min-timeout: 61s",
        "s.yaml:20:31: hotstuff-min-timeout must not exceed max-timeout; here hotstuff-min-timeout is 61000ms and "
        + "max-timeout is 1m0s")]
    [TestCase("hotstuff-min-timeout: 1045ms", "hotstuff-timeout-adjustment-factor: 1.0",
        "s.yaml:20:45: hotstuff-timeout-adjustment-factor must be above 1, or timeouts never grow; here "
        + "hotstuff-timeout-adjustment-factor is 1")]
    [TestCase("hotstuff-min-timeout: 1045ms", "cruise-ctl-min-view-duration: 911ms",
        "s.yaml:20:39: cruise-ctl-min-view-duration must not exceed cruise-ctl-max-view-duration; here "
        + "cruise-ctl-min-view-duration is 911ms and cruise-ctl-max-view-duration is 910ms")]
    [TestCase("hotstuff-min-timeout: 1045ms", "cruise-ctl-max-view-duration: 100ms",
        "s.yaml:20:39: cruise-ctl-min-view-duration must not exceed cruise-ctl-max-view-duration; here "
        + "cruise-ctl-min-view-duration is 125ms and cruise-ctl-max-view-duration is 100ms")]
    [TestCase("hotstuff-min-timeout: 1045ms", "hotstuff-max-timeout: 5s",
        "s.yaml:20:9: unknown key 'hotstuff-max-timeout' in a parameter set; allowed: " + Keys
        + " (did you mean 'hotstuff-min-timeout'?)")]
    [TestCase("KI: 0.06", "KI: 6e99", "s.yaml:21:26: 6e99 is out of range; allowed: -1000 to 1000")]
    [TestCase("KI: 0.06", "N_ewma: 0", "s.yaml:21:30: 0 is out of range; allowed: 1 to 1000000")]
    [TestCase("KI: 0.06", "max-rebroadcast-interval: 0s",
        "s.yaml:21:48: max-rebroadcast-interval must be 1ms or more; here max-rebroadcast-interval is 0s")]
    [TestCase("KI: 0.06", "max-rebroadcast-interval: 1us",
        "s.yaml:21:48: max-rebroadcast-interval must be 1ms or more; here max-rebroadcast-interval is 1µs")]
    [TestCase("KI: 0.06", "max-timeout: 1044ms",
        "s.yaml:21:35: hotstuff-min-timeout must not exceed max-timeout; here hotstuff-min-timeout is 1045ms and "
        + "max-timeout is 1.044s")]
    [TestCase("KI: 0.06", "N_ewma: 1", "s.yaml:21:30: N_ewma must be 2 or more; here N_ewma is 1")]
    [TestCase("KI: 0.06", "N_itg: 1", "s.yaml:21:29: N_itg must be 2 or more; here N_itg is 1")]
    [TestCase("--cruise-ctl-enabled=false", "--cruise-ctl-enable=false",
        "s.yaml:23:42: unknown flag --cruise-ctl-enable; allowed: hotstuff-min-timeout, "
        + "hotstuff-timeout-adjustment-factor, hotstuff-happy-path-max-round-failures, "
        + "cruise-ctl-enabled, cruise-ctl-min-view-duration, cruise-ctl-max-view-duration, "
        + "cruise-ctl-fallback-proposal-duration (did you mean 'cruise-ctl-enabled'?)")]
    [TestCase("--cruise-ctl-enabled=false", "--hotstuff-min-timeout=3s",
        "s.yaml:23:42: duplicate key 'hotstuff-min-timeout', first used in line 23; keep one")]
    [TestCase("--cruise-ctl-enabled=false", "-cruise-ctl-enabled=false",
        "s.yaml:23:42: '-cruise-ctl-enabled=false' is not a flag; flags begin with -- and have the "
        + "form --name=value")]
    [TestCase("--cruise-ctl-enabled=false", "--cruise-ctl-min-view-duration",
        "s.yaml:23:42: --cruise-ctl-min-view-duration has no value; write "
        + "--cruise-ctl-min-view-duration=value")]
    [TestCase("metric: mean-view-time", "metric: mean-veiw-time",
        "s.yaml:25:19: 'mean-veiw-time' is not a metric; the 8 nearest of " + Metrics + " allowed (flowsim schema "
        + "lists all): mean-view-time, " + Names + " (did you mean 'mean-view-time'?)")]
    [TestCase("set: one, max", "set: oen, max",
        "s.yaml:25:40: there is no set 'oen'; allowed: one, two (did you mean 'one'?)")]
    [TestCase("max: 1 }", "max: 1, min: 2 }", "s.yaml:25:58: min 2 is above max 1")]
    [TestCase(", max: 1 }", " }", "s.yaml:25:9: an expectation needs either 'within', or min, max or both")]
    [TestCase("format: 2", "format: 3", "s.yaml:1:9: this file has format 3, but this version of FlowSim reads formats "
        + "1 to 2; update FlowSim, and leave the file as it is")]
    [TestCase("format: 2\n", "", "s.yaml:1:1: the file lacks the key 'format'; write for instance 'format: 2'")]
    [TestCase("metric: mean-view-time", "metric: latency", "s.yaml:25:19: 'latency' is not a metric; write "
        + "wait-to-finality-p50 for the median finality latency; "
        + "'flowsim schema' lists all metrics")]
    [TestCase("hotstuff-min-timeout: 1045ms", "hotstuff-min-timeout: [745ms, 845ms]", "s.yaml:20:31: expected one "
        + "duration, found a list; to try each value, move the key and its list from 'sets' to 'sweep'")]
    [TestCase("uplink: 1Gbps", "uplink: !!str 1Gbps",
        "s.yaml:11:15: the YAML tag 'tag:yaml.org,2002:str' is not supported; remove it")]
    [TestCase("uplink: 1Gbps", "uplink: *fast", "s.yaml:11:15: the anchor &fast is not defined above")]
    [TestCase("uplink: 1Gbps", "uplink: 'x",
        "s.yaml:11:15: invalid YAML: While scanning a quoted scalar, found unexpected end of stream")]
    [TestCase("uplink: 1Gbps", "\tuplink: 1Gbps",
        "s.yaml:11:7: this line is indented with a tab; YAML requires spaces")]
    [TestCase("question: Why?", "question: \"\\e[31mWhy?\"",
        "s.yaml:4:15: this text contains a control or bidirectional formatting character; remove it")]
    [TestCase("views: 100,", "views: \"1\\n0\",",
        "s.yaml:14:21: '1 0' is not a whole number")]
    [TestCase("[1ms, 3ms]", "[1ms, 3ms, 5ms]",
        "s.yaml:13:52: this list has 3 entries; at most 2 are allowed")]
    [TestCase("    profile: mainnet-2024", "    {<<: rofile: mainnet-2024",
        "s.yaml:4:19: invalid YAML from this point on")]
    [TestCase("profile: mainnet-2024", "profile: mainnet",
        "s.yaml:5:14: 'mainnet' is not a profile; allowed: hundreds-each, jolteon-aws, mainnet-2023, "
        + "mainnet-2023-april, mainnet-2024, mainnet-2025, mainnet-2026, testnet-2024, testnet-2026")]
    public void Is_one_line_with_its_place(string from, string to, string message)
    {
        using Written files = new Written().With("s.yaml", Written.Edited(from, to));
        string anyMetric = string.Join('|', MetricCatalogue.All.Select(metric => Regex.Escape(metric.Name)));
        string told = files.Mistake();
        if (message.Contains(Names, StringComparison.Ordinal))
            told = Regex.Replace(told, $@"(?<=, )(({anyMetric}), ){{6}}({anyMetric})(?= \()", Names);
        string metrics = (MetricCatalogue.Nameable.Count + 1).ToString(CultureInfo.InvariantCulture);
        Assert.That(told, Is.EqualTo(message.Replace(Keys, KeysIn(message), StringComparison.Ordinal)
            .Replace(Metrics, metrics, StringComparison.Ordinal)).NoClip);
    }

    /// <summary>The keys of the section that a message names.</summary>
    private static string KeysIn(string message) => string.Join(", ", (
        message.Contains("in processing;", StringComparison.Ordinal) ? ProcessingFormat.Section.Fields
        : message.Contains("in a parameter set;", StringComparison.Ordinal) ? SetFormat.Section.Fields
        : ScenarioFormat.Section.Fields).Select(field => field.Key));
}
