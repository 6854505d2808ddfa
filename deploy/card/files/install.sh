#!/bin/sh
# Installs edso at the first start of a prepared SD card, without a network. Every boot runs this script until it has
# finished, so each step can be repeated after a power cut. The package's edso-status.service then keeps status.txt.
set -u
umask 022
export DEBIAN_FRONTEND=noninteractive LC_ALL=C

boot=/boot/firmware
card=$boot/edso
data=/var/lib/edso
progress=/var/lib/edso-card
# Another program, such as the daily apt run, may hold dpkg's lock for some minutes.
LOCK_SECONDS=600
# The unpacked package needs less than this.
NEEDED_MEGABYTES=250
RESTART='restart the gateway, which continues the installation; if it fails again, use another SD card'

# Usage: report LINE ...
report() {
  printf '%s\n' "$@"
  printf '%s\r\n' "$@" >"$boot/status.txt.new" && sync "$boot/status.txt.new" &&
    mv "$boot/status.txt.new" "$boot/status.txt" && sync "$boot/status.txt" "$boot"
}

# Usage: fail CAUSE REMEDY
fail() {
  report 'edso is not installed.' '' "Cause        $1" "Remedy       $2"
  exit 1
}

# Runs a command, and reports the end of its output if it fails.
must() {
  said=$("$@" 2>&1) && return 0
  [ "$?" != 75 ] || fail 'another program has been installing packages for ten minutes' \
    'wait for half an hour, and restart the gateway, which continues the installation'
  free=$(df --output=avail --block-size=1M /var/lib /usr/lib /usr/lib/edso 2>/dev/null | sed 1d | sort -n | head -n 1)
  [ "$free" -ge "$NEEDED_MEGABYTES" ] || fail 'the SD card is full' 'use an SD card of at least 8 GB'
  fail "${1%_when_free} failed: $(printf %s "$said" | tail -n 4 | tr -cs ' -~' ' ' | cut -c 1-400)" "$RESTART"
}

# Waits for dpkg's lock as the package's libexec/await-lock does, which is not installed yet. It returns 75 if the lock
# stays held.
dpkg_when_free() {
  perl -MFcntl -e '$^F = 255; $seconds = shift; $request = pack("s x62", F_WRLCK);
    if (open(LOCK, ">>", "/var/lib/dpkg/lock-frontend") && !fcntl(LOCK, F_SETLK, $request)) {
      print STDERR "Waiting for another program that is installing packages.\n";
      until (fcntl(LOCK, F_SETLK, $request)) { exit 75 if $seconds-- <= 0; sleep 1 }
    }
    exec("dpkg", @ARGV) or exit 127' "$LOCK_SECONDS" "$@"
}

setting() {
  sed -n "s/^$1=//p" "$card/settings"
}

check_system() {
  architecture=$(dpkg --print-architecture)
  [ "$architecture" = arm64 ] ||
    fail "edso needs a 64-bit system, but this one is $architecture" \
      'write Raspberry Pi OS Lite (64-bit) to the card with Imager, and prepare it again'
  if [ ! -e "$progress/begun" ] && { [ -e "$data" ] || [ -e /etc/edso ]; }; then
    fail 'this system already holds a gateway, which was left as it is' \
      'delete the folder edso beside this file, and update the gateway in its web UI'
  fi
  [ "$(sha256sum <"$card/edso.deb")" = "$(setting sha256)  -" ] ||
    fail 'the package on the card is damaged or missing' \
      'run `npm run card` on this card again, and eject it before you pull it out'
}

# Stores the label's code before the web UI can draw another. A code that exists is the label's, or has replaced it.
store_setup_code() {
  [ ! -s "$data/claim-code" ] || return 0
  for copy in "$data/claim-code.label" "$data/claim-code.card"; do
    setting code | must install -o edso -g edso -m 600 /dev/stdin "$copy" || exit 1
  done
  sync
  must mv "$data/claim-code.card" "$data/claim-code"
}

# The label has the fingerprint of this certificate.
store_certificate() {
  must install -d -o edso -g edso -m 700 "$data/owner"
  setting certificate | base64 -d | must install -o edso -g edso -m 600 /dev/stdin "$data/owner/gateway.pem" || exit 1
}

# edso compares the host name with the label's, and sets clock.trust for a real-time clock in a new configuration.
record_card() {
  for key in name rtc; do
    [ -z "$(setting $key)" ] || setting $key | must install -m 644 /dev/stdin "$progress/$key" || exit 1
  done
}

# The label has the name and the password of the gateway's own Wi-Fi network. The folder keeps other users out.
store_hotspot() {
  # A package of release 0.4.0 does not create the folder.
  must mkdir -p -m 700 /var/lib/edso-wifi
  setting hotspot | must install -m 644 /dev/stdin /var/lib/edso-wifi/hotspot || exit 1
}

# The installer's folder has the public half of this key.
store_support_key() {
  setting support | base64 -d | must install -D -m 600 /dev/stdin /etc/edso/support-key.pem || exit 1
}

enable_updates() {
  must systemctl enable --now edso-system-update.timer
  [ -n "$(setting url)" ] || return 0
  printf 'EDSO_UPDATE_URL=%s\n' "$(setting url)" | must install -D -m 644 /dev/stdin /etc/edso/update.conf || exit 1
  must systemctl enable --now edso-update.timer
}

install_edso() {
  # cloud-init has finished, and must not repeat its steps once its results are on the card.
  sync
  must mkdir -p "$progress"
  check_system
  must touch "$progress/begun"
  sync
  report 'The gateway is installing edso, which takes a few minutes.' \
    'If the power has failed, start the gateway again, and it continues.'
  # A power cut may have interrupted cloud-init's apt. The steps below report what this leaves broken.
  dpkg_when_free --force-confdef --force-confold --configure --pending || true
  must dpkg_when_free --unpack "$card/edso.deb"
  must systemd-sysusers edso.conf
  must systemd-tmpfiles --create edso.conf
  record_card
  store_setup_code
  store_certificate
  store_hotspot
  store_support_key
  must dpkg_when_free --configure edso
  sync
  enable_updates
  must systemctl enable edso-status.path edso-status.service
  sync
  must touch "$progress/installed"
  sync
}

[ -e "$progress/installed" ] || install_edso
# Without its settings, `npm run card` takes the card for a gateway's. The kernel's updates need the package's space.
rm -f "$card/settings" "$card/edso.deb"
sync
rm -f "$card/install.sh"
rmdir --ignore-fail-on-non-empty "$card"
sync
exec systemctl start --no-block edso-status.path edso-status.service
