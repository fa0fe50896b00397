#!/bin/sh
# Tells the state of one flow-go node, from that node alone. It changes nothing. Needs curl and awk.
# It follows flow-go's source (v0.52.0), and was tested against mocks. No real node has run it.
#
#   sh check-node.sh state ADMIN METRICS [chain-only]
#     Watches the node for up to a minute. The first word and the exit code are one of:
#       HEALTHY      0  It has caught up, its own counters or results pass its role's test, and sealing is live.
#                       The script cannot see whether other nodes accept its work.
#       DIVERGED     1  Its result for a sealed block is not the sealed one.
#       UNKNOWN      2  The arguments, an answer or the clock cannot be used, or the ports are not of one node.
#       LAGGING      3  It has not caught up or shown its work yet, or sealing has a backlog. Or it 'fails at its job':
#                       it does not vote. Or it 'has unapproved chunks': search its log for chunk faults.
#       STALLED      4  It follows the chain, but nothing is sealed. It may have diverged after the last seal.
#       STUCK        5  It finalizes no block: it hangs or is cut off, or finalization has halted.
#       UNREACHABLE  6  A port does not answer.
#     With chain-only, the node need not vote or verify. That is for a node of weight 0, which does neither.
#   sh check-node.sh result ADMIN HEIGHT:ID
#     Compares an execution node's result with another's, as 'state' prints it in a stall: AGREES 0, or DISAGREES 1.
#   sh check-node.sh settings ADMIN > settings.new && mv settings.new settings.sh
#     Prints the commands that restore the node's live settings after a restart.
#
# ADMIN is the node's --admin-addr, such as http://localhost:9002. Keep that port local: it has no authentication.
# METRICS is http://localhost:8080/metrics, unless the node has another --metricport.
set -u
export LC_ALL=C

INTERVAL=5 PATIENCE=60 OLDEST=10 # seconds
RECENT=20                        # the last seconds of a check, which confirm that a node does not vote
SYNC_BATCH=64                    # blocks (module/chainsync/core.go)
LEAST_BLOCKS=16                  # the fewest new blocks by which to judge a node's votes
LONGEST_CHUNK=30                 # seconds with unapproved chunks at every reading, after which the log must decide
mode=${1-} admin=${2-} page='' unsealed='' votes=''
admin=${admin%/}

finish() { # WORD CODE TEXT
  case $mode:$1 in
    settings:*) echo "$1: $3" >&2 ;;
    compare:HEALTHY) echo "MATCH: $3" ;;
    compare:DIVERGED) echo "DIFFERS: $3" ;;
    compare:*) echo "UNKNOWN: $3$unsealed"; exit 2 ;;
    *) echo "$1: $3$unsealed"; details ;;
  esac
  exit "$2"
}

unknown() { finish UNKNOWN 2 "$1"; }
mixed_up() { page='' && unknown "$admin and $metrics belong to different nodes"; }

usage() {
  [ "$mode" != compare ] || unknown "usage: sh $0 http://localhost:9002"
  unknown "usage: sh $0 state ADMIN_URL METRICS_URL [chain-only] | result ADMIN_URL HEIGHT:ID | settings ADMIN_URL"
}

require_url() {
  case $1 in
    https://*) unknown "flow-go's TLS needs a client certificate, which this script does not support" ;;
    http://?*) ;;
    *) usage ;;
  esac
}

# Reading the node

fetch() { curl -q --fail --silent --globoff --noproxy '*' --max-time 60 "$@"; }

# Fails if the node refuses the command (admin/commands). A lost connection is no refusal.
ask() { # COMMAND DATA
  answer=$(fetch "$admin/admin/run_command" -H 'Content-Type: application/json' \
    -d "{\"commandName\": \"$1\", \"data\": $2}")
  case $? in
    0) answer=$(printf '%s' "$answer" | tr -d ' \t\r\n') ;;
    22) return 1 ;;
    *) finish UNREACHABLE 6 "no answer from $admin; is the node running, with this --admin-addr?" ;;
  esac
}

