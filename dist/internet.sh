# shellcheck shell=bash
# A small internet in network namespaces, with no way out: DNS (dnsmasq), a certificate authority (Pebble), a mail server
# (Mailpit), the stand-in for Stripe, and hosts that boot Debian. Source it after systems.sh.
# shellcheck disable=SC2154 # systems.sh declares place and root

# A script that works in the namespaces of another gets their name from the environment.
readonly network=${GRAPEVINE_NETWORK:-grapevine-try-$$}
readonly subnet=10.77.0 stripe_port=12111 stripe_key=sk_live_standin_invented mail_password=invented
# shellcheck disable=SC2034 # for the scripts that source this
readonly acme_directory=https://acme.test:14000/dir stripe_url=http://127.0.0.1:$stripe_port
readonly services_address=$subnet.250 authority_address=$subnet.251 refused_name=refused.example.test
services=() dns='' dns_options=() stand_in=''
declare -A named_services=()

need_internet() { # the other commands that the script needs
  local command
  [ "$(id -u)" = 0 ] || { echo "This needs root, because it makes network namespaces." >&2; exit 3; }
  for command in curl dnsmasq ip jq keytool mailpit nft openssl pebble socat "$@"; do
    command -v "$command" >/dev/null || { echo "$command is missing; dist/README.md and docs/testing.md list what this needs." >&2; exit 3; }
  done
}

# Runs a command where the services and the customers are.
outside() { ip netns exec "$network" "$@"; }

background() { # name of the log, namespace, command
  ip netns exec "$2" "${@:3}" </dev/null >>"$place/$1.out" 2>&1 &
  services+=($!)
}

start_internet() { # the command grapevine, for the stand-in
  ip netns add "$network"
  ip -n "$network" link set lo up
  # Without an address of its own, a bridge takes that of a new port, and the hosts lose it until they ask again.
  ip -n "$network" link add switch address 02:00:00:00:00:01 type bridge
  ip -n "$network" address add "$services_address/24" dev switch
  ip -n "$network" link set switch up
  authority up
  mkdir -p "/etc/netns/$network"
  echo "nameserver $services_address" >"/etc/netns/$network/resolv.conf"
  printf '%s\n' "$authority_address acme.test" "$services_address mail.test" >"$place/records"
  background dns "$network" dnsmasq --keep-in-foreground --conf-file=/dev/null --pid-file= --user=root --no-resolv --no-hosts \
    --local=/#/ --addn-hosts="$place/records" --listen-address="$services_address" --bind-interfaces "${dns_options[@]}"
  dns=$!
  make_test_authority
  start_pebble
  start_mail "$mail_password"
  stand_in=$1
  start_stand_in "$stripe_key"
  background stripe "$network" socat "TCP-LISTEN:$stripe_port,bind=$services_address,fork,reuseaddr" "TCP:127.0.0.1:$stripe_port"
}

start_mail() { # the password that it accepts
  echo "shop:$1" >"$place/mail-users"
  replace_service mail mailpit --disable-version-check --smtp-disable-rdns --listen 127.0.0.1:8025 --smtp "$services_address:587" \
    --smtp-tls-cert "$place/services.pem" --smtp-tls-key "$place/services.key" --smtp-require-starttls \
    --smtp-auth-file "$place/mail-users" --database "$place/mail.db"
}

start_stand_in() { # the key that it accepts
  echo "$1" >"$place/stripe.key"
  replace_service stripe env "JDK_JAVA_OPTIONS=-Djavax.net.ssl.trustStore=$place/trusted.p12 -Djavax.net.ssl.trustStorePassword=changeit" \
    "$stand_in" standin --port "$stripe_port" --key-file "$place/stripe.key"
}

# Starts a service where the customers are, after the end of the last one of this name.
replace_service() { # name, command
  stop_service "$1"
  background "$1" "$network" "${@:2}"
  named_services[$1]=$!
}

stop_service() { # name
  if [ -n "${named_services[$1]-}" ]; then
    kill -KILL "${named_services[$1]}"
    wait "${named_services[$1]}" 2>/dev/null || true
    named_services[$1]=''
  fi
}

