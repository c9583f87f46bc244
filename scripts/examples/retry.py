"""A broadcast node that repeats each value until the neighbor acknowledges it.

It survives partitions, but needs many messages. doc/guides/own-node.md explains it.

    gossip judge -- python3 retry.py
"""

import json
import sys
import threading
import time
from typing import Any

INTERVAL = 1.0  # seconds between retries


class Node:
    """The state of one node, and its reactions to messages."""

    def __init__(self) -> None:
        self.id = ""
        self.neighbors: list[str] = []
        self.values: set[int] = set()
        self.unacked: dict[str, set[int]] = {}  # what each neighbor has yet to acknowledge
        self.lock = threading.Lock()  # held while a thread uses the node or prints

    def send(self, dest: str, body: dict[str, Any]) -> None:
        """Write one message. Without the flush, it would stay in Python's buffer."""
        print(json.dumps({"src": self.id, "dest": dest, "body": body}), flush=True)

    def handle(self, src: str, body: dict[str, Any]) -> None:
        """React to one message from a client or another node."""

        def reply(**fields: object) -> None:
            self.send(src, {"type": kind + "_ok", "in_reply_to": body["msg_id"], **fields})

        kind = body["type"]
        if kind == "init":
            self.id = body["node_id"]
            reply()
        elif kind == "topology":
            self.neighbors = body["topology"][self.id]
            self.unacked = {neighbor: set() for neighbor in self.neighbors}
            reply()
        elif kind == "broadcast":
            self.learn(body["message"], src)
            reply()
        elif kind == "read":
            reply(messages=sorted(self.values))
        elif kind == "gossip":
            self.learn(body["value"], src)
            self.send(src, {"type": "ack", "value": body["value"]})
        elif kind == "ack":
            self.unacked[src].discard(body["value"])
        else:
            sys.exit(f"unknown message type {kind!r} from {src}")

    def learn(self, value: int, src: str) -> None:
        """Keep a new value, and forward it to every neighbor except its sender."""
        if value in self.values:
            return
        self.values.add(value)
        for neighbor in self.neighbors:
            if neighbor != src:
                self.unacked[neighbor].add(value)
                self.send(neighbor, {"type": "gossip", "value": value})

    def send_unacked(self) -> None:
        """Send each unacknowledged value again."""
        for neighbor, values in self.unacked.items():
            for value in values:
                self.send(neighbor, {"type": "gossip", "value": value})

    def run_timer(self) -> None:
        """Call send_unacked at every interval."""
        while True:
            time.sleep(INTERVAL)
            with self.lock:
                self.send_unacked()


def main() -> None:
    """Handle messages until standard input ends."""
    node = Node()
    threading.Thread(target=node.run_timer, daemon=True).start()
    for line in sys.stdin:
        message = json.loads(line)
        with node.lock:
            node.handle(message["src"], message["body"])


if __name__ == "__main__":
    main()
