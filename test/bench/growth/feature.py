"""The types of the table in dimensions.py, and its rows for each interface."""

import json
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from enum import Enum, auto

from metered_node import Node


class Work(Enum):
    """What a feature has to do at the large size."""
    SAME = auto()
    TENFOLD = auto()
    AS_RESULT = auto()  # tenfold if its result has grown


@dataclass(frozen=True)
class Feature:
    interface: str
    name: str
    work: Work
    run: Callable[[Node], object]


@dataclass(frozen=True)
class Dimension:
    """`grow` adds the things with the given numbers."""
    name: str
    small: int
    begin: Callable[[Node], object]
    grow: Callable[[Node, range], object]
    features: list[Feature]
    discover: Callable[[Node], list[Feature]] = lambda _: []
    is_secure: bool = False
    has_archive: bool = False


def cql(work: Work, *statements: str) -> Feature:
    """`{x}` is a new name for each run."""
    def run(node: Node) -> int:
        name = node.fresh()
        return node.run(*(each.replace("{x}", name) for each in statements))

    return Feature("cql", statements[0], work, run)


def embedded(work: Work, statement: str) -> Feature:
    return Feature("embedded", statement, work, lambda node: node.embedded(statement))


def console(work: Work, statement: str) -> Feature:
    return Feature("console", statement, work, lambda node: node.console(statement))


def get(work: Work, path: str) -> Feature:
    return Feature("admin", f"GET {path}", work, lambda node: node.get(path))


def post(work: Work, path: str, **body: object) -> Feature:
    return Feature("admin", " ".join(["POST", path, *body]), work, lambda node: node.post(path, **body))


def dynamo(work: Work, operation: str, detail: str = "", **request: object) -> Feature:
    return Feature("dynamodb", f"{operation} {detail}".strip(), work,
                   lambda node: node.dynamo(operation, **request))


def tool(work: Work, command: str, *arguments: str) -> Feature:
    """`{x}` is a new name for each run."""
    def run(node: Node) -> int:
        name = node.fresh()
        return node.tool(command, *(each.replace("{x}", name) for each in arguments))

    return Feature("nodetool" if command == "node" else command, " ".join(arguments), work, run)


def reports(node: Node) -> list[Feature]:
    """Every system table, and every GET route that needs no parameter."""
    found = []
    for schema in ("system_schema", "system_virtual_schema"):
        listed = node.console(f"SELECT keyspace_name, table_name FROM {schema}.tables", 5000)
        found += [cql(Work.AS_RESULT, f'SELECT * FROM {keyspace}."{table}"')
                  for keyspace, table in listed["rows"] if keyspace.startswith("system")]
    found += [get(Work.AS_RESULT, route["path"].removeprefix("/v1/"))
              for route in json.loads(node.http("GET", "/v1/routes"))["routes"]
              if route["method"] == "GET" and not route["path"].endswith("/toppartitions")]
    found.append(Feature("metrics", "GET /metrics", Work.AS_RESULT,
                         lambda node: len(node.http("GET", "/metrics", port=9180))))
    working = []
    for feature in found:
        with suppress(AssertionError):
            feature.run(node)
            working.append(feature)
    return working
