"""Grades node programs with gossip judge, several at once.

SUBMISSIONS has a directory for each student. RESULTS gets the table grades.csv,
and a directory of reports for each student. A second call makes only the checks
that have no grade yet, or whose submission or flags have changed.

Adapt CHECKS and LANGUAGES in this file to your course. Submissions run with
your rights and without a sandbox.
"""

from __future__ import annotations

import argparse
import csv
import hashlib
import json
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict, dataclass, field
from pathlib import Path
from xml.etree import ElementTree

# The name of each check, and its arguments for gossip judge.
CHECKS = {
    "correctness": "--search",
    "budget": "grid -n 25 --rate 100 --latency 100ms --max-messages-per-op 20 --max-latency 2s --min-rate 95",
}

# The file that marks a kind of submission, the shell command that builds it, and the command that runs it.
# The first kind that fits applies. A Makefile or an executable node serves for any language.
LANGUAGES = [
    ("node.py", "", "python3 node.py"),
    ("node.js", "", "node node.js"),
    ("Makefile", "make", "./node"),
    ("go.mod", "go build -o node .", "./node"),
    ("main.go", "go build -o node *.go", "./node"),
    ("node", "chmod u+x node", "./node"),
]

# How long a build or a check may take, in seconds.
TIME_LIMIT = 30 * 60

PASS, FAIL, NO_GRADE = "pass", "fail", "no grade"

# The exit codes of gossip judge that decide a grade, and the code for a machine that was too busy.
GRADES = {0: PASS, 1: FAIL, 3: FAIL}
INCONCLUSIVE = 5

TABLE = "grades.csv"

# Set after Ctrl-C, so that no further command begins.
interrupted = threading.Event()


@dataclass
class Result:
    grade: str
    reason: str = ""
    is_inconclusive: bool = False  # the load of the machine may have decided the check


@dataclass
class Submission:
    source: Path
    reports: Path  # the directory for its reports
    seed: int
    results: dict[str, Result] = field(default_factory=dict)  # by the name of the check

    def grade(self, is_alone: bool = False) -> None:
        """Makes the checks that have no grade yet. is_alone says that no other check runs meanwhile."""
        try:
            self.make_open_checks(is_alone)
        except (OSError, subprocess.TimeoutExpired) as error:
            self.conclude_open_checks(Result(NO_GRADE, str(error)))

        grades = ", ".join(f"{check} {self.results[check].grade}" for check in CHECKS)
        print(f"{printable(self.source.name)}: {grades}", flush=True)

    def make_open_checks(self, is_alone: bool) -> None:
        files = digest(self.source)
        keys = {check: f"{files} {self.seed} {arguments}" for check, arguments in CHECKS.items()}
        self.results = {}
        for check, key in keys.items():
            self.load(check, key)
        if not self.open_checks():
            return

        program = self.build()
        for check in self.open_checks():
            self.results[check] = self.judge(check, program, is_alone)
            self.save(check, keys[check])

    def open_checks(self) -> list[str]:
        return [check for check in CHECKS if check not in self.results]

    def conclude_open_checks(self, result: Result) -> None:
        for check in self.open_checks():
            self.results[check] = result

    def load(self, check: str, key: str) -> None:
        """Takes over the saved grade of a check, if it was made with the same files and flags."""
        try:
            saved = json.loads((self.reports / f"{check}.json").read_text(encoding="utf-8"))
            if saved["key"] == key:
                self.results[check] = Result(**saved["result"])
        except (OSError, ValueError, KeyError, TypeError):
            pass  # the file is missing or damaged, so the check is made again

    def save(self, check: str, key: str) -> None:
        result = self.results[check]
        if result.grade != NO_GRADE:
            saved = {"key": key, "result": asdict(result)}
            (self.reports / f"{check}.json").write_text(json.dumps(saved), encoding="utf-8")

    def build(self) -> list[str]:
        """Builds a copy of the submission, and returns its command. If it cannot, the open checks fail."""
        kinds = [kind for kind in LANGUAGES if (self.source / kind[0]).is_file()]
        if not kinds:
            markers = ", ".join(kind[0] for kind in LANGUAGES)
            self.conclude_open_checks(Result(FAIL, f"the directory has none of the files {markers}"))
            return []

        _, build, run = kinds[0]
        copy = self.reports / "program"
        shutil.rmtree(copy, ignore_errors=True)
        shutil.copytree(self.source, copy, symlinks=True)
        if build and self.call(["sh", "-c", build], "build.log", "build.log") != 0:
            error = first_error(self.reports / "build.log")
            self.conclude_open_checks(Result(FAIL, f"{build} failed: {error}"))
        return shlex.split(run)

    def judge(self, check: str, program: list[str], is_alone: bool) -> Result:
        logs = self.reports / check
        shutil.rmtree(logs, ignore_errors=True)
        command = ["gossip", "judge", *shlex.split(CHECKS[check]), "--seed", str(self.seed), "-o", "junit"]
        command += ["--logs", str(logs), "--", *program]
        code = self.call(command, f"{check}.xml", f"{check}.log")

        if code == 0:
            shutil.rmtree(logs, ignore_errors=True)
            return Result(PASS)
        junit = read_junit(self.reports / f"{check}.xml")
        reason = summary(junit)
        if not reason:  # the judge has not reached a verdict
            error = first_error(self.reports / f"{check}.log").removeprefix("error: ")
            cannot_be_run = '"./node"' in error
            return Result(FAIL if cannot_be_run else NO_GRADE, error or f"exit code {code}")
        if was_overloaded(junit) and not is_alone:
            return Result(NO_GRADE, f"the machine was overloaded: {reason}", is_inconclusive=True)
        return Result(GRADES.get(code, NO_GRADE), reason, is_inconclusive=code == INCONCLUSIVE)

    def call(self, command: list[str], output: str, errors: str) -> int:
        """Runs a command in the copy of the submission, with its output in two files of the reports."""
        if interrupted.is_set():
            raise InterruptedError("interrupted")
        for name in (output, errors):
            (self.reports / name).unlink(missing_ok=True)

        with open(self.reports / output, "ab") as stdout, open(self.reports / errors, "ab") as stderr:
            code = subprocess.call(
                command,
                cwd=self.reports / "program",
                stdin=subprocess.DEVNULL,
                stdout=stdout,
                stderr=stderr,
                timeout=TIME_LIMIT,
            )

        if code in (-signal.SIGINT, 128 + signal.SIGINT):
            raise InterruptedError("interrupted")
        return code


