# shellcheck shell=bash
# What an owner types on the shop's machines. Source it after internet.sh.
# shellcheck disable=SC2154 # systems.sh and internet.sh declare the other variables

readonly site=order.example.test
# The only options that an owner would not type: they keep the trial away from Let's Encrypt and Stripe.
readonly test_options="--acme-directory $acme_directory --stripe-url $stripe_url"

# Shows a command and its output, which is also kept in $place/output. Returns its exit code.
typed() {
  echo "host$number# ${1//$test_options/...}" | sed -E 's|(--join [^/]*/).*|\1...|'
  inside bash -c "cd; $1" 2>&1 | tee "$place/output" | sed -E '/^(Reading|Building|Selecting|Preparing|Unpacking|Get:|\(Reading|The following|After this|Need to|N: |debconf|[0-9]+ upgraded|  grapevine$)/d
    s|(/join#)[[:alnum:]_-]+|\1...|; s|(--join [^/]*/).*|\1...|; s/^/    /'
}

install_package() { # package
  cp "$1" "$root/root/grapevine.deb"
  typed 'apt-get install -y ./grapevine.deb'
}

set_up_link() { grep -oE 'https?://[^ ]*/join#[^ ]*' "$place/output"; }

# Does what add-machine prints. Leaves the command in $place/join.
add_machine() { # a host of the shop, the new host, options of add-machine
  local name address
  on "$1" typed "grapevine cluster add-machine${3:+ $3}"
  grep -o 'grapevine serve --join .*' "$place/output" >"$place/join"
  while read -r name _ address; do
    case $address in "$subnet".*) add_record "$name" "${address##*.}" ;; *) add_record "$name" "$2" ;; esac
  done < <(grep -E "^ +m[0-9]+\.$site  A " "$place/output")
  [ -e "$place/host$2/usr/lib/grapevine" ] || on "$2" install_package "$package"
  on "$2" typed "$(cat "$place/join")"
  add_record "$site" "$2"
}

# Gives a machine certificates that are valid for 30 more days, and are due for renewal from this time on.
age_certificates() { # time, host names
  local name
  for name in "${@:2}"; do
    [ -e "$place/$name@$1.pem" ] || sign_certificate "$name@$1" "@$(($1 - 60 * 86400))" "@$(($1 + 30 * 86400))" "$name"
    cat "$place/$name@$1".{key,pem} >"$root/var/lib/grapevine/certificates/$name.pem"
  done
}
