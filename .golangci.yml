# `make lint` runs this. The linters look for faults; none limits the length or complexity of code.
version: "2"

run:
  build-tags: [cdkhandlers, crash, long, powercut, release]
  relative-path-mode: cfg

issues:
  max-issues-per-linter: 0
  max-same-issues: 0

formatters:
  enable: [gofmt]

linters:
  default: standard # errcheck, govet, ineffassign, staticcheck and unused
  enable:
    - bidichk
    - bodyclose
    - copyloopvar
    - depguard
    - durationcheck
    - errorlint
    - forbidigo
    - gocheckcompilerdirectives
    - makezero
    - misspell
    - nilnesserr
    - nolintlint
    - reassign
    - unconvert
    - wastedassign

  exclusions:
    warn-unused: true
    presets:
      - std-error-handling # printing, and closing or removing on the way out
    rules:
      # Only the engine's own code may not assign an error to _. See engine/support/optional.
      - {linters: [errcheck], source: '\b_(, [^=]+)? :?= ', path-except: ^engine/}
      - {linters: [errcheck], source: '\b_(, [^=]+)? :?= ', path: '^engine/(enginetest/|.*_test\.go$)'}
      # Message codes may be read outside the engine, which only displays them, and by the predicates beside each type.
      - {linters: [forbidigo], text: messages must not, path-except: ^engine/}
      - {linters: [forbidigo], text: messages must not, path: '^engine/(words|enginetest)/|(_test|_codes|/earlier_releases)\.go$'}
      # Copying a code decides nothing.
      - {linters: [forbidigo], source: '\bCode: +[\w.]+\.Code\b|\.(Code|NoteCodes) = '}
      # Only the planner's passes must declare that they read approvals.
      - {linters: [forbidigo], text: ask pass.Draft, path-except: ^engine/planner/}
      - {linters: [forbidigo], text: ask pass.Draft, path: '^engine/planner/(pass/|.*_test\.go$)'}
      # This package wraps rapid.Check.
      - {linters: [forbidigo], path: ^engine/enginetest/seeded/}

  settings:
    forbidigo:
      analyze-types: true
      forbid:
        - pattern: '^(words\.Messages\.Has|words\.CodeOfOldNote|plan\.Plan\.(HasNote|NoteCodes))$'
          msg: &codes messages must not decide behaviour; use a typed field, such as one of plan.Marks
        - pattern: '^(words\.Message|diff\.Field|template\.(Problem|Notice)|cfnexport\.Obstacle|inspect\.Remark|recovery\.Line)\.Code$'
          msg: *codes
        - pattern: '^plan\.Item\.(NeedsOnlyYes|YesGives|Consent|ConsentFor)$'
          msg: ask pass.Draft.NeedsOnlyYes, so that the test of phases knows who reads approvals
        - pattern: '^rapid\.(Check|MakeCheck)$'
          msg: use seeded.Check, which draws the same cases on every run
        - pattern: '^testing\.Short$'
          msg: use testtool.Short, or CI will not run the whole test

    errcheck:
      check-blank: true
      exclude-functions:
        # Ending a process fails only if it has ended already.
        - (*os.Process).Kill
        - syscall.Kill
        # Giving something back on the way out, like Close.
        - (*go.etcd.io/bbolt.Tx).Rollback
        - golang.org/x/sys/unix.Munmap
        # Printing, like fmt.Fprint. A buffered writer reports the error when it is flushed, and a client may be gone.
        - io.WriteString
        - (*bufio.Writer).WriteString
        - (net/http.ResponseWriter).Write
        # Tests set flags that they know.
        - flag.Set

    staticcheck:
      # Staticcheck's own defaults. QF are an editor's offers to rewrite, not faults.
      checks: [all, -QF*, -ST1000, -ST1003, -ST1016, -ST1020, -ST1021, -ST1022, -ST1023]

    nolintlint:
      require-explanation: true
      require-specific: true

    # The import rules; docs/dev/architecture.md draws them. A file must pass every rule that lists it.
    # A rule that denies "reclaim/" permits only those of our packages that it allows. Names are prefixes, unless they end in $.
    depguard:
      rules:
        engine:
          files: ["${base-path}/engine/**", "!${base-path}/engine/enginetest/**", "!$test"]
          list-mode: lax
          allow: [reclaim/engine/]
          deny: [{pkg: reclaim/, desc: "the engine gets its stores, providers and screens from main"}]
        value:
          files: ["${base-path}/engine/model/value/**"]
          list-mode: lax
          allow: [reclaim/engine/enginetest/seeded$]
          deny: [{pkg: reclaim/, desc: "everything builds on value, so it imports nothing of the program, not even in tests"}]
        words:
          files: ["${base-path}/engine/words/**", "!$test"]
          deny: [{pkg: reclaim/, desc: "every layer uses words, so it imports nothing of ours"}]
        support:
          files: ["${base-path}/engine/support/**", "!$test"]
          list-mode: lax
          allow: [reclaim/engine/model/value$, reclaim/engine/support/]
          deny: [{pkg: reclaim/, desc: "these helpers know nothing of stacks"}]
        model:
          files: ["${base-path}/engine/model/**", "!$test"]
          list-mode: lax
          allow: [reclaim/engine/model/, reclaim/engine/support/]
          deny: [{pkg: reclaim/, desc: "the contracts know nothing of the code that uses them"}]
        input:
          files: ["${base-path}/engine/input/**", "!$test"]
          list-mode: lax
          allow: [reclaim/engine/input/, reclaim/engine/model/, reclaim/engine/support/, reclaim/engine/words$]
          deny: [{pkg: reclaim/, desc: "input is read before anything is planned"}]
        diff-and-state:
          files: ["${base-path}/engine/{diff,state}/**", "!$test"]
          list-mode: lax
          allow: [reclaim/engine/model/, reclaim/engine/support/, reclaim/engine/words$]
          deny: [{pkg: reclaim/, desc: "diff and state work on values and records alone"}]
        pipeline:
          files: ["${base-path}/engine/pipeline/**", "!$test"]
          list-mode: lax
          allow: [reclaim/engine/model/, reclaim/engine/support/, reclaim/engine/words$]
          deny: [{pkg: reclaim/, desc: "pipeline only generates text, from what app has read"}]
        recovery:
          files: ["${base-path}/engine/recovery/**", "!$test"]
          list-mode: lax
          allow: [reclaim/engine/diff$, reclaim/engine/model/, reclaim/engine/support/, reclaim/engine/words$]
          deny: [{pkg: reclaim/, desc: "an unfinished create is judged by its record and by reads, never by a template or plan"}]
        plan:
          files: ["${base-path}/engine/plan/**", "!$test"]
          list-mode: lax
          allow:
            - reclaim/engine/diff$
            - reclaim/engine/input/template$
            - reclaim/engine/model/
            - reclaim/engine/recovery$
            - reclaim/engine/support/
            - reclaim/engine/words$
          deny: [{pkg: reclaim/, desc: "plan is only the saved document"}]
        decide-move-runevents-release-and-redact:
          files: ["${base-path}/engine/{decide,move,runevents,release,redact}/**", "!$test"]
          list-mode: lax
          allow:
            - reclaim/engine/diff$
            - reclaim/engine/input/assembly$
            - reclaim/engine/input/cfn$
            - reclaim/engine/input/template$
            - reclaim/engine/model/
            - reclaim/engine/plan$
            - reclaim/engine/recovery$
            - reclaim/engine/redact$
            - reclaim/engine/state$
            - reclaim/engine/support/
            - reclaim/engine/words$
          deny: [{pkg: reclaim/, desc: "imports run app, deploy, planner, decide, plan"}]
        planner-inspect-and-forecast:
          files: ["${base-path}/engine/{planner,inspect,forecast,cfnexport,logtail}/**", "!$test"]
          deny: [{pkg: reclaim/engine/deploy, desc: "these packages only read, so they cannot reach the code that sends changes"}]
        passes:
          files: ["${base-path}/engine/planner/*/**", "!$test"]
          deny: [{pkg: reclaim/engine/planner$, desc: "a pass sees only pass.Draft, and the planner lists the passes"}]
        pass:
          files: ["${base-path}/engine/planner/pass/**", "!$test"]
          deny: [{pkg: reclaim/engine/planner/, desc: "every pass builds on the draft"}]
        below-the-application:
          files: ["${base-path}/engine/**", "!${base-path}/engine/{app,enginetest}/**", "!$test"]
          deny: [{pkg: reclaim/engine/app, desc: "app calls the rest of the engine, not the other way round"}]

        # The layers of app. Each imports only those before it.
        app-workspace:
          files: ["${base-path}/engine/app/workspace/**", "!$test"]
          list-mode: lax
          deny: [{pkg: reclaim/engine/app, desc: "every layer of app builds on the workspace"}]
        app-stackinfo:
          files: ["${base-path}/engine/app/stackinfo/**", "!$test"]
          list-mode: lax
          allow: [reclaim/engine/app/workspace$]
          deny: [{pkg: reclaim/engine/app, desc: "stackinfo reads what is stored, and plans nothing"}]
        app-prepare:
          files: ["${base-path}/engine/app/prepare/**", "!$test"]
          list-mode: lax
          allow: [reclaim/engine/app/workspace$, reclaim/engine/app/stackinfo$]
          deny: [{pkg: reclaim/engine/app, desc: "plans are made before they are advised on or run"}]
        app-advise:
          files: ["${base-path}/engine/app/advise/**", "!$test"]
          list-mode: lax
          allow: [reclaim/engine/app/workspace$, reclaim/engine/app/stackinfo$, reclaim/engine/app/prepare$]
          deny: [{pkg: reclaim/engine/app, desc: "the advice names commands, and runs none"}]
        app-runner:
          files: ["${base-path}/engine/app/runner/**", "!$test"]
          list-mode: lax
          allow:
            - reclaim/engine/app/workspace$
            - reclaim/engine/app/stackinfo$
            - reclaim/engine/app/prepare$
            - reclaim/engine/app/advise$
          deny: [{pkg: reclaim/engine/app, desc: "repair and handover call the runner, not the other way round"}]
        app-repair:
          files: ["${base-path}/engine/app/repair/**", "!$test"]
          list-mode: lax
          allow:
            - reclaim/engine/app/workspace$
            - reclaim/engine/app/stackinfo$
            - reclaim/engine/app/prepare$
            - reclaim/engine/app/advise$
            - reclaim/engine/app/runner$
          deny: [{pkg: reclaim/engine/app, desc: "handover calls repair, not the other way round"}]
        app-handover:
          files: ["${base-path}/engine/app/handover/**", "!$test"]
          list-mode: lax
          allow:
            - reclaim/engine/app/workspace$
            - reclaim/engine/app/stackinfo$
            - reclaim/engine/app/prepare$
            - reclaim/engine/app/advise$
            - reclaim/engine/app/runner$
            - reclaim/engine/app/repair$
          deny: [{pkg: reclaim/engine/app, desc: "no layer holds the whole App"}]
        app-ci:
          files: ["${base-path}/engine/app/ci/**", "!$test"]
          list-mode: lax
          allow: [reclaim/engine/app/workspace$, reclaim/engine/app/prepare$]
          deny: [{pkg: reclaim/engine/app, desc: "ci reads templates and records, and runs nothing"}]

        providers:
          files: ["${base-path}/providers/**", "!${base-path}/providers/providertest/**", "!$test"]
          list-mode: lax
          allow:
            - reclaim/engine/input/assembly$
            - reclaim/engine/input/asset$
            - reclaim/engine/input/cfn$
            - reclaim/engine/input/macro$
            - reclaim/engine/model/access$
            - reclaim/engine/model/exposure$
            - reclaim/engine/model/resource$
            - reclaim/engine/model/value$
            - reclaim/engine/support/
            - reclaim/engine/words$
            - reclaim/providers/
          deny: [{pkg: reclaim/, desc: "a provider fulfils the engine's contracts, and sees no record or plan"}]
        real-providers:
          files: ["${base-path}/providers/{aws,std}/**", "!$test"]
          deny: [{pkg: reclaim/providers/awssim, desc: "a provider must not know the simulator that tests it"}]
        simulator:
          files: ["${base-path}/providers/awssim/**", "!$test"]
          list-mode: lax
          allow: [reclaim/providers/aws/registry$, reclaim/providers/awssim]
          deny: [{pkg: reclaim/, desc: "the simulator must not share the mistakes of its clients"}]
        store:
          files: ["${base-path}/store/**", "!${base-path}/store/s3test/**", "!$test"]
          list-mode: lax
          allow: [reclaim/engine/model/, reclaim/engine/support/, reclaim/engine/words$, reclaim/providers/aws/session$, reclaim/store]
          deny: [{pkg: reclaim/, desc: "a store keeps records, and knows nothing of plans"}]
        program:
          files: ["${base-path}/ui/program/**"]
          list-mode: lax
          allow:
            - reclaim/engine/app/workspace$
            - reclaim/engine/deploy$
            - reclaim/engine/support/
            - reclaim/providers$
            - reclaim/store$
            - reclaim/store/locate$
          deny: [{pkg: reclaim/, desc: "program only connects the engine to the stores and the providers"}]
        ui:
          files: ["${base-path}/ui/**", "!${base-path}/ui/program/**", "!$test"]
          deny:
            - {pkg: reclaim/engine/decide, desc: "the UI only shows plans; it asks engine/app for them"}
            - {pkg: reclaim/engine/planner, desc: "the UI only shows plans; it asks engine/app for them"}
            - {pkg: reclaim/providers, desc: "the UI gets its providers from main"}
            - {pkg: reclaim/store, desc: "the UI gets its store from main"}
            - {pkg: reclaim/ui/program, desc: "the UI gets its wiring from main"}
        below-the-commands:
          files: ["${base-path}/ui/{text,tui}/**", "!$test"]
          deny: [{pkg: reclaim/ui/cli, desc: "commands call pages and screens, not the other way round"}]
        pages:
          files: ["${base-path}/ui/text/**", "!$test"]
          deny: [{pkg: reclaim/ui/tui, desc: "pages are printed without a terminal too"}]
        only-for-tests:
          files:
            - "!$test"
            - "!${base-path}/engine/enginetest/**"
            - "!${base-path}/providers/providertest/**"
            - "!${base-path}/store/{s3test,storetest}/**"
          deny:
            - {pkg: reclaim/engine/enginetest, desc: "it is never part of the program"}
            - {pkg: reclaim/providers/providertest, desc: "it is never part of the program"}
            - {pkg: reclaim/store/s3test, desc: "it is never part of the program"}
            - {pkg: reclaim/store/storetest, desc: "it is never part of the program"}

        # Libraries that are heavy, or belong to one layer.
        aws-sdk:
          files:
            - "!$test"
            - "!${base-path}/providers/{aws,providertest}/**"
            - "!${base-path}/store/s3bucket/**"
            - "!${base-path}/engine/enginetest/stacks/**" # It calls a deployed function as that function's users do.
          list-mode: lax
          allow: [github.com/aws/aws-sdk-go-v2/aws/arn$, github.com/aws/smithy-go/time$] # These two send nothing.
          deny: [{pkg: github.com/aws/, desc: "only providers/aws and store/s3bucket talk to AWS"}]
        bbolt:
          files: ["!$test", "!${base-path}/store/**"]
          deny: [{pkg: go.etcd.io/bbolt, desc: "only the store knows its file"}]
        cobra:
          files: ["!$test", "!${base-path}/ui/cli/**"]
          deny: [{pkg: github.com/spf13/, desc: "only ui/cli parses command lines"}]
        charm:
          files: ["!$test", "!${base-path}/ui/**"]
          deny: [{pkg: charm.land/, desc: "only the UI knows terminals"}]
        bubbles:
          files: ["!$test", "!${base-path}/ui/tui/**"]
          deny: [{pkg: charm.land/bubbles/, desc: "only the screens have widgets"}]
        yaml:
          files:
            - "!$test"
            - "!${base-path}/engine/input/{cfn,project,template}/**"
            - "!${base-path}/engine/enginetest/stacks/**"
            - "!${base-path}/providers/aws/cloudcontrol/rest_methods.go" # lists the paths of an OpenAPI document
            - "!${base-path}/providers/awssim/**"
            - "!${base-path}/ui/text/delta/**"
          deny: [{pkg: go.yaml.in/yaml/, desc: "YAML is read by the parsers, which keep positions"}]
