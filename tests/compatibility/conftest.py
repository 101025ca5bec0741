"""The programs that stored data replays on, and those of the manual, are input. Some are test files."""

collect_ignore_glob = ["*/programs"]
