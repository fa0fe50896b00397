using System.IO.Compression;
using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using FlowSim.ProfileConverter;

namespace FlowSim.Tests.Architecture;

/// <summary>The compiler ignores a profile that fits nothing, so its converter must reject what it cannot use.
/// </summary>
public sealed class ProfileConverterTests
{
    private const string Find = "FlowSim.Analysis.Measures.Measurement.Find";

    private static readonly MethodInfo Found =
        typeof(Measurement).GetMethod(nameof(Measurement.Find), BindingFlags.Instance | BindingFlags.NonPublic)!;
    private static readonly Symbols Program = new([typeof(Measurement).Assembly, typeof(object).Assembly]);

    private static readonly string Text = $"""
        *** START PGO Data, max index = 1 ***
        @@@ codehash 0x38B4F35F methodhash 0x34FEC25E ilSize 0x{CodeSize(Found):X8} records 0x00000003
        MethodName: {Find}
        Signature: instance
        Schema InstrumentationKind 385 ILOffset 3 Count 1 Other 6
        4000000000
        Schema InstrumentationKind 177 ILOffset 9 Count 1 Other 3221225472
        1
        Schema InstrumentationKind 195 ILOffset 9 Count 2 Other 3221225472
        TypeHandle: System.Version, System.Private.CoreLib
        TypeHandle: NULL
        *** END PGO Data ***
        """;

    [Test]
    public void Unsigned_counts_saturate_and_flags_keep_their_bits()
    {
        IReadOnlyList<Probe> probes = Resolve(Text).Single().Probes;

        Assert.That((probes[0].Counts.Single(), probes[2].Detail), Is.EqualTo((int.MaxValue, 0b11 << 30)));
    }

    [TestCase("START PGO Data", "START PGO Data v2", "line 1 ")]
    [TestCase("records 0x00000003", "records 0x00000002", "line 9 ")]
    [TestCase("Signature: instance\n", "", "line 4 ")]
    [TestCase("Kind 385", "Kind 386", "a known kind of probe")]
    [TestCase("4000000000", "4 0", "a count")]
    [TestCase("\n*** END PGO Data ***", "", "cut short")]
    [TestCase(Find, $"{Find}Renamed", "only 0 of 1 hot methods")]
    [TestCase("ilSize 0x0", "ilSize 0x1", "only 0 of 1 hot methods")]
    public void Another_format_or_program_is_rejected(string old, string replacement, string problem) => Assert.That(
        () => Resolve(Text.Replace(old, replacement, StringComparison.Ordinal)),
        Throws.TypeOf<InvalidDataException>().With.Message.Contain(problem));

    [Test]
    public void A_constructor_of_shared_generic_code_is_found()
    {
        int size = CodeSize(typeof(List<>).GetConstructor([typeof(int)])!);

        MethodBase? found = Program.FindMethod("System.Collections.Generic.List`1[System.__Canon]..ctor", size);

        Assert.That(found?.DeclaringType?.GenericTypeArguments.Single().Assembly.GetName().Name,
            Is.EqualTo("System.Private.Canon"));
    }

    [Test]
    public void The_same_text_gives_the_same_bytes()
    {
        byte[] first = Encode();

        Assert.That(Encode(), Is.EqualTo(first));
    }

    [Test]
    public void The_file_names_the_method_and_its_sampled_type()
    {
        using ZipArchive zip = new(new MemoryStream(Encode()));
        using MemoryStream image = new();
        using (Stream entry = zip.GetEntry("some.mibc.dll")!.Open()) entry.CopyTo(image);
        using PEReader reader = new([.. image.ToArray()]);
        MetadataReader metadata = reader.GetMetadataReader();

        IEnumerable<StringHandle> names = metadata.MemberReferences
            .Select(reference => metadata.GetMemberReference(reference).Name)
            .Concat(metadata.TypeReferences.Select(reference => metadata.GetTypeReference(reference).Name));

        Assert.That(names.Select(metadata.GetString), Is.SupersetOf((string[])["Measurement", "Find", "Version"]));
    }

    [Test]
    public void The_training_shares_no_seed_with_the_benchmarks_or_the_tour()
    {
        ulong[] measured = [.. Seeds("tests/benchmarks.yaml"), .. Seeds("scenarios.yaml")];

        Assert.That(Seeds("tests/training.yaml"), Is.Not.Empty.And.None.AnyOf(measured));

        static IEnumerable<ulong> Seeds(string path) =>
            Plan.Of(ShippedFile.Load(path)).Select(run => run.Key.Seed).Distinct();
    }

    private static byte[] Encode() => MibcFile.Encode("some.mibc", Resolve(Text), Program);

    private static ResolvedMethod[] Resolve(string text) =>
        Converter.ResolveHotMethods(TextProfile.Parse(text.Split('\n')), Program);

    private static int CodeSize(MethodBase method) => method.GetMethodBody()!.GetILAsByteArray()!.Length;
}
