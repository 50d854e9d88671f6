# Rules that a machine holds: who may import whom, what the deterministic core may not do, and sizes.
# The picture of the packages stands in docs/ARCHITECTURE.md. What needs types or a look over several files
# (goroutines, channels, ranges over maps, the layout itself) is in arch_test.go.
version: "2"

run:
  timeout: 10m
  tests: true

issues:
  max-issues-per-linter: 0
  max-same-issues: 0
  uniq-by-line: false

formatters:
  enable: [gofumpt]
  settings:
    gofumpt:
      module-path: etcdscope

linters:
  default: none
  enable:
    - depguard
    - errcheck
    - forbidigo
    - funlen
    - govet
    - ineffassign
    - lll
    - misspell
    - nolintlint
    - revive
    - staticcheck
    - unused

  settings:
    # Who may import whom: each folder uses only those below it, and docs/ARCHITECTURE.md, "What never happens where",
    # says why for the rest. docs/imports.md has every import.
    depguard:
      rules:
        core: # a run is a function of seed, configuration and commands
          files: ["!$test", "!**/cmd/**", "!**/tui/**", "!**/interop/**", "!**/session/*.go", "!**/auth/memo.go", "!**/fuzz/**", "!**/grpcserver/*.go", "!**/scopetest/*.go"]
          deny:
            - {pkg: sync, desc: "the core has one goroutine: whoever calls it"}
            - &chance {pkg: math/rand, desc: "chance is keyed: clock.Rand, or a function in the Config"}
            - &secret {pkg: crypto/rand, desc: "chance is keyed: clock.Rand, or a function in the Config"}
            - &net {pkg: net$, desc: "the core talks to nobody"}
            - &exec {pkg: os/exec, desc: "the core starts nothing"}
            - &log {pkg: log, desc: "the core returns values and errors"}
        session: # clones of one session may live on other goroutines
          files: ["**/session/*.go", "**/auth/memo.go", "!$test"]
          deny: [*chance, *secret, *net, *exec, *log]
        raft:
          files: ["**/raft/**", "!$test"]
          deny:
            - &cmd {pkg: etcdscope/cmd, desc: "a folder uses only those below it"}
            - &tui {pkg: etcdscope/tui, desc: "a folder uses only those below it"}
            - &lessons {pkg: etcdscope/lessons, desc: "a folder uses only those below it"}
            - &cluster {pkg: etcdscope/cluster, desc: "a folder uses only those below it"}
            - &watch {pkg: etcdscope/watch, desc: "a folder uses only those below it"}
            - {pkg: etcdscope/mvcc, desc: "Raft does not know what its entries mean"}
        node:
          files: ["**/raft/*.go", "!$test"]
          deny: [{pkg: os$, desc: "Raft touches no disk"}]
        mvcc:
          files: ["**/mvcc/**", "!$test"]
          deny: [*cmd, *tui, *lessons, *cluster, *watch, &raft {pkg: etcdscope/raft, desc: "the store does not know Raft"}]
        watch:
          files: ["**/watch/*.go", "!$test"]
          deny: [*cmd, *tui, *lessons, *cluster, *raft]
        cluster:
          files: ["**/cluster/**", "!$test", "!**/interop/**"]
          deny: [*cmd, *tui, *lessons]
        world:
          files: ["**/cluster/*.go", "!$test"]
          deny:
            - &remembers {pkg: etcdscope/cluster/session, desc: "the world never looks back"}
            - {pkg: etcdscope/cluster/invariant, desc: "the world never judges"}
        server:
          files: ["**/cluster/server/*.go", "!$test"]
          deny:
            - &world {pkg: etcdscope/cluster$, desc: "no member sees what the observer sees"}
            - {pkg: etcdscope/cluster/client, desc: "a server knows no client"}
            - {pkg: etcdscope/cluster/network, desc: "a server knows no network"}
        client:
          files: ["**/cluster/client/*.go", "!$test"]
          deny: [*world, {pkg: etcdscope/cluster/server, desc: "a client knows no server's code"}]
        grpcserver:
          files: ["**/cluster/grpcserver/*.go", "!$test"]
          deny: [*world, {pkg: etcdscope/cluster/server, desc: "the gRPC server asks members by commands, as anybody does"}]
        invariant:
          files: ["**/cluster/invariant/*.go", "!$test"]
          deny: [*world, *remembers, {pkg: etcdscope/cluster/server, desc: "who judges reads events"}]
        lessons:
          files: ["**/lessons/**", "!$test"]
          deny: [*cmd, *tui, *world, {pkg: os$, desc: "a lesson opens no file"}]
        explain:
          files: ["**/lessons/explain/**", "!$test"]
          deny: [{pkg: etcdscope/lessons/i18n, desc: "who decides what a moment is about has no words"}]
        tui:
          files: ["**/tui/**", "!$test"]
          deny:
            - *cmd
            - *world
            - {pkg: etcdscope/cluster/server, desc: "a screen draws state.View, never a member"}
            - {pkg: etcdscope/cluster/grpcserver, desc: "the screen runs in browsers, too, and gRPC does not"}
            - {pkg: go.etcd.io/bbolt, desc: "a screen draws state.View, never a store"}
        oracle: # nobody runs a real etcd, and nobody but a test speaks to another Raft
          files: ["!$test", "!**/interop/**"]
          deny:
            - {pkg: go.etcd.io/raft/v3, desc: "the other Raft is for tests to compare with"}
            - &etcd {pkg: go.etcd.io/etcd/server, desc: "the server module never enters this module"}
            - {pkg: pgregory.net/rapid, desc: "for tests"}
            - {pkg: github.com/cockroachdb/datadriven, desc: "for tests"}
        tests:
          files: [$test, "!**/interop/**"]
          deny: [*etcd, {pkg: math/rand, desc: "use rapid, or a seed and clock.Rand: a failure must come again"}]

    errcheck:
      exclude-functions: # a bufio.Writer keeps its first error for Flush
        - fmt.Fprint(*bufio.Writer)
        - fmt.Fprintf(*bufio.Writer)
        - fmt.Fprintln(*bufio.Writer)
        - (*bufio.Writer).Write
        - (*bufio.Writer).WriteByte
        - (*bufio.Writer).WriteRune
        - (*bufio.Writer).WriteString

    forbidigo:
      analyze-types: true
      exclude-godoc-examples: false
      forbid:
        - pattern: ^time\.(Now|Since|Until|Sleep|After|AfterFunc|Tick|NewTimer|NewTicker)$
          pkg: ^time$
          msg: time is virtual here; ask cluster/clock, or let the caller say what time it is
        - pattern: ^(rand|maphash)\.
          pkg: ^(math/rand|math/rand/v2|crypto/rand|hash/maphash)$
          msg: chance is keyed by the seed, use clock.Rand
        - pattern: ^os\.(Getenv|LookupEnv|Environ|Hostname|Getpid|UserHomeDir|Exit)$
          pkg: ^os$
          msg: the machine must not reach a run; only cmd asks it
        - pattern: ^fmt\.Print(|f|ln)$
          pkg: ^fmt$
          msg: return values; only cmd prints, and to the writer that cobra gives it
        - pattern: ^print(|ln)$
          msg: return values; only cmd prints, and to the writer that cobra gives it

    funlen:
      lines: 70
      statements: -1
      ignore-comments: false

    lll:
      line-length: 120
      tab-width: 1

    nolintlint:
      require-explanation: true
      require-specific: true

    staticcheck:
      checks: [all, -ST1000, -ST1005, -ST1020, -ST1021, -ST1022, "-QF*"] # comments are revive's; an error may end in advice

    revive:
      enable-default-rules: false
      rules:
        - {name: package-comments}
        - {name: exported, arguments: [disableStutteringCheck]}
        - {name: file-length-limit, arguments: [{max: 500}]}
        - {name: blank-imports}
        - {name: context-as-argument}
        - {name: dot-imports}
        - {name: early-return}
        - {name: error-naming}
        - {name: error-return}
        - {name: if-return}
        - {name: increment-decrement}
        - {name: indent-error-flow}
        - {name: range}
        - {name: superfluous-else}
        - {name: time-naming}
        - {name: unreachable-code}
        - {name: var-declaration}

  exclusions:
    generated: strict
    rules:
      # The picture moves in real time, and the program asks the terminal who it is.
      - {path: "^tui/(window/)?[^/]*\\.go$", linters: [forbidigo], text: "time is virtual"}
      # Real programs live by the wall clock. In their tests that is synctest's, and to sleep is how time passes.
      - {path: "^(cluster/grpcserver|scopetest)/", linters: [forbidigo], text: "time is virtual"}
      - {path: "^cmd/", linters: [forbidigo], text: "time is virtual|the machine must not|only cmd prints"}
      - {path: "^(cmd/etcdscope/cert|cluster/grpcserver/call).go$", linters: [forbidigo], text: "chance is keyed"} # secrets
      - {path: "(^|/)ratio/main.go$", linters: [forbidigo], text: "the machine must not|only cmd prints"} # a program of cluster/interop
      - {path: "(^|/)suites/(etcd|standin)/", linters: [forbidigo]} # they stand in for a program of the real world
      # Tests measure, read their environment and print examples; a failing Close fails nothing that they show.
      - {path: "_test\\.go$", linters: [forbidigo], text: "time\\.(Now|Since)|os\\.|fmt\\.Print"}
      - {path: "_test\\.go$", linters: [errcheck], text: "Close|RemoveAll"}
      - {path: "_test\\.go$", linters: [revive], text: "^exported"}
