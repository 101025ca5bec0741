"""The article's CLI commands, in the format of `seatrial.checker.cli.main.COMMANDS`."""

COMMANDS = {
    "ask": (
        "seatrial.article.commands.ask:ask",
        "Answer common questions about operating etcd and Kubernetes.",
    ),
    "claims": (
        "seatrial.article.commands.claims:claims",
        "Fact-check an article on Kubernetes and Raft.",
    ),
    "election": (
        "seatrial.article.commands.election:election",
        "Simulate Raft elections and measure the time without a leader.",
    ),
    "practice": (
        "seatrial.article.commands.practice:practice",
        "Compare availability and cost for 1 to 9 control-plane nodes.",
    ),
}
