# shellcheck shell=bash
# Installs and runs the Windows build of JDK 17 under Wine, in the directory WINDOWS_WORK.
# Later JDKs call functions that Wine 8 lacks.
WINDOWS_USER='Büro Süd'
WINDOWS_C=$WINDOWS_WORK/prefix/drive_c
WINDOWS_JDK='C:\Program Files\jdk-17'
SUREFIRE_JDK=$WINDOWS_C/surefire
WINE=/usr/lib/wine/wine64

# Replaces this shell with a Windows program. Redirect its output to a file: Wine's services would keep a pipe open.
# With TERM, picocli would write colors into pipes. The overrides keep Wine from offering Mono, Gecko and a debugger.
exec_windows() {
  exec env -u TERM -u JAVA_TOOL_OPTIONS -u MAVEN_HOME -u M2_HOME USER="$WINDOWS_USER" AWS_EC2_METADATA_DISABLED=true \
    WINEPREFIX="$WINDOWS_WORK/prefix" WINEDEBUG=-all WINEDLLOVERRIDES='mscoree=;mshtml=;winemenubuilder.exe=;winedbg.exe=' \
    JAVA_HOME="$WINDOWS_JDK" WINEPATH="$WINDOWS_JDK\\bin" "$WINE" "$@"
}

run_windows() {
  (exec_windows "$@") </dev/null >>"$WINDOWS_WORK/setup.log" 2>&1 || {
    echo "$1 has failed under Wine. See $WINDOWS_WORK/setup.log." >&2
    return 1
  }
}

install_windows() {
  local jdk="$WINDOWS_C/Program Files/jdk-17"
  if ! command -v micromamba >/dev/null || [[ ! -x $WINE && $EUID != 0 ]]; then
    echo "The tests for Windows need micromamba on the PATH, and Wine: sudo apt-get install wine64 wine" >&2
    return 1
  fi
  mkdir -p "$WINDOWS_WORK"
  if [[ ! -x $WINE ]]; then
    apt-get update -qq
    DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --no-install-recommends wine64 wine
  fi
  if [[ ! -d $jdk ]]; then
    run_windows wineboot -i
    run_windows winecfg -v win10
    # Without dependencies, since Wine has its own C runtime.
    micromamba create -q -y -p "$WINDOWS_WORK/conda" --platform win-64 -c conda-forge --no-deps openjdk=17
    mv "$WINDOWS_WORK/conda/Library/lib/jvm" "$jdk"
    rm -rf "$WINDOWS_WORK/conda"
  fi
  [[ -e $WINDOWS_WORK/powershell/bin/pwsh ]] || micromamba create -q -y -p "$WINDOWS_WORK/powershell" -c conda-forge powershell
  [[ -e $SUREFIRE_JDK/release ]] || patch_jdk "$jdk"

  # Surefire accepts only a program whose path ends in bin/java. The JVM's own errors go to a file: Wine's desktop
  # inherits that stream from the first JVM, and Surefire would wait for the end of a pipe forever.
  printf '#!/usr/bin/env bash\nsource %q\nexec_windows %q --patch-module %q "$@" 2>>%q\n' \
    "$(realpath "${BASH_SOURCE[0]}")" "$WINDOWS_JDK\\bin\\java.exe" 'java.base=C:\surefire\classes' \
    "$WINDOWS_WORK/jvm.log" >"$SUREFIRE_JDK/bin/java"
  chmod +x "$SUREFIRE_JDK/bin/java"
}

# Two changes make up for faults of Wine 8 in the JVM of the tests. The quickstart runs without them.
patch_jdk() (
  links=java.base/sun/nio/fs/WindowsNativeDispatcher.java
  input=java.base/java/io/FileInputStream.java
  mkdir -p "$SUREFIRE_JDK/bin"
  cd "$SUREFIRE_JDK" || exit
  jar xf "$1/lib/src.zip" $links $input
  # Wine reports success for a symbolic link, and creates none. Windows without Developer Mode fails with error 1314.
  perl -0pi -e 's/native (void CreateSymbolicLink0[^;]*);/$1 { throw new WindowsException(1314); }/' $links
  # System.in.available() throws on the pipe from Maven.
  sed -i 's/return available0();/return fd == FileDescriptor.in ? 0 : available0();/' $input
  run_windows javac.exe -J-XX:TieredStopAtLevel=1 -nowarn --patch-module java.base=java.base -d classes $links $input
  cp "$1/release" .
)
