# `make dist` runs this. It sets VERSION and ADDRESS, and uploads nothing.
version: 2
project_name: reclaim
dist: bin/dist

snapshot:
  version_template: '{{ trimprefix .Env.VERSION "v" }}'

builds:
  - env: [CGO_ENABLED=0]
    goos: [linux, darwin]
    goarch: [amd64, arm64]
    flags: [-trimpath]
    ldflags: ['-s -w -X main.commit={{ .ShortCommit }} -X main.date={{ .CommitDate }}']
    mod_timestamp: '{{ .CommitTimestamp }}'

archives:
  - files:
      - LICENSE
      - README.md
      - {src: bin/share/man/*, dst: man}
      - {src: bin/share/completions/*, dst: completions}

checksum:
  name_template: checksums.txt

nfpms:
  - formats: [deb, rpm]
    description: &description Deploy CloudFormation templates and recover killed deploys
    maintainer: The Reclaim project
    license: Apache-2.0
    section: admin
    recommends: [ca-certificates]
    contents:
      - {src: LICENSE, dst: /usr/share/doc/reclaim/copyright}
      - {src: bin/share/man/*, dst: /usr/share/man/man1/}
      - {src: bin/share/completions/reclaim.bash, dst: /usr/share/bash-completion/completions/reclaim}
      - {src: bin/share/completions/reclaim.fish, dst: /usr/share/fish/vendor_completions.d/reclaim.fish}
      - {src: bin/share/completions/reclaim.zsh, dst: /usr/share/zsh/vendor-completions/_reclaim, packager: deb}
      - {src: bin/share/completions/reclaim.zsh, dst: /usr/share/zsh/site-functions/_reclaim, packager: rpm}

brews:
  - description: *description
    license: Apache-2.0
    homepage: 'https://{{ .Env.ADDRESS }}'
    url_template: 'https://{{ .Env.ADDRESS }}/releases/download/{{ .Env.VERSION }}/{{ .ArtifactName }}'
    skip_upload: true
    repository: {owner: reclaim, name: homebrew-tap} # required, though nothing is uploaded
    extra_install: |
      man1.install Dir["man/*"]
      bash_completion.install "completions/reclaim.bash" => "reclaim"
      zsh_completion.install "completions/reclaim.zsh" => "_reclaim"
      fish_completion.install "completions/reclaim.fish"
    test: |
      assert_match version.to_s, shell_output("#{bin}/reclaim version")
