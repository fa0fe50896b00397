using System.Text;
using System.Threading;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Calibration;

/// <summary>Runs <c>fit</c> and its readers for tests.</summary>
internal static class FitRun
{
    /// <summary>Reads texts as files named 0, 1 and so on.</summary>
    public static MeasuredData Read(params string[] texts) => Read([.. texts.Select(Encoding.UTF8.GetBytes)]);

    /// <inheritdoc cref="Read(string[])"/>
    public static MeasuredData Read(IReadOnlyList<byte[]> files) => new(
        [.. files.Select((_, i) => i.ToString(CultureInfo.InvariantCulture))],
        name => new MemoryStream(files[int.Parse(name, CultureInfo.InvariantCulture)]));

    /// <summary>Why parts of the data were ignored, once all of it is evaluated.</summary>
    public static IgnoredAs[] Ignored(MeasuredData data)
    {
        data.Observations(0.8);
        return [.. data.Use.Ignored.Select(ignoredData => ignoredData.Reason)];
    }

    public static FitResult Of(Written files, string[] data, InputFile profile, int seeds = 2, string? flags = null,
        string? gains = null)
    {
        using StringWriter error = new();
        string results = files.PathOf("results");
        FitCommand fit = new(data, profile, seeds, new RunOptions(Path.Combine(results, "data-fit.yaml"),
            new Selection(null, null, null), results, 1, false, true), TextWriter.Null, error, null)
        {
            KnownFlags = flags,
            KnownGains = gains,
        };
        Assert.That(fit.Run(CancellationToken.None), Is.EqualTo(ExitCode.Ok), error.ToString());
        return fit.Result!;
    }

    public static (int Code, string Output, string Error) Command(Written files, params string[] words)
    {
        using StringWriter output = new();
        using StringWriter error = new();
        int code = CommandLine.Run([.. words, "--out", files.PathOf("results")], output, error);
        return (code, output.ToString(), error.ToString());
    }

    /// <summary>A profile with only some of its alternatives, each as <c>assumption=alternative</c>.</summary>
    public static InputFile WithOnly(InputFile profile, params string[] kept)
    {
        var all = (YamlMapping)YamlText.Parse(profile);
        static string NameOf(YamlNode entry) => ((YamlScalar)((YamlMapping)entry).Find("name")!).Text;
        YamlNode[] assumed = [.. all.Find("assumed")!.ItemsOrSelf.Cast<YamlMapping>()
            .Select(mapping =>
                mapping.With("instead", new YamlList(mapping.At, [.. mapping.Find("instead")!.ItemsOrSelf.Where(
                other => kept.Contains($"{NameOf(mapping)}={NameOf(other)}"))])))
            .Where(mapping => !mapping.Find("instead")!.IsEmpty)];
        return InputFile.Of("few.yaml",
            Encoding.UTF8.GetBytes(BlockText.Format(all.With("assumed", new YamlList(all.At, assumed)))));
    }
}
