#!/bin/sh
# Runs one Patroni node with its PostgreSQL server until it is interrupted. See ../patroni.md.
#
#   sh start.sh N    starts the node pgN, with PostgreSQL on port 5440+N and Patroni's REST API on port 8440+N
#
# ETCD lists the client addresses of the etcd members. The data is kept in a temporary directory and deleted on exit.
set -eu

case ${1:-} in
[1-9]) n=$1 ;;
*) echo "usage: sh $0 N, where N is the number of the node, from 1 to 9" >&2 && exit 2 ;;
esac
if [ "$(id -u)" = 0 ]; then
  echo "PostgreSQL does not run as root: use an ordinary account" >&2 && exit 1
fi

for bin in /usr/lib/postgresql/*/bin; do PATH=$bin:$PATH; done # Debian keeps initdb and postgres out of PATH
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
trap : INT TERM # wait for Patroni to stop PostgreSQL

export PATRONI_NAME="pg$n"
export PATRONI_ETCD3_HOSTS="${ETCD:-127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379}"
export PATRONI_RESTAPI_LISTEN="127.0.0.1:844$n" PATRONI_RESTAPI_CONNECT_ADDRESS="127.0.0.1:844$n"
export PATRONI_POSTGRESQL_LISTEN="127.0.0.1:544$n" PATRONI_POSTGRESQL_CONNECT_ADDRESS="127.0.0.1:544$n"
export PATRONI_POSTGRESQL_DATA_DIR="$dir/data" PATRONI_POSTGRESQL_PGPASS="$dir/pgpass"
patroni "$(dirname "$0")/patroni.yml"
