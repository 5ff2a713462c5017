# shellcheck shell=bash
# Sourced by .ci/run and .ci/long, in the project's folder.

maven() { ./mvnw --batch-mode --no-transfer-progress "$@"; }

mkdir -p target
: > target/ci-times.txt

# Notes how long a command takes, for print_times.
part() { # name, command
  local began=$SECONDS
  "${@:2}"
  printf '%3d:%02d  %s\n' $(((SECONDS - began) / 60)) $(((SECONDS - began) % 60)) "$1" >> target/ci-times.txt
}

print_times() {
  cat target/ci-times.txt
  printf '%3d:%02d  in all\n' $((SECONDS / 60)) $((SECONDS % 60))
}

# A test that skips itself has checked nothing. A later command overwrites some reports, so each command is followed by this.
refuse_skipped_tests() {
  if grep --files-with-matches '<skipped' ./*/target/surefire-reports/TEST-*.xml; then
    echo "These tests have skipped themselves. Install what they need in .ci/run." >&2
    exit 1
  fi
}
