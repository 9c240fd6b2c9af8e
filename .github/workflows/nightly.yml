# Runs every test with all its inputs and a new seed. See docs/testing.md.
name: Nightly

on:
  schedule:
    - cron: "23 2 * * *"
  workflow_dispatch:
    inputs:
      seed:
        description: The seed of a run to repeat. Leave it empty for a new seed.

permissions:
  contents: read

jobs:
  # All shards share one seed, and "Re-run failed jobs" keeps it.
  seed:
    # A copy that only publishes the page must not spend hours on tests every night.
    if: github.event_name != 'schedule' || vars.NIGHTLY_TESTS == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      seed: ${{ steps.choose.outputs.seed }}
    steps:
      - id: choose
        env:
          GIVEN: ${{ inputs.seed }}
        # Every other run of the tests has seed 1.
        run: |
          seed=${GIVEN:-$((RANDOM + 2))}
          [[ $seed =~ ^[1-9][0-9]{0,5}$ ]] || { echo '::error::The seed must be a whole number from 1 to 999999.'; exit 1; }
          echo "seed=$seed" | tee -a "$GITHUB_OUTPUT"

  every-input:
    needs: seed
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    env:
      FLOTILLA_SEED: ${{ needs.seed.outputs.seed }}
      SHARD: ${{ matrix.shard }}/8
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      # The same system packages as in test.yml.
      - run: |
          sudo systemctl mask etcd.service
          sudo "$(command -v node)" scripts/testing/system-packages.mjs etcd desktop svg webkit
      - run: npm ci
      # This limit is below the job's, so that a test that hangs also leads to the next step.
      - run: npm test -- --all --shard="$SHARD"
        timeout-minutes: 100
      - name: Say how to repeat the failure
        if: failure()
        run: |
          tee -a "$GITHUB_STEP_SUMMARY" <<END
          To repeat this shard, run:

              git checkout $GITHUB_SHA && npm ci
              FLOTILLA_SEED=$FLOTILLA_SEED npm test -- --all --shard=$SHARD

          The end of the tests' output has the command for each failed stage alone.
          END
