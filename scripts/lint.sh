#!/usr/bin/env bash
# Runs the linters and type checkers of the languages other than Go, as far as they are installed.
set -euo pipefail
cd "$(dirname "$0")/.."

# npm ci --prefix .ci installs the JavaScript tools here.
export NODE_PATH=$PWD/.ci/node_modules
PATH=$NODE_PATH/.bin:$PATH

# check runs a command, unless its program is missing.
check() {
	if command -v "$1" >/dev/null; then
		"$@"
	else
		echo "$1 is not installed, so this check is skipped"
	fi
}

python=$(find cmd internal topology scripts -name '*.py')
check "${RUFF:-ruff}" check --no-cache $python
check "${RUFF:-ruff}" format --no-cache --diff $python
check "${MYPY:-mypy}" --strict --cache-dir /dev/null scripts/examples/*.py

check "${ESLINT:-eslint}" --config internal/web/eslint.config.cjs internal/web/page
check "${TSC:-tsc}" --project internal/web

check actionlint .github/workflows/*.yml
