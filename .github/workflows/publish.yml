# Pushing a tag publishes the website and creates a release with the binaries. In the repository settings, the source
# for Pages must be "GitHub Actions", and the github-pages environment must allow tags.
#
# A Pages deployment replaces the whole site, but old links need the engine version that created them (see
# docs/web.md). Every release therefore includes all play-N directories as engines.tar, and the next one restores them.
name: publish
on:
  push:
    tags: ["v*"]
concurrency: publish # a release needs the engines.tar of the previous one
permissions:
  contents: write
  pages: write
  id-token: write
defaults:
  run:
    shell: bash # enables pipefail, so that a failed request is not mistaken for an empty list
jobs:
  publish:
    runs-on: ubuntu-latest
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-go@v6
        with:
          go-version-file: go.mod
      - id: pages
        uses: actions/configure-pages@v6
      - name: Restore earlier engine versions
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          mkdir dist
          newest=$(gh api --paginate "repos/$GITHUB_REPOSITORY/releases" \
            --jq '.[].assets[] | select(.name == "engines.tar" and .state == "uploaded") | .id' | sort -n | tail -n 1)
          if [ -n "$newest" ]; then
            gh api -H 'Accept: application/octet-stream' "repos/$GITHUB_REPOSITORY/releases/assets/$newest" | tar -x -C dist
          fi
      - run: go run ./cmd/release -address "$ADDRESS/"
        env:
          ADDRESS: ${{ steps.pages.outputs.base_url }}
      - name: Upload the engines and binaries before deploying the site
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          (cd dist && tar -c play-*) >"$RUNNER_TEMP/engines.tar"
          gh release view "$GITHUB_REF_NAME" >/dev/null || gh release create "$GITHUB_REF_NAME" --generate-notes
          gh release upload "$GITHUB_REF_NAME" --clobber "$RUNNER_TEMP/engines.tar" dist/download/*
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deploy
        uses: actions/deploy-pages@v5
