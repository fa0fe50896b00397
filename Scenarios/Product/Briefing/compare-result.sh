#!/bin/sh
# Compares a flow-go execution node's own result with the latest seal that the node knows. It changes nothing.
#
#   sh compare-result.sh URL
#
# URL is the node's --admin-addr, such as http://localhost:9002. Run it once the node has caught up. A result's ID
# covers its events and all earlier results, so one comparison covers every block up to that seal. Needs curl.
#
# Prints MATCH and exits with 0, DIFFERS with 1, or UNKNOWN with 2. Only MATCH lets a rollout continue.
set -u
export LC_ALL=C

unknown() {
  echo "UNKNOWN: $1"
  exit 2
}

case $#:${1-} in 1:http://* | 1:https://*) ;; *) unknown "usage: sh $0 http://localhost:9002" ;; esac
url=${1%/}/admin/run_command

ask() { # COMMAND KEY VALUE
  answer=$(curl -q --fail --silent --show-error --globoff --noproxy '*' --max-time 60 "$url" \
    -H 'Content-Type: application/json' -d "{\"commandName\": \"$1\", \"data\": {\"$2\": \"$3\"}}")
}

# Prints the identifier that a key has in the answer. Fails unless there is exactly one.
identifier() {
  found=$(printf '%s' "$answer" | tr -d ' \t\r\n' | grep -o "\"$1\":\"[0-9a-f]\{64\}\"" | cut -d '"' -f 4)
  [ ${#found} -eq 64 ] && echo "$found"
}

if ! { ask read-seals block final && seal=$(identifier SealID) && ask read-seals seal "$seal" &&
  block=$(identifier BlockID) && sealed=$(identifier ResultID); }; then
  unknown "cannot read the latest seal from $1; is the node running, with this --admin-addr?"
fi

if ! { ask read-results block "$block" && own=$(identifier ID); }; then
  unknown "the node has no result for the sealed block $block; has it caught up?"
fi

if [ "$own" != "$sealed" ]; then
  echo "DIFFERS: block $block has the sealed result $sealed, but this node computed $own"
  exit 1
fi
echo "MATCH: block $block has the result $own"
