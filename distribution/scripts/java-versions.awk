# Reads the names of build files, and prints each setting in them that names a Java below 25. For versions.sh.
BEGIN {
  property = "(java|jdk|jvm)[._-]?(version|release|target|toolchain)|toolchainversion|javalanguageversion[.]of"
  property = property "|(source|target)compatibility|compiler[.](source|target|release)|options[.]release"
  name = "(^[ \t]*(java|jdk)[ \t]*=|<(source|target|release)>|(^|[^a-z0-9_.-])([a-z]+[.])*(" property "))"
  between = "([] \t>=(\"']|[.]set|: *(string|int)|by extra|javaversion[.](version_|toversion)|jvmtarget[.]jvm_)*"
  setting = name between "(1[._])?[0-9]+([^0-9a-z._]|$)"
}

# Returns the part of a line that is outside of the comments between two marks, and remembers an open comment.
function without(line, opening, closing,    kept) {
  while (1) {
    if (isComment && !match(line, closing)) return kept
    if (isComment) line = substr(line, RSTART + RLENGTH)
    if (!(isComment = match(line, opening))) return kept line
    kept = kept substr(line, 1, RSTART - 1)
    line = substr(line, RSTART + RLENGTH)
  }
}

function code(line, file) {
  if (file ~ /[.]xml$/) {
    line = without(line, "<!--", "-->")
    if (line ~ /<jdk(Toolchain)?>[ \t\r]*(<|$)/) isToolchain = 1
    if (isToolchain) sub(/<version>[[(]?/, "<jdkToolchain>", line)
    if (line ~ /<\/jdk(Toolchain)?>/) isToolchain = 0
    return line
  }
  sub(/(^|[ \t])(\/\/|#).*/, "", line)
  return without(line, "(^|[ \t])/[*]", "[*]/")
}

function report(found, place,    version) {
  hasSetting = 1
  version = found
  sub(/[^0-9]$/, "", version)
  sub(/.*[^0-9]/, "", version)
  match(found, /[A-Za-z][A-Za-z._-]*/)
  found = substr(found, RSTART, RLENGTH)
  sub(/[.]set$/, "", found)
  if (found ~ /JavaLanguageVersion/) found = "the toolchain"
  if (version + 0 >= 8 && version + 0 < 25) {
    hasOlder = 1
    print "Warning: " place " sets " found " to " version ", but Latchkey needs Java 25 or later."
  }
}

{
  number = isComment = isToolchain = 0
  while ((getline line < $0) > 0) {
    number++
    line = code(line, $0)
    while (match(tolower(line), setting)) {
      found = substr(line, RSTART, RLENGTH)
      line = substr(line, RSTART + RLENGTH)
      report(found, $0 ":" number)
    }
  }
  close($0)
}

END {
  servers = "give your images and servers Java 25, or the application fails there with UnsupportedClassVersionError."
  if (hasOlder) print "Change that to 25, and " servers
  else if (!hasSetting) print "This script found no version of Java in the build files. Compile for Java 25, and " servers
}
