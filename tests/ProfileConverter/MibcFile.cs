using System.IO.Compression;
using System.Reflection;
using System.Reflection.Emit;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;

namespace FlowSim.ProfileConverter;

/// <summary>Writes a MIBC file: a zipped assembly whose IL is data, and never runs. The same profiles give the same
/// bytes.</summary>
/// <remarks>The compiler reads it in <c>MIbcProfileParser.cs</c> and <c>PgoFormat.cs</c>, below
/// <c>src/coreclr/tools</c>. It skips the methods and types that it does not find.</remarks>
internal static class MibcFile
{
    /// <summary>The flags that announce a probe's offset, kind, number of values and detail, in this order.</summary>
    private const int AllFields = 0b1111;

    private const int NoTarget = 0, UnknownTarget = 1;

    private static readonly DateTimeOffset EarliestZipTime = new(1980, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <param name="fileName">The name that the file must keep, as the compiler looks for an entry named after it.
    /// </param>
    public static byte[] Encode(string fileName, IEnumerable<ResolvedMethod> methods, Symbols symbols)
    {
        PersistedAssemblyBuilder assembly = new(new AssemblyName("profile"), typeof(object).Assembly);
        ModuleBuilder module = assembly.DefineDynamicModule("profile");
        ILGenerator index = DefineGlobal(module, "AssemblyDictionary").GetILGenerator();

        // The format groups the methods by their assembly.
        foreach (var group in methods.GroupBy(resolvedMethod => resolvedMethod.Method.Module.Assembly.GetName().Name))
        {
            MethodBuilder holder = DefineGlobal(module, $"Assemblies_{group.Key}");
            foreach (ResolvedMethod method in group) EmitMethod(module, holder.GetILGenerator(), method, symbols);
            index.Emit(OpCodes.Ldstr, $"{group.Key};");
            index.Emit(OpCodes.Ldtoken, holder);
            index.Emit(OpCodes.Pop);
        }

        module.CreateGlobalFunctions();
        return Zip($"{fileName}.dll", Serialize(assembly, module.ModuleVersionId));
    }

    private static MethodBuilder DefineGlobal(ModuleBuilder module, string name) =>
        module.DefineGlobalMethod(name, MethodAttributes.Public | MethodAttributes.Static, null, []);

    private static void EmitMethod(ModuleBuilder module, ILGenerator il, ResolvedMethod method, Symbols symbols)
    {
        // The generator takes a constructor only as the target of a call, so it gets the plain token.
        il.Emit(OpCodes.Ldtoken, method.Method is ConstructorInfo constructor
            ? module.GetMethodMetadataToken(constructor)
            : module.GetMethodMetadataToken((MethodInfo)method.Method));
        il.Emit(OpCodes.Ldstr, "InstrumentationDataStart");
        foreach (Probe probe in method.Probes) EmitProbe(il, probe, symbols);
        il.Emit(OpCodes.Ldstr, "InstrumentationDataEnd");
        il.Emit(OpCodes.Pop);
    }

    private static void EmitProbe(ILGenerator il, Probe probe, Symbols symbols)
    {
        int values = probe.Counts.Count + probe.Targets.Count;
        int[] header = [AllFields, probe.Offset, (int)probe.Kind, values, probe.Detail];
        foreach (int number in header.Concat(probe.Counts)) il.Emit(OpCodes.Ldc_I4, number);
        foreach (string? target in probe.Targets)
        {
            // Delegates stay unknown, because the text omits the signatures of their methods.
            Type? type = target is not null && probe.Kind is ProbeKind.SampledTypes ? symbols.FindType(target) : null;
            if (type is not null) il.Emit(OpCodes.Ldtoken, type);
            else il.Emit(OpCodes.Ldc_I4, target is null ? NoTarget : UnknownTarget);
        }
    }

    /// <summary>Leaves out the time stamp and the random module ID that saving the assembly would add.</summary>
    private static byte[] Serialize(PersistedAssemblyBuilder assembly, Guid moduleId)
    {
        MetadataBuilder metadata = assembly.GenerateMetadata(out BlobBuilder code, out _);
        BlobBuilder image = new();
        new ManagedPEBuilder(PEHeaderBuilder.CreateLibraryHeader(), new MetadataRootBuilder(metadata), code,
            deterministicIdProvider: _ => default).Serialize(image);

        byte[] bytes = image.ToArray(), id = moduleId.ToByteArray();
        bytes.AsSpan(bytes.AsSpan().IndexOf(id), id.Length).Clear();
        return bytes;
    }

    private static byte[] Zip(string entryName, byte[] content)
    {
        using MemoryStream file = new();
        using (ZipArchive zip = new(file, ZipArchiveMode.Create))
        {
            ZipArchiveEntry entry = zip.CreateEntry(entryName, CompressionLevel.SmallestSize);
            entry.LastWriteTime = EarliestZipTime;
            using Stream stream = entry.Open();
            stream.Write(content);
        }

        return file.ToArray();
    }
}
