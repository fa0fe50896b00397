#!/usr/bin/env bash
# Saves mainnet's last day of headers as day.csv, for 'flowsim relive'. It needs curl, jq, git and grpcurl.
api=https://rest-mainnet.onflow.org/v1
top=$(curl -s "$api/blocks?height=sealed" | jq -r '.[0].header.height')
root=$(curl -s "$api/node_version_info" | jq -r .node_root_block_height)
from=$((top - 108000 > root ? top - 108000 : root + 1))
git clone --depth 1 https://github.com/onflow/flow
(echo height,timestamp,view,proposer
 grpcurl -plaintext -import-path flow/protobuf -proto flow/access/access.proto \
   -d "{ \"start_block_height\": $from, \"block_status\": \"BLOCK_SEALED\" }" \
   access.mainnet.nodes.onflow.org:9000 flow.access.AccessAPI/SubscribeBlockHeadersFromStartHeight |
   jq -r '.header | [.height, .timestamp, .view, .proposerId] | @csv' | head -n $((top - from + 1))) > day.csv
