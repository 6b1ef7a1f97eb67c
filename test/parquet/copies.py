"""Reads export.parquet with Spark, DuckDB and pandas, and writes a copy with each. Run by readers.sh."""

import duckdb
import pandas
from pyspark.sql import SparkSession

print(f"DuckDB {duckdb.__version__}, pandas {pandas.__version__}")
duckdb.sql("COPY (FROM 'export.parquet') TO 'duckdb' (FORMAT parquet, PARTITION_BY k)")

assert len(pandas.read_parquet("export.parquet")) == 2
# NumPy's types would make floats of integers with nulls, and lists of maps.
pandas.read_parquet("export.parquet", dtype_backend="pyarrow").to_parquet("pandas", partition_cols=["k"])

with SparkSession.builder.master("local[1]").config("spark.ui.enabled", False).getOrCreate() as spark:
    print(f"Spark {spark.version}")
    spark.read.parquet("export.parquet").write.partitionBy("k").parquet("spark")
