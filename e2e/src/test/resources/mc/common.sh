# shellcheck shell=bash
# For the jobs of McAdminIT. They run in a directory of their own, and each must work twice.
set -euxo pipefail

log_in() { export "MC_HOST_$1=http://$1:$2@${SERVER:?}"; }

# says TEXT ARGUMENT... - mc succeeds, and prints the text.
says() {
  local said
  said=$(mc "${@:2}")
  [[ $said = *"$1"* ]]
}

# fails TEXT ARGUMENT... - mc fails, and prints the text.
fails() {
  local said
  if said=$(mc --json "${@:2}" 2>&1); then return 1; fi
  [[ $said = *"$1"* ]]
}

# allow ACTION RESOURCE - prints a policy.
allow() {
  printf '{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":["%s"],"Resource":["arn:aws:s3:::%s"]}]}' "$1" "$2"
}

log_in root "${ROOT_SECRET:?}"
echo miaow >'cat'
