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

# Usage: deploy CLONE SERVER_ID URL [MAVEN_OPTION...]. Uploads nothing unless every module builds.
deploy() {
  "${maven[@]}" --file "$1/pom.xml" deploy -Prelease -Dquick -Dmaven.install.skip=true -DdeployAtEnd=true \
    "-DaltDeploymentRepository=$2::$3" "-DaltReleaseDeploymentRepository=$2::$3" "${@:4}"
}