# These two print the value that a key has in a text. They fail unless there is exactly one.
identifier() { # KEY TEXT
  found=$(printf '%s' "$2" | grep -o "\"$1\":\"[0-9a-f]\{64\}\"" | cut -d '"' -f 4)
  [ ${#found} -eq 64 ] && echo "$found"
}

number() { # KEY TEXT
  found=$(printf '%s' "$2" | grep -o "\"$1\":[^,}]*" | cut -d : -f 2)
  case $found in '' | *[!0-9]* | 0?* | ????????????????*) return 1 ;; esac
  echo "$found"
}

read_metrics() {
  page=$(fetch "$metrics") || finish UNREACHABLE 6 "no metrics from $metrics; has the node this --metricport?"
  shown_height=$(metric consensus_compliance_finalized_height) || unknown "$metrics has no metrics of a flow-go node"
}

# Prints the sum of a metric's series, and fails if it has none. A node writes 152000000 as 1.52e+08.
metric() { # NAME [LABEL]
  printf '%s\n' "$page" | awk -v name="$1" -v label="${2-$1}" '
    index($0, label) { sub(/[{].*[}]/, ""); if ($1 == name) { series++; sum += $2 } }
    END { if (!series) exit 1; printf "%.0f\n", sum }'
}

# Every role has read-results, and an access node answers it with the sealed result.
read_role() {
  ask list-commands '{}' || answer=''
  case $answer in
    *'"stop-at-height"'*) role=execution ;;
    *'"ingest-tx-rate-limit"'*) role=collection ;;
    *'"get-transactions"'*) role=access ;;
    *'"read-results"'*) role=other ;;
    *) unknown "$admin is not the admin port of a flow-go node" ;;
  esac
  case $mode in compare | result) [ "$role" = execution ] || unknown "$admin is not an execution node" ;; esac
}

# Sets the latest seal as of a block, and the height that it seals. Fails if the node lacks the block.
find_seal() { # HEIGHT or "final"
  pattern='"LastSeal":{[^}]*}'
  ask read-seals "{\"block\": $1}" && last=$(printf '%s' "$answer" | grep -o "$pattern") &&
    seal=$(identifier SealID "$last") && height=$(number BlockHeight "$last")
}

# Also sets the finalized and the sealed height.
read_seal() {
  find_seal '"final"' && sealed=$height &&
    finalized=$(number BlockHeight "$(printf '%s\n' "$answer" | sed "s/$pattern//")") && return
  unknown "cannot read the latest seal from $admin"
}

read_age() {
  { ask read-blocks '{"block": "final"}' && milliseconds=$(number Timestamp "$answer"); } ||
    unknown "cannot read the time of the node's latest block"
  age=$(($(date +%s) - milliseconds / 1000))
  [ "$age" -ge "-$OLDEST" ] || unknown "the node's latest block is $((-age)) s in the future; is this clock right?"
}

# Fails if the node has not executed the block. A result's ID covers its events and all earlier results.
read_result() { # HEIGHT or "BLOCK_ID"
  ask read-results "{\"block\": $1}" || return
  own=$(identifier ID "$answer") || unknown "cannot read the node's result for block $1"
}

# A divergence that stops sealing lies after the last seal, so only other nodes' results can reveal it.
read_unsealed() {
  low=$((sealed + 1)) high=$finalized
  if ! read_result "$low"; then
    unsealed=$(printf '\n  first unsealed result: none, as block %s is not executed' "$low")
    return
  fi
  first=$low:$own
  while [ "$low" -lt "$high" ]; do
    middle=$(((low + high + 1) / 2))
    if read_result "$middle"; then low=$middle; else high=$((middle - 1)); fi
  done
  unsealed=$(printf '\n  first unsealed result: %s\n  newest result: %s' "$first" "$low:$own")
}

show() { value=$(metric "$2" "${3-$2}") && echo "  $1: $value"; } # TITLE METRIC [LABEL]

details() {
  [ -n "$page" ] || return
  for key in version commit; do
    printf '%s\n' "$page" | sed -n "s/^general_node_info{key=\"$key\",value=\"\([0-9A-Za-z.+-]*\)\"}.*/  $key: \1/p"
  done
  show 'protocol version' consensus_compliance_protocol_state_version
  case $(metric consensus_compliance_current_epoch_phase) in
    1) echo '  epoch phase: staking' ;;
    2) echo '  epoch phase: setup (DKG)' ;;
    3) echo '  epoch phase: committed' ;;
    4) echo '  epoch phase: fallback' ;;
  esac
  show 'final view' consensus_compliance_current_epoch_final_view
  show 'seals without approvals' consensus_compliance_finalized_payload_total '"emergency_seal"'
  [ -z "$votes" ] || echo "  votes: $votes for $blocks new blocks"
  value=$(unapproved) && echo "  chunks not approved: $value"
}

