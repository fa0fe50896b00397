using System.Runtime.CompilerServices;
using System.Text;

namespace FlowSim.Kernel;

/// <summary>Keyed random number generator: each draw is a pure function of (seed, named purpose, stable ids,
/// attempt).</summary>
/// <remarks>
/// A draw does not depend on the caller or on call order. So two parameter sets with one seed see the same network,
/// adding a node does not change the others' draws, and parallel runs share no state. The same key always gives the
/// same value, so a retry must include its attempt number.
/// </remarks>
internal readonly record struct KeyedRandom(ulong Seed)
{
    /// <summary>The random stream for one purpose. Keep the result, since this hashes the name.</summary>
    public Purpose For(string purpose) => For(Mix64.OfText(purpose));

    /// <summary>The random stream for an already hashed name.</summary>
    public Purpose For(ulong purpose) => new(Mix64.Then(Mix64.Mix(unchecked(Seed + 1)), purpose));

    /// <summary>A random stream of 64-bit draws, each keyed by up to three words.</summary>
    public readonly record struct Purpose(ulong Key)
    {
        /// <summary>The substream for one id, such as a link.</summary>
        public Purpose About(ulong id) => new(Mix64.Then(Key, id));

        public ulong Draw(ulong a) => Mix64.Then(Key, a);

        /// <summary>A draw for an id already passed through <see cref="Mix64.Prepared"/>.</summary>
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public ulong DrawPrepared(ulong prepared) => Mix64.ThenPrepared(Key, prepared);

        public ulong Draw(ulong a, ulong b) => Mix64.Then(Mix64.Then(Key, a), b);
        public ulong Draw(ulong a, ulong b, ulong c) => Mix64.Then(Mix64.Then(Mix64.Then(Key, a), b), c);
    }

    /// <summary>Scales a draw to 0 … count-1; the bias is below count/2^64.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static long Below(ulong draw, long count)
    {
        // The result is the high half of the 128-bit product. A count of 32 bits needs only two multiplications.
        ulong n = unchecked((ulong)count);
        if (n >> 32 == 0) return unchecked((long)(((draw >> 32) * n + (((draw & uint.MaxValue) * n) >> 32)) >> 32));
        return checked((long)Math.BigMul(draw, (ulong)count, out _));
    }
}

/// <summary>A 64-bit mixing function, with the same result in every process and on every machine.</summary>
/// <remarks>The finaliser is Stafford's variant 13 (as in SplitMix64), a bijection with full avalanche.</remarks>
internal static class Mix64
{
    private const ulong GoldenRatio = 0x9E3779B97F4A7C15;

    /// <summary>Mixes one word.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static ulong Mix(ulong word)
    {
        unchecked
        {
            word ^= word >> 30;
            word *= 0xBF58476D1CE4E5B9;
            word ^= word >> 27;
            word *= 0x94D049BB133111EB;
            return word ^ (word >> 31);
        }
    }

    /// <summary>Extends a key by one word; the order of the words matters.</summary>
    public static ulong Then(ulong key, ulong word) => ThenPrepared(key, Prepared(word));

    /// <summary>The half of <see cref="Then"/> that depends only on the word, to precompute for frequent
    /// words.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static ulong Prepared(ulong word) => unchecked(Mix(word + GoldenRatio));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static ulong ThenPrepared(ulong key, ulong prepared) => unchecked(Mix((key + GoldenRatio) ^ prepared));

    /// <summary>The hash of a string's UTF-8 bytes.</summary>
    public static ulong OfText(string text)
    {
        ulong key = (ulong)text.Length;
        foreach (byte b in Encoding.UTF8.GetBytes(text)) key = Then(key, b);
        return key;
    }
}
