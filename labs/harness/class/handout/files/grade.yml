# Grades the files in labs/mine/ at each push. On GitHub, the page of the run shows the points of each check.
name: Grade

on:
  push:
  workflow_dispatch:

permissions:
  contents: read

# A newer push ends the grading of an older one.
concurrency:
  group: grade-${{ github.ref }}
  cancel-in-progress: true

jobs:
  grade:
    name: Grade
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - name: Get your files
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Get Node.js
        uses: actions/setup-node@949feb2413d6458794dcd2491c4babbbce0c15c1 # v7.1.0
        with:
          node-version: '26'
          cache: npm
      - name: Install the kit
        run: npm ci
      # The questions are those of the files, whoever pushes them: seed.txt of each lab names them.
      - name: Grade
        # The exit codes 1, 2 and 3 mean that some checks have not passed.
        run: |
          npm run grade to reports || code=$?
          test "${code:-0}" -le 3
      # The notice is that of the reporter of GitHub Classroom, so programs that collect points can read it.
      - name: Show the points
        if: ${{ !cancelled() }}
        run: |
          cat reports/grade.md >> "$GITHUB_STEP_SUMMARY"
          # shellcheck disable=SC2016 # Node.js fills in the points, not the shell.
          node --print '
            const { points, pointsMax } = require("./reports/grade.json");
            `::notice title=Autograding complete::Points ${points}/${pointsMax}`'
      - name: Keep the report
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: grade
          path: reports/
