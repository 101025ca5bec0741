"""Lists and logs in many spellings: each is read correctly or refused, and the usual ones are read."""

import json
import warnings
from random import Random

import pytest

from seatrial import Cluster, WrongUsage
from seatrial.checker.reproduction import options_of
from seatrial.core.errors import ModelWarning
from seatrial.registry.catalogue import find_scenario
from seatrial.scenarios.kubernetes.whole.parameters import zones_in
from seatrial.teaching.logs.question import parse_logs

pytestmark = pytest.mark.slow

ZONES = [
    "a",
    "b",
    "dc1",
    "dc2",
    "台北",
    "台中",
    "eu west",
    "us-east-1a",
    "eu/north",
    "Xi'an",
    "ｘ",
    "hall (2)",
]
ODD_ZONES = [
    "台北，台中，高雄",
    "a;b",
    "a b c",
    "a、b",
    "[a",
    '"a"',
    "a|b",
    "cp1: a",
    "\ufeffa",
    "zone",
    "(a)",
]
FULL_WIDTH = {code: code + 0xFEE0 for code in range(0x21, 0x7F)}


def zones_of(value, **others):
    scenario = find_scenario("kubernetes-stacked")
    given = {"worker-zones": value, "control-plane-zones": ["a"], **others}
    return zones_in(scenario.complete(given)["worker-zones"])


def saved(random, lines):
    """Join lines as some editor or system does."""
    ending = random.choice(["\n", "\r\n", "\r"])
    return random.choice(["", "\ufeff"]) + ending.join(lines) + random.choice(["", ending])


def markdown(header, rows):
    return [f"| {' | '.join(row)} |" for row in (header, ["---"] * len(header), *rows)]


def zone_spellings(random, zones):
    quote = random.choice(["{}", '"{}"', "“{}”", "「{}」", "`{}`"]).format
    quoted = [quote(zone) for zone in zones]
    host = random.choice(["w{}", "master{}", "k8s-cp-{}", "ip-10-0-{}-5", "Control plane {}", "主機{}"])
    numerals = "一二三四五六七" if host == "主機{}" else "1234567"
    hosts = [host.format(numeral) for numeral in numerals[: len(zones)]]
    for separator in (",", ", ", ",\xa0", "，", "、", ";", "；", " | ", "\t", "，\u3000", ",\n"):
        yield random.choice(["{}", "[{}]", "【{}】", "（{}）", " {}\n"]).format(separator.join(quoted))
    yield json.dumps(zones, indent=random.choice([None, 2]))
    yield repr(zones)
    yield f"'{','.join(zones)}'" if "Xi'an" not in zones else repr(tuple(zones))
    yield f"zones: {', '.join(zones)}"
    yield ", ".join(
        f"{host}{random.choice([': ', '=', '：'])}{zone}" for host, zone in zip(hosts, zones, strict=True)
    )
    yield saved(random, [*random.choice([[], ["Zone"], ["可用區"]]), *quoted])
    yield saved(random, [f"- {zone}" for zone in zones])
    yield saved(random, [f"{number}. {zone}" for number, zone in enumerate(zones, 1)])
    yield saved(random, markdown(["Place"], [[zone] for zone in zones]))
    yield saved(random, markdown(hosts, [zones]))
    yield saved(random, markdown(["Host", "Zone"], zip(hosts, zones, strict=True)))
    yield json.dumps(dict(zip(hosts, zones, strict=True)), ensure_ascii=False)
    yield "\t".join([random.choice(["Zone", "區域"]), *zones])
    yield f"| Zone | {' | '.join(zones)} |"
    yield saved(random, markdown(["Host", *hosts], [["Zone", *zones]]))
    pets = zip(["ant", "bee", "cat", "dog", "eel", "fox", "gnu"], zones, strict=False)
    yield saved(random, ["NAME   STATUS   ZONE", *(f"{pet}    Ready    {zone}" for pet, zone in pets)])
    for separator in (",", ";", "\t", "   ", ": ", "="):
        header = random.choice([[], [("Host", "Zone")], [("NAME", "ZONE")], [("主機", "區域")]])
        rows = [*header, *zip(hosts, zones, strict=True)]
        yield saved(random, map(separator.join, rows))