def digest(directory: Path) -> str:
    """Returns a hash of the names and contents of all files in a directory."""
    total = hashlib.sha256()
    for path in sorted(directory.rglob("*")):
        if path.is_file():
            total.update(os.fsencode(path.relative_to(directory)) + b"\0")
            total.update(hashlib.sha256(path.read_bytes()).digest())
    return total.hexdigest()


def read_junit(path: Path) -> ElementTree.Element:
    """Returns the root of a JUnit report. It is empty if the judge has written no report."""
    try:
        return ElementTree.parse(path).getroot()
    except ElementTree.ParseError:
        return ElementTree.Element("testsuites")


def was_overloaded(junit: ElementTree.Element) -> bool:
    return junit.find(".//property[@name='overloaded'][@value='true']") is not None


def summary(junit: ElementTree.Element) -> str:
    """Returns the line of a JUnit report that says why the test has not passed, or "" if there is none."""
    outcome = junit.find(".//*[@message]")
    if outcome is None:
        return ""

    message = outcome.attrib["message"].removeprefix("invalid: ")
    quotes = [line.strip() for line in (outcome.text or "").splitlines() if line.startswith("  ")]
    if outcome.tag == "error" and quotes:  # the error quotes the program's output, or the end of its log
        return f"{message}: {quotes[-1]}"
    return message


def first_error(log: Path) -> str:
    """Returns the first line of a log that names an error or a line of a file, or else its last line."""
    lines = log.read_text(encoding="utf-8", errors="replace").strip().splitlines() or [""]
    errors = [line for line in lines if re.search(r"\berror\b|\.\w+:\d+:", line)]
    return (errors[0] if errors else lines[-1]).strip()


def printable(text: str) -> str:
    return "".join(character if character.isprintable() else "?" for character in text)


def as_cell(text: str) -> str:
    """Keeps a spreadsheet from reading a text as a formula."""
    return "'" + printable(text) if text.startswith(("=", "+", "-", "@")) else printable(text)


def write_table(path: Path, submissions: list[Submission]) -> None:
    heading = ["submission"]
    for check in CHECKS:
        heading += [check, f"{check} reason"]

    with open(path, "w", newline="", encoding="utf-8") as file:
        table = csv.writer(file)
        table.writerow(heading)
        for submission in submissions:
            row = [submission.source.name]
            for check in CHECKS:
                result = submission.results.get(check, Result(NO_GRADE, "not checked yet"))
                row += [result.grade, result.reason]
            table.writerow([as_cell(cell) for cell in row])


def grade_all(submissions: list[Submission], jobs: int) -> None:
    pool = ThreadPoolExecutor(jobs)
    try:
        list(pool.map(Submission.grade, submissions))
    except KeyboardInterrupt:
        interrupted.set()
        raise
    finally:
        pool.shutdown(cancel_futures=True)

    # The other checks may have been the load that made a check fail or inconclusive, so repeat it alone.
    for submission in submissions:
        if any(result.is_inconclusive for result in submission.results.values()):
            submission.grade(is_alone=True)


def read_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("submissions", metavar="SUBMISSIONS", type=Path)
    parser.add_argument("results", metavar="RESULTS", type=Path)
    parser.add_argument("--seed", type=int, default=1, help="the seed of all runs (default: 1)")
    parser.add_argument("--jobs", type=int, default=2 * (os.cpu_count() or 1), help="submissions at once")
    arguments = parser.parse_args()

    if not arguments.submissions.is_dir():
        parser.error(f"{arguments.submissions} is not a directory")
    if arguments.results.resolve().is_relative_to(arguments.submissions.resolve()):
        parser.error("RESULTS must be outside of SUBMISSIONS")
    if (arguments.submissions / TABLE).is_dir():
        parser.error(f"a submission cannot have the name {TABLE}; rename its directory")
    if arguments.jobs < 1 or arguments.seed < 0:
        parser.error("--jobs must be at least 1, and --seed at least 0")
    if not shutil.which("gossip"):
        parser.error("gossip is not on the PATH")
    return arguments


def main() -> int:
    arguments = read_arguments()
    results: Path = arguments.results.resolve()
    entries = sorted(arguments.submissions.iterdir())
    sources = [path for path in entries if path.is_dir() and not path.name.startswith(".")]
    if not sources:
        sys.exit(f"{arguments.submissions} has no directories; put each submission into one")
    submissions = [Submission(source, results / source.name, arguments.seed) for source in sources]

    table = results / TABLE
    try:
        results.mkdir(parents=True, exist_ok=True)
        try:
            grade_all(submissions, arguments.jobs)
        finally:
            write_table(table, submissions)
    except OSError as error:
        sys.exit(f"cannot write the results: {error}")
    except KeyboardInterrupt:
        sys.exit("interrupted; the same command goes on from here")

    print(f"the grades and their reasons are in {arguments.results / table.name}")
    is_complete = all(result.grade != NO_GRADE for s in submissions for result in s.results.values())
    return 0 if is_complete else 1


if __name__ == "__main__":
    sys.exit(main())
