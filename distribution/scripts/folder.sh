# shellcheck shell=bash
# The small Maven repository that an application commits, for add-to and .ci/release.
lines=$(dirname "${BASH_SOURCE[0]}")/../project

# Usage: build_lines BUILD_FILE VERSION. Prints what to paste into a build file of that name.
build_lines() {
  case $1 in
    pom.xml)
      sed '/^@entries@/,$d' "$lines/maven.md"
      sed -n 's/^ /   /p' "$lines/maven.xml"
      sed '1,/^@entries@/d' "$lines/maven.md"
      ;;
    build.gradle) cat "$lines/gradle.md" ;;
    build.gradle.kts) sed -E 's/(build|settings)\.gradle/&.kts/g; s/apply from: (.*)/apply(from = \1)/' "$lines/gradle.md" ;;
  esac | sed "s/@latchkey@/$2/"
}

# Usage: fill_folder REPOSITORY VERSION FOLDER. Replaces Latchkey in the folder with each module's jar and POM.
fill_folder() {
  local staged=$3/dev/latchkey.new module artifact file
  rm -rf "$staged"
  for module in "$1"/dev/latchkey/*/"$2"; do
    artifact=$(basename "${module%/*}")
    mkdir -p "$staged/$artifact/$2"
    cp "$module/$artifact-$2".* "$staged/$artifact/$2"
  done
  rm -rf "$3/dev/latchkey"
  mv "$staged" "$3/dev/latchkey"
  sed "s/@latchkey@/$2/" "$lines/latchkey.gradle" >"$3/latchkey.gradle"
  cp "$lines/latchkeyw.gradle" "$lines/latchkeyw" "$3"
  # Projects ignore *.jar, convert line ends, or send jars to Git LFS. Each would break the build of another clone.
  echo '!*' >"$3/.gitignore"
  echo '* -text -filter linguist-vendored' >"$3/.gitattributes"
  {
    printf '# Latchkey %s\n\n' "$2"
    echo "This Maven repository belongs in .mvn/latchkey or gradle/latchkey. Latchkey's script add-to replaces it."
    echo "If it has the file latchkeyw, move that launcher to the top of your build, and make it executable."
    for file in pom.xml build.gradle build.gradle.kts; do
      printf '\n## %s\n\n' $file
      build_lines $file "$2"
    done
  } >"$3/README.md"
}
