# shellcheck shell=bash
# Two destinations for backups: an S3 server (SeaweedFS) and an SFTP server (OpenSSH). Source it after hosts.sh.
# shellcheck disable=SC2154 # hosts.sh declares the other variables

readonly s3_key_id=shop s3_secret=invented s3_port=8333 sftp_bytes=64m

need_storage() { need_internet weed sshd "$@"; } # the other commands that the script needs

start_storage() {
  add_record storage.test "${services_address##*.}"
  start_s3 "$s3_secret"
  # The SFTP server has a small disk, so that it can be filled.
  mkdir -p "$place/sftp" /run/sshd
  mount -t tmpfs -o "size=$sftp_bytes" sftp "$place/sftp"
  ssh-keygen -q -t ed25519 -N '' -f "$place/host-key"
  start_sftp
}

start_s3() { # the secret that it accepts
  jq -n --arg id "$s3_key_id" --arg secret "$1" \
    '{identities: [{name: "shop", credentials: [{accessKey: $id, secretKey: $secret}], actions: ["Admin", "Read", "Write", "List"]}]}' >"$place/s3.json"
  mkdir -p "$place/s3"
  replace_service s3 weed server -dir="$place/s3" -ip="$services_address" -master.volumeSizeLimitMB=100 -volume.max=20 \
    -s3 -s3.domainName=storage.test -s3.config="$place/s3.json" -s3.localSocket="$place/s3.sock" -filer.localSocket="$place/filer.sock" \
    -s3.cert.file="$place/services.pem" -s3.key.file="$place/services.key"
  on 1 until_true "the S3 server did not start" outside curl -sS --cacert "$place/trusted.pem" "https://storage.test:$s3_port"
}

start_sftp() {
  replace_service sftp "$(command -v sshd)" -D -e -f /dev/null -h "$place/host-key" -o "ListenAddress=$services_address" -o PidFile=none \
    -o "AuthorizedKeysFile=$place/authorized_keys" -o StrictModes=no -o PasswordAuthentication=no -o KbdInteractiveAuthentication=no \
    -o 'Subsystem=sftp internal-sftp' -o ForceCommand=internal-sftp
}

# Chooses a destination as an operator would, and keeps the kit in $place/kit.txt.
back_up_to() { # s3 or sftp, name of the folder
  if [ "$1" = s3 ]; then
    typed "AWS_ACCESS_KEY_ID=$s3_key_id AWS_SECRET_ACCESS_KEY=$s3_secret grapevine serve --backup-to https://storage.test:$s3_port/backups/$2 --save-kit kit.txt"
  else
    as_owner GET /v1/office/backups | jq -r .sshPublicKey >"$place/authorized_keys"
    typed "grapevine serve --backup-to sftp://root@storage.test$place/sftp/$2 --save-kit kit.txt"
  fi
  mv "$root/root/kit.txt" "$place/kit.txt"
  until_true "the first drill did not pass" backups_have .progress.restoredAt
}

drill() { as_owner POST /v1/office/backups/drill >/dev/null; }