@pytest.mark.filterwarnings("ignore:.*may be (a title|several zones)")
def test_the_usual_spellings_of_zones_are_read():
    random = Random(1)  # noqa: S311
    for _ in range(25):
        zones = random.choices(ZONES, k=random.randint(2, 7))
        for text in zone_spellings(random, zones):
            assert zones == zones_of(text), text


@pytest.mark.parametrize(
    ("text", "cause"),
    [
        ("a b c", "one zone or 3"),
        ("dc1 dc2", "one zone or 2"),
        ("台北\u3000台中\u3000高雄", "one zone or 3"),
        ("a/b/c", "one zone or 3"),
        ("a,b;c", "which separator"),
        ("[a,a,b", "unmatched"),
        ("a,b\nc,d", "rows and columns"),
        ("w2: a, w1: b", "not numbered"),
        ("Taipei;taipei", "differ only"),
        ("台北‧台中‧高雄", "one zone or 3"),
        ("master1 a\nmaster2 a\nmaster3 b", "a host or a count"),
        ("Host Zone\nm1 a\nm2 b", "a host or a count"),
        ("ant   a\nbee   b", "a host or a count"),
        ("dc1: cp1 cp2\ndc2: cp3", "a host or a count"),
        ("台北x2、高雄x1", "a host or a count"),
        ("dc1\t2\ndc2\t1", "rows and columns"),
        ("dc1,dc2\ndc3,dc4", "rows and columns"),
        ("| Zone | Host |\n|---|---|\n| dc1 | cp1 |\n| dc2 | cp2 |", "rows and columns"),
        ("主機,城市\ncp1,台北\ncp2,高雄", "cp1,台北.*rows and columns"),
        ("Host\tZone", "a zone or a title"),
        ("台北，台中，台北。", "differ only"),
        ("台北、台中和高雄", "name of one zone"),
        ("「台北」「台中」「高雄」", "one zone or 3"),
        ("a，，b", "one is empty"),
        ("NAME  ZONE  REGION\nn1  us-1a  us\nn2  us-1b  us", "write only the zone"),
        ("Host\tZone\tRegion\nn1\ta\tus\nn2\tb\tus", "rows and columns"),
        ("Nodes\tZone\n3\ta\n2\tb", "rows and columns"),
        ("3\ta\n2\tb", "rows and columns"),
        ("site\nsite\ncloud", "a zone or a title"),
        ("台北兩台、高雄一台", "a host or a count"),
    ],
)
def test_ambiguous_zones_are_refused(text, cause):
    with pytest.raises(WrongUsage, match=f"invalid --worker-zones: .*{cause}"):
        zones_of(text)


@pytest.mark.parametrize("name", ["台北，台中，高雄", "a;b", "eu west", "a b c", "ａ"])
def test_the_number_of_hosts_settles_an_ambiguity(name):
    """The commands in the citations of release 0.5 have this form."""
    assert [name] == zones_of(name, workers=1)
    assert [name, "b"] == zones_of(f"{name},b", workers=2)


@pytest.mark.parametrize("text", ["eu west", "a;b,c,d", "a.b.c", "a:b:c", "3", "dc.1", "hall (2)"])
def test_a_plausible_reading_of_release_0_5_is_kept_with_a_warning(text):
    with pytest.warns(ModelWarning, match="--worker-zones is read as"):
        assert text.split(",") == zones_of(text)


