"""A replicated key-value store, written with asyncio alone.

Any replica can coordinate a request, and it needs the replies of a majority. This is the algorithm of Attiya,
Bar-Noy and Dolev: every value has a version, and any two majorities share a replica.
The store assumes string keys, and a disk that reports no errors.
"""

import asyncio
import json
import logging
import os
import uuid

PORT = 7000
TIMEOUT = 1.0

EMPTY = [[0, ""], None]
"""An entry is a version and a value. A version is a counter, and a random id that breaks ties."""

log = logging.getLogger(__name__)


class Replica:
    """One copy of the store. `members` are the addresses of all replicas, including this one."""

    def __init__(self, address, members, directory):
        self.address, self.members = address, members
        self.file = directory / "entries.json"
        self.entries = json.loads(self.file.read_text()) if self.file.exists() else {}
        if self.entries:
            sync_directory(directory)  # the last process may have died before it synced the file's name

    async def start(self):
        self.server = await asyncio.start_server(self.serve, self.address, PORT)

    # The coordinator's side. Both requests raise ConnectionError if no majority replies.

    async def put(self, key, value):
        (counter, _), _ = await self.latest(key)
        version = [counter + 1, uuid.uuid4().hex[:8]]
        await self.ask_majority({"key": key, "store": [version, value]})

    async def get(self, key):
        entry = await self.latest(key)
        # The entry may be on a minority so far. Spread it, so that no later read returns an older one.
        await self.ask_majority({"key": key, "store": entry})
        return entry[1]

    async def latest(self, key):
        entries = await self.ask_majority({"key": key})
        return max(entries, key=lambda entry: entry[0])

    async def ask_majority(self, request):
        majority, replies = len(self.members) // 2 + 1, []
        tasks = [asyncio.create_task(self.ask(member, request)) for member in self.members]
        try:
            for next_reply in asyncio.as_completed(tasks):
                if (reply := await next_reply) is not None:
                    replies.append(reply)
                if len(replies) == majority:
                    return replies
        finally:
            for task in tasks:
                task.cancel()
        raise ConnectionError("no majority replied")

    async def ask(self, member, request):
        """Return a replica's reply, or None."""
        if member == self.address:
            return self.handle(request)
        try:
            async with asyncio.timeout(TIMEOUT):
                reader, writer = await asyncio.open_connection(member, PORT)
                try:
                    await send(writer, request)
                    return await receive(reader)
                finally:
                    writer.close()
        except (OSError, EOFError) as error:
            log.info("no reply from %s: %r", member, error)
            return None

    # The replica's side.

    async def serve(self, reader, writer):
        try:
            await send(writer, self.handle(await receive(reader)))
        except (OSError, EOFError):
            pass  # the coordinator has its majority, or has failed
        finally:
            writer.close()

    def handle(self, request):
        """Store an entry if it is newer. Return the current entry."""
        key, entry = request["key"], request.get("store")
        if entry is not None and entry[0] > self.entries.get(key, EMPTY)[0]:
            self.entries[key] = entry
            self.save()
        return self.entries.get(key, EMPTY)

    def save(self):
        """Replace the file in one step. To survive a loss of power, sync its data and then its name."""
        draft = self.file.with_suffix(".new")
        with draft.open("wb") as file:
            file.write(json.dumps(self.entries).encode())
            file.flush()
            os.fsync(file.fileno())
        draft.replace(self.file)
        sync_directory(self.file.parent)


def sync_directory(path):
    if hasattr(os, "O_DIRECTORY"):  # Windows cannot open a directory
        descriptor = os.open(path, os.O_RDONLY)
        try:
            os.fsync(descriptor)
        finally:
            os.close(descriptor)


async def send(writer, message):
    writer.write(json.dumps(message).encode() + b"\n")
    await writer.drain()


async def receive(reader):
    return json.loads(await reader.readuntil(b"\n"))
