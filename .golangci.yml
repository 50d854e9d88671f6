# Lint rules: which packages may import which, what the deterministic core must not call, and style.
# docs/ARCHITECTURE.md describes the packages. Rules that need type information (no goroutines, channels or map
# iteration order in the core) are in arch_test.go. lint_test.go fails if a path in this file matches nothing.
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
    # Each top-level directory imports only the layers below it: cmd, tui, lessons, cluster, then raft, watch and mvcc.
    depguard:
      rules:
        core: # A run depends only on its seed, configuration and commands.
          files:
            - "!$test"
            - "!${config-path}/cmd/**"
            - "!${config-path}/tui/**"
            - "!${config-path}/scopetest/*.go"
            - "!${config-path}/cluster/interop/**"
            - "!${config-path}/cluster/grpcserver/*.go"
            - "!${config-path}/cluster/httpserver/*.go"
            - "!${config-path}/cluster/session/*.go"
            - "!${config-path}/mvcc/auth/memo.go"
            - "!${config-path}/lessons/course.go"
          deny:
            - {pkg: sync, desc: "the core runs on its caller's goroutine"}
            - &mathrand {pkg: math/rand, desc: "randomness must derive from the seed: use clock.Rand"}
            - &cryptorand {pkg: crypto/rand, desc: "randomness must derive from the seed: use clock.Rand"}
            - &net {pkg: net$, desc: "the core does not use the real network"}
            - &exec {pkg: os/exec, desc: "the core does not start processes"}
            - &log {pkg: log, desc: "the core returns values and errors instead of logging"}
        shared: # Core code with state that simulations on different goroutines share. It may import sync.
          files: ["${config-path}/cluster/session/*.go", "${config-path}/mvcc/auth/memo.go", "${config-path}/lessons/course.go", "!$test"]
          deny: [*mathrand, *cryptorand, *net, *exec, *log]
        raft:
          files: ["${config-path}/raft/**", "!$test"]
          deny:
            - &cmd {pkg: etcdscope/cmd, desc: "a layer imports only the layers below it"}
            - &tui {pkg: etcdscope/tui, desc: "a layer imports only the layers below it"}
            - &lessons {pkg: etcdscope/lessons, desc: "a layer imports only the layers below it"}
            - &cluster {pkg: etcdscope/cluster, desc: "a layer imports only the layers below it"}
            - &watch {pkg: etcdscope/watch, desc: "a layer imports only the layers below it"}
            - {pkg: etcdscope/mvcc, desc: "log entries are opaque to Raft"}
        raft-node:
          files: ["${config-path}/raft/*.go", "!$test"]
          deny: [{pkg: os$, desc: "the Raft state machine does no I/O"}]
        mvcc:
          files: ["${config-path}/mvcc/**", "!$test"]
          deny: [*cmd, *tui, *lessons, *cluster, *watch, &raft {pkg: etcdscope/raft, desc: "the store is independent of Raft"}]
        watch:
          files: ["${config-path}/watch/*.go", "!$test"]
          deny: [*cmd, *tui, *lessons, *cluster, *raft]
        cluster:
          files: ["${config-path}/cluster/**", "!$test", "!${config-path}/cluster/interop/**"]
          deny: [*cmd, *tui, *lessons]
        simulator:
          files: ["${config-path}/cluster/*.go", "!$test"]
          deny:
            - &session {pkg: etcdscope/cluster/session, desc: "history is kept by the layer above"}
            - {pkg: etcdscope/cluster/invariant, desc: "invariants are checked by the layer above"}
        server:
          files: ["${config-path}/cluster/server/**", "!$test"]
          deny:
            - &simulator {pkg: etcdscope/cluster$, desc: "the simulator's global state must not be accessible here"}
            - {pkg: etcdscope/cluster/client, desc: "the server is independent of the simulated clients"}
            - {pkg: etcdscope/cluster/network, desc: "the server is independent of the simulated network"}
        client:
          files: ["${config-path}/cluster/client/*.go", "!$test"]
          deny: [*simulator, {pkg: etcdscope/cluster/server, desc: "clients reach servers only through messages"}]
        grpcserver:
          files: ["${config-path}/cluster/grpcserver/*.go", "${config-path}/cluster/httpserver/*.go", "!$test"]
          deny: [*simulator, {pkg: etcdscope/cluster/server, desc: "the gRPC server reaches members only through commands"}]
        invariant:
          files: ["${config-path}/cluster/invariant/*.go", "!$test"]
          deny: [*simulator, *session, {pkg: etcdscope/cluster/server, desc: "invariant checkers read only events and views"}]
        lessons:
          files: ["${config-path}/lessons/**", "!$test"]
          deny: [*cmd, *tui, *simulator, {pkg: os$, desc: "lessons do not open files"}]
        explain:
          files: ["${config-path}/lessons/explain/**", "!$test"]
          deny: [{pkg: etcdscope/lessons/i18n, desc: "explain classifies events; i18n turns the result into text"}]
        tui:
          files: ["${config-path}/tui/**", "!$test"]
          deny:
            - *cmd
            - *simulator
            - {pkg: etcdscope/cluster/server, desc: "the UI draws a state.View, not a server"}
            - {pkg: etcdscope/cluster/grpcserver, desc: "the UI also runs in browsers, where gRPC is not available"}
            - {pkg: go.etcd.io/bbolt, desc: "the UI draws a state.View, not a store"}
        test-only:
          files: ["!$test", "!${config-path}/cluster/interop/**", "!${config-path}/tui/view/viewtest/*.go"]
          deny:
            - {pkg: go.etcd.io/raft/v3, desc: "etcd's Raft library is only a reference for tests"}
            - &etcd {pkg: go.etcd.io/etcd/server, desc: "only cluster/interop may depend on the etcd server"}
            - {pkg: pgregory.net/rapid, desc: "only for tests"}
            - {pkg: github.com/cockroachdb/datadriven, desc: "only for tests"}
            - {pkg: etcdscope/scopetest/effort, desc: "only for tests"}
        tests:
          files: [$test, "!${config-path}/cluster/interop/**"]
          deny: [*etcd, {pkg: math/rand, desc: "failures must be reproducible: use rapid, or clock.Rand with a seed"}]

    errcheck:
      exclude-functions: # A bufio.Writer returns its first error from Flush.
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
          msg: time is virtual here; use cluster/clock, or take the time as an argument
        - pattern: ^(rand|maphash)\.
          pkg: ^(math/rand|math/rand/v2|crypto/rand|hash/maphash)$
          msg: randomness must derive from the seed; use clock.Rand
        - pattern: ^os\.(Getenv|LookupEnv|Environ|Hostname|Getpid|UserHomeDir|Exit)$
          pkg: ^os$
          msg: the environment must not affect a run; only cmd may read it
        - pattern: ^fmt\.Print(|f|ln)$
          pkg: ^fmt$
          msg: only cmd prints, and only to the writer that cobra provides
        - pattern: ^print(|ln)$
          msg: only cmd prints, and only to the writer that cobra provides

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
      checks: [all, -ST1000, -ST1005, -ST1020, -ST1021, -ST1022, "-QF*"] # revive checks comments; an error may end in a hint

    revive:
      enable-default-rules: false
      rules:
        - {name: package-comments}
        - {name: exported, arguments: [disableStutteringCheck]}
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
      # Animation runs in real time.
      - {path: "^tui/(window/)?[^/]*\\.go$", linters: [forbidigo], text: "time is virtual"}
      # External clients use the wall clock. Their tests run under synctest, where sleeping advances time.
      - {path: "^(cluster/grpcserver|cluster/httpserver|scopetest)/", linters: [forbidigo], text: "time is virtual"}
      - {path: "^cmd/", linters: [forbidigo], text: "time is virtual|the environment must not|only cmd prints"}
      - {path: "^tui/web/engine/", linters: [forbidigo], text: "the environment must not"} # runs the go command
      - {path: "^(cmd/etcdscope/cert|cluster/grpcserver/(call|secrets)).go$", linters: [forbidigo], text: "randomness must derive"} # secrets
      - {path: "(^|/)ratio/main.go$", linters: [forbidigo], text: "the environment must not|only cmd prints"} # a command in cluster/interop
      - {path: "(^|/)suites/(etcd|standin)/", linters: [forbidigo]} # stand-ins for the etcd binary
      - {path: "^(scopetest/effort|tui/view/viewtest)/", linters: [forbidigo], text: "the environment must not"} # test support
      # Tests may measure time, read the environment, print examples and ignore errors from cleanup.
      - {path: "_test\\.go$", linters: [forbidigo], text: "time\\.(Now|Since)|os\\.|fmt\\.Print"}
      - {path: "_test\\.go$", linters: [errcheck], text: "Close|RemoveAll"}
      - {path: "_test\\.go$", linters: [revive], text: "^exported"}
