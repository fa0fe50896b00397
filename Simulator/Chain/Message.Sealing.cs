namespace FlowSim.Chain;

/// <content>Messages about execution results, verification, sealing and state queries. Message.cs explains the members
/// that they override; the number that begins each key is an arbitrary tag of the type.</content>
public abstract partial record Message
{
    public abstract partial record Pipeline
    {
        /// <summary>An execution node's receipt.</summary>
        public sealed record Receipt(ExecutionReceipt Signed) : Pipeline
        {
            public override MessageKind Kind => MessageKind.Receipt;

            public override long Bytes => EnvelopeBytes + BytesOf(Signed);

            protected override ulong ContentKey => Mix64.Then(Mix64.Then(57, Signed.Key), 0);

            public override ulong RandomKey => Mix64.Then(Mix64.Then(57, Signed.Result.BlockId.Value), 0);

            internal static long BytesOf(ExecutionReceipt receipt)
            {
                const int HashesPerChunk = 4;
                return receipt.Result.Chunks.Count * HashesPerChunk * HashBytes;
            }
        }

        /// <summary>Asks an execution node for its receipts for blocks.</summary>
        /// <param name="Nonce">Unique among the sender's requests.</param>
        public sealed record ReceiptRequest(IReadOnlyList<BlockId> Blocks, ulong Nonce) : Pipeline
        {
            public override MessageKind Kind => MessageKind.ReceiptRequest;

            public override long Bytes => EnvelopeBytes + Blocks.Count * HashBytes;

            protected override ulong ContentKey
            {
                get
                {
                    ulong key = RandomKey;
                    foreach (BlockId block in Blocks) key = Mix64.Then(key, block.Value);
                    return key;
                }
            }

            public override ulong RandomKey => Mix64.Then(58, Nonce);
        }

        /// <summary>The requested receipts that the sender has.</summary>
        /// <param name="Nonce">The request's nonce.</param>
        public sealed record ReceiptResponse(IReadOnlyList<ExecutionReceipt> Receipts, ulong Nonce) : Pipeline
        {
            public override MessageKind Kind => MessageKind.ReceiptResponse;

            public override long Bytes
            {
                get
                {
                    long bytes = EnvelopeBytes;
                    foreach (ExecutionReceipt receipt in Receipts) bytes += Receipt.BytesOf(receipt);
                    return bytes;
                }
            }

            protected override ulong ContentKey
            {
                get
                {
                    ulong key = RandomKey;
                    foreach (ExecutionReceipt receipt in Receipts) key = Mix64.Then(key, receipt.Key);
                    return key;
                }
            }

            public override ulong RandomKey => Mix64.Then(65, Nonce);
        }

        /// <summary>A verification node's approval of a chunk.</summary>
        /// <param name="Nonce">The nonce of the request that it answers; 0 when it is broadcast.</param>
        public sealed record Approval(ResultApproval Signed, ulong Nonce = 0) : Pipeline
        {
            public override MessageKind Kind => MessageKind.Approval;

            public override long Bytes => EnvelopeBytes + 4 * HashBytes;

            protected override ulong ContentKey => Mix64.Then(Mix64.Then(59, Signed.Key), Nonce);

            public override ulong RandomKey => Mix64.Then(
                Mix64.Then(Mix64.Then(59, Signed.ResultId.Value), (ulong)Signed.Chunk), Nonce);
        }

        /// <summary>Asks an assigned verification node for its approval of a chunk.</summary>
        /// <param name="Chunk">The chunk index.</param>
        /// <param name="Nonce">Unique among the sender's requests.</param>
        public sealed record ApprovalRequest(ResultId ResultId, int Chunk, ulong Nonce) : Pipeline
        {
            public override MessageKind Kind => MessageKind.ApprovalRequest;

            public override long Bytes => EnvelopeBytes + HashBytes;

            protected override ulong ContentKey =>
                Mix64.Then(Mix64.Then(RandomKey, ResultId.Value), (ulong)Chunk);

            public override ulong RandomKey => Mix64.Then(60, Nonce);
        }

        /// <summary>Requests a chunk data pack from an execution node.</summary>
        /// <param name="Chunk">The chunk index.</param>
        /// <param name="Nonce">Unique among the sender's requests.</param>
        public sealed record ChunkDataRequest(ResultId ResultId, int Chunk, ulong Nonce) : Pipeline
        {
            public override MessageKind Kind => MessageKind.ChunkDataRequest;

            public override long Bytes => EnvelopeBytes + HashBytes;

            protected override ulong ContentKey =>
                Mix64.Then(Mix64.Then(RandomKey, ResultId.Value), (ulong)Chunk);

            public override ulong RandomKey => Mix64.Then(61, Nonce);
        }

        /// <summary>A chunk's data pack: the collection and the registers that it touches.</summary>
        /// <param name="Chunk">The chunk index.</param>
        /// <param name="Size">Bytes of the pack.</param>
        /// <param name="Nonce">The request's nonce.</param>
        public sealed record ChunkDataResponse(ResultId ResultId, int Chunk, long Size, ulong Nonce) : Pipeline
        {
            public override MessageKind Kind => MessageKind.ChunkDataResponse;

            public override long Bytes => EnvelopeBytes + Size;

            protected override ulong ContentKey =>
                Mix64.Then(Mix64.Then(RandomKey, ResultId.Value), (ulong)Chunk);

            public override ulong RandomKey => Mix64.Then(62, Nonce);
        }

        /// <summary>Asks an execution node to run a script at the end of a block.</summary>
        /// <param name="Nonce">Unique among the sender's requests.</param>
        public sealed record ScriptRequest(BlockId BlockId, ulong Nonce) : Pipeline
        {
            public override MessageKind Kind => MessageKind.ScriptRequest;

            public override long Bytes => EnvelopeBytes + HashBytes;

            protected override ulong ContentKey => Mix64.Then(RandomKey, BlockId.Value);

            public override ulong RandomKey => Mix64.Then(63, Nonce);
        }

        /// <summary>A script's result, represented by the state that it read.</summary>
        /// <param name="State">The block's end state; null if the node has not executed it.</param>
        /// <param name="Nonce">The request's nonce.</param>
        public sealed record ScriptResponse(BlockId BlockId, Commitment? State, ulong Nonce) : Pipeline
        {
            public override MessageKind Kind => MessageKind.ScriptResponse;

            public override long Bytes => EnvelopeBytes + HashBytes;

            protected override ulong ContentKey => Mix64.Then(RandomKey, State?.Value ?? 0);

            public override ulong RandomKey => Mix64.Then(64, Nonce);
        }
    }
}
