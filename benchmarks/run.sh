#!/bin/sh
# Builds the required modules and runs a benchmark:
#
#   benchmarks/run.sh aot-cache [rounds [paths [latency]]]
#   benchmarks/run.sh [--conscrypt] calls [JMH options]
#   benchmarks/run.sh [--conscrypt] calls-in-turns [threads [rounds]]
#   benchmarks/run.sh database-work [rows...]
#   benchmarks/run.sh entities [rounds]
#   benchmarks/run.sh erasure [rows [times]]
#   benchmarks/run.sh growth [rounds [cases...]]
#   benchmarks/run.sh handshakes [rounds]
#   benchmarks/run.sh idle-work [rows...]
#   benchmarks/run.sh many-keysets [keysets]
#   benchmarks/run.sh next-column [rounds]
#   benchmarks/run.sh re-encryption [rows [times]]
#   benchmarks/run.sh re-encryption-action [rows [times [rate [latency]]]]
#   benchmarks/run.sh re-encryption-of-table [rows [times]]
#   benchmarks/run.sh re-encryption-of-text [rows [times]]
#   benchmarks/run.sh rotations [JMH options]
#   benchmarks/run.sh sealed [rounds]
#   benchmarks/run.sh searches [rows [rounds]]
#   benchmarks/run.sh signatures [rounds]
#   benchmarks/run.sh start-up [rounds [paths [latency]]]
#   benchmarks/run.sh tokens [rounds]
#   benchmarks/run.sh [--conscrypt] virtual-threads [rounds]
set -eu

root=$(cd "$(dirname "$0")/.." && pwd)
profiles=all-modules
if [ "${1:-}" = --conscrypt ]; then
  profiles=$profiles,conscrypt
  shift
fi
what=${1:-}
module=benchmarks
options=
[ $# -eq 0 ] || shift
case $what in
  aot-cache)
    options=-Daot-cache=true
    main=dev.latchkey.benchmarks.StartUp ;;
  calls) main=dev.latchkey.benchmarks.Calls ;;
  calls-in-turns) main=dev.latchkey.benchmarks.CallsInTurns ;;
  database-work)
    module=benchmarks/entities
    main=dev.latchkey.benchmarks.rollout.DatabaseWork ;;
  entities)
    module=benchmarks/entities
    main=dev.latchkey.benchmarks.entities.Reading ;;
  erasure) main=dev.latchkey.benchmarks.Erasure ;;
  growth)
    module=benchmarks/growth
    # It measures the time of the process, to which the optimizing compiler would add for minutes.
    options='-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:+UseSerialGC -Xms1g -Xmx1g'
    main=dev.latchkey.benchmarks.growth.Growth ;;
  handshakes) main=dev.latchkey.benchmarks.Handshakes ;;
  idle-work)
    module=benchmarks/entities
    main=dev.latchkey.benchmarks.rollout.IdleWork ;;
  many-keysets) main=dev.latchkey.benchmarks.ManyKeysets ;;
  next-column)
    module=benchmarks/entities
    main=dev.latchkey.benchmarks.nextcolumn.NextColumn ;;
  re-encryption) main=dev.latchkey.benchmarks.ReEncryption ;;
  re-encryption-action)
    module=benchmarks/entities
    main=dev.latchkey.benchmarks.table.ReencryptingAction ;;
  re-encryption-of-table)
    module=benchmarks/entities
    main=dev.latchkey.benchmarks.table.ReencryptingTable ;;
  re-encryption-of-text)
    module=benchmarks/entities
    main=dev.latchkey.benchmarks.entities.ReencryptingText ;;
  rotations)
    main=dev.latchkey.benchmarks.Calls
    set -- CallBenchmark -bm thrpt,sample -p size=16,256,4096 \
      -p through=tink,delegate,injected,rotating "$@" ;;
  sealed)
    profiles=$profiles,jasypt
    main=dev.latchkey.benchmarks.SealedStartUp ;;
  searches)
    module=benchmarks/entities
    main=dev.latchkey.benchmarks.searches.Searching ;;
  signatures) main=dev.latchkey.benchmarks.Signatures ;;
  start-up) main=dev.latchkey.benchmarks.StartUp ;;
  tokens) main=dev.latchkey.benchmarks.Tokens ;;
  virtual-threads) main=dev.latchkey.benchmarks.VirtualThreads ;;
  *) sed -n '2,/^set/s/^# \{0,1\}//p' "$0" >&2; exit 2 ;;
esac

mvn -q -f "$root/pom.xml" -pl "$module" -am -DskipTests "-P$profiles" \
  package dependency:build-classpath -Dmdep.outputFile=target/class-path
cd "$root/$module"
# shellcheck disable=SC2086 # the options are several words
exec java $options -cp "$(ls "$PWD"/target/latchkey-benchmarks-*.jar):$(cat target/class-path)" "$main" "$@"
