#!/bin/sh
# Builds the Debian package from these sources and installs it on this computer. USAGE has the options.
# The next line runs this script again without carriage returns. It ends with a comment, so that it tolerates its own.
[ -n "${EDSO_WITHOUT_CR:-}" ] || exec env EDSO_WITHOUT_CR=1 sh -c "$(tr -d '\r' <"$0")" "$0" "$@" #
set -eu
umask 022
export DEBIAN_FRONTEND=noninteractive

USAGE='usage: sudo sh deploy/install.sh [--trust PUBLIC_KEY_FILE]... [--url UPDATE_URL]'
KEYS=/etc/edso/update-keys
# The packages' code runs as this user during the build, and never as root.
BUILDER=nobody
# Debian 13 keeps /tmp in memory, of which a Raspberry Pi has too little for the build.
WORK_FOLDER=/var/tmp
NEEDED_MEGABYTES=2000
# The build takes about 850 MiB. A board with 1 GB has about 900 MiB, and a Zero 2 W has 426.
NEEDED_MEMORY_MIB=850
# Another run of apt, such as the daily one, may hold its lock after a boot.
LOCK_SECONDS=600
# The builder runs this. It builds with the Node.js that the package includes, after checking its pinned hash.
# shellcheck disable=SC2016
BUILD='export npm_config_loglevel=error npm_config_update_notifier=false
  pinned=deploy/deb/architectures.ts
  version=$(sed -nE "s/^export const NODE_VERSION = .([0-9.]+).*/\1/p" $pinned)
  archive=../$(npm pack --pack-destination .. "node-linux-$(node --print process.arch)@$version")
  hash=$(sha512sum "$archive" | cut -c 1-128 | tr a-f A-F | basenc --base16 --decode | base64 --wrap 0)
  grep -qF "sha512-$hash\"" $pinned || { echo "Node.js $version does not match its pinned hash." >&2; exit 1; }
  tar --extract --file "$archive" --directory .. package/bin/node
  npm ci --include=dev --ignore-scripts --no-audit --no-fund
  ../package/bin/node --import tsx deploy/deb/main.ts --arch "$1" --out ../out'

# Usage: fail STATUS LINE ...
# The statuses are those of sysexits.h.
fail() {
  status=$1
  shift
  printf '%s\n' "$@" >&2
  exit "$status"
}

apt_get() {
  apt-get -o "DPkg::Lock::Timeout=$LOCK_SECONDS" --yes "$@"
}

