"""A broadcast node that sends each neighbor its unacknowledged values in batches.

It survives partitions, and needs few messages. doc/guides/own-node.md explains it.

    gossip judge -- python3 batch.py
"""

import json
import sys
import threading
import time
from typing import Any

INTERVAL = 0.15  # seconds between batches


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
            for value in body["values"]:
                self.learn(value, src)
            self.send(src, {"type": "ack", "values": body["values"]})
        elif kind == "ack":
            self.unacked[src].difference_update(body["values"])
        else:
            sys.exit(f"unknown message type {kind!r} from {src}")

    def learn(self, value: int, src: str) -> None:
        """Keep a new value, and queue it for every neighbor except its sender."""
        if value in self.values:
            return
        self.values.add(value)
        for neighbor in self.neighbors:
            if neighbor != src:
                self.unacked[neighbor].add(value)

    def send_unacked(self) -> None:
        """Send each neighbor all its unacknowledged values in one message."""
        for neighbor, values in self.unacked.items():
            if values:
                self.send(neighbor, {"type": "gossip", "values": sorted(values)})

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
