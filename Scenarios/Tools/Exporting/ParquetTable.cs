using System.Threading.Tasks;
using FlowSim.Analysis.Report;
using Parquet;
using Parquet.Schema;

namespace FlowSim.Scenarios.Exporting;

/// <summary>Spells the names of columns so that a query needs no quotes.</summary>
internal static class DatabaseNames
{
    /// <summary>"block_rate_5m_to_8m" for "block-rate:5m..8m", and "block_rate_5m_on" for "block-rate:5m..".</summary>
    public static string Of(string name) => name.Replace('-', '_').Replace(':', '_')
        .Replace("..", name.EndsWith('.') ? "_on" : "_to_", StringComparison.Ordinal);
}

/// <summary>A Parquet table, for notebooks and databases.</summary>
/// <param name="name">The name of the table and its file.</param>
/// <param name="columns">Its columns. Databases need names without spaces, hyphens or brackets.</param>
internal sealed class ParquetTable<TRow>(string name, IReadOnlyList<Column<TRow>> columns)
{
    /// <summary>Bounds memory, as one row group is held at a time.</summary>
    private const int RowsPerGroup = 50_000;

    /// <summary>The data dictionary: one line per column.</summary>
    public IEnumerable<(string Table, string Column, string Unit, string Meaning)> Dictionary =>
        columns.Select(column => (name, DatabaseName(column), column.Unit ?? "", column.Meaning));

    /// <summary>Writes the file.</summary>
    /// <returns>The number of rows.</returns>
    public async Task<long> Write(Stream stream, IEnumerable<TRow> rows)
    {
        DataField[] fields = [.. columns.Select(FieldOf)];
        await using ParquetWriter writer = await ParquetWriter.CreateAsync(new ParquetSchema(fields), stream);
        long written = 0;
        foreach (TRow[] groupRows in rows.Chunk(RowsPerGroup))
        {
            using ParquetRowGroupWriter group = writer.CreateRowGroup();
            foreach ((Column<TRow> column, DataField field) in columns.Zip(fields))
                await Write(group, field, column, groupRows);
            written += groupRows.Length;
        }

        return written;
    }

    private static string DatabaseName(Column<TRow> column) => DatabaseNames.Of(column.NameWithoutUnit);

    /// <summary>The column's Parquet type: an integer, a nullable real number or text.</summary>
    private static DataField FieldOf(Column<TRow> column)
    {
        if (column.WholeNumber is not null) return new DataField<long>(DatabaseName(column));
        if (column.Measurement is not null) return new DataField<double?>(DatabaseName(column));
        return new DataField(DatabaseName(column), typeof(string), isNullable: false);
    }

    /// <summary>Writes one column; an unmeasured or infinite value is null.</summary>
    private static Task Write(ParquetRowGroupWriter group, DataField field, Column<TRow> column, TRow[] rows)
    {
        if (column.WholeNumber is { } integerOf)
            return group.WriteAsync<long>(field, Array.ConvertAll(rows, row => integerOf(row)));
        if (column.Measurement is { } numberOf)
            return group.WriteAsync<double>(field, Array.ConvertAll(rows, row => FiniteOrNull(numberOf(row))));
        return group.WriteAsync(field, Array.ConvertAll(rows, row => column.Text(row)));
    }

    private static double? FiniteOrNull(double? value) =>
        value is { } number && double.IsFinite(number) ? number : null;
}