unapproved() {
  received=$(metric verification_verifier_verifiable_chunk_received_total) &&
    approved=$(metric verification_verifier_result_approvals_total) && echo $((received - approved))
}

# Compares the node's result with the seal that was read last. Fails if the node has not executed that block.
match_seal() {
  { ask read-seals "{\"seal\": \"$seal\"}" && block=$(identifier BlockID "$answer") &&
    expected=$(identifier ResultID "$answer"); } || unknown "cannot read the seal for height $height from $admin"
  read_result "\"$block\"" || return
  [ "$own" = "$expected" ] ||
    finish DIVERGED 1 "block $block at height $height has the sealed result $expected, but this node computed $own"
}

# A node that is behind may also have diverged, so this bisects for the newest seal whose block it has executed.
match_earlier() {
  low=0 high=$finalized
  while [ $((high - low)) -gt 1 ]; do
    middle=$(((low + high) / 2))
    if find_seal "$middle" && ! match_seal; then high=$middle; else low=$middle; fi
  done
}

# Each role's own work. These set 'behind' to the evidence that is missing, and 'fault' to what needs its operator.

check_execution() { match_seal || behind="the node has no result for the sealed height $sealed"; }

# The node tells no time for its cluster's blocks. While it synchronizes, their height stays or jumps.
check_collection() {
  now=$(metric collection_proposal_finalized_height) || now=0
  rise=$((now - ${cluster:-$now})) cluster=$now
  if [ "$rise" -gt 0 ] && [ "$rise" -lt "$SYNC_BATCH" ]; then steady=$((steady + 1)); else steady=0; fi
  [ "$steady" -ge 2 ] || behind="the height of the node's cluster does not rise steadily"
}

# A labelled counter appears only with its first count.
sent() { metric network_engine_messages_sent_total "engine=\"consensus_message_hub\",message=\"$1\"" || echo 0; }

# A leader's proposal is its vote. The next leader sends no vote, but then proposes. So these two counters cover at
# least half of the blocks, and on average three quarters in the smallest committee.
check_consensus() {
  now=$(($(sent vote) + $(sent proposal)))
  # A node skips most of the blocks that it catches up on.
  [ -n "$voting_from" ] || [ "$age" -gt "$OLDEST" ] || voting_from=$finalized earlier_votes=$now
  blocks=$((finalized - ${voting_from:-$finalized})) votes=$((now - ${earlier_votes:-$now}))
  if [ "$blocks" -lt "$LEAST_BLOCKS" ]; then
    behind="$blocks new blocks are too few to tell whether the node votes"
  elif [ $((2 * votes)) -le "$blocks" ]; then
    behind="it voted for $votes of $blocks new blocks"
    # A node that began to vote late in the check has not failed.
    [ $((2 * (now - recent_votes))) -gt $((finalized - recent_from)) ] ||
      fault="fails at its job: $behind. Call, and restart no other node."
  fi
  [ "$waited" -gt $((PATIENCE - RECENT)) ] || recent_from=$finalized recent_votes=$now
}

