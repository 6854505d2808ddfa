# Starts a program as systemd starts a service, and prints each notification from it on one line.
# This is a Perl script because Node has no Unix datagram sockets.
#
# Usage: perl systemdStandIn.pl descriptor|socket SOCKET_PATH PROGRAM ARGUMENT...
# "descriptor" passes the socket as systemd 253 and later do for OpenFile=PATH:notify. "socket" acts as older versions do.
use strict;
use warnings;
use POSIX qw(WNOHANG dup2);
use Socket;

my ($way, $path, @program) = @ARGV;
my $POLL_SECONDS = 0.02;
$| = 1;
$^F = 9;    # descriptors up to this one outlive exec

socket(my $heard, AF_UNIX, SOCK_DGRAM, 0) or die "socket: $!";
bind($heard, pack_sockaddr_un($path)) or die "bind: $!";
my $child = fork() // die "fork: $!";
if ($child == 0) {
    $ENV{NOTIFY_SOCKET} = $path;
    if ($way eq 'descriptor') {
        socket(my $passed, AF_UNIX, SOCK_DGRAM, 0) or die "socket: $!";
        connect($passed, pack_sockaddr_un($path)) or die "connect: $!";
        dup2(fileno($passed), 3) // die "dup2: $!";
        @ENV{qw(LISTEN_PID LISTEN_FDS LISTEN_FDNAMES)} = ($$, 1, 'notify');
    }
    exec @program or die "exec: $!";
}
$SIG{TERM} = sub { kill 'TERM', $child };
$SIG{INT} = sub { kill 'KILL', $child };
while (1) {
    my $ready = '';
    vec($ready, fileno($heard), 1) = 1;
    if (select($ready, undef, undef, $POLL_SECONDS) > 0) {
        defined recv($heard, my $message, 4096, 0) or next;
        $message =~ s/\n/ /g;
        print "$message\n";
    } elsif (waitpid($child, WNOHANG) == $child) {
        exit($? == 0 ? 0 : 1);
    }
}
