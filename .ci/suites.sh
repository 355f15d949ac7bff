# shellcheck shell=bash
# Reads .ci/suites, for scripts that run at the top of the checkout.

all_suites() { sed -n 's/^\[suite "\(.*\)"\]$/\1/p' .ci/suites; }

setting() { git config -f .ci/suites --get-all "$1" || [ $? = 1 ]; }

# Prints one word of a setting on each line.
words() { setting "$1" | tr -s ' ' '\n'; }

describe() { # SUITE...
  local suite
  for suite in "$@"; do
    printf '  %-13s %s\n' "$suite" "$(setting "suite.$suite.about")"
  done
}

is_touched() { # SUITE FILE...
  local file path paths
  mapfile -t paths < <(words "suite.$1.paths")
  for file in "${@:2}"; do
    for path in "${paths[@]}"; do
      [[ $file != $path* ]] || return 0
    done
  done
  grep -qsE "^ *@[a-z.]*Tag\(\"$1\"\)" -- /dev/null "${@:2}"
}
