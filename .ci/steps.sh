# shellcheck shell=bash
# For scripts that start servers around a test. Gives them the directory $work. When the script ends, also by a signal,
# its jobs are stopped first, then its isolated servers, and then $work is removed.

work=$(mktemp -d)
servers='' under_way=''
exec 9>&1

say() { printf '%s %s\n' "$(date +%T)" "$*"; }

# Bash handles no signal while a program runs in the foreground. In the background, the program would ignore SIGINT.
run() { # [VARIABLE=VALUE...] PROGRAM ARGUMENT...
  setsid env --default-signal=INT,QUIT "$@" <&0 9>&- &
  wait $!
}

# Prints the lines that .ci/report counts. With "set -e", the first failure ends the script.
step() { # DESCRIPTION COMMAND...
  local begun=$SECONDS
  under_way=$1
  "${@:2}" >"$work/step" 2>&1
  under_way=''
  say "ok      $1 ($((SECONDS - begun)) s)"
}

# Runs the program as the first process of new namespaces, and waits until it has made the file "ready" in $work.
# All its processes, mounts, bridges and firewall rules end with it.
start_isolated() { # PROGRAM ARGUMENT...
  (cd "$work" && exec setsid setpriv --pdeathsig KILL \
    unshare --net --mount --pid --uts --ipc --fork --kill-child --mount-proc "$@") >"$work/servers" 2>&1 9>&- &
  servers=$!
  until [ -e "$work/ready" ]; do
    if ! kill -0 "$servers" 2>/dev/null; then
      servers=''
      cat "$work/servers"
      return 1
    fi
    sleep 0.2
  done
}

# In the network of these servers, which leads nowhere else.
run_isolated() { # PROGRAM ARGUMENT...
  run no_proxy='*' NO_PROXY='*' nsenter --target "$servers" --net "$@"
}

finish() {
  trap '' HUP INT TERM PIPE
  set +e
  exec >&9 2>&1
  local job
  for job in $(jobs -pr); do
    [ "$job" != "$servers" ] || continue
    kill -- "-$job" || kill "$job"
    timeout 90 tail --sleep-interval=0.1 --pid="$job" -f /dev/null || kill -KILL -- "-$job" "$job"
  done 2>/dev/null
  if [ -n "$under_way" ]; then
    say "FAILED  $under_way"
    tail -n 80 "$work/step" | cut -c1-400 | sed 's/^/        /'
  fi
  if [ -n "$servers" ]; then
    # unshare ends after its child, and the child after all other processes of the namespace.
    pkill -KILL --parent "$servers" || kill -KILL "$servers"
    wait "$servers"
  fi 2>/dev/null
  rm -rf --one-file-system -- "$work"
}
trap finish EXIT
trap 'exit 1' HUP INT TERM
