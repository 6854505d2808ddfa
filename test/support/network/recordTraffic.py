"""Records every IP packet of this network namespace until its standard input ends, and prints what each flow carried."""

import base64
import json
import select
import socket
import struct
import sys

EVERY_PROTOCOL = 3
SO_RCVBUFFORCE = 33
SOL_PACKET = 263
PACKET_STATISTICS = 6
BUFFER_BYTES = 1 << 28
IPV4 = 0x0800
IPV6 = 0x86DD
TCP = 6


def split(kind, packet):
    """Returns the name of a packet's flow, and its content. TCP's headers go, so that a text that spans segments joins."""
    if kind not in (IPV4, IPV6):
        return "other", packet
    protocol, start = (packet[9], (packet[0] & 15) * 4) if kind == IPV4 else (packet[6], 40)
    source, destination = struct.unpack("!HH", packet[start : start + 4])
    if protocol != TCP:
        return f"{protocol} {source} {destination}", packet
    return f"tcp {source} {destination}", packet[start + (packet[start + 12] >> 4) * 4 :]


capture = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(EVERY_PROTOCOL))
capture.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, BUFFER_BYTES)
print("recording", flush=True)

flows = {}
while capture in select.select([capture, sys.stdin], [], [])[0]:
    packet, (_, kind, direction, *_) = capture.recvfrom(1 << 20)
    # Each packet is seen twice, because it also arrives in this namespace.
    if direction == socket.PACKET_OUTGOING:
        name, content = split(kind, packet)
        flows.setdefault(name, bytearray()).extend(content)

_, dropped = struct.unpack("II", capture.getsockopt(SOL_PACKET, PACKET_STATISTICS, 8))
print(json.dumps({"dropped": dropped, "flows": {name: base64.b64encode(data).decode() for name, data in flows.items()}}))
