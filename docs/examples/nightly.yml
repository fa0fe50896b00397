# Checks nightly.yaml every night. Save this as .github/workflows/nightly.yml in the repository that holds it.
name: nightly
on:
  schedule:
    - cron: "17 3 * * *"          # UTC
  workflow_dispatch:              # adds a button to start it by hand
permissions:
  contents: read
concurrency: nightly              # each check extends the history of the one before
jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
      - uses: actions/checkout@v6
        with:
          repository: YOUR-ORG/flowsim    # a private repository also needs 'token'
          ref: COMMIT                     # the FlowSim version to install
          path: flowsim-src
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: flowsim-src/global.json
      - name: Install FlowSim
        working-directory: flowsim-src
        run: |
          dotnet pack Scenarios -o packages
          dotnet tool install flowsim --tool-path "$RUNNER_TEMP/bin" --source packages
          echo "$RUNNER_TEMP/bin" >> "$GITHUB_PATH"
      # The cache holds results/nightly/history. GitHub evicts a cache that is unused for seven days;
      # to recover the history, copy it from the last artifact.
      - uses: actions/cache/restore@v5
        with:
          path: results
          key: results-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: results-
      - run: flowsim check nightly.yaml --new-seeds 5 --budget 100m
      - run: cat results/nightly/check.md >> "$GITHUB_STEP_SUMMARY"
        if: always()
      - run: flowsim records --prune
        if: always()
      - uses: actions/cache/save@v5
        if: always()
        with:
          path: results
          key: results-${{ github.run_id }}-${{ github.run_attempt }}
      - uses: actions/upload-artifact@v6
        if: always()
        with:
          name: nightly
          path: |
            results/nightly.html
            results/nightly/check.*
            results/nightly/history