stop_internet() {
  local name
  [ ${#services[@]} -eq 0 ] || kill "${services[@]}" 2>/dev/null || true
  for name in $(ip netns list | cut -d' ' -f1 | grep -E "^$network(-|$)"); do
    ip netns pids "$name" | xargs -r kill 2>/dev/null || true
    ip netns delete "$name"
  done
  rm -rf "/etc/netns/$network" "/etc/netns/$network"-*
}

# It stands for the authorities that a new system trusts, and signs the certificates of Pebble's own API and of the mail server.
make_test_authority() {
  quietly openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj '/CN=Test authority' \
    -keyout "$place/test-authority.key" -out "$place/test-authority.pem"
  sign_certificate services '1 hour ago' tomorrow acme.test mail.test storage.test '*.storage.test'
}

sign_certificate() { # file name without .pem and .key, start, end, host names
  local file=$place/$1 start=$2 end=$3 names
  shift 3
  names=$(printf 'DNS:%s,' "$@")
  : >"$place/signed"
  printf '%s\n' '[ca]' 'default_ca=it' '[it]' "database=$place/signed" "new_certs_dir=$place" 'rand_serial=yes' 'default_md=sha256' \
    'policy=any' 'copy_extensions=copy' '[any]' 'commonName=supplied' >"$place/ca.cnf"
  quietly openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=$1" -addext "subjectAltName=${names%,}" \
    -keyout "$file.key" -out "$file.csr"
  quietly openssl ca -batch -notext -config "$place/ca.cnf" -cert "$place/test-authority.pem" -keyfile "$place/test-authority.key" \
    -startdate "$(date -u -d "$start" +%y%m%d%H%M%SZ)" -enddate "$(date -u -d "$end" +%y%m%d%H%M%SZ)" -in "$file.csr" -out "$file.pem"
}

# Pebble makes a new root at each start. Customers and the stand-in trust it, through trusted.pem and trusted.p12.
start_pebble() {
  local name
  jq -n --arg place "$place" --arg refused "$refused_name" '{pebble: {listenAddress: ":14000", managementListenAddress: "127.0.0.1:15000",
    certificate: "\($place)/services.pem", privateKey: "\($place)/services.key", httpPort: 80, tlsPort: 443,
    certificateValidityPeriod: 7776000, domainBlocklist: [$refused]}}' >"$place/pebble.json"
  # Let's Encrypt does not remember a check for as long as a renewal takes to come.
  background pebble "$network" env PEBBLE_VA_NOSLEEP=1 PEBBLE_AUTHZREUSE=0 pebble -config "$place/pebble.json" -dnsserver "$services_address:53"
  outside curl -fsS --retry 30 --retry-connrefused --retry-delay 1 --cacert "$place/test-authority.pem" \
    --resolve acme.test:15000:127.0.0.1 -o "$place/pebble-root.pem" https://acme.test:15000/roots/0 2>/dev/null
  cat "$place/test-authority.pem" "$place/pebble-root.pem" >"$place/trusted.pem"
  for name in test-authority pebble-root; do
    quietly keytool -importcert -noprompt -alias "$name" -file "$place/$name.pem" -keystore "$place/trusted.p12" -storepass changeit
  done
}

authority() { # up or down
  ip -n "$network" address "$([ "$1" = up ] && echo add || echo delete)" "$authority_address/32" dev switch
}

add_record() { echo "$subnet.$2 $1" >>"$place/records"; kill -HUP "$dns"; } # host name, number of the host

delete_record() { sed -i "/^$subnet.$2 $1\$/d" "$place/records"; kill -HUP "$dns"; } # the same

# Runs a function for one host.
on() { # number of the host, function, its arguments
  local root=$place/host$1 number=$1
  shift
  "$@"
}

connect_host() {
  local namespace=$network-$number
  ip netns add "$namespace"
  ip -n "$network" link add "port$number" type veth peer name eth0 netns "$namespace"
  ip -n "$network" link set "port$number" master switch up
  ip -n "$namespace" address add "$subnet.$number/24" dev eth0
  ip -n "$namespace" link set lo up
  ip -n "$namespace" link set eth0 up
}

# The stand-in listens only on its own machine.
reach_stand_in() { background stripe "$network-$number" socat "TCP-LISTEN:$stripe_port,bind=127.0.0.1,fork,reuseaddr" "TCP:$services_address:$stripe_port"; }

# A host with nothing but the package's dependencies.
new_host() { # tar file of the system
  connect_host
  reach_stand_in
  unpack_system "$1"
  rm -f "$root/etc/resolv.conf"
  echo "nameserver $services_address" >"$root/etc/resolv.conf"
  rm "$root/etc/ssl/certs/java/cacerts"
  quietly keytool -importkeystore -noprompt -srckeystore "$place/trusted.p12" -srcstorepass changeit \
    -destkeystore "$root/etc/ssl/certs/java/cacerts" -deststoretype JKS -deststorepass changeit
  cat "$place/trusted.pem" >>"$root/etc/ssl/certs/ca-certificates.crt"
  boot_host
}

boot_host() {
  ip -n "$network" link set "port$number" up
  boot "--network-namespace-path=/run/netns/$network-$number"
}

pull_plug() {
  ip -n "$network" link set "port$number" down
  power_off
}

# A firewall in front of the host.
block_port() { # port; none opens all again
  ip netns exec "$network-$number" nft flush ruleset
  [ "$1" = none ] || ip netns exec "$network-$number" nft "add table inet wall; add chain inet wall in { type filter hook input priority 0; };
    add rule inet wall in iif eth0 tcp dport $1 reject with tcp reset"
}