# A chunk counts as unapproved from the arrival of its data: while the node verifies it, and for good if the node
# rejects it. So one reading of 0 shows that it has rejected none since its start, but a busy node may never have one.
check_verification() {
  now=$(metric verification_verifier_result_approvals_total) || now=0
  clean_log='the node counts as HEALTHY'
  if [ "$now" -le "$approvals" ]; then
    behind="the node has approved no chunk for $waited s, and may have been assigned none"
    clean_log="repeat the check: it has approved none for $waited s"
  fi
  now=$(unapproved) || unknown "$metrics has no count of received chunks"
  if [ "$now" -le 0 ] || [ "$age" -gt "$OLDEST" ]; then idle_at=$waited; fi
  [ "$now" -gt 0 ] || return 0
  behind="it has not approved $now of its chunks"
  # A node that catches up, or works off a backlog of sealing, is busy all the time.
  if [ $((waited - idle_at)) -ge "$LONGEST_CHUNK" ] && [ "$sealed" -gt "$start" ]; then
    fault="has unapproved chunks ($now). Search its log since its start for 'chunk fault' and 'could not verify chunk'."
    fault="$fault Call if it has either. If a log of level info has neither, $clean_log."
  fi
}

look() {
  behind='' fault=''
  read_seal
  : "${start:=$finalized}" "${first_sealed:=$sealed}"
  if [ "$mode" = state ]; then # On one node, the admin port's height lies between two readings of the metric.
    [ "$shown_height" -le $((finalized + 2)) ] || mixed_up
    read_metrics
    [ "$shown_height" -ge $((finalized - 2)) ] || mixed_up
  fi
  [ "$role" != execution ] || check_execution
  read_age
  case $role in
    consensus) check_consensus ;;
    collection) check_collection ;;
    verification) check_verification ;;
  esac
}

# The modes

# A node that hangs would agree with an old seal, so only the seal of a block that is finalized from now on counts.
watch_node() {
  waited=0 steady=0 idle_at=0 recent_from=0 recent_votes=0
  cluster='' start='' first_sealed='' voting_from='' earlier_votes=''
  look
  until [ "$sealed" -gt "$start" ] && [ "$age" -le "$OLDEST" ] && [ -z "$behind" ]; do
    [ "$waited" -lt "$PATIENCE" ] || explain
    sleep "$INTERVAL"
    waited=$((waited + INTERVAL))
    look
  done
  case $role in
    execution) finish HEALTHY 0 "block $block at height $sealed has the result $own" ;;
    consensus) work=", it sent votes for most of $blocks new blocks" ;;
    verification) work=', it sent an approval for every chunk that it received' ;;
    *) work='' ;;
  esac
  finish HEALTHY 0 "the node has caught up at height $finalized$work, and sealing is live"
}

explain() {
  if [ "$role" = execution ] && [ -n "$behind" ]; then match_earlier; fi
  if [ "$role" = execution ] && [ "$sealed" -le "$start" ]; then read_unsealed; fi
  [ "$finalized" -gt "$start" ] || finish STUCK 5 "the node has finalized no block after height $start for $waited s"
  [ -z "$fault" ] || [ "$sealed" -le "$first_sealed" ] || finish LAGGING 3 "the node $fault"
  [ "$age" -le "$OLDEST" ] || finish LAGGING 3 "the node's latest block is $age s old, if this clock is right"
  if [ "$role" = execution ] && [ -n "$behind" ]; then finish LAGGING 3 "$behind"; fi
  [ "$sealed" -gt "$first_sealed" ] || finish STALLED 4 "no block after height $sealed was sealed for $waited s"
  finish LAGGING 3 "${behind:-sealing lags by $((finalized - sealed)) blocks}"
}