# Sets `keys` to the base64 text of each key, and `url`.
read_options() {
  keys=
  url=
  while [ $# -gt 0 ]; do
    [ $# -ge 2 ] || fail 64 "$USAGE"
    case $1 in
    --trust)
      { [ -f "$2" ] && [ -r "$2" ]; } || fail 66 "The key file $2 cannot be read."
      # Every ed25519 public key begins with these bytes. Source: RFC 8410, section 10.1
      key=$(tr -d '\r' <"$2" | sed -nE '\|^MCowBQYDK2VwAyEA[A-Za-z0-9+/]{43}=$|p')
      [ -n "$key" ] || fail 65 "$2 is not an ed25519 public key in PEM format. Name the file that ends in .pub."
      keys="$keys $key"
      ;;
    --url)
      case $2 in
      *[!!-~]* | *[\"\'\\]*) fail 64 'The update address must not contain spaces, quotes or backslashes.' ;;
      *[/.]example.org/* | *[/.]example.com/* | *[/.]example.net/*)
        fail 64 'This update address is only an example. Give that of your own web server.' ;;
      http://?* | https://?*) url=$2 ;;
      *) fail 64 'The update address must begin with https:// or http://.' ;;
      esac
      ;;
    *) fail 64 "$USAGE" ;;
    esac
    shift 2
  done
}

has_key() {
  set -- "$KEYS"/*.pub
  [ -n "$keys" ] || [ -e "$1" ]
}

check_system() {
  [ -f "$sources/package-lock.json" ] ||
    fail 66 'The sources of edso are incomplete. Unpack the whole ZIP file, and run deploy/install.sh in its folder.'
  command -v apt-get >/dev/null ||
    fail 69 'This computer does not run Debian or Raspberry Pi OS. Copy the sources to the gateway, and run this command there.'
  [ "$(id -u)" = 0 ] || fail 77 "The installation needs root. Run: sudo sh $0${*:+ $*}"
  architecture=$(dpkg --print-architecture)
  case $architecture in
  arm64 | amd64) ;;
  *) fail 69 "edso needs a 64-bit system, but this one is $architecture. Use the 64-bit Raspberry Pi OS." ;;
  esac
  memory=$(awk '$1 == "MemTotal:" { print int($2 / 1024) }' /proc/meminfo)
  [ "$memory" -ge "$NEEDED_MEMORY_MIB" ] ||
    fail 69 "Building edso needs 1 GB of memory, but this computer has $memory MiB." \
      'Build the package on a laptop and prepare a card with it. See docs/guides/install.md.'
  free=$(df --output=avail --block-size=1M "$WORK_FOLDER" | tail -n 1 | tr -d ' ')
  [ "$free" -ge "$NEEDED_MEGABYTES" ] ||
    fail 73 "The build needs $NEEDED_MEGABYTES MB in $WORK_FOLDER, but only $free MB are free."
}

# DPkg::Lock::Timeout does not cover the lock of the lists.
update_lists() {
  status=0
  LOCK_WAIT_SECONDS=$LOCK_SECONDS perl "$sources/deploy/deb/files/libexec/await-lock" --file /var/lib/apt/lists/lock \
    apt-get -qq --error-on=any update || status=$?
  [ "$status" != 75 ] || fail 75 'Another program is still using apt. Try again when it has finished.'
  [ "$status" = 0 ] ||
    fail 69 'apt could not read its package lists. Check the internet connection and the date, and try again.'
}

# Debian's Node.js is too old for edso, so it only runs npm. The Node.js that builds the package needs libatomic1.
install_npm() {
  update_lists
  missing=
  command -v node >/dev/null || missing=nodejs
  command -v npm >/dev/null || missing="$missing npm"
  dpkg --status libatomic1 >/dev/null 2>&1 || missing="$missing libatomic1"
  [ -n "$missing" ] || return 0
  # shellcheck disable=SC2086
  apt_get -qq --no-install-recommends install ca-certificates $missing >/dev/null
  # The package has its own Node.js, so `apt autoremove` may remove these again.
  # shellcheck disable=SC2086
  apt-mark auto $missing >/dev/null
}

# Builds in a copy, so that the sources stay as they are and nothing that another computer installed in them is used.
build() {
  mkdir "$work/sources" "$work/tmp"
  tar --create --directory "$sources" --exclude ./node_modules --exclude ./dist --exclude ./.git --exclude ./test \
    --file "$work/sources.tar" .
  tar --extract --directory "$work/sources" --no-same-owner --file "$work/sources.tar"
  chown -R -h "$BUILDER:" "$work"
  chmod -R u+rwX "$work"
  (cd "$work/sources" && runuser -u "$BUILDER" -- env HOME="$work" TMPDIR="$work/tmp" sh -ec "$BUILD" sh "$architecture") ||
    fail 70 'The build failed, and edso was neither installed nor changed. The lines above name the cause.'
}

# The keys are not built into the package, so that they stay when a later run replaces it.
set_up_updates() {
  for key in $keys; do
    mkdir -p "$KEYS"
    name=$(echo "$key" | sha256sum | cut -c 1-16)
    printf '%s\n' '-----BEGIN PUBLIC KEY-----' "$key" '-----END PUBLIC KEY-----' >"$KEYS/$name.pub"
  done
  [ -n "$url" ] || return 0
  printf 'EDSO_UPDATE_URL=%s\n' "$url" >/etc/edso/update.conf
  systemctl enable --now edso-update.timer
}

read_options "$@"
sources=$(cd "$(dirname "$0")/.." && pwd)
check_system "$@"
[ -z "$url" ] || has_key || fail 64 'An update address needs a key that verifies the updates. Add --trust with its .pub file.'
work=$(mktemp -d "$WORK_FOLDER/edso-build.XXXXXX")
trap 'rm -rf "$work"' EXIT
trap 'exit 130' HUP INT TERM
# apt reads the package as a user of its own.
chmod 755 "$work"

echo 'Step 1 of 3: installing the build tools.'
install_npm
echo 'Step 2 of 3: building the package. This takes several minutes on a Raspberry Pi.'
build
echo 'Step 3 of 3: installing the package.'
apt_get --quiet --reinstall install "$work"/out/edso_*.deb
set_up_updates
has_key || echo 'This gateway accepts no updates until it trusts a key. See docs/guides/maintenance.md.'
