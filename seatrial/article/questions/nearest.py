"""Rank questions and claims by the words that they share with a query, in English or Chinese."""

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from math import log, sqrt

from attrs import frozen

STOP_WORDS = frozenset(
    {"a", "an", "and", "are", "at", "by", "can", "did", "do", "does", "for", "how", "i", "in", "is", "it"} | {"my", "of", "on", "or", "the", "to", "was", "what", "why", "with"}
)
"""Words that keyword search ignores."""

FILLERS = STOP_WORDS | {
    *(
        "about",
        "be",
        "enough",
        "happen",
        "happens",
        "has",
        "have",
        "if",
        "me",
        "no",
        "not",
        "should",
        "than",
        "that",
        "there",
        "this",
        "we",
        "our",
        "after",
        "from",
        "when",
        "which",
        "will",
        "would",
        "you",
    ),
}
"""Words that say nothing about the topic."""

CHINESE_FILLERS = "[為爲]什麼|什麼|怎麼[辦樣]?|如何|如果|發生|是否|夠不夠|足?夠用?|可以|應該|[的了嗎呢會是在我和與或個台臺有要]"

SYNONYMS = {
    "fail": "fails failed failure failures die dies died dead death down gone offline lose loses losing lost loss crash crashes crashed "
    "故障 掛掉 掛了 當機 死掉 失效 壞掉 壞了 消失",
    "controlplane": "master masters 控制平面 控制層 主節點",
    "node": "節點",
    "worker": "工作節點",
    "member": "成員",
    "leader": "領導者",
    "balancer": "lb loadbalancer 負載平衡器 負載平衡 負載均衡",
    "even": "偶數 雙數",
    "odd": "奇數 單數",
    "stacked": "堆疊",
    "external": "外部",
    "topology": "topologies 拓撲 拓樸",
    "only": "sole 唯一",
    "replace": "取代 替換 更換 汰換 重建",
    "join": "rejoin 加入",
    "backup": "備份",
    "restore": "restored restoring 還原",
    "quorum": "法定人數 過半數",
    "partition": "partitioned 網路分割",
    "splitbrain": "腦裂",
    "datacentre": "datacenter datacenters dc 資料中心 機房",
    "zone": "az 可用區 可用區域",
    "hang": "hung freeze freezes froze frozen unresponsive",
    "many": "幾台 幾臺 幾個 多少",
    "service": "服務",
    "change": "換人 一直換 切換",
    "cluster": "叢集",
    "timeout": "逾時 超時",
    "snapshot": "快照",
    "disk": "磁碟 硬碟",
    "stolen": "被偷 被盜 遭竊",
    "stale": "outdated 過時 舊資料 舊的資料",
    "read": "讀取 讀到",
    "scheduler": "排程器",
    "certificate": "cert 憑證",
    "availability": "ha 高可用",
    "two": "2 2nd second both 兩",
    "three": "3 3rd third 三",
    "four": "4 四 fourth",
    "five": "5 fifth 五",
}
"""Each term, and the words that count as it."""

TERMS = {word: term for term, words in SYNONYMS.items() for word in words.split()}

CHINESE_TERMS = "|".join(sorted((word for word in TERMS if not word.isascii()), key=len, reverse=True))

COMPOUNDS = {
    r"control[ -]planes?": "controlplane",
    r"api servers?": "apiserver",
    r"split[ -]brain": "splitbrain",
    r"data cent(re|er)s?": "datacentre",
    r"replica sets?": "replicaset",
    r"stateful sets?": "statefulset",
    r"not ready": "notready",
    r"tim(e|es|ed|ing)[ -]out": "timeout",
    "工作 ?node": "worker",
    "availability zone": "zone",
}

DETAIL_WEIGHT = 0.3
"""How much a word counts if it is only in an entry's details."""

CUTOFF = 0.5
"""The share of the best score that another entry needs."""


@frozen
class Entry:
    """A question or claim that a search can suggest. Words in `topic` count more than those in `details`."""

    name: str
    topic: str
    details: str


def nearest(query: str, entries: Sequence[Entry], count: int) -> list[str]:
    """Return the names of up to `count` entries that share words with a query, best first. Rare words count most."""
    wanted = terms_of(query)
    texts = {entry.name: (terms_of(entry.topic), terms_of(entry.details)) for entry in entries}
    frequency = Counter(term for topic, details in texts.values() for term in topic | details)

    def score(name: str) -> float:
        topic, details = texts[name]
        weights = (log(1 + len(texts) / frequency[term]) * (1 if term in topic else DETAIL_WEIGHT) for term in sorted(wanted & (topic | details)))
        return sum(weights) / sqrt(sqrt(len(topic) + 20))  # a long text matches more by chance

    scores = {name: score(name) for name in texts}
    threshold = CUTOFF * max(scores.values())
    return [name for name in sorted(scores, key=lambda name: -scores[name]) if scores[name] > threshold][:count]


def terms_of(text: str) -> set[str]:
    """Return the normalised words of a text. Chinese has no spaces, so each pair of characters is a word."""
    text = re.sub(CHINESE_TERMS, lambda match: f" {TERMS[match[0]]} ", text.casefold())
    for pattern, term in COMPOUNDS.items():
        text = re.sub(pattern, term, text)
    runs = re.findall(r"[\u3400-\u9fff]+", re.sub(CHINESE_FILLERS, " ", text))
    pairs = (run[start : start + 2] for run in runs for start in range(len(run) - 1))
    return {*_stems(re.findall(r"[a-z0-9]+", text)), *pairs}


def _stems(words: Iterable[str]) -> Iterable[str]:
    terms = (TERMS.get(word, word) for word in words if word not in FILLERS)
    return (re.sub(r"(?<=\w{3})(ing|ed|es|e|s)$", "", term) for term in terms)
