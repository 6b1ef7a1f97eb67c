"""Generates the parameters of admin requests for request_grammar.py, from the routes that a node lists."""

import random
import re
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

# Every GET is generated. Other methods must leave the node serving, and must not reach beyond it.
CHANGES = re.compile(r"/v1/(flush|cleanup|compact(/files|/range)?|garbagecollect|indexes/rebuild|refresh"
                     r"|repair|snapshots|sstables/(recheck|upgrade|verify)|views/check|cidr-groups/update)")
# What such a request may read or rewrite in the tables that it names.
TOUCHED_BYTES = 4 << 20

# Valid values. A list has repeated or distinct items, in which # is their number.
TEXTS = {"keyspace": "g", "table": "plain", "view": "view0", "key": "1", "tag": "tag", "group": "group",
         "prefix": "helenus_", "type": "read", "start_token": "0", "end_token": "1000"}
LISTS = {"tables": ["plain", "plain", "t#"], "names": ["g", "g.plain", "g.t#"], "keyspaces": ["g", "k#"],
         "indexes": ["indexed_i_idx", "i#"], "files": ["#.sst"], "datacenters": ["dc1", "dc#"],
         "samplers": ["READS"], "reports": ["tables", "r#"], "cidrs": ["10.0.0.0/8", "fd00::#/128"]}
NUMBERS = {"top": 10, "capacity": 100, "threads": 1}
# Never enlarged or left out: a request takes this long, or a name would be resolved.
FIXED: dict[str, object] = {"duration_ms": 10, "address": "127.0.0.1"}


@dataclass(frozen=True)
class Route:
    method: str
    path: str
    parameters: tuple[str, ...]


def harmless(listed: list[dict[str, Any]]) -> list[Route]:
    """The routes that are generated: of those with parameters, each three times."""
    routes = sorted((Route(each["method"], each["path"], tuple(each["parameters"])) for each in listed
                     if each["method"] == "GET" or CHANGES.fullmatch(each["path"])), key=str)
    return routes + 2 * [route for route in routes if route.parameters]


def body(route: Route, chance: random.Random, size: Callable[[str, int, int], int]) -> dict[str, object]:
    """`size` is that of request_grammar.Grammar. Parameters without a known value are left out."""
    members: dict[str, object] = {}
    for name in route.parameters:
        if name in FIXED:
            members[name] = FIXED[name]
        elif name not in ("keyspace", "tables") and chance.random() < 0.25:
            continue
        elif name in LISTS:
            item = chance.choice(LISTS[name])
            count = size("items", 2, min(100_000, 900_000 // (len(item) + 3 + 4 * ("#" in item))))
            members[name] = [item.replace("#", str(i % 10_000 if ":" in item else i)) for i in range(count)]
        elif name in TEXTS:
            members[name] = TEXTS[name] * size(name, 1, 500_000 // len(TEXTS[name]))
        elif name in NUMBERS:
            members[name] = size(name, NUMBERS[name], 2_000_000_000)
    return members
