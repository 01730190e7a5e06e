@echo off
rem Starts the command latchkey with the Java of JAVA_HOME or of the PATH, and with JAVA_OPTS.
setlocal

rem Windows would otherwise prefer a java.exe in the working directory, which is the project's.
set "NoDefaultCurrentDirectoryInExePath=1"
set "_JAVA=java.exe"
if defined JAVA_HOME set "_JAVA=%JAVA_HOME:"=%\bin\java.exe"
if defined JAVA_HOME if exist "%_JAVA%" goto run
if not defined JAVA_HOME for %%J in (java.exe) do if not "%%~$PATH:J"=="" goto run
echo Cannot find "%_JAVA%". Install Java 25 or later, and add it to the PATH or set JAVA_HOME. 1>&2
exit /b 1

:run
rem The command repeats this name in its advice.
set "_NAME=%~f0"
for %%L in (latchkey.cmd) do if /i "%%~$PATH:L"=="%~f0" set "_NAME=latchkey"

"%_JAVA%" -XX:TieredStopAtLevel=1 %JAVA_OPTS% "-Dlatchkey-command.launcher=%_NAME%" -jar "%~dp0..\lib\latchkey.jar" %*
exit /b %ERRORLEVEL%
