"""The programs of earlier releases are input to the tests; some of them are test files themselves."""

collect_ignore_glob = ["*/programs"]