@pytest.mark.parametrize("is_counted", [False, True])
@pytest.mark.parametrize(
    ("text", "cause"),
    [
        ("cp1(a),cp2(a),cp3(b)", "a host or a count"),
        ("cp1: a,cp1: a,cp3: b", "a host or a count"),
        ("cp1:a,cp2:b", "a host or a count"),
        ("ant a,bee a,cat b,dog b", "a host or a count"),
        ("ant=a,bee=b", "a host or a count"),
        ("cp1: a,cp2: a,b", "a host or a count"),
        ("台北:2,高雄:1", "a host or a count"),
        ("台北(2),高雄(1)", "a host or a count"),
        ("dc1=2,dc2=1", "a host or a count"),
        ("a*2,b", "a host or a count"),
        ("台北2台,高雄1台", "a host or a count"),
        ("3: a,2: b", "a host or a count"),
        ("m1 taipei,db2 taipei", "a host or a count"),
        ("a,a,b,...", "placeholder"),
        ("zone,a,b,c", "a zone or a title"),
        ("Host,Zone", "a zone or a title"),
        ("Taipei,taipei,Kaohsiung", "differ only"),
        ("eu west,eu\xa0west", "differ only"),
    ],
)
def test_doubtful_names_between_commas_always_get_a_warning(text, cause, is_counted):
    count = {"workers": text.count(",") + 1} if is_counted else {}
    with pytest.warns(ModelWarning, match=cause):
        assert text.split(",") == zones_of(text, **count)


@pytest.mark.filterwarnings("error")
@pytest.mark.parametrize(
    ("text", "zones", "cause"),
    [
        ("Datacenter\nTaipei\nTainan", ["Datacenter", "Taipei", "Tainan"], "a title"),
        ("\ufeffFailure domain\r\ndc1\r\ndc2\r\n", ["Failure domain", "dc1", "dc2"], "a title"),
        ("Place\nus-east-1a", ["Place", "us-east-1a"], "a title"),
        ("us-east-1a,us-east-1a us-east-1b", ["us-east-1a", "us-east-1a us-east-1b"], "several zones"),
        ("台北，台中 高雄", ["台北", "台中 高雄"], "several zones"),
        ("a, b & c", ["a", "b & c"], "several zones"),
        ("us-east-1a (2),us-east-1b", ["us-east-1a (2)", "us-east-1b"], "a count"),
        ("a (2),b (2),c", ["a (2)", "b (2)", "c"], "a count"),
    ],
)
def test_a_doubtful_number_of_zones_gets_a_warning_unless_it_is_given(text, zones, cause):
    with pytest.warns(ModelWarning, match=cause) as caught:
        assert zones == zones_of(text)
    assert json.dumps(zones, ensure_ascii=False) in str(caught[0].message)
    assert zones == zones_of(text, workers=len(zones))
    assert zones == zones_of(json.dumps(zones))


@pytest.mark.filterwarnings("error")
@pytest.mark.parametrize(
    "text",
    ["a\nb", "AvailabilityZone\na\nb", "ZoneName\na\nb", "地點\na\nb", "Node\tZone\n1\ta\n2\tb"],
)
def test_a_plain_column_is_read_without_a_warning(text):
    assert zones_of(text) == ["a", "b"]


@pytest.mark.filterwarnings("error")
@pytest.mark.parametrize(
    "text",
    [
        "us-east-1a,europe-west1-b",
        "East US 2,East US 2,West Europe",
        "East US,West US,Central US",
        "North Europe,West Europe",
        "Japan East,Korea Central,Australia East",
        "eu west,us east,ap south",
        "dc.1,dc.2,dc.3",
        "rack:1,rack:2,rack:3",
        "phx1,lax2",
        "Uocm:PHX-AD-1,Uocm:PHX-AD-2",
        "US East (N. Virginia),Asia Pacific (Taipei),Europe (Paris)",
        "primary site,DR site,DR site",
        "1,2,3",
        "मुंबई",
    ],
)
def test_real_names_are_read_without_a_warning(text):
    assert text.split(",") == zones_of(text)


