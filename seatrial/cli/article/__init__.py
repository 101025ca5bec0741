"""The article's CLI commands, in the format of `seatrial.cli.main.COMMANDS`."""

COMMANDS = {
    "ask": (
        "seatrial.cli.article.ask:ask",
        "Answer common questions about operating etcd and Kubernetes.",
    ),
    "claims": (
        "seatrial.cli.article.claims:claims",
        "Fact-check an article on Kubernetes and Raft.",
    ),
    "election": (
        "seatrial.cli.article.election:election",
        "Simulate Raft elections and measure the time without a leader.",
    ),
    "sizing": (
        "seatrial.cli.article.sizing:sizing",
        "Compare availability and cost for 1 to 9 control-plane nodes.",
    ),
}
