# go tool -modfile=internal/tools/go.mod golangci-lint run
#
# Left out on purpose: govulncheck (it asks an online database: run it where that is reachable) and gofumpt
# (gofmt is enough, and .ci/run checks it).
version: "2"

run:
  tests: true
  modules-download-mode: readonly

linters:
  default: none
  enable:
    - bidichk
    - bodyclose
    - depguard
    - errcheck
    - errorlint
    - gosec
    - govet
    - ineffassign
    - nolintlint
    - sloglint
    - staticcheck
    - unparam
    - unused
    - usetesting
  settings:
    govet:
      enable: [shadow]
      settings:
        shadow:
          strict: false # `if err := f(); err != nil` inside a function with an err of its own is how Go is written
    errcheck:
      check-blank: false # `_ = f.Close()` says that the error was thought of
      check-type-assertions: false # a wrong one panics, which is right for a broken invariant of our own
      exclude-functions:
        # Reads only, or what a batch or transaction holds back: nothing is lost when closing fails. Not
        # (*os.File).Close, where a lost error can be a lost write.
        - (io.Closer).Close
        - (io/fs.File).Close
        - (*os.Root).Close
        - (*github.com/cockroachdb/pebble/v2.Iterator).Close
        - (*github.com/cockroachdb/pebble/v2.Batch).Close
        # It can't fail.
        - (*math/rand/v2.ChaCha8).Read
        # Writes to a terminal, a strings.Builder or a tabwriter over one: nobody could be told.
        - fmt.Fprint
        - fmt.Fprintf
        - fmt.Fprintln
    nolintlint:
      require-explanation: true
      require-specific: true
      allow-unused: false
    sloglint:
      attr-only: true        # typed attributes
      static-msg: true       # constant messages
      msg-style: lowercased
      no-global: all         # the logger is passed in
      context: ""
      key-naming-case: snake
    staticcheck:
      checks:
        - all
        - -QF* # rewrites that are a matter of taste
    unparam:
      check-exported: false
    depguard:
      rules:
        everywhere:
          list-mode: lax
          deny:
            - { pkg: math/rand$, desc: "math/rand/v2, or crypto/rand" }
            - { pkg: github.com/pkg/errors, desc: "fmt.Errorf with %w" }
            - { pkg: github.com/cockroachdb/errors, desc: "fmt.Errorf with %w" }
            - { pkg: github.com/golang/protobuf, desc: "google.golang.org/protobuf" }
            - { pkg: golang.org/x/exp, desc: "the standard library has it" }
            - { pkg: gopkg.in/yaml, desc: "github.com/goccy/go-yaml: errors with line numbers" }
            - { pkg: go.yaml.in/yaml, desc: "github.com/goccy/go-yaml: errors with line numbers" }
        logging:
          list-mode: lax
          files: ["!**/*_test.go"] # net/http's Server takes one
          deny:
            - { pkg: log$, desc: "log/slog, passed in" }
        # The engine stands behind the stores of floor 1, so that it can be changed there.
        pebble:
          list-mode: lax
          files:
            - "!**/internal/ledger/**"
            - "!**/internal/peers/peerstore/**"
            - "!**/*_test.go"
          deny:
            - { pkg: github.com/cockroachdb/pebble, desc: "through pebbledb, entrystore, logstore, recheck, bodystore or ledger" }
        # One package speaks Trillian's protocol.
        trillian:
          list-mode: lax
          files:
            - "!**/internal/ledger/trillianstore/**"
            - "!**/*_test.go"
          deny:
            - { pkg: github.com/google/trillian, desc: "through trillianstore" }
    gosec:
      excludes:
        - G104 # unchecked errors: errcheck does this, with types
        - G304 # opening a file whose name is a variable: opening what the operator names is what these commands do
  exclusions:
    generated: strict
    paths:
      - ^api/cityproof/
      - ^internal/thirdparty/
    rules:
      # Tests write files for themselves, run commands they build, and use fixed seeds so that a failure repeats;
      # where a number wraps or an index is out of range there, the test fails.
      - path: _test\.go$
        linters: [gosec]
        text: "G(101|115|122|124|204|301|302|306|404|602|702|703|710):"
      - path: _test\.go$
        linters: [unparam, errorlint] # a test may ask for this very error
      # Pebble and Trillian count in int and int64: these packages convert on every line, behind checks that this one
      # doesn't see. Everywhere else a conversion says why it holds.
      - path: ^internal/(ledger/logstore|ledger/pebbledb|ledger/trillianstore)/
        linters: [gosec]
        text: "G115:"
      # What a test can't close is gone when it ends.
      - path: _test\.go$
        linters: [errcheck]
        text: "^Error return value of `[a-zA-Z.]+\\.[cC]lose` is not checked"
      # if err := f(); err != nil { return err } inside a function with an err of its own is how Go is written, and
      # renaming or reusing the outer one hides more than it shows. Other names may not be shadowed.
      - linters: [govet]
        text: "declaration of \"(err|ok)\" shadows"

issues:
  max-issues-per-linter: 0
  max-same-issues: 0
