#!/usr/bin/env bash
# Packs what Maven has built: a tar file, and a Debian package with the same files. The last step of ./mvnw package -Pdist.
# The same commit gives the same bytes.
set -eu
umask 022

[ $# -eq 2 ] || { echo "package.sh: start it with ./mvnw package -Pdist" >&2; exit 2; }
readonly version=$1 timestamp=$2
root=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
readonly root out=$root/dist/target
readonly tree=$out/grapevine-$version parts="launcher replica frontend serve standin client simulator faults benchmark"

main() {
  # Two runs would delete each other's files, and both would fail.
  exec 9>"$out/package.lock"
  flock 9
  if [ ! -d "$out/jars" ]; then
    echo "package.sh: another build is using $out/jars: run only one ./mvnw at a time in a checkout" >&2
    exit 1
  fi
  # Taken from the commit, so that packages of later commits are newer for apt too.
  SOURCE_DATE_EPOCH=$(git -C "$root" log -1 --format=%ct 2>/dev/null || date -d "$timestamp" +%s)
  export SOURCE_DATE_EPOCH
  copy_files
  add_gallery
  pack_tar
  pack_deb
}

# The files lie as in a checkout, only in lib. So a release of either kind can replace the other while a cluster runs.
copy_files() {
  local part script commit
  rm -rf "$tree" "$out"/grapevine*.tar.gz "$out"/grapevine*.deb
  mkdir -p "$tree/bin" "$tree/lib/scripts" "$tree/lib/dist/systemd"
  # Most parts have the same libraries. They are moved, so that no later package gets an old one.
  mv "$out/jars" "$tree/lib/jars"
  cp "$root/grapevine" "$root/launch.sh" "$tree/lib"
  for script in "$root"/scripts/*.sh; do
    case $script in */keep-released-data.sh) ;; *) cp "$script" "$tree/lib/scripts" ;; esac
  done
  # For serve --install.
  cp "$root"/dist/systemd/{grapevine.service,common.conf} "$tree/lib/dist/systemd"
  for part in $parts; do
    mkdir -p "$tree/lib/$part/target"
    cp "$root/$part/target/$part-$version.jar" "$tree/lib/$part/target/grapevine-$part.jar"
    ln -s ../../jars "$tree/lib/$part/target/lib"
  done
  ln -s ../lib/grapevine "$tree/bin/grapevine"
  commit=$(git -C "$root" describe --always --dirty --abbrev=8 --exclude='*' 2>/dev/null) || commit=unknown
  GRAPEVINE_COMMIT=$commit "$tree/lib/grapevine" client --version >"$out/release"
  mv "$out/release" "$tree/lib"
  "$root/dist/manual.sh" "$tree"
  cp "$out/THIRD-PARTY.txt" "$tree"
  # Maven makes it only when it is online.
  cp "$out/bom.json" "$tree" || echo "package.sh: the packages lack the list of libraries (bom.json)" >&2
}

# The front end serves the gallery, but does not depend on the simulator that generates it.
add_gallery() (
  local bin=${JAVA_HOME:+$JAVA_HOME/bin/} LC_ALL=C
  rm -rf "$out/web"
  cd "$out"
  "${bin}java" -cp "$tree/lib/simulator/target/grapevine-simulator.jar" grapevine.simulator.gallery.Gallery "$root/docs/protocol.md" web/gallery
  "${bin}jar" --update --date="$timestamp" --file="$tree/lib/frontend/target/grapevine-frontend.jar" web/gallery/*
)

pack_tar() {
  tar --directory="$out" --create --sort=name --owner=0 --group=0 --numeric-owner --mode=u+w,go-w --mtime="@$SOURCE_DATE_EPOCH" \
    --format=gnu "grapevine-$version" | gzip --no-name >"$tree.tar.gz"
  echo "Packed $tree.tar.gz"
}

pack_deb() {
  local deb=$out/deb systemd file newer
  systemd=$deb/usr/lib/systemd/system
  command -v dpkg-deb >/dev/null || { echo "package.sh: dpkg-deb is missing, so there is no Debian package: install dpkg" >&2; exit 1; }
  rm -rf "$deb"
  mkdir -p "$deb"/{DEBIAN,etc/grapevine,etc/needrestart/conf.d,usr/bin,usr/sbin,usr/lib,usr/share/grapevine,usr/share/doc/grapevine} "$systemd"/grapevine{,-}.service.d
  cp -a "$tree/lib" "$deb/usr/lib/grapevine"
  ln -s ../lib/grapevine/grapevine "$deb/usr/bin/grapevine"
  find "$tree" -maxdepth 1 -type f -exec cp -t "$deb/usr/share/doc/grapevine" {} +
  cp -R "$tree/docs" "$deb/usr/share/doc/grapevine"
  cp "$root"/dist/systemd/*.service "$systemd"
  cp "$root/dist/systemd/common.conf" "$systemd/grapevine-.service.d"
  cp "$root/dist/systemd/common.conf" "$systemd/grapevine.service.d"
  cp "$root/dist/systemd/needrestart.conf" "$deb/etc/needrestart/conf.d/grapevine.conf"
  cp "$root"/dist/debian/*.conf "$deb/usr/share/grapevine"
  cp "$root/dist/debian/grapevine-hosts" "$deb/usr/sbin"
  cp "$root"/dist/debian/{control,conffiles,preinst,postinst,prerm,postrm} "$deb/DEBIAN"
  chmod 755 "$deb"/DEBIAN/p*

  # Packages of one version are ordered by their commits.
  newer=$version-$(date -u -d "@$SOURCE_DATE_EPOCH" +%Y%m%d.%H%M%S)
  sed -i -e "s/@VERSION@/$newer/" -e "s/@KILOBYTES@/$(du -sk --apparent-size "$deb" | cut -f1)/" "$deb/DEBIAN/control"
  file=$out/grapevine_${newer}_all.deb
  # The jars are compressed already.
  dpkg-deb --root-owner-group -Zgzip -z1 --build "$deb" "$file" >/dev/null
  echo "Packed $file"
}

main
