# shellcheck shell=sh
# Part of grapevine and service.sh: chooses between the installed release and the previous one, which is kept in $root.previous.
# The file "upgrade" in the shop's directory says which one runs; UpgradeFile.java explains its words. This must work without Java,
# because the installed jars may be broken.
# shellcheck disable=SC2154 # the caller sets root

service_settings=/etc/systemd/system/grapevine.service.d/serve.conf

# Runs at each start of the service. Returns only if this release is the one to run.
choose_release() { # the shop's directory
  case $root in *.previous) return ;; esac
  [ -d "$root.previous" ] || rm -f "$1/upgrade"
  is_upgrade_pending "$1" || return 0
  # The start counts as failed until the new release is ready and says otherwise, so it is tried only once.
  if grep -qxE 'waiting|try' "$1/upgrade" && note_upgrade "$1" failed && (find_java); then
    export GRAPEVINE_TRIAL=1
  else
    exec "$root.previous/grapevine" serve --data "$1"
  fi
}

is_upgrade_pending() { [ -e "$1/upgrade" ] && ! grep -qs '^started' "$1/upgrade"; } # the shop's directory

# The directory belongs to the service, so root must not follow a link in it.
note_upgrade() { # the shop's directory, word
  rm -f "$1/upgrade.new" && (umask 022 && set -C && echo "$2" >"$1/upgrade.new") &&
    sync "$1/upgrade.new" && mv -T "$1/upgrade.new" "$1/upgrade" && sync "$1"
}

# Runs before a command that root has typed. Returns unless this is a new release that cannot even print its help.
require_working_release() { # the arguments of serve
  [ -e "$service_settings" ] && [ "$(id -u)" = 0 ] || return 0
  shop=$(sed -n 's/^ExecStart=.* --data //p' "$service_settings")
  case " $* " in *" --install "*) ;; *) [ -d "$root.previous" ] && is_upgrade_pending "$shop" || return 0 ;; esac
  if error=$(run serve --help 2>&1 >/dev/null); then return; fi
  echo "grapevine: The new release in $root does not start: $(echo_path "$error" | grep -v '^[[:space:]]' | sed -n '$s/^\(Caused by: \)*//p')" >&2
  if [ -d "$root.previous" ]; then stay_with_previous_release "$@"; fi
  echo "The shop stays with the previous release, and has lost nothing. Install a package that works, and run this command again." >&2
  exit 1
}

stay_with_previous_release() { # the arguments of serve
  case " $* " in
    " doctor "* | *" --status "* | *" --set-up "*) exec "$root.previous/grapevine" serve "$@" ;;
    " restore "*) ;;
    *" --go-back "*)
      note_upgrade "$shop" undone
      systemctl start grapevine
      echo "This machine runs the previous release, with all orders, also after a reboot."
      exit 0
      ;;
    *)
      note_upgrade "$shop" failed
      systemctl start grapevine
      ;;
  esac
}
