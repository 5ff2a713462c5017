#!/usr/bin/env bash
# Passes one request without a body from standard input to an S3 server, and cuts every third download short. socat runs it.
set -eu
host=$1 port=$2 downloads=$3 missing=0 request=''

while read -r line && [ "$line" != $'\r' ]; do request+=$line$'\n'; done
if [[ $request =~ ^GET\ [^?\ ]*\ HTTP ]]; then
  echo >>"$downloads"
  [ $(($(wc -l <"$downloads") % 3)) -ne 0 ] || missing=20
fi
printf '%sConnection: close\r\n\r\n' "$request" | socat -t 30 - "OPENSSL:$host:$port,verify=0,shut-none" | head -c "-$missing"