@pytest.mark.filterwarnings("ignore:.*may be several zones")
def test_a_python_list_is_never_split_and_its_command_gives_the_same_zones():
    random = Random(2)  # noqa: S311
    scenario = find_scenario("kubernetes-stacked")
    for _ in range(200):
        zones = random.choices(ZONES + ODD_ZONES, k=random.randint(1, 4))
        values = scenario.complete(
            {"control-plane-zones": zones, "worker-zones": ["a"], "spare-zones": zones}
        )
        assert zones == zones_in(values["control-plane-zones"])
        words = list(options_of(scenario, values))
        typed = dict(zip(words[::2], words[1::2], strict=True))
        given = {name: typed[f"--{name}"] for name in ("control-plane-zones", "worker-zones")}
        assert values == scenario.complete({**given, "control-planes": len(zones), "spare-zones": zones})
        if zones not in (["eu west"], ["eu/north"], ["hall (2)"], ["zone"]):  # these get a warning
            assert values == scenario.complete({**given, "spare-zones": typed["--spare-zones"]})


@pytest.mark.parametrize("zones", ["台北，台中，高雄", "台北、台中、高雄", "a;b;c"])
def test_three_zones_give_three_hosts(zones):
    cluster = Cluster("kubernetes-stacked", control_plane_zones=zones, worker_zones=zones)
    assert len(cluster.control_planes) == 3


@pytest.mark.parametrize("text", ["{0}，{1}", "{0} {1}", "[{0}; {1}]", "{0}\r\n{1}\r\n", "['{0}', '{1}']"])
def test_other_lists_use_the_same_reader(text):
    cluster = find_scenario("kubernetes-stacked")
    assert cluster.complete({"first-nodes": "w1,w3"}) == cluster.complete(
        {"first-nodes": text.format("w1", "w3")}
    )
    split = find_scenario("raft-split")
    expected = split.complete({"servers": 5, "split": "3+2"})
    assert expected == split.complete({"servers": 5, "split": text.format(3, 2)})
    topology = find_scenario("kubernetes-topology")
    assert topology.complete({"dead": "cp1,cp2"}) == topology.complete({"dead": text.format("cp1", "cp2")})


def log_spellings(random, logs):
    """Yield texts, and whether each has only one reading."""
    cells = [["?"] if log is None else [*map(str, log)] for log in logs]
    width = max(2, *map(len, cells))
    indexes = [str(index + 1) for index in range(width)]
    label = random.choice(["S{}", "n{}", "Server {}", "節點{}"]).format
    for inside in (" ", ",", ", ", "，", "、", "\xa0", "\u3000"):
        plain = [inside.join(row) or "-" for row in cells]
        named = [f"{label(number)}{random.choice([': ', '：'])}{row}" for number, row in enumerate(plain, 1)]
        for rows in (plain, named, [f"[{inside.join(row)}]" for row in cells]):
            text = random.choice([" / ", "/", "; ", "；", "／"]).join(rows)
            yield random.choice([text, text.translate(FULL_WIDTH)]), True
            yield saved(random, rows), True
            yield saved(random, ["```text", *(f"  - {row}" for row in rows), "```"]), rows is not plain
    yield repr(logs), True
    yield json.dumps(logs, indent=random.choice([None, 1])), True
    yield " ".join(f"[{','.join(row)}]" for row in cells), True
    if any(len(row) > 1 for row in cells):
        yield random.choice([", ", " | ", "\t"]).join(" ".join(row) or "-" for row in cells), True
    padded = [row + [""] * (width - len(row)) for row in cells]
    named = [[label(number), *row] for number, row in enumerate(padded, 1)]
    numbered = [[str(number), *row] for number, row in enumerate(padded, 1)]
    for separator in ",;\t":
        quote = random.choice(["{}", '"{}"']).format
        for rows, is_clear in [
            (padded, all(cells)),
            (named, True),
            ([[random.choice(["", "Server", "index"]), *indexes], *named], True),
            ([[random.choice(["", "Server", "index"]), *indexes], *numbered], False),
        ]:
            yield saved(random, [separator.join(map(quote, row)) for row in rows]), is_clear
    yield saved(random, markdown(["", *indexes], named)), True
    yield saved(random, markdown(indexes, padded)), False
    yield saved(random, markdown(["#", *indexes], numbered)), False
    yield saved(random, markdown(["Server", "Log"], [[row[0], " ".join(row[1:])] for row in named])), True


