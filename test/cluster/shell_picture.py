#!/usr/bin/python3
"""Draws tools/manual/images/shell.svg from a session of the shell with a temporary node."""

from contextlib import closing

from harness import ROOT, Server, helenus, workspace
from terminal import Terminal

ADDRESS = "127.0.153.9"
MESSAGES = [
    ("09:12", "Grace", "The third data centre has joined the ring, and streaming finished overnight."),
    ("09:40", "Edsger", "Lunch at noon?"),
    ("10:05", "Barbara", "I stopped a node to see what happens. Nobody noticed."),
]
SCHEMA = """
CREATE KEYSPACE chat;
CREATE TABLE chat.users (name text PRIMARY KEY, email text);
CREATE TABLE chat.inbox (owner text, sent timestamp, sender text, body text, PRIMARY KEY (owner, sent));
INSERT INTO chat.users (name, email) VALUES ('ada', 'ada@example.com');
"""
SESSION = [
    "SHOW TABLES",
    "SELECT sent, sender, body FROM inbox WHERE owner = 'ada';",
    "SELECT sendr FROM inbox WHERE owner = 'ada';",
]


def main() -> None:
    with workspace() as (work, cleanup):
        Server(cleanup, work, ADDRESS).spawn().ready()
        helenus("shell", ADDRESS, "-e", SCHEMA + "".join(
            "INSERT INTO chat.inbox (owner, sent, sender, body)"
            f" VALUES ('ada', '2026-03-02 {time}+0000', '{sender}', '{body}');"
            for time, sender, body in MESSAGES))
        with closing(Terminal([ADDRESS, "-k", "chat"], columns=120)) as terminal:
            terminal.clear()
            for line in SESSION:
                terminal.prompt(line + "\r")
            (ROOT / "tools/manual/images/shell.svg").write_text(terminal.svg())


if __name__ == "__main__":
    main()
