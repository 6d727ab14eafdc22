"""The autograder of a class on Classroom 50. It runs in the folder of a student's repository."""

import os
import shutil
import subprocess


def run(*words: str, codes: tuple[int, ...] = (0,)) -> None:
    code = subprocess.run(words, check=False).returncode
    if code not in codes:
        raise SystemExit(f"{' '.join(words)}: exit code {code}")


run("npm", "ci")
run("npm", "run", "lab", "name", os.environ["OWNER"])
# The exit codes 1, 2 and 3 mean that some checks have not passed.
run("npm", "run", "grade", "to", "reports", codes=(0, 1, 2, 3))
shutil.copyfile("reports/classroom50.json", "result.json")
shutil.copyfile("reports/grade.md", "release-body.md")
