#!/bin/sh
# Compares a flow-go execution node's own result with the latest seal. It changes nothing. Needs curl.
#
#   sh compare-result.sh URL
#
# URL is the node's --admin-addr, such as http://localhost:9002. Prints MATCH and exits with 0, DIFFERS with 1, or
# UNKNOWN with 2. Only MATCH lets a rollout continue. Runbooks use check-node.sh, which also does the work here.
set -- compare "$@"
# shellcheck source-path=SCRIPTDIR source=check-node.sh
. "$(dirname "$0")/check-node.sh"
