# shellcheck shell=bash
# Builds a fixed version from a clone, for add-to, .ci/release and .ci/deploy. Provides the temporary directory $work.
umask 022 # archives keep the modes of their files
maven=(mvn --batch-mode --no-transfer-progress --quiet)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

fail() {
  printf '%s\n' "$@" >&2
  exit 2
}

# Usage: clone GIT_URL DIRECTORY [BRANCH_OR_TAG]
clone() {
  git -c advice.detachedHead=false -c core.longpaths=true clone --quiet --depth 1 ${3:+--branch "$3"} -- "$1" "$2"
}

# Usage: clone_commit CHECKOUT DIRECTORY
clone_commit() {
  command -v git >/dev/null || fail "git is not on the PATH. Install it, and run this script again."
  [[ -e $1/.git ]] || fail "$1 is not a Git clone. Clone Latchkey, and run this script there."
  clone "file://$1" "$2"
  if [[ -n $(git --no-optional-locks -C "$1" status --porcelain --untracked-files=no) ]]; then
    echo "Warning: uncommitted changes in $1 are not part of this build. Commit them to include them." >&2
  fi
}

# Refuses an older JDK or Maven, and sets $jdk. Only Maven knows its JDK, which its own scripts can choose.
require_versions() {
  local about java found
  about=$(cd "$work" && "${maven[@]/#--quiet/--version}" 2>&1 </dev/null | tr -d '\r') || true
  java=$(sed -n 's/^Java version: \([^,]*\).*/\1/p' <<<"$about")
  jdk=$(sed -n 's/^Java version: .*, runtime: //p' <<<"$about")
  found=$(sed -n 's/.*Apache Maven \([0-9.]*\).*/\1/p' <<<"$about")
  [[ -z $java || ${java%%[!0-9]*} -ge 25 ]] ||
    fail "Latchkey needs Java 25 or later, but Maven runs on Java $java${jdk:+ in $jdk}: point JAVA_HOME to a newer JDK."
  [[ $found != 3.[0-9].* ]] ||
    fail "Latchkey needs Maven 3.10 or later, but found Maven $found: put a newer mvn on the PATH."
}

# Usage: deploy CLONE SERVER_ID URL [MAVEN_OPTION...]. Uploads nothing unless every module builds.
deploy() {
  "${maven[@]}" --file "$1/pom.xml" deploy -Prelease -Dquick -Dmaven.install.skip=true -DdeployAtEnd=true \
    "-DaltDeploymentRepository=$2::$3" "-DaltReleaseDeploymentRepository=$2::$3" "${@:4}"
}
