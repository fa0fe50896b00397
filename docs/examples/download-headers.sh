#!/usr/bin/env bash
# Saves mainnet's last 1,000 sealed headers as headers.json, for 'flowsim fit'. It needs curl and jq.
api=https://rest-mainnet.onflow.org/v1
top=$(curl -s "$api/blocks?height=sealed" | jq -r '.[0].header.height')
for i in $(seq 20); do
  curl -s "$api/blocks?start_height=$((top - 50 * i + 1))&end_height=$((top - 50 * i + 50))"
done > headers.json
