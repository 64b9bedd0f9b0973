"""Writes the samples in this folder with other libraries than Loupe's. Needs fastavro[codecs], openpyxl and xlsxwriter."""
from datetime import date, datetime, time
from decimal import Decimal

import fastavro
import openpyxl
import xlsxwriter

SCHEMA = {"type": "record", "name": "Order", "fields": [
    {"name": "id", "type": "long"},
    {"name": "price", "type": {"type": "bytes", "logicalType": "decimal", "precision": 9, "scale": 2}},
    {"name": "body", "type": ["null", "bytes"]},
]}
ORDERS = [{"id": 2**63 - 1, "price": Decimal("0.50"), "body": b"\0\xff"}, {"id": -1, "price": Decimal("-3.00"), "body": None}]
for codec in ["deflate", "snappy", "zstandard", "bzip2"]:
    with open(f"{codec}.avro", "wb") as file:
        fastavro.writer(file, SCHEMA, ORDERS, codec=codec, sync_interval=1, sync_marker=b"0123456789abcdef")

NAMES = ["code", "name", "zip", "price", "paid", "day", "at", "time"]
FORMATS = ["@", "General", "00000", '0.00 "USD"', "General", "dd.mm.yyyy", "m/d/yy h:mm", "h:mm"]
ROWS = [
    ["12", " Zoë <&>\n", 1067, 19.99, True, date(2024, 2, 29), datetime(2024, 3, 4, 10, 0, 1), time(9, 30)],
    ["13", None, 10115, -2, False],
]

book = openpyxl.Workbook()
for row in [NAMES, *ROWS]:
    book.active.append(row)
for row in book.active.iter_rows(min_row=2):
    for cell, code in zip(row, FORMATS):
        cell.number_format = code
sheet = book.create_sheet("Broken")
for row in [["a", "b"], [1, "=A2+1"], [2, "#DIV/0!"]]:
    sheet.append(row)
book.save("openpyxl.xlsx")

# Inline strings, the dates of old Macs, a title and an empty first column.
with xlsxwriter.Workbook("xlsxwriter.xlsx", {"constant_memory": True, "date_1904": True}) as book:
    sheet = book.add_worksheet()
    sheet.write("A1", "Orders")
    sheet.write_row("B3", NAMES)
    for line, row in enumerate(ROWS):
        for column, value in enumerate(row):
            sheet.write(3 + line, 1 + column, value, book.add_format({"num_format": FORMATS[column]}))
