#!/usr/bin/env bash
# Starts the sample's jar under Wine, pastes the lines that it prints into each shell, and reads the order after a restart.
set -euo pipefail
source "$(dirname "$0")/wine.sh"
project=$WINDOWS_C/users/$WINDOWS_USER/quickstart
rm -rf "$project"
mkdir -p "$project/bin"
cp "$1" "$project/quickstart.jar"
cd "$project"
ln -s "$(command -v curl)" bin/curl.exe
export PATH=$PWD/bin:$PATH POWERSHELL_TELEMETRY_OPTOUT=1 POWERSHELL_UPDATECHECK=Off

fail() {
  cat "$2" >&2
  echo "The quickstart has failed under Wine: $1" >&2
  exit 1
}

start() {
  : >log
  exec_windows java.exe -XX:TieredStopAtLevel=1 -jar quickstart.jar --server.port=0 </dev/null >log 2>&1 &
  service=$!
  trap 'kill -9 $service' EXIT
  local deadline=$((SECONDS + 300))
  until grep -aq 'Stop the service' log; do
    if ! kill -0 $service || ((SECONDS > deadline)); then fail "the service did not start" log; fi
    sleep 1
  done
  lines=$(grep -a 'curl\.exe' log | tr -d '\r')
}

paste_into() {
  case $1 in
    Bash) bash -c "$2" ;;
    *) micromamba run -p "$WINDOWS_WORK/powershell" pwsh -NoProfile -Command "\$PSNativeCommandArgumentPassing = '$1'; $2" ;;
  esac </dev/null >responses
}

expect() {
  for each in "$@"; do
    grep -qF "$each" responses || fail "no response contains $each" responses
  done
}

card='"card":"4111 1111 1111 1111"'
start
# In its legacy mode, PowerShell 7 passes arguments as Windows PowerShell 5.1 does.
for shell in Legacy Standard Bash; do
  paste_into $shell "$lines"
  expect '"signature"' 'Keyset orders rotated' "$card"
done
kill -9 $service
wait $service 2>/dev/null || true
start
paste_into Bash "$(tail -n 1 <<<"$lines")"
expect "$card"
echo "The quickstart has passed under Wine."
