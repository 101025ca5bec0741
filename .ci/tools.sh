# shellcheck shell=bash
# Sourced by .ci/run and .ci/deep. It defines choose_python and install_tools, and makes a test fail if its tool is missing.

export SEATRIAL_REQUIRE_TOOLS=1
export HYPOTHESIS_PROFILE=ci  # fixed seeds
tools=$PWD/build/tools
export PATH=$PATH:$tools/go/bin:$tools/node_modules/.bin:$tools/python/bin

# The tests take 40% longer with a Python that was built without optimizations, as pyenv builds it by default.
choose_python() {
    if ! python3 -m sysconfig | grep -e --enable-optimizations >/dev/null && command -v micromamba >/dev/null; then
        micromamba create --quiet --yes --prefix "$tools/python3.11" --channel conda-forge python=3.11
        export PYTHON=$tools/python3.11/bin/python3
    fi
}

install_tools() {
    local packages=()
    command -v chromium >/dev/null || packages+=(chromium)
    command -v chromium-headless-shell >/dev/null || packages+=(chromium-headless-shell)
    command -v dot >/dev/null || packages+=(graphviz)
    command -v rsvg-convert >/dev/null || packages+=(librsvg2-bin)
    [[ $(fc-list :lang=zh-tw 2>/dev/null) ]] || packages+=(fonts-noto-cjk)
    command -v node >/dev/null || packages+=(nodejs)
    command -v npm >/dev/null || packages+=(npm)
    if ! command -v go >/dev/null; then
        # The drivers need Go 1.23. Debian 12 has 1.19, so prefer conda-forge's.
        if command -v micromamba >/dev/null; then
            micromamba create --quiet --yes --prefix "$tools/go" --channel conda-forge go-nocgo
        else
            packages+=(golang-go)
        fi
    fi
    # The simulated event loop is compared with the real one on the newest Python too.
    if ! command -v python3.15 >/dev/null && command -v micromamba >/dev/null; then
        micromamba create --quiet --yes --prefix "$tools/python" --channel conda-forge python=3.15
    fi
    # There, assertions are watched with sys.monitoring.
    if command -v python3.15 >/dev/null; then
        python3.15 -m venv --clear --without-pip build/newest
        .venv/bin/python -m pip --python build/newest install -qq --disable-pip-version-check --no-compile \
            --constraint constraints.txt --editable . pydantic pytest
    fi
    if ((${#packages[@]})); then
        local apt=(env DEBIAN_FRONTEND=noninteractive apt-get -qq -o Acquire::Retries=3 -o DPkg::Lock::Timeout=120)
        ((EUID == 0)) || apt=(sudo "${apt[@]}")
        "${apt[@]}" update || echo "apt-get update failed; trying the package lists that are there" >&2
        "${apt[@]}" install --yes --no-install-recommends "${packages[@]}" fonts-dejavu-core >/dev/null
    fi
    # The test points Mermaid's command at the system's Chromium, so it needs no browser of its own.
    command -v mmdc >/dev/null || PUPPETEER_SKIP_DOWNLOAD=1 \
        npm install --prefix "$tools" --no-audit --no-fund --loglevel error @mermaid-js/mermaid-cli@11.17.1
    command -v pyright >/dev/null || PUPPETEER_SKIP_DOWNLOAD=1 \
        npm install --prefix "$tools" --no-audit --no-fund --loglevel error pyright@1.1.414
}
