# shellcheck shell=bash disable=SC2154
# Names an older Java or Maven in an application's build files, for add-to, which provides $root and $project.
# JDK 25 compiles for an older Java against Latchkey's jars without a word, and servers with that Java then fail.
# This only reads text, so its result is advice, and refuses nothing.

# Usage: outer_parents POM BUILD_ROOT. Prints the parents that are files outside of the build's directory.
outer_parents() {
  local pom=$1 path
  for _ in 1 2 3 4 5; do # parents can form a circle
    grep -qs '<parent>' "$pom" && ! grep -qE '<relativePath */>|<relativePath></' "$pom" || return 0
    path=$(sed -n 's|.*<relativePath>\(.*\)</relativePath>.*|\1|p' "$pom")
    pom=${pom%/*}/${path:-..}
    [[ ! -d $pom ]] || pom=$pom/pom.xml
    [[ -f $pom ]] || return 0
    pom=$(cd "${pom%/*}" && pwd)/${pom##*/}
    [[ $pom == "$2"/* ]] || echo "$pom"
  done
}

# Usage: build_files BUILD_ROOT BUILD_FILE
build_files() {
  local names=(-name '*.gradle' -o -name '*.gradle.kts' -o -name 'gradle*.properties' -o -name '*.versions.toml')
  if [[ $2 == pom.xml ]]; then
    names=(-name pom.xml)
    outer_parents "$project/pom.xml" "$1"
  fi
  (cd "$1" && find . \( -name '.?*' -o -name target -o -name build -o -name node_modules -o -name resources \) -prune \
    -o -type f \( "${names[@]}" \) -print 2>/dev/null) | sort | while IFS= read -r file; do echo "$1/${file#./}"; done
}

# Usage: name_older_versions BUILD_ROOT BUILD_FILE
name_older_versions() {
  local wrapper=$1/.mvn/wrapper/maven-wrapper.properties old
  { build_files "$@" || true; } | LC_ALL=C awk -f "$root/distribution/scripts/java-versions.awk"
  if [[ $2 == pom.xml ]] && old=$(grep -s '^distributionUrl' "$wrapper" | grep -o 'apache-maven-3\.[0-9]\.[0-9]*'); then
    echo "Warning: $wrapper names Maven ${old##*-}, but latchkeyw and Latchkey's plugin need Maven 3.10 or later. Upgrade the wrapper."
  fi
}