# A neighbour's metrics must not stand in for the node's own work. Only a consensus node has the setting.
tell_state() {
  read_metrics
  if [ "$role" = other ] && ask list-configs '{}'; then
    case $answer in *'"consensus-required-approvals-for-sealing"'*) role=consensus ;; *) role=verification ;; esac
  fi
  shown=follower
  metric consensus_hotstuff_cur_view >/dev/null && shown=consensus
  metric collection_proposal_finalized_height >/dev/null && shown=collection
  metric consensus_hotstuff_cur_view 'chain="cluster' >/dev/null && shown=collection
  approvals=$(metric verification_verifier_result_approvals_total) && shown=verification
  case $role:$shown:$chain_only in
    other:consensus:* | other:verification:*) role=$shown ;;
    "$shown:$shown":* | execution:follower:* | access:follower:* | collection:follower:*) ;;
    verification:follower:chain-only) ;; # An observer has no commands, settings or metrics of its own role.
    *) mixed_up ;;
  esac
  [ -z "$chain_only" ] || [ "$role" = execution ] || role=other
  watch_node
}

compare_with() { # HEIGHT ID
  read_result "$1" || finish LAGGING 3 "the node has no result for height $1"
  [ "$own" = "$2" ] || finish DISAGREES 1 "the node's result is $1:$own"
  finish AGREES 0 "the node has the same results up to height $1"
}

# The output will be run, so it takes only numbers, truth values and durations from the node.
read_setting() { # NAME
  ask get-config "\"$1\"" || unknown "cannot read the setting $1"
  value=$(printf '%s\n' "$answer" | sed -n -e 's/µ/u/' -e 's/^{"output":\([-+0-9a-z."]*\)}$/\1/p')
  [ -n "$value" ] || unknown "cannot read the value of the setting $1"
}

setter() { printf "restore '{\"%s\": %s}'" "$1" "$2"; }

print_setting() { # NAME
  limiter=collection-builder-rate-limiter
  # The first is an action, and the node stores the second on disk.
  case $1 in profiler-trigger | network-id-provider-blocklist | "$limiter-max-sealing-lag") return ;; esac
  read_setting "$1"
  line=$(setter "$1" "$value")
  case $1:$value in
    "$limiter-min-sealing-lag":*) # The node refuses a minimum above its maximum.
      read_setting "$limiter-max-sealing-lag"
      echo "$(setter "$1" 0); $(setter "$limiter-max-sealing-lag" "$value"); $line"
      ;;
    consensus-required-approvals-for-sealing:0)
      advice="setting $1 to 0 on a running node can halt sealing"
      advice="$advice; to keep it, start the node with --required-construction-seal-approvals 0"
      echo "NOT SAVED: $advice" >&2
      echo "echo 'NOT RESTORED: $advice'"
      ;;
    *) echo "$line" ;;
  esac
}

print_settings() {
  case $admin in *[!][0-9A-Za-z.:/_-]*) usage ;; esac
  ask list-configs '{}' || answer=''
  names=$(printf '%s' "$answer" | grep -o '"[0-9a-z-]*":{"type"' | cut -d '"' -f 2 | sort)
  [ -n "$names" ] || unknown "cannot list the settings of $admin"
  lines=$(for name in $names; do print_setting "$name"; done) || exit
  cat <<END
# Restores the live settings of the node at $admin. It stops at the first one that is refused.
restore() {
  curl -q --fail --silent --show-error --globoff --noproxy '*' --max-time 60 '$admin/admin/run_command' \\
    -H 'Content-Type: application/json' -d "{\"commandName\": \"set-config\", \"data\": \$1}" >/dev/null && return
  echo "FAILED: \$1"
  exit 1
}
$lines
echo RESTORED
END
  finish SAVED 0 "the live settings of $admin"
}

chain_only=${4-}
case $mode:$#:$chain_only in state:3: | state:4:chain-only | result:3: | settings:2: | compare:2:) ;; *) usage ;; esac
require_url "$admin"
command -v curl >/dev/null || unknown "$0 needs curl"
case $mode in
  state)
    command -v awk >/dev/null || unknown "$0 needs awk"
    metrics=$3
    require_url "$metrics"
    read_role
    tell_state
    ;;
  result)
    expr "x$3" : 'x[1-9][0-9]\{0,14\}:[0-9a-f]\{64\}$' >/dev/null || usage
    read_role
    compare_with "${3%:*}" "${3#*:}"
    ;;
  settings) print_settings ;;
  compare) # for compare-result.sh
    OLDEST=30
    read_role
    watch_node
    ;;
esac
