"""A broadcast node that sends each new value once to its neighbors.

It loses values if the network drops a message. doc/guides/own-node.md explains it.

    gossip judge -- python3 flood.py
"""

import json
import sys
from typing import Any


class Node:
    """The state of one node, and its reactions to messages."""

    def __init__(self) -> None:
        self.id = ""
        self.neighbors: list[str] = []
        self.values: set[int] = set()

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
            reply()
        elif kind == "broadcast":
            self.learn(body["message"], src)
            reply()
        elif kind == "read":
            reply(messages=sorted(self.values))
        elif kind == "gossip":
            self.learn(body["value"], src)
        else:
            sys.exit(f"unknown message type {kind!r} from {src}")

    def learn(self, value: int, src: str) -> None:
        """Keep a new value, and forward it to every neighbor except its sender."""
        if value in self.values:
            return
        self.values.add(value)
        for neighbor in self.neighbors:
            if neighbor != src:
                self.send(neighbor, {"type": "gossip", "value": value})


def main() -> None:
    """Handle messages until standard input ends."""
    node = Node()
    for line in sys.stdin:
        message = json.loads(line)
        node.handle(message["src"], message["body"])


if __name__ == "__main__":
    main()
