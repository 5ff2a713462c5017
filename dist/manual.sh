#!/usr/bin/env bash
# Copies the manual into a package's folder, so that an operator can read it without a network. package.sh calls this.
set -eu

[ $# -eq 1 ] || { echo "usage: manual.sh FOLDER" >&2; exit 2; }
root=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
readonly root target=$1

cp -R "$root/docs" "$root/CHANGELOG.md" "$target"
# The page about the packages is their README, so it moves up one folder.
sed 's|](\.\./|](|g' "$root/dist/README.md" >"$target/README.md"
find "$target/docs" "$target/CHANGELOG.md" -name '*.md' -exec sed -i 's|\(](\(\.\./\)*\)dist/README\.md|\1README.md|g' {} +
