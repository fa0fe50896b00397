#!/bin/sh
# Compares a flow-go execution node's own result with the latest seal. It changes nothing. Needs curl.
#
#   sh compare-result.sh URL
#
# URL is the node's --admin-addr, such as http://localhost:9002. Keep that port local: it has no authentication.
# A result's ID covers its events and all earlier results, so one comparison covers every block up to that seal.
#
# The seal comes from the node itself, so a node that hangs or lags would agree with an old one. The script therefore
# waits up to a minute for the seal of a new block, and checks the node's latest block against this machine's clock.
#
# Prints MATCH and exits with 0, DIFFERS with 1, or UNKNOWN with 2. Only MATCH lets a rollout continue.
set -u
export LC_ALL=C

unknown() {
  echo "UNKNOWN: $1"
  exit 2
}

case $#:${1-} in
  1:http://*) node=${1%/} ;;
  1:https://*) unknown "flow-go's TLS needs a client certificate; see 'To compare without the script' in the runbook" ;;
  *) unknown "usage: sh $0 http://localhost:9002" ;;
esac

ask() { # COMMAND [KEY VALUE]
  data='{}'
  [ $# -eq 1 ] || data="{\"$2\": \"$3\"}"
  answer=$(curl -q --fail --silent --show-error --globoff --noproxy '*' --max-time 60 "$node/admin/run_command" \
    -H 'Content-Type: application/json' -d "{\"commandName\": \"$1\", \"data\": $data}") || return
  answer=$(printf '%s' "$answer" | tr -d ' \t\r\n')
}

# These two print the value that a key has in a text. They fail unless there is exactly one.
identifier() { # KEY TEXT
  found=$(printf '%s' "$2" | grep -o "\"$1\":\"[0-9a-f]\{64\}\"" | cut -d '"' -f 4)
  [ ${#found} -eq 64 ] && echo "$found"
}

number() { # KEY TEXT
  found=$(printf '%s' "$2" | grep -o "\"$1\":[^,}]*" | cut -d : -f 2)
  case $found in '' | *[!0-9]* | ????????????????*) return 1 ;; esac
  echo "$found"
}

# Sets the node's finalized height, its latest seal, and the height of the sealed block.
read_seal() {
  pattern='"LastSeal":{[^}]*}'
  ask read-seals block final && last=$(printf '%s' "$answer" | grep -o "$pattern") &&
    seal=$(identifier SealID "$last") && height=$(number BlockHeight "$last") &&
    finalized=$(number BlockHeight "$(printf '%s\n' "$answer" | sed "s/$pattern//")") && return
  unknown "cannot read the latest seal from $node"
}

# Returns only if the node's own result is the one in that seal.
compare() {
  if ! { ask read-seals seal "$seal" && block=$(identifier BlockID "$answer") &&
    sealed=$(identifier ResultID "$answer"); }; then
    unknown "cannot read the seal for height $height from $node"
  fi
  if ! { ask read-results block "$block" && own=$(identifier ID "$answer"); }; then
    unknown "the node has no result for the sealed height $height; has it caught up?"
  fi
  [ "$own" = "$sealed" ] && return
  echo "DIFFERS: block $block at height $height has the sealed result $sealed, but this node computed $own"
  exit 1
}

# Every role has read-results, and an access node answers it with the sealed result.
ask list-commands || unknown "no answer from $node; is the node running, with this --admin-addr?"
case $answer in *'"stop-at-height"'*) ;; *) unknown "$node is not an execution node" ;; esac

read_seal
compare
start=$finalized waited=0
while [ "$height" -le "$start" ] && [ "$waited" -lt 60 ]; do
  sleep 5
  waited=$((waited + 5))
  read_seal
done
compare

agrees="the node agrees with the seal at height $height"
[ "$finalized" -gt "$start" ] || unknown "$agrees, but has finalized no block for $waited s; does it hang?"
if ! { ask read-blocks block final && milliseconds=$(number Timestamp "$answer"); }; then
  unknown "$agrees, but the time of its latest block cannot be read"
fi
age=$(($(date +%s) - milliseconds / 1000))
[ "$age" -ge -30 ] || unknown "$agrees, but its latest block is $((-age)) s in the future; is this clock right?"
[ "$age" -le 30 ] || unknown "$agrees, but its latest block is $age s old; has it caught up, and is this clock right?"
[ "$height" -gt "$start" ] || unknown "$agrees, but sealing lags by $((finalized - height)) blocks; has it stalled?"
echo "MATCH: block $block at height $height has the result $own"
