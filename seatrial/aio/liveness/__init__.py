"""Find the operations, tasks and callbacks that are stuck or have died. Start at `hangs`."""
