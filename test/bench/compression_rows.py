"""The generated tables of compression.py. Every run produces the same rows and write timestamps."""

import itertools
import json
import random
import struct
import time
import uuid
from collections.abc import Iterator
from dataclasses import dataclass

START_MICROS = 1_750_000_000_000_000
MONTH_MICROS = 30 * 86_400_000_000
UUID_EPOCH = 0x01B21DD213814000

Row = tuple[bytes, ...]


@dataclass
class Table:
    name: str
    columns: list[str]
    key_columns: int
    rows: list[Row]  # serialized values, then the write timestamp


class Language:
    """5,000 words with English letter frequencies and Zipf's distribution. Half depend on the last word."""

    def __init__(self, rng: random.Random) -> None:
        self.rng = rng
        letters = ("eeeeeeeeeeeetttttttttaaaaaaaaooooooooiiiiiiinnnnnnn"
                   "sssssshhhhhhrrrrrrddddllllcccuuummwwffggyyppbvk")
        self.words = ["".join(rng.choices(letters, k=rng.randint(2, 2 + 2 * len(str(rank)))))
                      for rank in range(5000)]
        self.weights = list(itertools.accumulate(1 / rank for rank in range(1, 5001)))
        self.successors = {word: [self.word() for _ in range(3)] for word in self.words}

    def word(self) -> str:
        return self.rng.choices(self.words, cum_weights=self.weights)[0]

    def text(self, count: int) -> str:
        words = [self.word()]
        while len(words) < count:
            likely = self.successors[words[-1]]
            words.append(self.rng.choice(likely) if self.rng.random() < 0.5 else self.word())
        return " ".join(words).capitalize()


def bigint(value: int) -> bytes:
    return struct.pack(">q", value)


def random_uuid(rng: random.Random) -> bytes:
    return uuid.UUID(int=rng.getrandbits(128), version=4).bytes


def documents(rng: random.Random, count: int) -> Iterator[Row]:
    """Orders of a shop with 1,000 products."""
    language = Language(rng)
    names = [word.capitalize() for word in language.words[1000:1600]]
    products = [(f"SKU-{rng.randrange(10**6):06}", language.text(3), rng.randrange(200) + 0.99)
                for _ in range(1000)]
    cities = [(rng.choice(names), rng.choice(["US", "US", "DE", "GB", "FR"])) for _ in range(200)]
    for _ in range(count):
        micros = START_MICROS + rng.randrange(MONTH_MICROS)
        first, last = rng.sample(names, 2)
        city, country = rng.choice(cities)
        items = rng.choices(products, cum_weights=language.weights[:1000], k=rng.randint(1, 5))
        order = {
            "created_at": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(micros // 10**6)),
            "status": rng.choice(["delivered", "delivered", "shipped", "paid", "cancelled"]),
            "customer": {"id": rng.randrange(10**7), "name": f"{first} {last}",
                         "email": f"{first}.{last}@example.{rng.choice(['com', 'org', 'net'])}".lower()},
            "shipping_address": {"street": f"{rng.randrange(1, 300)} {rng.choice(names)} Street",
                                 "city": city,
                                 "postal_code": f"{rng.randrange(10**5):05}", "country": country},
            "items": [{"sku": sku, "title": title, "unit_price": price,
                       "quantity": rng.choice([1, 1, 1, 2, 3])}
                      for sku, title, price in items],
            "payment": {"method": rng.choice(["card", "card", "invoice"]),
                        "amount": rng.randrange(50000) / 100},
            "note": language.text(8) if rng.random() < 0.2 else None,
        }
        yield random_uuid(rng), json.dumps(order, separators=(",", ":")).encode(), bigint(micros)


def readings(rng: random.Random, count: int) -> Iterator[Row]:
    """Sensors that report about every ten seconds: rounded random walks, a random double and a counter."""
    for _ in range(count // 1000):
        sensor, millis = random_uuid(rng), START_MICROS // 1000 + rng.randrange(10_000)
        temperature, humidity, packets = rng.uniform(5, 30), rng.uniform(30, 70), rng.randrange(10**9)
        for _ in range(1000):
            millis += 10_000 + rng.randint(-20, 20)
            temperature += rng.gauss(0, 0.1)
            humidity += rng.gauss(0, 0.3)
            packets += rng.randrange(2000)
            yield (sensor, bigint(millis), struct.pack(">d", round(temperature, 2)),
                   struct.pack(">f", round(humidity, 1)), struct.pack(">d", rng.expovariate(1)),
                   bigint(packets), bigint(millis * 1000 + rng.randrange(50_000)))


def inbox(rng: random.Random, count: int) -> Iterator[Row]:
    """Users with 1 to 100 messages from eight contacts each, written by four application servers."""
    language = Language(rng)
    servers = [random_uuid(rng)[8:] for _ in range(4)]
    while count > 0:
        user, contacts = random_uuid(rng), [random_uuid(rng) for _ in range(8)]
        for _ in range(min(count, rng.randint(1, 100))):
            count -= 1
            micros = START_MICROS + rng.randrange(MONTH_MICROS)
            ticks = micros // 1000 * 10_000 + UUID_EPOCH
            at = struct.pack(">IHH", ticks & 0xFFFFFFFF, ticks >> 32 & 0xFFFF, ticks >> 48 | 0x1000)
            body = language.text(2 + int(rng.expovariate(1 / 12))) + rng.choice("..?!")
            yield (user, at + rng.choice(servers), rng.choice(contacts), bytes([rng.random() < 0.8]),
                   body.encode(), bigint(micros))


def tables(scale: int) -> list[Table]:
    rng = random.Random(1)
    measures = ["temperature double", "humidity float", "load double", "packets bigint"]
    message = ["sender uuid", "seen boolean", "body text"]
    return [
        Table("documents", ["id uuid", "body text"], 1, list(documents(rng, 25_000 * scale))),
        Table("readings", ["sensor uuid", "at timestamp", *measures], 2, list(readings(rng, 80_000 * scale))),
        Table("inbox", ["owner uuid", "id timeuuid", *message], 2, list(inbox(rng, 60_000 * scale))),
    ]
