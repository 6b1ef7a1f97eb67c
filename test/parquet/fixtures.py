"""Writes the files of ParquetTest that DuckDB cannot write. Needs the Python that readers.sh installs."""

import os
from pathlib import Path

import fastparquet
import pandas
import pyarrow as pa
import pyarrow.parquet as pq

ROOT = Path(__file__).resolve().parents[2]
REPEATED, MAP, LIST = 2, 1, 3


def required_list(name: str, element: object) -> object:
    return pa.field(name, pa.list_(pa.field("element", element, nullable=False)), nullable=False)


def write_repeated(path: Path) -> None:
    """Repeated fields and maps without values differ from required lists only in the footer."""
    point = pa.struct([("x", pa.int32()), required_list("Tag s", pa.string())])
    schema = pa.schema([("k", pa.int32()), required_list("xs", pa.int32()), required_list("points", point),
                        required_list("tags", pa.string())])
    row = {"k": 1, "xs": [10, 20], "points": [{"x": 1, "Tag s": ["a", "b"]}], "tags": ["c"]}
    pq.write_table(pa.Table.from_pylist([row], schema), path, store_schema=False)
    data = path.read_bytes()
    start = len(data) - 8 - int.from_bytes(data[-8:-4], "little")
    footer = fastparquet.cencoding.from_buffer(data[start:-8], "FileMetaData")
    nodes, flat = iter(footer.schema), []
    for node in nodes:
        if node.converted_type != LIST:
            flat.append(node)
            continue
        wrapper, element = next(nodes), next(nodes)
        if node.name == b"tags":
            node.converted_type, node.logicalType, wrapper.name, element.name = MAP, None, "key_value", "key"
            flat += [node, wrapper, element]
        else:
            element.name, element.repetition_type = node.name, REPEATED
            flat.append(element)
    footer.schema = flat
    paths = ["k", "xs", "points.x", "points.Tag s", "tags.key_value.key"]
    for chunk, names in zip(footer.row_groups[0].columns, paths):
        chunk.meta_data[3] = names.split(".")  # path_in_schema
    encoded = bytes(footer.to_bytes())
    path.write_bytes(data[:start] + encoded + len(encoded).to_bytes(4, "little") + b"PAR1")


os.chdir(ROOT / "tools/src/test/resources/io/helenus/tools/command/bulk/parquet")
write_repeated(Path("repeated.parquet"))
pq.write_table(pa.table({
    "k": [1],
    "other": [{"a": 1, "b": 2}],
    "ns": pa.array([[90]], pa.list_(pa.duration("ns"))),
    "us": pa.array([90], pa.duration("us")),
    "ms": pa.array([-90], pa.duration("ms")),
    "s": pa.array([90], pa.duration("s")),
}), "durations.parquet", write_statistics=False)
fastparquet.write("fastparquet.parquet",
                  pandas.DataFrame({"k": [1], "took": pandas.to_timedelta(["49h"]).as_unit("ns")}))
