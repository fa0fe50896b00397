#!/bin/sh
# Watches a flow-go node's heights at its own metrics endpoint. It changes nothing. Needs curl and awk.
#
#   sh watch-height.sh URL finalized|sealed|executed HEIGHT && YOUR_RESTART_COMMAND
#     Waits until the node has reached HEIGHT. If the endpoint fails or hangs, it says so and keeps trying.
#   sh watch-height.sh URL lag BLOCKS
#     Reads the sealing lag: finalized minus sealed height. Exits with 1 if it is above BLOCKS or unknown. A node that
#     hangs keeps its last lag, so the lag is unknown unless the node finalizes a block within 20 s.
#
# URL is http://localhost:8080/metrics, unless the node has another --metricport. Do not go through Prometheus: its
# values are too old. A request may take 2 s, or as many seconds as WATCH_TIMEOUT says.
set -u
export LC_ALL=C

usage() {
  echo "usage: sh $0 URL finalized|sealed|executed|lag NUMBER" >&2
  exit 2
}

[ $# -eq 3 ] || usage
url=$1 kind=$2 goal=$3
case $url in http://* | https://*) ;; *) usage ;; esac
case $goal in '' | *[!0-9]* | ????????????????*) usage ;; esac
case $kind in
  finalized | lag) metric=consensus_compliance_finalized_height ;;
  sealed) metric=consensus_compliance_sealed_height ;;
  executed) metric=execution_runtime_last_executed_block_height ;;
  *) usage ;;
esac
for tool in curl awk; do
  command -v "$tool" >/dev/null || { echo "$0 needs $tool" >&2; exit 2; }
done

fetch() {
  page=$(curl -q --fail --silent --show-error --globoff --noproxy '*' --max-time "${WATCH_TIMEOUT:-2}" "$url")
}

# Prints a gauge as a whole number; a node writes 152000000 as 1.52e+08. Several series would be of several nodes, and
# a node that is starting reports 0.
gauge() {
  printf '%s\n' "$page" | awk -v name="$1" '
    { sub(/\r$/, ""); sub(/[{].*[}]/, "") }
    $1 == name { series++; value = $2 }
    END {
      if (series != 1 || value !~ /^[0-9]+([.][0-9]+)?([eE][+]?[0-9]+)?$/ || value + 0 < 1 || value + 0 > 1e15) exit 1
      printf "%.0f\n", value
    }'
}

# Returns only if the lag is known, and within the limit.
read_lag() {
  if ! { fetch && finalized=$(gauge "$metric") && sealed=$(gauge consensus_compliance_sealed_height); }; then
    echo "cannot read the heights from $url" >&2
    exit 1
  fi
  lag=$((finalized - sealed))
  [ "$lag" -le "$goal" ] && return
  echo "sealing lag: $lag blocks at height $finalized, ABOVE the limit of $goal"
  exit 1
}

if [ "$kind" = lag ]; then
  read_lag
  start=$finalized waited=0
  while [ "$finalized" -le "$start" ]; do
    if [ "$waited" -ge 20 ]; then
      echo "the node has finalized no block after height $start for $waited s; does it hang?" >&2
      exit 1
    fi
    sleep 2
    waited=$((waited + 2))
    read_lag
  done
  echo "sealing lag: $lag blocks at height $finalized"
  exit 0
fi

while :; do
  if fetch && height=$(gauge "$metric"); then
    echo "$kind height: $height of $goal"
    [ "$height" -ge "$goal" ] && exit 0
  else
    echo "cannot read $metric from $url; trying again" >&2
  fi
  sleep 1
done