def random_logs(random):
    logs = [
        tuple(sorted(random.choices([1, 2, 3, 12], k=random.randint(0, 4))))
        for _ in range(random.randint(2, 7))
    ]
    return [None if random.random() < 0.1 else log for log in logs]


@pytest.mark.filterwarnings("ignore:the first row")
@pytest.mark.parametrize("count", [40, pytest.param(400, marks=pytest.mark.deep)])
def test_logs_are_read_correctly_or_refused(count):
    random = Random(count)  # noqa: S311
    for _ in range(count):
        logs = random_logs(random)
        for text, is_clear in log_spellings(random, logs):
            try:
                assert logs == parse_logs(text), text
            except WrongUsage:
                assert not is_clear, text


@pytest.mark.parametrize(
    ("text", "cause"),
    [
        ("1\t1\t2\n\t\t\n1\t\t", "blank row"),
        ("1\t1\t2\n1\t\t\n\t\t\n", "blank row"),
        ("1 1 2\n\n1", "blank row"),
        ("1/1/2\n1/1\n1", "whether / separates"),
        ("1 1 2   1 1   1", "use slashes"),
        ("1|1|2", "use slashes"),
        ("S1,1,,2\nS2,1,,", "invalid log of n1"),
        ("Server,1,2\n1,1,1\n2,1,", "first column"),
        ("Leader: 1 2 3\n(a) 1 2", "invalid log of n1.*label the rows"),
        ("Leader: 1 2\nS1: 1", "label the rows"),
        ("host2: 1 2\nhost1: 1", "label the rows"),
        ("Leader: 1 1 2\nterm: 3", "label the rows"),
        ("S1: 1 1 2\nS2: 1 1\ncommit: 2", "invalid log of n3.*not a log"),
        ("Leader: 1 1 2\ncommitIndex: 2", "label the rows"),
        ("Position: 1 2 3\nLeader: 1 1", "label the rows"),
        ("Leader: 1 1 2\nS2: 1 1", "label the rows"),
        ("S1,S2,S3\n1,1,1\n1,1,\n2,,", "its own row"),
        ("index,S1,S2\n1,1,1\n2,1,", "its own row"),
    ],
)
def test_ambiguous_logs_are_refused(text, cause):
    with pytest.raises(WrongUsage, match=cause):
        parse_logs(text)


@pytest.mark.parametrize("text", ["1,2,3\n1,1,", "1\t2\t3\n1\t1", "1   2   3\n1   1", "1 2 3\n1 1"])
def test_a_first_row_that_may_be_the_indexes_gets_a_warning(text):
    with pytest.warns(ModelWarning, match="the first row"):
        assert parse_logs(text) == [(1, 2, 3), (1, 1)]


def test_a_first_row_that_counts_from_zero_gets_a_warning():
    with pytest.warns(ModelWarning, match="the first row"):
        parse_logs("0,1,2\n1,1,2\n1,1,")


@pytest.mark.parametrize("text", ["1 2 3 / 1 1", "S1,1,2,3\nS2,1,1,", "index,1,2,3\n1,2,3\n1,1,"])
def test_a_first_row_that_is_plainly_a_log_gets_no_warning(text):
    with warnings.catch_warnings(action="error"):
        assert parse_logs(text) == [(1, 2, 3), (1, 1)]


def test_from_logs_reads_text():
    cluster = Cluster.from_logs("1;1;2\n1;1\n1")
    assert [[1, 1, 2], [1, 1], [1]] == [
        [entry.term for entry in cluster[name].log] for name in ("n1", "n2", "n3")
    ]
